# SPDX-License-Identifier: GPL-2.0-or-later
"""How a new user finds commands, agents and parameters."""
import re
import shlex

from mock import PROGRAM
from package_files import place

AGENT = """#!/bin/sh
cat <<END
<resource-agent name="db"><longdesc>Runs
   a &lt;database&gt;.</longdesc><shortdesc>A database</shortdesc><parameters>
<parameter name="port" required="1"><longdesc/><shortdesc>Its port</shortdesc>
<content type="integer" default="5432"/></parameter>
<!-- <parameter name="gone"> -->
<parameter name="data" required="1"><longdesc><![CDATA[Its </data>]]></longdesc></parameter>
</parameters></resource-agent>
END
"""
DESCRIBED = """ocf:lab:db - A database

Runs a <database>.

Parameters, for tocsin make --param NAME=VALUE or a line ocf_param NAME=VALUE:

  data (string, required)
      Its </data>

  port (integer, default: 5432)
      Its port
"""


def commands():
    """tocsin lists its commands in short groups, the verbs and the daily ones first"""
    with place() as (_, run):
        groups = re.findall(r"^(.*):\n((?:  \w.*\n)+)", run("help"), re.M)
    assert groups.pop(0)[1].startswith("  status "), groups
    assert groups[0][0] == "Every day" and groups[0][1].startswith("  cmviewcl "), groups
    assert all(rows.count("\n") <= 10 for _, rows in groups), groups


def agents():
    """cmmakepkg lists the installed agents, and describes one"""
    with place() as (top, run):
        def ask(*words, code=0):
            return run(f"OCF_ROOT={top}", PROGRAM, "cmmakepkg", *words, program="env", code=code)
        assert not ask("--agents")
        (top / "resource.d/lab/folder").mkdir(parents=True)
        for name, text, mode in (("db", AGENT, 0o755), (".hidden", AGENT, 0o755),
                                 ("library", AGENT, 0o644), ("mute", "#!/bin/sh\n", 0o755)):
            (top / "resource.d/lab" / name).write_text(text)
            (top / "resource.d/lab" / name).chmod(mode)
        assert ask("--agents") == "ocf:lab:db\nocf:lab:mute\n"
        assert ask("--describe", "ocf:lab:db") == DESCRIBED
        for name, words in (("db", "ocf:PROVIDER:TYPE"), ("ocf:lab:none", "not installed"),
                            ("ocf:lab:mute", "does not describe")):
            assert words in ask("--describe", name, code=1), name
        assert "no other option" in ask("--agents", "-n", "web", code=2)
        assert "ocf:lab:db" in ask("-n", "a", "--age", "ocf:lab:db")


def names_as_files():
    """a package's name in the place of a file still makes that file, with a warning"""
    with place() as (top, run):
        def said(*words):
            """Without a terminal, as under cron, nothing is said."""
            assert not run("-c", '"$0" "$@" 2>&1 >/dev/null', PROGRAM, *words, program="sh")
            (top / words[-1]).unlink(missing_ok=True)
            line = shlex.join([PROGRAM, *words]) + " >/dev/null"
            return run("-c", 'script -qec "$0" /dev/null </dev/null', line,
                       program="sh").replace("\r", "")
        for name in ("web", "web.conf"):
            assert "run cmgetconf -p web\n" in said("cmgetconf", name)
            assert (top / name).read_text() == run("cmgetconf")
        assert "written to ./wbe" in said("cmgetconf", "wbe")
        assert not said("cmgetconf", "cluster.ascii") + said("cmgetconf", "-p", "web", "web")
        assert "give -n shop" in said("cmmakepkg", "shop")
        assert not said("cmmakepkg", "shop.pkg")


TESTS = [commands, agents, names_as_files]
