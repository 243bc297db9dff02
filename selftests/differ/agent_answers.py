# SPDX-License-Identifier: GPL-2.0-or-later
"""Each call in the agents of Debian 12 and 13 gets the answer of that release's Pacemaker.

Only a call that none but refused agents make may be listed as unsupported instead.
attrd_updater, crm_node and crm_resource --fail need Pacemaker's daemons.  The first is compared
with crm_attribute, and the answers of the others follow the source of Pacemaker 2.1.5."""
import functools
import getopt
import pathlib
import re
import subprocess
import tempfile

import agent_calls
import agent_debian
import agent_sides
from lab.tap import Tap, equal, true

KEYS = [("crm_config", None, "key"), ("utilization", None, "key"),
        *((section, node, name) for section in ("nodes", "status") for node in agent_sides.MEMBERS
          for name in ("key", "master-db"))]
STATES = ({}, {key: str(number) for number, key in enumerate(KEYS, 20)})
NODE_ANSWERS = {"-n": "n1\n", "-i": "1\n", "-q": "1\n", "-p --partition": "n1 n2\n",
                "-l --list": "1 n1 member\n2 n2 member\n3 n3 lost\n"}
# One call for each way in which agents write them.
MUST_FIND = {"db2": "crm_node -l", "pgsql": "crm_attribute -l forever -N n2 -n key -v 7",
             "redis": "crm_mon -1 --output-as=xml", "mysql": "crm_master -l reboot -D",
             "pgsqlms": "crm_node --partition", "azure-events": "crm_node --list",
             "openstack-floating-ip": "attrd_updater --query -n key -N n1"}


def updater(real, call, state):
    given = dict(getopt.gnu_getopt(call[1:], "n:N:v:U:B:d:S:QDpq", [
        "name=", "node=", "update=", "update-both=", "update-delay", "delay=", "lifetime=", "query",
        "delete", "private"])[0])
    node = given.get("-N") or given.get("--node", "n1")
    base = ("crm_attribute", "-l", "reboot", "-N", node, "-n", "key", "-q")
    for option in given.keys() & {"-v", "-U", "-B", "--update", "--update-both"}:
        return real((*base, "-v", given[option]), state)
    if given.keys() & {"-D", "--delete"}:
        return real((*base, "-D"), state)
    if "--update-delay" in given:
        return 0, "", state
    code, value, after = real((*base, "-G"), state)
    return code, value and f'name="key" host="{node}" value="{value.strip()}"\n', after


def expected(real, call, state):
    if call[0] == "attrd_updater":
        return updater(real, call, state)
    if call[0] == "crm_node":
        return 0, next(text for key, text in NODE_ANSWERS.items() if call[-1] in key.split()), state
    # To delete a missing parameter fails only since Pacemaker 3; Tocsin keeps to 2.1.5.
    if "--fail" in call or ("--delete-parameter=key" in call and not state):
        return 0, "", state
    return real(call, state)


def essence(call, code, output, state):
    """Without the parts of the output that no agent reads.  An empty value is not set."""
    if call[0] == "crm_mon":
        output = sorted(re.findall(
            r'<node name="(\w+)" .* online="(\w+)"|<resource id="(\w+)" .* role="(\w+)".* '
            r'active="true".* orphaned="false".* failed="false"', output))
    elif call[0] == "cibadmin":
        output = re.findall(r' name="\w+" value="\w+"' if "--xpath" in call else "^<cib", output)
    else:
        output = re.sub(r"^(Deleted|Set) .*\n", "", output).replace(" Promoted", " Master")
        output = sorted(output.replace("  name=", " name=").splitlines())
    return code, output, {key: value for key, value in state.items() if value}


@functools.cache
def is_refused(programs, path):
    said = subprocess.check_output([programs / "cmservice", "--validate"], text=True, env={
        "TOCSIN_SERVICE_ocf_agent": f"ocf:{path.parent.name}:{path.name}", "SG_SERVICE_NAME": "db",
        "OCF_ROOT": "/nonexistent"})
    return "only with Pacemaker" in said


def roles(call, paths):
    """Whether the caller is a replica.  Only replicas ban a node, or name another one."""
    promotes = any('name="promote"' in path.read_text("latin-1") for path in paths)
    if "n2" in " ".join(call) or call[:2] == ("crm_resource", "-B"):
        return [True]
    return [False, True] if promotes else [False]


def compare(tocsin, tools, call, paths):
    for replica in roles(call, paths):
        real = functools.partial(agent_sides.pacemaker, tools, tocsin.top / "cib", replica=replica)
        for state in STATES:
            got = tocsin.run(call, state, replica)
            if tocsin.has_listed():
                equal([path for path in paths if not is_refused(tocsin.tools.parent, path)], [])
                return
            true(got[0] != 64, "the call is refused, but not listed")
            equal(essence(call, *got), essence(call, *expected(real, call, state)))


def main(programs):
    tap = Tap()
    with tempfile.TemporaryDirectory() as name:
        tocsin = agent_sides.Tocsin(programs / "crm", pathlib.Path(name))
        for suite in ("bookworm", "trixie"):
            root = agent_debian.fetch(suite)
            callers = agent_calls.collect(root / "usr/lib/ocf")
            with tap.case(f"{suite}: the known calls are among the {len(callers)} that were found"):
                for agent, call in MUST_FIND.items():
                    true(agent in [path.name for path in callers[tuple(call.split())]], agent)
            for call, paths in sorted(callers.items()):
                with tap.case(f"{suite}: {' '.join(call)} ({min(paths).name})"):
                    compare(tocsin, root / "tools", call, paths)
    return tap.end()
