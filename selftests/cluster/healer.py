# SPDX-License-Identifier: GPL-2.0-or-later
"""After the faults: starts what is down, with no other help than what the messages advise."""
import re
import time

import book
import needless
from world import Finding

HEAL_S = 90
# What the cluster does by itself gets this long before the operator helps.
PATIENCE_S = 1
SHUTDOWN_S = 10
GENERATION = "od -An -tu8 --endian=big -j24 -N8 /etc/tocsin/cmclconfig"


class Healer:
    def __init__(self, player):
        self.player, self.world = player, player.world
        self.begin = time.monotonic()

    def _waited(self, seconds):
        return time.monotonic() > self.begin + seconds * self.world.slow

    def heal(self):
        self.player.until(lambda: self._obstacle() or self.player.judge.quiet(), HEAL_S)

    def recover(self):
        """For a cluster whose nodes are all machines.  Only its members' word is checked."""
        nodes = self.world.on()
        self.player.until(lambda: self._obstacle((nodes[0], nodes)), HEAL_S)

    def _insist(self, node, text):
        """Gives the command, then what it advises, then what that advises."""
        done = self.player.aside(node, text, 15)
        for _ in range(2):
            if done and done.code != 0:
                done = self.player.follow(done.node, done.output)

    def _obstacle(self, configured=None):
        self._end_shutdowns()
        self._switch_on()
        members = self.world.members()
        configured = configured or self._configured()
        if not configured:
            return self._create()
        leader, nodes = configured
        if missing := self.join(leader, nodes, members):
            return missing
        for package in members[nodes[0]]["packages"]:
            if not self._runs(package):
                if self._waited(PATIENCE_S):
                    for down in members[nodes[0]]["packages"]:
                        self._start_package(nodes[0], down)
                return Finding("no way on", f"{package['name']} stays {package['state']}: "
                               f"{package.get('why')}")
        return None

    def join(self, leader, nodes, members):
        """Starts the nodes that are no members or in standby, and objects if there are any."""
        standby = {node["name"] for status in members.values() for node in status["nodes"]
                   if node.get("standby")}
        missing = [name for name in nodes if name not in members or name in standby]
        if not missing:
            return None
        self._start(next((n for n in members if n in nodes), leader), missing, members)
        return Finding("no way on", f"{' '.join(missing)} will not join")

    def _configured(self):
        """A node with the newest configuration, and the nodes in it."""
        texts = [(self.world.ask(name, f"{GENERATION} && cmgetconf"), name)
                 for name in self.world.on()]
        newest = max(((int(text.split()[0]), name, text) for text, name in texts if text),
                     default=None)
        return newest and (newest[1], book.content(newest[2])["node_name"])

    def _create(self):
        if None in self.player.book.possible(book.CLUSTER):
            node = self.world.on()[0]
            said = self.player.aside(node, "cmapplyconf -f -C cluster.ascii").output
            for command in re.findall("empty it with: (dd .*)", said)[:1]:
                self.player.aside(node, command)
        return Finding("no way on", "no node has a configuration")

    def _start(self, leader, missing, members):
        for name in missing:
            if self.world.ask(name, "test ! -e /etc/tocsin/cmclconfig") is not None:
                self._replace(leader, name)
            elif len({self.world.ask(n, "cat /etc/tocsin/key") for n in (name, leader)}) > 1:
                self._bring_key(leader, name)
        self._insist(leader, f"cmrunnode {' '.join(missing)}" if leader in members else "cmruncl")

    def _end_shutdowns(self):
        """A shutdown waits for a leave that was refused (see troubleshooting.rst)."""
        for name in self.world.on() if self._waited(SHUTDOWN_S) else ():
            if (self.world.ask(name, "systemctl is-system-running | grep stopping") and
                    self.player.aside(name, "cmhaltnode -f").code != 0):
                self.player.faults.step_power("off", name)
                self.player.faults.step_power("on", name)

    def _switch_on(self):
        """A fence device may act after the faults have ended."""
        for name in list(self.world.devices.done):
            self.player.faults.step_power("on", name)

    def _replace(self, leader, name):
        done = self.player.aside(leader, f"cmdeploycl --replace {name}", 30)
        if "remove /etc/tocsin/key there" in done.output:
            self.player.aside(name, "rm /etc/tocsin/key")
        elif done.code == 2:
            self.player.step_copy_key(leader, name)
            self.player.follow(leader, self.player.aside(leader, "cmcheckconf").output)

    def _bring_key(self, leader, name):
        """reconfiguration.rst has these steps for an unfinished change, and for a restored node."""
        if self.world.ask(leader, "ls /etc/tocsin/key.* 2>/dev/null"):
            self.player.aside(leader, "cmkeygen -r")
        if name in self.player.faults.backups:
            self.player.step_copy_key(leader, name)
            self.player.aside(name, "cmhaltnode")

    @staticmethod
    def _runs(package):
        return package["state"] == "running"

    def _correct_typo(self, node, name):
        """No advice can help a definition that has one."""
        file, files = f"{name}.pkg", self.player.files
        if (needless.TYPO in str(self.player.book.ever.get(name)) and file in files and
                self.world.ask(node, f"cmgetconf -p {name} | grep {needless.TYPO}")):
            files[file] = re.sub(f".*{needless.TYPO}.*\n", "", files[file])
            self.player.aside(node, f"cmapplyconf -f -P {file}")

    def _start_package(self, node, package):
        name = package["name"]
        if self._runs(package):
            return
        self._correct_typo(node, name)
        if package["state"] == "maintenance":
            self._insist(node, f"cmmodpkg -m off {name}")
        elif package["state"] == "halt_aborted":
            self._insist(node, f"cmhaltpkg {name}")
        elif not package["auto_run"]:
            self._insist(node, f"cmmodpkg -e {name}")
        else:
            self.player.follow(node, self.world.ask(node, f"cmviewcl -v -p {name}") or "")
