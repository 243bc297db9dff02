# SPDX-License-Identifier: GPL-2.0-or-later
"""The operator of admin.py, who first tempts automatic recovery to do harm (needless.py).

For that time he has packages of his own: p5, whose stop fails, and its healthy neighbour p6.
p7 is new and has a typo, and p8 needs p6 but cannot start.
"""
import admin
import edits
import needless

SCENES = 4
# Lines for a package file.  With each of them both the start and the stop fail.
TYPOS = ("pev_home /srv/typo", "external_script /opt/typo",
         "service_name typo; service_unit typo.service")
SETTINGS = {"p6": "priority 20",
            "p8": "priority 10; dependency_name db; dependency_condition p6 = UP; "
                  "dependency_location same_node"}


def has_mishaps(seed):
    """The seeds that have neither a repair nor growth."""
    return seed > 100 and 7 <= seed % 17 <= 10


class Mishaps(admin.Admin):
    def _file(self, name):
        """Only the stop of an unconfined script has to succeed after a start that has failed."""
        unconfined = name == "p5" and not self.world.release
        return "; ".join(filter(None, (
            f"file {name}.pkg package_name {name}", "recovery_policy automatic", SETTINGS.get(name),
            "unconfined yes" * unconfined, f"external_script /opt/s{name[1]}",
            f"service_name {name}-a", f"service_cmd /usr/bin/app service {name}-a",
            "service_restart none")))

    def _set_up(self):
        yield from super()._set_up()
        yield from (self._file("p5"), self._file("p6"),
                    "node1# cmapplyconf -f -P p5.pkg -P p6.pkg")
        for scene in self.rng.sample((
                self._typo_in_new_package, self._typo_in_edit, self._typo_in_edit,
                self._passing_obstacle, self._passing_obstacle, self._broken_everywhere,
                self._halt_by_command, self._hopeless_dependant), SCENES):
            yield from self._gather()
            yield from scene()
        yield from self._delete("p5", "p6")

    def _owner(self, package):
        """Where it was last heard."""
        runs = [run for run in self.world.ledger.processes() if run.package == package]
        return max(runs, key=lambda run: run.last).machine if runs else self._here()

    def _gather(self):
        """Nothing but the scene's own fault is to stand in the way of a reset, or to excuse one."""
        yield "heal"
        yield f"{self._here()}# cmmodpkg -e {' '.join(f'-n {n}' for n in self.nodes)} p5 p6"
        if self._owner("p5") != self._owner("p6"):
            yield f"{self._here()}# cmmovepkg -n {self._owner('p5')} p6"
        yield "wait 3"

    def _delete(self, *names):
        yield "heal"
        yield f"must {self._here()}# cmhaltpkg {' '.join(names)}"
        yield f"must {self._here()}# cmdeleteconf -f {' '.join(f'-p {name}' for name in names)}"

    def _shows(self, command):
        return self.world.ask(self._here(), command) is not None

    # -- typos --

    def _typo_in_new_package(self):
        yield f"{self._file('p7')}; {self.rng.choice(TYPOS)}"
        yield from self._give(self._fill("cmapplyconf -f [--now|--restart] -P p7.pkg"))
        yield from self._repair("p7", self._file("p7"), deletable=True)
        if self._shows("cmgetconf -p p7"):
            yield from self._delete("p7")

    def _typo_in_edit(self):
        """Without --restart, most typos lie in wait for the next start."""
        others = sorted(set(self.files.packages) & set(edits.FAILOVER))
        name = self.rng.choice(others) if self.files.recovers and self._chance(0.6) else "p5"
        correct = self._file(name) if name == "p5" else self.files.step(name)
        option = self.rng.choice(("", "--now", "--restart"))
        # Only a script reads the variable, and --now can only add a service.
        typos = TYPOS[2:] if option == "--now" else TYPOS if name == "p5" else TYPOS[1:]
        yield f"{correct}; {self.rng.choice(typos)}"
        yield from self._give(f"cmapplyconf -f {option}".strip() + f" -P {name}.pkg")
        if not option:
            owner = self._owner(name)
            yield self.rng.choice((f"{owner}# work kill {name}-a", f"power off {owner}",
                                   f"{owner}# cmmovepkg {name}", f"{owner}# cmrestartpkg {name}"))
        yield from self._repair(name, correct, deletable=name == "p5")
        if name == "p5" and not self._shows("cmgetconf -p p5"):
            yield f"must {self._here()}# cmapplyconf -f -P p5.pkg"

    def _repair(self, name, correct, deletable):
        """Each way must end halt_aborted.  Now and then the operator leaves the typo to "heal"."""
        yield "wait 12"
        yield from (f"power on {node}" for node in self.nodes if node not in self.world.on())
        yield from ("wait 3", "settle", correct)
        if not self._shows(f"cmgetconf -p {name} | grep {needless.TYPO}") or self._chance(0.15):
            return
        aborted = f"cmviewcl -p {name} | grep halt_aborted"
        ways = [f"cmapplyconf -f [--restart] -P {name}.pkg", "cmapplyconf -f [--restart] --undo"]
        ways += [f"cmdeleteconf -f -p {name}"] * (deletable and self._shows(aborted))
        here = self._here()
        yield self._fill(f"{here}# {self.rng.choice(ways)}")
        yield f"until {here}# cmviewcl >out && ! grep '{name} .*halt_aborted' out"

    # -- stops that fail --

    def _passing_obstacle(self):
        """A lock ends before the pause does, or while a slow neighbour is still leaving."""
        owner, brief = self._owner("p5"), self._chance(0.7)
        seconds = self.rng.randint(3, needless.BRIEF_S) if brief else 8
        yield from [f"{owner}# work delay s6 30"] * (not brief)
        yield f"{owner}# work break stop s5 {seconds}s && work kill p5-a"
        yield from (f"wait {12 if brief else 40}", "settle")

    def _broken_everywhere(self):
        """The package has run with its definition, so the first reset is not needless."""
        for node in self.nodes:
            yield f"{node}# work break start s5 1; work break stop s5 1"
        yield from (f"{self._owner('p5')}# work kill p5-a", "wait 35", "settle")

    def _halt_by_command(self):
        """The first wait lets the accidents of the last scene become too old to be an excuse."""
        owner = self._owner("p5")
        yield from ("wait 4", f"{owner}# work break stop s5 1")
        command = self._fill(self.rng.choice((
            "{cmhaltpkg|cmmovepkg|cmrestartpkg} p5", f"cmhaltnode -f {owner}", "cmhaltcl -f",
            "cmdrill -f --settle 1 p5", "cmapplyconf -f --restart --set pev_note=$(date +%N) p5")))
        if self._chance(0.4):
            command = self._fill("timeout -s {INT|9} {0.1|0.3|1} ") + f" {command}"
        yield from (f"{self._here()}# {command}", "wait 15", "settle")

    def _hopeless_dependant(self):
        """Its third attempt comes after 30 s.  The fourth has to move p6 once more."""
        yield from (f"{node}# work break start s8 1" for node in self.nodes)
        yield from (self._file("p8"), f"{self._here()}# cmapplyconf -f -P p8.pkg",
                    "wait 40", "settle")
        yield from [f"{node}# work mend" for node in self.nodes if node != self._owner("p6")]
        yield "priorities"
        yield from self._delete("p8")
