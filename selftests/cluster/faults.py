# SPDX-License-Identifier: GPL-2.0-or-later
"""The steps that are accidents, and what each accident can account for (downs.py)."""
import contextlib
import pathlib
import re
import time

from lab import errors, network, sandbox, storage, testbed

import book
import devices
import roots
from downs import SERVER
from world import CLONE, GONE, LUN_BYTES, SAN_NET, each

LARGE = 1000
SIGNAL = re.compile(r"systemctl kill .*-s (KILL|STOP|CONT) tocsin-(\w+)")
UNDO = ("work mend; for pid in $(ps -eo pid=,stat= | awk '$2 ~ /T/ { print $1 }'); do "
        "kill -CONT $pid; done; volume mend")
NO_OFFLOAD = "for n in 0 1 2; do ip link set eth$n gso_max_segs 1; done"
RETURN_S = 30
COPY_LUN = ("cd /dev && dd if=lun of=other-lun bs=196k count=1 iflag=direct oflag=direct && "
            "mv lun original && cp -a other-lun lun")


class Faults:
    def __init__(self, player):
        self.player, self.world, self.downs = player, player.world, player.downs
        self.recovers = False       # a package may have recovery_policy automatic
        self.undoing = []       # (node, command)
        self.backups = set()
        self.disk_lost = False  # a node has lost what it had stored
        self.unplugged = set()  # (node, network)
        self.dark = set()       # machines whose ports of the switch are down
        self.outage = []        # the faults of the networks for that
        self.switch = None      # the same as a fault of downs.py
        self.roots = roots.Roots(self)

    def calm(self):
        """Nothing is wrong but that nodes are off."""
        return not self.downs.lasting(
            "cut.*|server.*|root.*|clone|device.*|node .* (stop|break|disk).*")

    def allow_rest(self):
        return not self.downs.lasting("node .* (stop|break hang).*|root node. hung|device.*")

    # -- faults that are commands --

    def notice(self, node, text, changes):
        match = SIGNAL.search(text)
        if match:
            self._signal(node, *match.groups())
        match = re.search(r"work kill (\S+)", text)
        if match and any((run.machine, run.name, run.word) == (node, match[1], "fail-fast")
                         for run in self.world.ledger.living()):
            self.downs.stage(f"node {node} fail-fast", [node], lasts=True, voluntary=True)
        match = re.search(r"work break \w+ \w+ (\w+)", text)
        if match:
            self.downs.stage(f"node {node} break {match[1]}", [], lasts=True)
        if re.search("cmdrill .*--reset", text):
            for other in {one.name for one in self.world.nodes} - {node}:
                self.downs.stage(f"node {other} drill", [other], lasts=True, voluntary=True)
        if match := re.search(r"cmdrill .*--fence (\w+)", text):
            self.downs.stage(f"drill {match[1]}", [], lasts=True)
        if "work mend" in text:
            self.downs.end(f"node {node} break.*")
        if re.search("-STOP -x cmdisklockd", text):
            self.downs.stage(f"node {node} stop cmdisklockd", SERVER, lasts=True)
        if re.search("-KILL -x cmdisklockd|cmdisklock .*reset", text):
            self.downs.stage("lun", SERVER)
        if book.CLUSTER in changes or re.search(
                "cmhalt(node|cl)|-cmcld|reboot|--continue|own-disks|--fence", text):
            self.downs.unsteady = self.downs.now()
        if "volume lose" in text:
            self._lose_disks(f"node {node} disk", node)
        self._notice_to_undo(node, text)
        self._notice_changes(text, changes)
        self._notice_recovery(node, text, changes)

    def _signal(self, node, signal, daemon):
        tag = f"node {node} stop {daemon}"
        if signal != "STOP":
            self.downs.end(tag)
        if signal != "CONT":
            self.downs.stage(tag, [node] if daemon in ("cmcld", "cmsrvassistd", "qs") and
                             (daemon, signal) != ("cmsrvassistd", "KILL") else [],
                             lasts=signal == "STOP", voluntary=daemon == "cmsrvassistd")

    def _notice_to_undo(self, node, text):
        for pattern, undo in ((r"cmmodnet .*-d (eth\d)", "cmmodnet -e {}"),
                              (r"cmsetresource -r (\w+) -s down", "cmsetresource -r {} -s up"),
                              (r"cmvgchange .*-a [er] (\w+)",
                               "volume umount {0}; cmvgchange -a n {0}"),
                              (r"cmvgchange .*-c n (\w+)", "cmvgchange -c y {}"),
                              (r"cmmodnet .*-a -i ([\d.]+ [\d.]+)", "cmmodnet -r -i {}")):
            match = re.search(pattern, text)
            if match and (node, undo.format(match[1])) not in self.undoing:
                self.undoing.append((node, undo.format(match[1])))
        if re.search("cmvgchange .*-a e", text):
            self.downs.stage(f"node {node} hold", [], lasts=True)
        if re.search("work break|volume (break|open)|cmmodnet .*-d|cmsetresource .*down|"
                     "ip route", text):
            self.package_may_fail(node)

    def package_may_fail(self, node):
        self.downs.stage(f"node {node} package", [], lasts=True)
        self._notice_fail_fast()

    def _lose_disks(self, tag, node):
        """A node may reset itself to end a halt on dead storage."""
        self.downs.stage(tag, [node], lasts=True, voluntary=True)
        self.package_may_fail(node)

    def _notice_fail_fast(self):
        for node in self.world.nodes:
            if (self.downs.lasting("node fail-fast is applied") and
                    self.downs.lasting(f"node {node} package")):
                self.downs.stage(f"node {node} fail-fast", [node.name], lasts=True, voluntary=True)

    def _notice_recovery(self, node, text, changes):
        """Under recovery_policy automatic a node whose halts fail may reset itself.
        needless.py judges whether it had to."""
        if re.search("cmmakepkg|cmimport|recovery_policy", text) or any(
                isinstance(version, dict) and version.get("recovery_policy") != ["manual"]
                for name, version in changes.items() if name != book.CLUSTER):
            self.recovers = True
        if re.search("work break stop|volume (break|open)", text):
            self.downs.stage(f"node {node} break halt", [], lasts=True)
        if "volume mount" in text:
            self.downs.stage(f"node {node} mount", [], lasts=True)
        for name in self.world.on() if self.recovers else ():
            if (self.downs.lasting(f"node {name} (break halt|mount)") and
                    not self.downs.lasting(f"node {name} recovery")):
                self.downs.stage(f"node {name} recovery", [name], lasts=True, voluntary=True)

    def _notice_changes(self, text, changes):
        if any("node_fail_fast_enabled" in (version or ()) for version in changes.values()):
            self.downs.stage("node fail-fast is applied", [], lasts=True)
            self._notice_fail_fast()
        if "cmkeygen" in text:
            self.downs.stage("key", SERVER)
        if any(v != book.UNKNOWN and "cluster_lock_lun" in (v or ())
               for v in self.player.book.possible(book.CLUSTER)) and book.CLUSTER in changes:
            self.downs.stage("lun", SERVER)
        # The cluster has an arbiter once every version that may be installed has one.
        if all({"qs_host", "cluster_lock_lun"} & set(v or ())
               for v in self.player.book.possible(book.CLUSTER)):
            self.downs.end("none")
        elif not self.downs.lasting("none"):
            self.downs.stage("none", SERVER, lasts=True)

    # -- the other faults --

    def step_power(self, state, name):
        machine = self.world[name]
        self.world.devices.hold(name, state == "off")
        if state == "on" and not machine.is_on():
            self.roots.mend(name)
            if name in self.player.overrides.lost:
                self.player.overrides.lost.remove(name)
                machine.wipe()
                self.disk_lost = True
            with self.world.power:
                if not machine.is_on():
                    machine.power_on()
            self.downs.end("server" if name == testbed.QS else "")
            self._wait_ready(machine)
            if name != testbed.QS and not self.downs.lacks_disks(name):
                self.world.log_in(name)
                with contextlib.suppress(*GONE):
                    self.world.install_postgresql(name)
        elif state == "off" and machine.is_on():
            server = name == testbed.QS
            self.downs.stage("server" if server else "power", [name], lasts=server)
            with self.world.power:
                machine.power_off()
            self.downs.end(f"node {name} .*")

    def step_freeze(self, name):
        """Until it loses its power."""
        self.downs.stage(f"node {name} stop machine", [name], lasts=True)
        if self.world.in_lab:
            self.world[name].freeze()
        else:
            pathlib.Path(self.world[name].cgroup, "cgroup.freeze").write_text("1", "ascii")

    def step_device(self, names, kind, how, seconds="0"):
        for name in names.split(","):
            tag = f"device {name} {kind}"
            self.downs.end(tag)
            # With these, power may fail to break a tie, or both nodes may be switched off.
            if how != "mend":
                self.downs.stage(tag, SERVER if how in ("slow", "late", "says-off") else [],
                                 lasts=True)
            if how == "says-off":
                self.downs.called_off.add(name)
            self.world.devices.spoil(name, kind, how, float(seconds) * self.world.slow)

    @staticmethod
    def _wait_ready(machine):
        try:
            machine.wait_boot()
            machine.run("systemctl is-system-running --wait", 120, check=False)
        except GONE:
            pass

    def step_root(self, name, how):
        if how == "mend":
            self.roots.mend(name)
            self.step_power("on", name)
        else:
            self.roots.spoil(name, how)

    def step_drop(self, one, other, *how):
        self.step_cut(one, other, *how, both=False)

    def step_cut(self, one, other, *how, both=True):
        """how: nothing, a network, "large", or a protocol and a port."""
        one, other = set(one.split(",")), set(other.split(","))
        nets = how if len(how) == 1 else network.NETWORKS
        match = "ether type ip {} dport {}".format(*how) if len(how) == 2 else ""
        if how == ("large",):
            nets, match, how = network.NETWORKS, f"meta length > {LARGE}", ("tcp", "5300")
            # Otherwise a veth passes many small segments as one large packet.
            each(lambda name: self.world.ask(name, NO_OFFLOAD), one | other)
        # hb0 always carries heartbeats, and is cut alone only if hb1 does, too.
        fatal = not how or how[-1] == "5300"
        tag = "cut sessions" if how == ("tcp", "5300") else "cut all" if both and not how else "cut"
        self.downs.stage(tag, *([one - SERVER, other - SERVER] if fatal else [[]]), lasts=True)
        if SERVER & (one | other) and how in ((), ("data",), ("tcp", "1238")):
            self.downs.stage("cut", SERVER, lasts=True)
        self.world.lab.networks.add(*(network.Fault(a, b, net, 1.0, match) for net in nets
                                      for x in one for y in other
                                      for a, b in [(x, y)] + [(y, x)] * both))

    def step_unplug(self, name, only=""):
        """The ledger needs the cable to hb1, so that network is cut instead.  The cut also
        outlasts a boot, which may give the node its links back."""
        others = [node.name for node in self.world.nodes if node.name != name]
        self.package_may_fail(name)
        for net in [only] if only else ("data", "hb0"):
            self.unplugged.add((name, net))
            self._link(name, net, False)
        # A node without any cable is no reason for the others to do without the server.
        self.step_cut(name, ",".join(others + [testbed.QS] * bool(only)), *only.split())

    def step_switch(self, state, word=""):
        """off: no machine reaches another; with "links" data and hb0 also lose their carrier.
        on: the ports of these machines work again."""
        names = [testbed.QS, *(node.name for node in self.world.nodes)]
        networks = self.world.lab.networks
        if state == "off":
            self.switch = self.downs.stage("cut switch", set(names) - SERVER, lasts=True)
            self.switch.borne_until = self.switch.begin + min(
                map(float, self._settings("isolation_timeout")))
            self.switch.ties = any(self._settings("cluster_lock_lun")) or (
                any(self._settings("fence_agent")) and not all(self._settings("qs_host")))
            self.dark = set(names)
            self.unplugged |= {(name, net) for name in names for net in ("data", "hb0") if word}
        else:
            self._ports_return()
            self.dark -= set(word.split(","))
        faults = [network.Fault(a, b, net, 1.0, "") for net in network.NETWORKS
                  for a in names for b in names if a != b and {a, b} & self.dark]
        networks.replace(self.outage, faults)
        self.outage = faults
        for name, net in sorted(self.unplugged):
            self._link(name, net, name not in self.dark)

    def _settings(self, keyword):
        """Its value, or 0, in each cluster file that may be installed."""
        return [v.get(keyword, [0])[0] if isinstance(v, dict) else 0
                for v in self.player.book.possible(book.CLUSTER)]

    def _ports_return(self):
        """Only nodes that have lost their quorum wait for the others (membership.rst, rule 25)."""
        if not self.dark:
            return
        now = self.downs.now()
        lost = now > self.switch.begin + 1.5 * max(map(float, self._settings("member_timeout")))
        self.switch.borne_until = min(self.switch.borne_until, now + RETURN_S * lost)

    def _link(self, name, net, is_up):
        # A machine that is off or boots has no cables.
        with contextlib.suppress(errors.LabError):
            self.world[name].link(net, is_up)

    def step_lun(self, how, name=None):
        """erase: it is replaced by an empty one; damage: two slots of node1 are overwritten;
        copy: a container has a block copy in its place, until it boots."""
        if how == "copy":
            if not self.world.in_lab and not self.downs.lasting("server copy"):
                self.downs.stage("server copy", SERVER, lasts=True)
                self.world.ask(name, COPY_LUN)
            return
        self.downs.stage("server lun", SERVER, lasts=True)
        if how == "erase":
            self.world.write_lun(bytes(LUN_BYTES))
        else:
            self.world.write_lun(b"x" * 8192, 4096)

    def step_san(self):
        if self.world.in_lab:
            self.world.add_san()

    def step_cut_san(self, names):
        for name in names.split(",") if self.world.san else ():
            self._lose_disks(f"cut disks {name}", name)
            self.world.lab.networks.cut(name, network.CLIENT, (SAN_NET,), both=False,
                                        match=f"ether type ip tcp dport {storage.PORT}")

    def step_reconnect(self):
        self._ports_return()
        self.dark, self.outage = set(), []
        while self.unplugged:
            self._link(*self.unplugged.pop(), True)
        self.world.lab.networks.heal()
        self.downs.end("cut.*")

    def _backup_path(self, name):
        return f"{sandbox.scratch()}/{name}.backup"

    def step_backup(self, name):
        self.roots.mend(name)
        self.world.ask(name, "[ -d /mnt/shared ] || sync")
        self.world.copy_disk(self.world[name].disk("node"), self._backup_path(name))
        self.backups.add(name)

    def step_restore(self, name):
        if name in self.backups:
            self.disk_lost = True
            self.step_power("off", name)
            self.roots.mend(name)
            self.world.copy_disk(self._backup_path(name), self.world[name].disk("node"))

    def step_wipe(self, name):
        self.step_power("off", name)
        self.world[name].wipe()
        self.disk_lost = True

    def step_clone(self, name):
        clone = self.world[CLONE]
        if not clone.is_on() and self.world[name].is_on():
            self.downs.stage("clone", [], lasts=True)
            self.world.ask(name, "[ -d /mnt/shared ] || sync")
            self.world.copy_disk(self.world[name].disk("node"), clone.disk("node"))
            clone.poses_as, clone.stage = self.world[name], self.world[name].stage
            clone.power_on()
            self._wait_ready(clone)

    def step_upgrade(self, name):
        """Boots the machine with this tree's programs; what it has stored stays."""
        self.world.ask(name, "[ -d /mnt/shared ] || sync")
        self.step_power("off", name)
        self.world[name].stage = self.world.stage(self.world.release)
        self.step_power("on", name)

    def undo(self):
        self.step_reconnect()
        if self.world[CLONE].is_on():
            self.world[CLONE].power_off()
            self.downs.end("clone")
        names = [testbed.QS, *(node.name for node in self.world.nodes)]
        for kind in devices.KINDS:
            self.step_device(",".join(names), kind, "mend")
        for name in names:
            self.step_root(name, "mend")
        deed = self.player.hearing.command("all", "work mend; volume mend")
        each(lambda name: self.world.ask(name, UNDO), names)
        deed.end = time.time()
        for name in self.world.on():
            self.world.log_in(name)
        for name in self.world.on() if self.downs.lasting("server copy") else ():
            self.world.ask(name, "mv /dev/original /dev/lun")
        if self.downs.lasting("server lun"):
            if not any(self.world.ask(name, "cmdisklock reset") for name in self.world.on()):
                self.world.write_lun(bytes(LUN_BYTES))
        self.downs.end("node .* (stop|break|disk).*|server (lun|copy)")
        for node, text in self.undoing:
            self.player.aside(node, text)
        self.undoing = []
