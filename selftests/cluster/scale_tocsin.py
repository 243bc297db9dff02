# SPDX-License-Identifier: GPL-2.0-or-later
"""Tocsin as a contender of "scale".  Each contender has the methods of this class."""
import json

from lab import network, waiting

from scale_units import CALLER, HEIR, NODES, OWNER, PATIENCE_S, for_each, node_address

MAKE = ("cmmakepkg -n $name --unit $name --address $address --probe http://$address/ "
        f"--node {OWNER} --node {HEIR} --node {CALLER} >$name")


class Tocsin:
    name = "tocsin"

    def __init__(self, machines, units):
        self.machines, self.names = machines, list(units)

    def boot(self, logs):
        """Boots newly installed nodes, on which no cluster runs yet."""
        self.machines.begin(len(NODES), "", logs, {})

    def form(self, setting=""):
        """Forms the cluster, which then starts all units on OWNER.  setting: a further line for
        each package's file"""
        caller = self.machines[CALLER]
        text = self.machines.cluster_file([*NODES, "timeout=4", "packages=1000"])
        text = text.replace("SAFETY_TIMEOUT 2s", "SAFETY_TIMEOUT 20s")
        key = caller.run("cmkeygen >&2; cat /etc/tocsin/key").out
        for node in self.machines.nodes:
            node.put(key.encode(), "/etc/tocsin/key", 0o600)
            text = text.replace(f"{network.address('data', node.index)}/24", node_address(node))
        caller.put(text.encode(), "/root/cluster.ascii")
        make = for_each(f"{MAKE} && echo {setting} >>$name")
        caller.run(f"cmapplyconf -f -C /root/cluster.ascii && {make}", PATIENCE_S)
        caller.run("cut -d ' ' -f 1 /root/units >list && cmapplyconf -f -p list && cmruncl",
                   PATIENCE_S)

    def settle(self, node):
        """Waits until the cluster reports that all units run on this node."""
        count = f"cmviewcl -l package | grep -c 'up *running .*{node}'"
        waiting.until(f"all packages on {node}", lambda: self.machines[CALLER].run(
            f"test $({count}) = {len(self.names)}", PATIENCE_S, check=False), PATIENCE_S, 2)

    def change(self, number):
        """Changes the configuration of one unit, without a restart."""
        # The priority is set only now, so that the order of the first start does not favour it.
        edit = f"-e '/^priority/d' -e '$a priority 1' -e '$a pev_number {number}'"
        self.machines[CALLER].run(f"sed {edit} {self.names[-1]} >changed && "
                                  "cmapplyconf -f -P changed", PATIENCE_S)

    def wait_end(self):
        """The time.time() from which HEIR was allowed to start the units of OWNER."""
        events = self.machines[HEIR].run(
            f"journalctl -o json TOCSIN_WHAT=node-safe TOCSIN_PEER={OWNER}").out
        return int(json.loads(events.splitlines()[-1])["TOCSIN_REALTIME_NS"]) / 1e9
