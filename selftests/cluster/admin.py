# SPDX-License-Identifier: GPL-2.0-or-later
"""The seeded operator: makes up steps, one after the other, and looks at what they do.

Each seed has a few themes, so that rare things meet.  A theme has commands (commands.py), habits
(the methods marked with @habit), or both.  Odd seeds play the drills instead (drills.py), each
on a cluster that is whole.
"""
import random

import advice
import commands
import drills
import edits
import ledger
import staging

STEPS = 24
HABITS = {}
ISOLATION = "isolation=60"
DAEMONS = ("cmsrvassistd", "cmsrvassistd", "cmclconfd", "cmlvmd", "cmlogd", "cmtaped", "cmcld",
           "cmexecd", "watcher")


def habit(*themes):
    def register(method):
        for theme in themes:
            HABITS.setdefault(theme, []).append(method)
        return method
    return register


class Admin:
    def __init__(self, player, seed):
        self.player, self.world = player, player.world
        self.rng = rng = random.Random(seed)
        themes = sorted({*commands.FORMS, *HABITS})
        self.themes = rng.sample(themes, rng.randint(2, 4))
        self.drilling = bool(seed % 2)
        self.patching = seed > 100 and seed % 6 < 4
        self.routed = seed > 100 and seed % 7 < 2 and not self.world.in_lab
        if self.drilling:
            self.themes = ["ends", "storage"]
        self.machines = [f"node{n + 1}" for n in range(rng.choice(
            (2, 2, 3) if self.world.in_lab or self.drilling else (2, 2, 3, 3, 3, 3, 4, 5)))]
        self.nodes = list(self.machines)
        self.options = ["qs"] if len(self.nodes) == 2 or rng.random() < 0.4 else []
        bare = edits.is_bare(seed) and not self.world.release
        self.options += ["lun"] * (self.options == ["qs"] and self._chance(0.3))
        self.options += ["bare"] if bare else [
            "smart" if seed % 3 else "smart=off", ISOLATION if seed // 2 % 2 else "isolation=0"]
        self.options += ["no-hb1"] * ("cuts" in self.themes and seed % 8 == 2)
        # A takeover that does not wait is a part of MEMBER_TIMEOUT early; the ledger must see that.
        self.options += ["timeout=3"] * (self.drilling and not bare)
        self.options += ["alerts"] * ("alerts" in self.themes)
        self.options += ["monitor=1"] * ("resources" in self.themes)
        self.files = edits.Files(rng, self.themes, self.world.in_lab)
        if not self.world.release:
            self.files.vary(seed)
        self.drills = drills.Drills(self.world, rng, self.files)
        self.disk_lost = False      # one node may lose its votes before the cluster is healed

    def steps(self):
        yield from self._set_up()
        yield from self._all_drills() if self.drilling else self._mixture()
        yield "heal"

    def _all_drills(self):
        for _ in self.drills.all:
            yield "recover"
            yield from self.drills.draw(self.nodes)

    def _mixture(self):
        yield "settle"
        count = 0
        while count < STEPS:
            theme = self.rng.choice(self.themes * 3 + ["packages", "services", "rest"])
            ways = HABITS.get(theme, [])
            if self.patching and self._chance(0.3):
                steps = self._give(self._fill(self.rng.choice(commands.DAILY)))
            elif theme in commands.FORMS and (not ways or self.rng.random() < 0.5):
                steps = self._give(self._fill(self.rng.choice(commands.FORMS[theme])))
            else:
                steps = self.rng.choice(ways)(self)
            count += 0.1
            for step in steps:
                count += not step.startswith(("file", "cluster"))
                yield step
        # As a habit alone it comes up in few seeds.
        yield from self._reboot_switch()

    def _set_up(self):
        yield from [f"machines {len(self.machines)}"] + ["routed"] * self.routed
        if "ends" in self.themes and not self.world.in_lab:
            yield "logins"
        yield from [self._cluster("form")] + ["manual"] * self.files.explicit
        if "storage" in self.themes and self.world.in_lab:
            yield "san"
        for group in staging.GROUPS if "storage" in self.themes else ():
            yield f"must node1# volume create {group} && cmvgchange -c y {group}"
        if self.drilling:
            self.files.create_for_drills()
        else:
            names = [*edits.FAILOVER[:self.rng.randint(1, 3)]]
            for name in names + [edits.MULTI_NODE] * self._chance(0.2):
                self.files.create(name, self.nodes)
        if "replicas" in self.themes:
            self.files.create_replicas()
        yield from map(self.files.step, self.files.packages)
        yield "must node1# cmapplyconf -f " + self._package_options(self.files.packages)

    # -- choices --

    def _chance(self, share):
        return self.rng.random() < share

    def _here(self):
        """Where the next command is typed."""
        on = self.world.on()
        return self.rng.choice([name for name in on if name in self.nodes] or on or self.nodes)

    def _package(self):
        return self.rng.choice(sorted(self.files.packages) or ["p1"])

    def _run(self, *kinds):
        """Something that runs, by the ledger."""
        runs = [run for run in self.world.ledger.living()
                if run.kind in kinds and run.machine in self.machines]
        return self.rng.choice(sorted(runs, key=str)) if runs else None

    def _node(self):
        """Rather one that has something to lose."""
        run = self._run(*ledger.PROCESSES) if self._chance(0.4) else None
        return run.machine if run else self.rng.choice(self.nodes)

    def _fill(self, form):
        return commands.expand(form, self.rng, {
            "NODE": self._node, "PACKAGE": self._package, "OWN_ADDRESS": lambda: "192.168.10.70",
            "GROUP": lambda: self.rng.choice(staging.GROUPS)})

    def _cluster(self, verb="cluster"):
        return " ".join([verb, *self.nodes, *self.options])

    @staticmethod
    def _package_options(names):
        return " ".join(f"-P {name}.pkg" for name in names)

    def _give(self, command, node=None):
        """Now and then it is interrupted, left running, or repeated.  Advice is followed."""
        node, luck = node or self._here(), self.rng.random()
        if "packages.list" in command:
            yield f"file packages.list {'; '.join(f'{p}.pkg' for p in self.files.packages)}"
        if luck < 0.08 and ";" not in command:
            yield (f"{node}# timeout -s {self.rng.choice(('INT', 'KILL'))} "
                   f"{self.rng.choice((0.01, 0.03, 0.1, 0.3)) * self.world.slow} {command}")
        elif luck < 0.16:
            yield f"{node}# {command} &"
            return
        if luck > 0.04:
            yield f"{node}# {command}"
        if luck > 0.95:
            yield f"{node}# {command}"
        if "qs -key" in self.player.last.output:
            yield f"authorise {node}"
        if advice.commands(self.player.last.output) and self._chance(0.7):
            yield "advice"

    def _apply(self, changed, before, options=""):
        """A file that was refused is put back."""
        yield from map(self.files.step, changed)
        yield from self._give(" ".join(["cmapplyconf -f", *options.split(),
                                        self._package_options(changed)]).strip())
        if "nothing was changed" in self.player.last.output:
            self.files.packages = before
            yield from map(self.files.step, before)

    # -- habits --

    @habit("rest")
    def _rest(self):
        yield self.rng.choice(("settle", "settle", "wait 1", "wait 3", "heal"))

    @habit("ends", "scripts", "units", "mounts")
    def _drill(self):
        yield from self.drills.draw(self.nodes)

    @habit("packages")
    def _move_package(self):
        package, node = self._package(), self.rng.choice(self.nodes)
        for command in self.rng.choice((("cmhaltpkg", f"cmrunpkg -n {node}", "cmmodpkg -e"),
                                        (f"cmmovepkg -n {node}",))):
            yield from self._give(f"{command} {package}")

    @habit("packages", "scripts", "power")
    def _move_badly(self):
        """The start on the target fails, or a node is lost midway."""
        run, node = self._run("work"), self.rng.choice(self.nodes)
        if run and self._chance(0.7):
            yield self._fill(f"{node}# work break {{start|started}} {run.name} {{1|2|hang}}")
        package = next((name for name, files in self.files.packages.items()
                        if run and run.name in files.parts), self._package())
        if self._chance(0.5):
            yield from self._give(f"cmmovepkg -n {node} {package}")
        else:
            yield f"{self._here()}# cmmovepkg -n {node} {package} &"
            yield f"wait {self.rng.choice((0.05, 0.2, 1))}"
            yield f"power off {self.rng.choice((node, self._node()))}"
        if self._chance(0.7):
            yield f"{node}# work mend"

    @habit("services", "fail-fast", "edits")
    def _kill_service(self):
        run = self._run("service")
        if run:
            yield f"{run.machine}# work kill {run.name}"
            yield self.rng.choice(("settle", "wait 0.1"))

    def _units_are_safe(self):
        """Nothing is under way, and no override has excused what a new process would continue."""
        return not self.player.background and not any(
            run.excused for run in self.world.ledger.living())

    @habit("services", "units", "units")
    def _start_unit(self):
        """On any node that has the package, by its own configuration.  It must not run twice."""
        units = [(name, part) for name, package in sorted(self.files.packages.items())
                 for part in package.parts if part in staging.UNITS + staging.BOXES]
        if not units:
            return
        (name, unit), node = self.rng.choice(units), self.rng.choice(self.nodes)
        yield "wait 1"
        if self._units_are_safe():
            yield f"{node}# " + drills.unit_start(name, unit, node, "maintenance" in self.themes)

    @habit("services", "units", "units")
    def _restart_unit(self):
        """In a calm cluster the service must not fail."""
        settled = self._chance(0.7)
        yield from ["settle"] * settled
        runs = sorted((run.machine, run.name) for run in self.world.ledger.living()
                      if run.name in staging.UNITS + staging.BOXES and run.machine in self.nodes)
        if not runs or not self._units_are_safe():
            return
        node, unit = self.rng.choice(runs)
        if settled and unit in staging.UNITS and self.player.faults.calm():
            count = f"$(cat /var/log/tocsin/*.log | grep 'failed service={unit}' | wc -l)"
            yield (f"must {node}# n={count} && systemctl try-restart {unit} && sleep 0.5 && "
                   f"test $n = {count}")
        else:
            yield f"{node}# systemctl try-restart --no-block {unit}"

    @habit("scripts")
    def _break_script(self):
        run = self._run("work")
        if not run:
            return
        for action in self.rng.choice((["stop"], ["stop"], ["started"], ["stop", "start"],
                                       ["stop", "started"])):
            node = run.machine if self._chance(0.8) else self._node()
            yield f"{node}# work break {action} {run.name} {self.rng.choice((1, 1, 2, 'hang'))}"
        package = next((name for name, files in self.files.packages.items()
                        if run.name in files.parts), self._package())
        yield from self._give(f"cmhaltpkg {package}")
        for _ in range(self.rng.randint(0, 3)):
            node = self.rng.choice((run.machine, self._node()))
            yield from self._give(f"cmrunpkg -n {node} {package}")
        if self._chance(0.5):
            yield f"{run.machine}# work mend"

    @habit("replicas")
    def _fail_replica(self):
        """A replica or the primary crashes, or the next promote or demote fails."""
        runs = sorted((run.machine, run.name) for run in self.world.ledger.living()
                      if run.name in ("r1", "r2") and run.machine in self.machines)
        if not runs:
            return
        node, name = self.rng.choice(runs)
        if self._chance(0.6):
            yield self.rng.choice((f"{node}# work kill {name}", f"power off {node}"))
            yield self.rng.choice(("settle", "wait 0.1", "wait 2"))
            return
        yield f"{node}# work break {self.rng.choice(('start', 'stop'))} r2 1"
        yield from self._give(f"cmmovepkg {edits.PRIMARY}")
        yield f"{node}# work mend"

    @habit("files")
    def _copy_interrupted(self):
        """Whatever is killed, a copy is whole or not there."""
        here, node = self._here(), self._node()
        yield f"{here}# rm -f /tmp/copy; cmcp /usr/sbin/tocsin {node}:/tmp/copy &"
        yield f"wait {self.rng.choice((0.05, 0.2, 0.5))}"
        victim = self.rng.choice(("cmexecd", "cmclconfd"))
        yield f"{node}# systemctl kill --kill-whom=main -s KILL tocsin-{victim}"
        if node in self.world.on() and self.player.faults.calm():
            yield f"must {node}# test ! -e /tmp/copy || cmp /tmp/copy /usr/sbin/tocsin"

    @habit("files")
    def _script_drifts(self):
        """cmsync undoes an edit on one node, and a package that runs the script goes on."""
        here, node, script = self._here(), self._node(), self.rng.choice(staging.SCRIPTS)
        yield f"{node}# echo '# edited' >>/opt/{script}"
        yield f"{here}# cmsync /opt/{script}"
        if self.player.last.code == 0 and self.player.faults.calm():
            yield f"must {here}# cmcompare /opt/{script}"

    @habit("files")
    def _token_ends(self):
        """A removed token ends on every node, wherever it was made and whatever was killed."""
        here, node = self._here(), self._node()
        yield f"{self._here()}# cmom token add bob"
        if self._chance(0.5):
            yield f"{node}# systemctl kill --kill-whom=main -s KILL tocsin-cmclconfd"
        yield f"{here}# cmom token remove bob"
        if self.player.last.code == 0 and node in self.world.on() and self.player.faults.calm():
            yield (f"until {node}# cmom token list >out 2>said && ! grep ^bob out || "
                   "grep -q warning said || ! test -e /etc/tocsin/cmclconfig")

    @habit("edits", "edits")
    def _edit_package(self):
        before, name = self.files.copy(), self.rng.choice(edits.FAILOVER + (self._package(),) * 3)
        edit = self.files.edit if name in before else self.files.create
        changed = edit(name, self.nodes)
        for names in [changed] if self._chance(0.7) else [[one] for one in changed]:
            yield from self._apply(names, before)
        yield self.rng.choice(("settle", "wait 0.1"))

    @habit("edits")
    def _package_in_one_line(self):
        """It replaces the package's file until that is applied again."""
        name = self.rng.choice(edits.FAILOVER)
        parts = self._fill(f"--command '/usr/bin/app service {name}-a' [--probe /bin/true] "
                           f"[--address 192.168.10.8{4 + int(name[1])}]")
        if name in self.files.packages:
            yield (f"{self._here()}# cmmakepkg -n {name} {parts} | sed s/{name}_app/{name}-a/ | "
                   "cmapplyconf -f -P -")
            yield self.rng.choice(("settle", "wait 0.1"))
            yield from self._apply([name], self.files.copy())

    @habit("edits")
    def _delete_package(self):
        package = self._package()
        yield from self._give(f"cmhaltpkg {package}")
        yield from self._give(f"cmdeleteconf -f -p {package}")
        if self.player.last.code == 0:
            self.files.packages.pop(package, None)

    @habit("reconfigure")
    def _edit_cluster(self):
        option = self.rng.choice(("qs", "alerts", "one-network", "timeout=2", "packages=20",
                                  "monitor=1", "monitor=unlimited"))
        if option in ("qs", "packages=20") and self._chance(0.6):
            option = "lun" if option == "qs" else self.rng.choice(("smart=off", "isolation=0"))
        wide = option in ("timeout=2", "alerts")
        changed = {option, *["wide"] * wide}
        self.options = sorted({*self.options} ^ changed | {*["qs"] * (len(self.nodes) == 2)})
        yield self._cluster()
        yield from self._apply([], self.files.copy(), "-C cluster.ascii")

    @habit("reconfigure", "shrinking")
    def _add_node(self):
        spare = [name for name in self.machines if name not in self.nodes]
        if spare:
            here = self._here()
            self.nodes = sorted(self.nodes + spare[:1])
            yield from (f"power on {spare[0]}", f"copy-key {here} {spare[0]}", self._cluster())
            yield from self._apply([], self.files.copy(), "-C cluster.ascii")
            yield from self._give(f"cmrunnode {spare[0]}", here)

    @habit("shrinking")
    def _remove_node(self):
        if len(self.nodes) < 3:
            return
        before, former, node = self.files.copy(), (self.nodes, self.options), self._node()
        if self._chance(0.6):
            yield from self._give(self.rng.choice((f"cmhaltnode -f {node}", "cmhaltcl -f")))
        if self._chance(0.7):
            yield f"power off {node}"
        self.nodes = [name for name in self.nodes if name != node]
        self.options = sorted({*self.options, *["qs"] * (len(self.nodes) == 2)})
        yield self._cluster()
        off = node not in self.world.on() and self._chance(0.3)
        yield from self._apply(self.files.without_node(node), before,
                               "-C cluster.ascii" + f" --powered-off {node}" * off)
        if self.player.last.code != 0:
            self.nodes, self.options = former
            yield self._cluster()

    @habit("nodes", "shrinking", "detach")
    def _restart_cluster(self):
        detach = "detach" in self.themes and self._chance(0.7)
        yield from self._give(f"cmhaltcl {'-d' if detach else '-f'}")
        if self._chance(0.6):
            yield f"power off {self._node()}"
        yield from self._give("cmruncl -f -v " + " ".join(
            f"-n {name}" for name in self.world.on() if name in self.nodes))

    @habit("maintenance", "power")
    def _reboot_all(self):
        for name in self.world.on():
            yield f"{name}# systemctl reboot" if self._chance(0.5) else f"power off {name}"
        yield "wait 2"
        yield from (f"power on {name}" for name in self.machines if self._chance(0.9))
        yield from ("wait 3", "settle")

    @habit("power", "power", "fail-fast", "detach")
    def _power(self):
        off = [name for name in self.machines + ["qs"] if not self.world[name].is_on()]
        if off and self._chance(0.5):
            yield f"power on {self.rng.choice(off)}"
        else:
            yield f"power off {'qs' if self._chance(0.2) else self._node()}"
        yield self.rng.choice(("wait 0.1", "wait 3", "wait 6", "settle"))

    @habit("nodes")
    def _service_manager(self):
        action = self.rng.choice(("stop --no-block tocsin-cmcld", "reboot", "start tocsin-cmcld"))
        yield f"{self._node()}# systemctl {action}"

    @habit("cuts")
    def _cut(self):
        one = sorted({self._node() for _ in range(self.rng.choice((1, 1, 2)))})
        rest = [name for name in self.machines + ["qs"] * self._chance(0.5) if name not in one]
        if not rest:
            return
        other = rest if self._chance(0.7) else [self.rng.choice(rest)]
        how = self.rng.choice(("", "", "hb1", "data", "udp 5300", "tcp 5300", "tcp 5302",
                               "tcp 1238", "large"))
        verb, *sides = self.rng.choice([("cut", one, other)] * 4 +
                                       [("drop", one, other), ("drop", other, one)])
        yield " ".join([verb, *map(",".join, sides), how]).strip()
        yield self.rng.choice(("wait 0.3", "wait 0.7", "wait 3", "settle"))
        if how == "tcp 5300" and self._chance(0.5):
            yield from self._kill_service()
            yield from ("wait 22", "settle")
        if self._chance(0.6):
            yield "reconnect"

    @habit("cuts")
    def _reboot_switch(self):
        if ISOLATION not in self.options:
            return
        yield f"switch off {self.rng.choice(('', 'links'))}".strip()
        yield self.rng.choice(("wait 0.9", "wait 3", "wait 8"))
        if self._chance(0.3):
            yield from self.rng.choice((self._power, self._kill_service, self._move_package))()
        for name in self.rng.sample(self.machines + ["qs"], len(self.machines)):
            yield from (f"switch on {name}", self.rng.choice(("wait 0", "wait 0.5", "wait 2")))
        yield "reconnect"

    @habit("cuts")
    def _pull_cables(self):
        yield f"unplug {self._node()} {self.rng.choice(('', 'data'))}".strip()
        yield self.rng.choice(("wait 0.3", "wait 3", "wait 6", "settle"))
        if self._chance(0.6):
            yield "reconnect"

    @habit("cuts")
    def _lose_route(self):
        """The nodes have a default route from now on, until they boot.  No host has .253."""
        add, node = "ip route replace default via 192.168.10", self._node()
        yield from [f"{name}# {add}.254" for name in self.world.on()] + ["wait 2"]
        yield from (f"{node}# {self.rng.choice(('ip route del default', add + '.253'))}", "wait 3")
        yield from self.rng.choice((self._power, self._move_package, self._rest))()
        yield f"{node}# {add}.254"

    @habit("disks", "daemons")
    def _spoil_root(self):
        """The operator's files are on that disk, so he gives no commands until it is mended."""
        machine = "qs" if self._chance(0.2) else self._node()
        yield f"root {machine} {self.rng.choice(('read-only', 'full', 'hung'))}"
        yield self.rng.choice(("wait 0.1", "wait 3", "wait 12"))
        yield from self.rng.choice((self._power, self._kill_service, self._cut, self._rest))()
        yield f"root {machine} mend"

    @habit("disks", "cuts")
    def _lose_lock_lun(self):
        if "lun" not in self.options:
            return
        how = self.rng.choice(("erase", "damage", "copy"))
        yield from (f"lun copy {self._node()}", "wait 3") if how == "copy" else (f"lun {how}",)
        yield from self.rng.choice((self._cut, self._power, self._edit_cluster, self._rest))()
        if self._chance(0.5):
            yield from self._give("cmdisklock reset")

    @habit("daemons")
    def _signal_daemon(self):
        node, daemon = self._node(), self.rng.choice(DAEMONS)
        if "lun" in self.options and self._chance(0.3):
            yield f"{node}# pkill -{self.rng.choice(('KILL', 'STOP'))} -x cmdisklockd"
            return
        if self._chance(0.1):
            node, daemon = "qs", "qs"
        kill = f"{node}# systemctl kill --kill-whom=main -s {{}} tocsin-{daemon}"
        if self._chance(0.5):
            yield kill.format("KILL")
        elif daemon != "cmcld" and self._chance(0.3):
            yield f"{node}# systemctl restart tocsin-{daemon}"
        else:
            yield kill.format("STOP")
            yield from self.rng.choice((self._kill_service, self._move_package, self._rest))()
            yield kill.format("CONT")

    @habit("scripts", "alerts")
    def _drift(self):
        """A script of a package cannot be run on one node for a while."""
        scripts = [(name, part) for name, package in sorted(self.files.packages.items())
                   for part in package.parts if part in staging.SCRIPTS]
        if not scripts:
            return
        package, script = self.rng.choice(scripts)
        yield "heal"
        node, path = self.rng.choice(self.nodes), f"/opt/{script}"
        uses = self.world.ask(node, f"cmgetconf -p {package} >/run/conf && grep -q {path} /run/conf"
                              f" && grep -qE '^node_name.*({node}|[*])' /run/conf && "
                              f"cmviewcl -f line -p {package} | grep -x state=running && "
                              f"cmviewcl -f line -n {node} | grep -x state=running")
        found = f"grep '|text={package} .* {node}.*{path}' out"
        if uses:
            yield f"must {node}# cp -p {path} /root && chmod -x {path}"
            yield f"until {node}# cmviewcl -v -f line >out && {found}"
            yield f"must {node}# cp -p /root/{script} {path}"
            yield f"until {node}# cmviewcl -v -f line >out && ! {found}"

    @habit("alerts")
    def _expect_sender(self):
        """Whatever has happened, a healed cluster has one sender, and it can deliver."""
        yield from self.rng.choice((self._power, self._kill_service, self._signal_daemon))()
        # Long enough for an alert, which the next fault may meet on its way.
        if self._chance(0.3):
            yield "wait 11"
            yield from self._power()
        yield "heal"
        node = self._here()
        if self.world.ask(node, "cmgetconf | grep -q ^ALERT_COMMAND") is not None:
            yield f"until {node}# cmalert | grep '^Sender: *node'"
            yield f"until {node}# cmalert --test"

    @habit("resources")
    def _kill_monitor(self):
        """Whatever has happened, each member of a healed cluster can run the monitor, once."""
        yield f"{self._node()}# pkill -KILL -f '^/bin/sh /opt/monitor'"
        yield from self.rng.choice((self._power, self._edit_cluster, self._signal_daemon))()
        yield "heal"
        node = self._here()
        if self.world.ask(node, "cmviewcl -v -f line | grep '^node:.*san|monitor='"):
            yield (f"until {node}# cmsetresource -r san -R && "
                   "test $(pgrep -cf '^/bin/sh /opt/monitor') = 1")

    @habit("storage")
    def _use_volume(self):
        node, group = self._node(), self.rng.choice(staging.GROUPS)
        yield f"{node}# cmvgchange -a e {group} && volume mount {group}"
        if self._chance(0.5):
            yield from self._give(self._fill(f"cmhaltnode {{-f|-f|-d}} {node}"))

    @habit("storage", "mounts")
    def _break_mount(self):
        run = self._run("mount")
        if run:
            how = self.rng.choice(("unmount", "read-only", "mount-below", "busy", "visited"))
            yield f"{run.machine}# volume break {how} {run.name}"
            yield from self.rng.choice((self._rest, self._move_package))()

    @habit("storage")
    def _lose_storage(self):
        """On one node or on all; for a moment, or until the cluster has acted."""
        run = self._run("volume")
        if not self.world.san or not run:
            return
        nodes = self.rng.choice(([run.machine], [run.machine], [self._node()], self.nodes))
        if self._chance(0.6):
            yield f"cut-san {','.join(nodes)}"
        else:
            yield from (f"{node}# volume lose" for node in nodes)
        yield self.rng.choice(("wait 1", "settle", "settle"))
        if self._chance(0.5):
            yield "heal"

    @habit("reconfigure")
    def _delete_cluster(self):
        """Its volume groups would belong to another cluster afterwards."""
        if "storage" in self.themes or self._chance(0.5):
            return
        here = self._here()
        yield from self._give("cmhaltcl -f", here)
        yield from self._give("cmdeleteconf -f", here)
        yield from self._apply(list(self.files.packages), self.files.copy(), "-C cluster.ascii")

    @habit("disks")
    def _lose_disk(self):
        """One at a time; a restored node and a clone meet a whole cluster (README)."""
        node, how = self._node(), self.rng.choice(("restore", "restore", "wipe", "clone"))
        if how == "restore":
            yield f"backup {node}"
            yield from self.rng.choice((self._edit_package, self._move_package, self._power))()
        if self.disk_lost or how != "wipe":
            yield "heal"
        self.disk_lost = True
        yield from (f"{how} {node}", f"power on {node}", "wait 4")
        yield "settle" if how == "wipe" else "heal"
