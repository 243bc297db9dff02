# SPDX-License-Identifier: GPL-2.0-or-later
"""Files and options as people type and save them: the right result, or a message with the cause."""
import json
import shutil

from mock import HERE, PROGRAM
from package_files import lines, place

AGENT = "package_name p\nservice_name s\nocf_agent ocf:heartbeat:Dummy\n"


def read(text):
    """(the lines that a package file stands for, warnings); reading those again changes nothing"""
    with place() as (top, run):
        (top / "in").write_bytes(text.encode())
        said = run("-c", '"$0" cmmakepkg -f -u in out 2>&1', PROGRAM, program="sh")
        first = (top / "out").read_text()
        assert not run("-c", '"$0" cmmakepkg -f -u out again 2>&1', PROGRAM, program="sh")
        assert (top / "again").read_text() == first
    return {" ".join(line.split()) for line in first.splitlines()}, said


def refused(text):
    with place() as (top, run):
        (top / "in").write_text(text)
        return run("cmcheckconf", "--files-only", "-P", "in", code=1)


def values():
    """quotes in ocf_param, commas between users, decimals in times and mixed line ends are read"""
    user = "\nuser_host h\nuser_role package_admin"
    for typed, meant in (('ocf_param x="a b"', "ocf_param x=a b"),
                         ("OCF_PARAM x='a \\\\ b'  # why", "ocf_param x=a \\\\ b"),
                         ('ocf_param x="a # b"', 'ocf_param "x=a # b"'),
                         ('ocf_param x="a b=c"', 'ocf_param "x=a b=c"'),
                         ('ocf_param x=""', "ocf_param x="),
                         ('ocf_param "x=\\"a\\""', 'ocf_param "x=\\"a\\""'),
                         ("user_name ann,bob" + user, "user_name ann bob"),
                         ('user_name "ann, bob; cy,"' + user, "user_name ann bob cy"),
                         ("service_halt_timeout 1.5s", "service_halt_timeout 1500ms"),
                         ("run_script_timeout 0.25min", "run_script_timeout 15"),
                         ("# old\rpev_a 1\r\r\npev_b 2", "pev_a 1")):
        found, said = read(f"{AGENT}{typed}\n")
        assert meant in found and not said, (typed, found, said)


def doubts():
    """a value that is probably misread gets a warning, an ambiguous time an error"""
    for typed, cause in (("ocf_param a=1 b=2", "a second NAME=VALUE"),
                         ('ocf_param a="1" b="2"', "a quote that"), ('ocf_param a="1', "a quote"),
                         ("pev_a 'x y'", "single quotes"), ("pev_a = 1", '"=" before')):
        assert cause in read(f"{AGENT}{typed}\n")[1], typed
    for typed in ("1.000", "1,5s", "1.5us", "1.s"):
        assert "as in 1.5s" in refused(f"{AGENT}run_script_timeout {typed}\n"), typed


def limits():
    """a package takes 128 file systems with all their lines; a full one names its limit"""
    text = AGENT + "".join(f"vg v{i}\n" for i in range(64)) + "".join(
        f"fs_name /x/{i}\nfs_server h\nfs_directory /srv/{i}\nfs_type nfs\nfs_mount_opt rw\n"
        'fs_umount_opt ""\nfs_fsck_opt ""\n' for i in range(128))
    assert "fs_directory /srv/127" in read(text)[0]
    assert "up to 128 of them" in refused(text + "fs_name /y\n")
    said = refused(text + "".join(f"ocf_param p{i}=1\n" for i in range(400)))
    assert said.count("up to 1280 lines") == 1, said


def options():
    """the level of cmgetconf -v is optional; no command takes an option for an argument"""
    with place() as (top, run):
        before = set(top.iterdir())
        for words in ("-v -p web", "-vp web", "-v 2 -p web", "-v2 -p web", "-p web -v"):
            assert "package_name web" in lines(run("cmgetconf", *words.split())), words
        for words in ("cmgetconf -c -p web", "cmgetconf -P -t", "cmeval -o -v state"):
            assert "needs an argument" in run(*words.split(), code=2), words
        assert set(top.iterdir()) == before


def lists():
    """a list of package files may have a byte-order mark and CR line ends, but not be UTF-16"""
    with place() as (top, run):
        (top / "p").write_text(AGENT)
        (top / "list").write_bytes("\ufeff# all\rp\r".encode())
        assert "packages: 4" in run("cmcheckconf", "-v", "--files-only", "-p", "list")
        (top / "list").write_bytes("p\n".encode("utf-16-be"))
        assert "UTF-16" in run("cmcheckconf", "--files-only", "-p", "list", code=1)


def continued():
    """cmmigratepkg reads continuation lines"""
    with place() as (top, run):
        (top / "c").write_text(
            '. \\\n /etc/cmcluster.conf\nexport \\\n VG[0]=vg0\nLV[0]="/dev/vg0/data"; \\\n'
            'FS[0]="/srv/data" \\\n  FS_TYPE[0]=ext\\\n4\n'
            "# START OF CUSTOMER DEFINED FUNCTIONS\n# END OF CUSTOMER DEFINED FUNCTIONS\n")
        (top / "p").write_text(f"package_name old\nrun_script {top}/c\nhalt_script {top}/c\n")
        found = lines(run("cmmigratepkg", "-P", "p"))
    assert {"vg vg0", "fs_directory /srv/data", "fs_type ext4"} <= found, found


def stored():
    """a cmclconfig of release c6d6d4b with such texts loads, whole, and hides no package"""
    with place() as (top, run):
        shutil.copy(f"{HERE}/../stored/0.2/texts/etc/tocsin/cmclconfig", top)
        status = json.loads(run("cmviewcl", "-s", "config", "-f", "json"))
        assert [one["description"] for one in status["packages"]] == ["B\ufffdro"], status
        assert "USER_NAME ann,bob,ANY_USER" in lines(run("cmgetconf"))
        run("cmgetconf", "-p", "latin", "out")
        text = (top / "out").read_bytes()
    assert b" B\xfcro\n" in text and b' "fake=\\"a b\\""\n' in text, text


TESTS = [values, doubts, limits, options, lists, continued, stored]
