# SPDX-License-Identifier: GPL-2.0-or-later
"""A package in one line, beside the installed configuration of this directory."""
import pathlib
import re
import shlex

from mock import PROGRAM, TOP
from package_files import lines, place


def manual(name):
    """The page, with the addresses of this directory's cluster and continued lines joined."""
    text = pathlib.Path(TOP, "Documentation/admin-guide", name).read_text()
    return text.replace("192.168.10.", "10.0.0.").replace("\\\n", "")


def make_words(name, option):
    """The words after "tocsin" of the page's first tocsin make with this option, without a file."""
    found = re.search(rf"1# tocsin (make [^|\n]*{option} [^|\n]*)", manual(name))
    return shlex.split(re.sub(r" \S+\.(conf|pkg)$", "", found[1]))


def tutorial():
    """tocsin make writes the file that getting-started.rst shows"""
    command, shown = re.search(r"n1# tocsin (make .*)\n.* cat site.pkg\n((?:\n|    (?!n1#).*\n)*)",
                               manual("getting-started.rst")).groups()
    with place() as (top, run):
        run(*shlex.split(command))
        shown = re.sub("^    ", "", shown, flags=re.M)[:-1]
        if not pathlib.Path("/lib/systemd/system/nginx.service").exists():
            shown = re.sub(r"(sync_path .*\n)+\n", "", shown)
        assert (top / "site.pkg").read_text() == shown
        run("cmcheckconf", "--files-only", "-P", "site.pkg")


def parts():
    """cmmakepkg: each kind of part passes the check unedited, and values stay as they are"""
    command = """/bin/sh -c 'echo "a #b" \\ $HOME' """
    with place() as (top, run):
        text = run("cmmakepkg", "-n", "x" * 30, "--probe", "tcp://10.0.0.91:80", "--unit", "a@b.c",
                   "--address", "10.0.0.91", "--address", "10.1.0.91", "--address", "10.0.0.92/24",
                   "--command", command, "--command", "/bin/sh", "--agent", "ocf:a:longagentname",
                   "--param", "b=c #d", "--node", "n2", "--node", "n1", *(
                       word for device in ("vg-a/one", "mapper/vg--a-two", "mapper/b-c", "sdb",
                                           "disk/by-id/d-e")
                       for word in ("--volume", f"/dev/{device}", "--fs-type", "xfs",
                                    "--directory", f"/srv/{device}")))
        (top / "new").write_text(text)
        assert not run("-c", '"$0" cmcheckconf --files-only -P - <new 2>&1', PROGRAM, program="sh")
        read = run("cmmakepkg", "-u", "new")

        def values(keyword):
            return re.findall(rf"^ *{keyword} +(.*)", read, re.M)
        assert shlex.split(values("service_cmd")[0]) == [command], read
        assert values("vg") == ["vg-a", "b"] and values("node_name") == ["n2", "n1"], read
        assert values("monitored_subnet") == values("ip_subnet") == ["10.0.0.0", "10.1.0.0"], read
        assert values("ip_tickle") == ["yes"] and values("address_policy") == ["when_ready"], read
        assert [name[30:] for name in values("service_name")] == ["_a", "_sh", "_3", "_4"], read
        assert {"service_unit a@b.c.service", "ocf_param b=c #d"} <= lines(text), text
        assert not re.search("timeout|policy|restart|monitored|tickle", text), text
        assert read.index("service_probe") < read.index("service_cmd"), read
        run("-c", "truncate -s 8M disk && mkfs.ext2 -q disk", program="sh")
        assert "fs_type ext2" in lines(run("cmmakepkg", "-n", "a", "--volume", f"{top}/disk",
                                           "--directory", "/srv"))
        (top / "cmclconfig").unlink()
        assert "/24" in run("cmmakepkg", "-n", "a", "--address", "10.9.1.1", code=1)
        assert "ip_subnet fd00::" in lines(run("cmmakepkg", "-n", "a", "--address", "fd00::9/64"))


def replicas():
    """cmmakepkg: the two packages of postgresql.rst pass the check together"""
    commands = [make_words("postgresql.rst", option) for option in ("--replicas", "--primary-of")]
    with place() as (top, run):
        for command, name in zip(commands, ("replicas", "primary"), strict=True):
            run(*command, name)
        run("cmcheckconf", "--files-only", "-P", "replicas", "-P", "primary")
        assert {"package_type multi_node", "ocf_promotable yes"} <= lines(
            (top / "replicas").read_text())
        assert "primary_of db" in lines((top / "primary").read_text())
        assert "ocf_param port=1" in lines(run(*commands[0], "--param", "port=1"))


