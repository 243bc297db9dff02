# SPDX-License-Identifier: GPL-2.0-or-later
"""cmmakepkg, cmmigratepkg and cmmodnet, beside the installed configuration of this directory."""
import contextlib
import os
import pathlib
import re
import shutil
import subprocess
import tempfile

from mock import HERE, PROGRAM, TOP


@contextlib.contextmanager
def place():
    """A directory that is /etc/tocsin and /run/tocsin, and a way to run commands in it."""
    with tempfile.TemporaryDirectory() as name:
        shutil.copy(f"{HERE}/cmclconfig", name)
        os.symlink(f"{TOP}/userspace/modules", f"{name}/modules")

        def run(*words, code=0, program=PROGRAM):
            done = subprocess.run([program, *words], cwd=name, capture_output=True, text=True,
                                  env=dict(os.environ, TOCSIN_ETC=name, TOCSIN_RUN=name))
            assert done.returncode == code, (words, done.stdout, done.stderr)
            return done.stderr if code else done.stdout
        yield pathlib.Path(name), run


def lines(text):
    return {" ".join(line.replace('"', "").split()) for line in text.splitlines()} - {""}


def example(name):
    """Both columns of a table in from-serviceguard.rst."""
    page = pathlib.Path(TOP, "Documentation/admin-guide/from-serviceguard.rst").read_text()
    rows = page.split(f"\n    {name} ")[1].split("\n\n")[0].splitlines()[2:]
    return ["".join(row[4:].split("|")[side].rstrip() + "\n" for row in rows) for side in (0, 1)]


def templates():
    """cmmakepkg: every keyword is explained, with its true default; templates pass the check"""
    table = pathlib.Path(TOP, "userspace/pure/conf/keyword/conf_keyword.c").read_text()
    rows = re.findall(r'\{ "([a-z_]+)", CONF_TAG([^}]*)', table)
    keywords = {name for name, rest in rows if "CONF_HIDDEN" not in rest}
    with place() as (top, run):
        text = run("cmmakepkg", "-n", "new")
        assert keywords - set(re.findall(r"^#?([a-z_]+)", text, re.M)) == {
            "run_script", "halt_script", "module_name"}
        comments = re.sub(r"\n# ", " ", text)
        for entry in run("cmcheckconf", "--keywords", "package").split("\n\n"):
            name, does = " ".join(entry.split()).split(" Value: ")[0].split(" ", 1)
            assert does in comments or name in ("run_script", "halt_script", "module_name"), name
        assert "takes cluster" in run("cmcheckconf", "--keywords", "node", code=2)
        text = text.replace("#service_name", "service_name s\nservice_cmd /bin/true")
        text = text.replace("#ip_address", "ip_subnet 10.0.0.0\nip_address 10.0.0.91")
        (top / "plain").write_text(text)
        (top / "defaults").write_text(re.sub(r"^#(\w+ +\S)", r"\1", text, flags=re.M))
        assert run("cmmakepkg", "-u", "plain") == run("cmmakepkg", "-u", "defaults")
        for base in ("sg/all", "sg/multi_node", "sg/system_multi_node"):
            run("cmmakepkg", "-f", "-n", "new", "-m", base, "new.pkg")
            run("cmcheckconf", "--files-only", "-P", "new.pkg")
        text = run("cmmakepkg", "-v", "0", "-m", "sg/package_ip")
        assert "#ip_subnet\n#ip_subnet_node\n" in text and "service_name" not in text, text
        assert "-f replaces" in run("cmmakepkg", "plain", code=1)
        assert "a name has" in run("cmmakepkg", "-n", "a\nvg b", code=2)
        assert f"{top}/modules" in run("cmmakepkg", "-m", "tkit/none", code=1)


def toolkits():
    """cmmakepkg: each shipped module can be added to a file; -u renames old keywords"""
    with place() as (top, run):
        (top / "old").write_text("# mine\nPACKAGE_NAME new\nPKG_SWITCHING_ENABLED NO")
        assert "auto_run no" in lines(run("cmmakepkg", "-u", "old"))
        modules = re.findall(r"^tkit/\S+", run("cmmakepkg", "-l"), re.M)
        assert "tkit/apache/apache" in modules
        for module in modules:
            text = run("cmmakepkg", "-i", "old", "-m", module)
            assert text.startswith("# mine") and "\nservice_cmd " in text, text
            (top / "new").write_text(re.sub(r"^(tkit/\S+)$", r"\1 /srv", text, flags=re.M))
            run("cmcheckconf", "--files-only", "-P", "new")
            assert "already" in run("cmmakepkg", "-i", "new", "-m", module, code=1)


