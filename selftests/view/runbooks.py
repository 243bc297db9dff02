# SPDX-License-Identifier: GPL-2.0-or-later
"""What scripts and runbooks of ServiceGuard's sites call."""
import re

from mock import PROGRAM, Mock, named, recorded
from package_files import lines, place

NFS = """XFS "-o rw a:/srv/a"
XFS b:/srv/b
QUOTA_MON no
SUPPORTED_NETIDS udp
FILE_LOCK_MIGRATION 1
MONITOR_INTERVAL 10
operation_sequence $SGCONF/scripts/tkit/nfs/tkit_module.sh
"""
ORACLE = "ORACLE_HOME /opt\nSID_NAME a\nDB_NAME a\nVM 1\nTKIT_DIR /etc\nSERVICE_PORT 1\n"


def viewconf():
    """cmviewconf lists cluster, nodes and packages, and cmgetpkgenv a package's variables"""
    with place() as (top, run):
        text = run("cmviewconf")
        assert re.findall(r"Node name: +(.*)", text) == ["n1", "n2", "n3"], text
        assert re.findall(r"package name: +(.*)", text) == ["web", "db", "batch"], text
        assert {"cluster name: demo", "package run script: /etc/tocsin/db/db.sh",
                "package ip address: 10.0.0.80"} <= lines(text) and "\n   qs host:" in text, text
        assert not run("cmviewconf", "-o", "out") and (top / "out").read_text() == text
        assert "No such" in run("cmviewconf", "-o", "none/out", code=1)
        assert {"SG_PACKAGE=db", "SG_CLUSTER=demo"} <= lines(run("cmgetpkgenv", "db"))
        assert "not configured" in run("cmgetpkgenv", "none", code=1)


def sites():
    """cmviewcl -l site lists each site once, with its nodes"""
    status = recorded()
    with Mock(status) as node:
        assert not node.run("-l", "site")
        for name, site in (("n1", "east"), ("n2", "west"), ("n3", "east")):
            named(status, "nodes", name)["site"] = site
        text = node.run("-l", "site")
        assert re.findall(r"east|west|n\d", text) == ["east", "n1", "n3", "west", "n2"], text
        assert node.run("-l", "site", "-f", "line", "-n", "n2").split() == [
            "site:west|name=west", "site:west|node:n2|name=n2", "site:west|node:n2|status=up",
            "site:west|node:n2|state=running"]
        assert re.findall(r"n\d", node.run("-l", "node", "-S", "east")) == ["n1", "n3"]
        assert "no node is in site north" in node.run("-S", "north", code=1, both=True)


def foreign_options():
    """an option of ServiceGuard that makes no sense here is refused with the reason"""
    with place() as (_, run):
        assert "always listed" in run("cmquerycl", "-l", "net", code=2)
        assert "cmmodpkg -e" in run("cmrunpkg", "-a", "web", code=2)
        assert "one kind of halt" in run("cmhaltpkg", "-vf", "web", code=2)
        assert "no option -x\n" in run("cmhaltpkg", "-x", "web", code=2)


def legacy():
    """cmmakepkg -p and -s write a legacy package that passes the checks and can be migrated"""
    with place() as (top, run):
        run("cmmakepkg", "-n", "new", "-p", "new.conf")
        run("cmmakepkg", "-s", "new.cntl")
        assert (top / "new.cntl").stat().st_mode & 0o100
        for name in ("new.conf", "new.cntl"):
            text = (top / name).read_text().replace("NO_TIMEOUT", "600")
            (top / name).write_text(re.sub(r"^#(?!MONITORED)(?=[A-Z])", "", text, flags=re.M))
        assert not run("-c", '"$0" cmcheckconf --files-only -P new.conf 2>&1', PROGRAM,
                       program="sh")
        run("-e", "SC1091", "new.cntl", program="shellcheck")
        assert {"vg vg_db", "fs_directory /srv/db", "ip_address 192.0.2.80", "service_restart 2"
                } <= lines(run("cmmigratepkg", "-P", "new.conf", "-c", "new.cntl"))
        assert "not both" in run("cmmakepkg", "-p", "-s", code=2)
        assert "no modules" in run("cmmakepkg", "-p", "-m", "sg/all", code=2)
        assert "package_name a" in lines(run("cmmakepkg", "-n", "a", "-m", "sg/pr_cntl"))


def toolkit_file():
    """cmmakepkg -t takes a toolkit's values without running its file"""
    words = ("cmmakepkg", "-n", "new", "-m", "tkit/nfs/nfs", "-t", "old")
    with place() as (top, run):
        (top / "old").write_text('\ufeff# mine\r\nTOP=/srv\r\nXFS[0]="-o rw a:$TOP/a"\r\n'
                                 "XFS[1]=b:/b\nQUOTA_MON=NO\nQUOTA_MON=YES\nTKIT_DIR=\\")
        run(*words, "new.pkg")
        assert {"tkit/nfs/nfs/XFS -o rw a:/srv/a", "tkit/nfs/nfs/XFS b:/b",
                "tkit/nfs/nfs/QUOTA_MON yes"} <= lines(run("cmmakepkg", "-u", "new.pkg"))
        for text, cause in (("XFS=$(touch ran)", "run time"), ("\ntouch ran", "old:2: only plain")):
            (top / "old").write_text(text)
            assert cause in run(*words, code=1) and not (top / "ran").exists()
        assert "behind the -m" in run("cmmakepkg", "-m", "sg/all", "-t", "old", code=2)


def absent_toolkits():
    """the attributes of an absent toolkit give one message, whose advice works for NFS"""
    with place() as (top, run):
        def errors(text):
            (top / "old").write_text("package_name new\nmodule_name sg/pr_cntl\n" + text)
            return re.findall(": error: (.*)", run("cmmakepkg", "-u", "old", code=1))
        (said,) = errors(NFS)
        advised = re.search('"(module_name .*)"', said)[1]
        (top / "old").write_text(f"package_name new\n{advised}\n{NFS}")
        assert "tkit/nfs/nfs/XFS b:/srv/b" in lines(run("cmmakepkg", "-u", "old"))
        assert len(errors(ORACLE)) == 1
        (said,) = errors(ORACLE + "module_name ecmt/oracle/oracle\nmodule_name ecmt/oracle/asm\n")
        assert "ecmt/oracle/oracle" in said
        assert any("service_name?" in said for said in errors(ORACLE + "servce_name a\n"))


TESTS = [viewconf, sites, foreign_options, legacy, toolkit_file, absent_toolkits]