def dependencies():
    """cmmakepkg writes start_after and dependencies, which pass the check"""
    with place() as (top, run):
        for name, *words in (("a",), ("b", "--needs", "a"),
                             ("c", "--after", "a", "--after", "b", "--needs-local", "a")):
            run("cmmakepkg", "-n", name, "--unit", name, *words, name)
        run("cmcheckconf", "--files-only", "-P", "a", "-P", "b", "-P", "c")
        assert {"dependency_condition a = UP",
                "dependency_location any_node"} <= lines((top / "b").read_text())
        assert {"start_after a", "start_after b", "dependency_condition a = UP",
                "dependency_location same_node"} <= lines((top / "c").read_text())


def checks():
    """cmmakepkg: the health checks of postgresql.rst open a port only if they are asked to"""
    words = make_words("postgresql.rst", "--checks-of")
    with place() as (top, run):
        run(*words, "checks")
        run("cmcheckconf", "--files-only", "-P", "checks")
        assert re.search(r"multi_node.*cmhealthd .*--listen '8008'", (top / "checks").read_text(),
                         re.S)
        assert "--listen" not in run(*words[:-2])


def containers():
    """cmmakepkg: the container of containers.rst passes the check, with either engine"""
    words = make_words("containers.rst", "--container")
    with place() as (top, run):
        for engine in ("docker", "Podman"):
            run(*words, "--engine", engine, engine)
            run("cmcheckconf", "--files-only", "-P", engine)
            assert {f"ocf_agent ocf:heartbeat:{engine.lower()}", "ocf_param name=shop_web",
                    "ocf_param image=registry.example/web:2",
                    "service_halt_timeout 40"} <= lines((top / engine).read_text())
        assert re.findall(r"name=\w+", run(*words, "--param", "name=own")) == ["name=own"]


def refusals():
    """cmmakepkg names what is wrong with a part, and cmapplyconf an empty pipe"""
    with place() as (top, run):
        for words, code, cause in (
                ("--unit a", 2, "-n"), ("-n a --unit a -m sg/all", 2, "-i FILE"),
                ("-n a --probe /bin/true", 2, "needs --unit"),
                ("-n a --unit a --param a=b", 2, "behind --agent"),
                ("-n a --unit a --probe /a --probe /b", 2, "twice"),
                ("-n a --container 'b sh'", 2, "run_cmd="), ("-n a --container -d", 2, "image"),
                ("-n a --container b --engine lxc", 2, "docker or podman"),
                ("-n a --unit b --engine docker", 2, "needs --container"),
                ("-n a --primary-of b --primary-of c", 2, "twice"),
                ("-n a --replicas ocf:a:b --address 10.0.0.9", 2, "second package"),
                ("-n a --listen 1", 2, "need --checks-of"), ("-n a --checks-of a", 2, "new name"),
                ("-n a --checks-of 'b;c'", 2, "name of"), ("-n a --checks-of b --lag 1m", 2, "kB"),
                ("-n a --checks-of b --listen 65536", 2, "PORT"),
                ("-n a --checks-of b --listen 1 --listen 2", 2, "twice"),
                ("-n a --checks-of b --unit c", 2, "its own"),
                ("-n a --read-only-of b", 1, "apply both"),
                ("-n a --volume /dev/a/b", 2, "needs --directory"),
                ("-n a --directory /a", 2, "needs --volume"),
                ("-n a --volume /dev/none/b --directory /a", 1, "--fs-type"),
                ("-n a --address host", 2, "not an IP"), ("-n a --unit --address", 2, "a value"),
                ("-n a --address 10.9.0.1", 1, "no subnet of cluster"),
                ("-n a --command '/bin/true\nvg b'", 2, "one line"),
                ("-n a --unit a.mount", 1, "nginx.service"), ("-n a --agent b", 1, "ocf:")):
            assert cause in run("cmmakepkg", *shlex.split(words), "out", code=code), words
            assert not (top / "out").exists()
        for feed, more, cause in ((":", "", "is empty"), ("yes", "", "4 MiB"),
                                  ("echo vg", "", "standard input:1:"),
                                  ("echo package_name a", "-P -", "give - once")):
            assert cause in run("-c", f'{feed} | "$0" cmapplyconf -f -P - {more}', PROGRAM,
                                program="sh", code=1), feed


TESTS = [tutorial, parts, replicas, dependencies, checks, containers, refusals]