def migration():
    """cmmigratepkg: the example of from-serviceguard.rst, and its external script at work"""
    (conf, first), (control, second) = example("db.conf"), example("db.cntl")
    with place() as (top, run):
        script = f"{top}/db.sh"
        (top / "db.conf").write_text(conf.replace("/etc/cmcluster/db", str(top)))
        (top / "db.cntl").write_text(control.replace("/opt/db", str(top)))
        assert "-x makes" in run("cmmigratepkg", "-P", "db.conf", code=1)
        run("cmmigratepkg", "-P", "db.conf", "-x", script, "-o", "db.pkg")
        text = (top / "db.pkg").read_text()
        wanted = re.sub("/opt/db|/etc/tocsin", str(top), first + second)
        assert lines(wanted) <= lines(text) and "db.cntl" not in text, text
        run("cmcheckconf", "--files-only", "-P", "db.pkg")
        run("validate", program=script)
        for verb in ("start", "stop"):
            run(verb, program=script, code=1)
        (top / "ctl").symlink_to("/bin/echo")
        for verb in ("start", "stop"):
            assert run(verb, program=script) == f"{verb} /srv/db\n"
        assert "it is modular" in run("cmmigratepkg", "-p", "web", code=1)
        (top / "idle").write_text(re.sub(r"SERVICE_.*|\$DB_HOME.*", "", control))
        assert "vg vg_db" in lines(run("cmmigratepkg", "-p", "db", "-c", "idle"))


def refusals():
    """cmmigratepkg reads quotes as bash does, runs nothing, and drops nothing in silence"""
    control = example("db.cntl")[0]
    with place() as (top, run):
        (top / "db.conf").write_text(example("db.conf")[0])

        def migrate(more, code, before="# START"):
            (top / "c").write_text(control.replace(before, f"{more}\n{before}") +
                                   "function mount_all\n{ :; }\n")
            return run("cmmigratepkg", "-fP", "db.conf", "-c", "c", "-x", f"{top}/x", code=code)
        for more, cause in (("IP[0]=$(touch ran)", "c:13: IP[0]: its value is known only"),
                            ("touch ran", "c:13: only plain"), ("VG=(a b)", "only plain"),
                            ("VXVM_DG[3]=dg", "no parameter"), ("FS[4]=/a", "LV with this"),
                            ("VG[1]='a\nvg b'", "several lines"), ("A='", "without an end"),
                            ("SERVICE_NAME[1]=b", "no service"), ("SERVICE_CMD=", "no SERVICE_CMD"),
                            ("SERVICE_RESTART=2", "-r NUMBER"), ("IP=host", "ip_address"),
                            ("A=x" + ";A=$A$A" * 40, "4095 bytes")):
            assert cause in migrate(more, 1), more
        assert "call mount_all" in migrate("mount_all", 1, "    test_return 51")
        assert "move it above" in migrate("VG[1]=b", 1, "# END")
        assert not (top / "ran").exists() and not (top / "x").exists()
        more = r"""A='$x y'; export B="\$\a"; SERVICE_CMD[0]=/bin/e\ "$A"${B}z # no"""
        value = run("-c", more + '\nprintf %s "$SERVICE_CMD"', program="bash")
        assert f"service_cmd {value}" in lines(migrate(more, 0).replace("\\\\", "\\"))


def addresses():
    """cmmodnet adds and removes an address, and refuses those of nodes and other packages"""
    with place() as (top, run):
        for address, subnet, cause in (("10.1.0.2", "10.1.0.0", "heartbeat IP"),
                                       ("10.0.0.80", "10.0.0.0", "of package web"),
                                       ("10.1.0.9", "10.0.0.0", "not configured on the")):
            assert cause in run("cmmodnet", "-t", "-i", address, subnet, code=1)
        (top / "packages").mkdir()
        run("-rn", "sh", "-exc", """
            ip address add 10.0.0.1/24 dev lo
            as() { SG_PACKAGE=$1 "$0" cmmodnet $2 -i 10.0.0.9 10.0.0.0; }
            as db -a; as db -a; ip address | grep 0.9/32
            as web -r 2>&1 | grep 'in use by package db'
            as db -r; as db -r; rmdir packages/addresses; ! ip address | grep 0.9/32
            """, PROGRAM, program="unshare")


def modes():
    """only their owner can read written files"""
    with place() as (top, run):
        def mode(before, command, name="f"):
            run("-ec", f'rm -rf f; umask 022; {before}; "$0" {command} || test $? = 3', PROGRAM,
                program="sh")
            return (top / name).stat().st_mode & 0o777
        for command in ("cmgetconf f", "cmgetconf -t f", "cmmakepkg -f f", "cmmakepkg -f -p f",
                        "cmmakepkg -f -n a --command /bin/true f"):
            for before in (":", "umask 0", ": >f; chmod 644 f"):
                assert mode(before, command) == 0o600, (before, command)
        assert mode(":", "cmmakepkg -f -s f") == 0o700
        assert mode("printf 'package_name a\\n' >old", "cmmakepkg -u old f") == 0o600
        assert mode("mkdir f; : >f/p1.pkg",
                    f"cmimport -f -o f {HERE}/pacemaker/lab.xml", "f/p1.pkg") == 0o600
        assert mode(": >f.new; chmod 600 f.new; ln -s f.new f", "cmgetconf f") == 0o600
        assert (top / "f.new").read_text() == run("cmgetconf")


TESTS = [templates, toolkits, migration, refusals, addresses, modes]
