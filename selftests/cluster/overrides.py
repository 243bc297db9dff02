# SPDX-License-Identifier: GPL-2.0-or-later
"""Commands in which the administrator vouches for something that the cluster cannot see."""
import re

import book
import staging

MONITORED = (*staging.AGENTS, "r1", "r2")


class Overrides:
    def __init__(self, player):
        self.player, self.world = player, player.world
        # Said to stay off; they are installed anew before they are used again.
        self.lost = set()

    def _detached_on(self, text):
        """Where the packages that the command names are said to be detached."""
        return {package["node"] for status in self.world.members().values()
                for package in status["packages"]
                if package["name"] in text.split() and package["state"] == "detached"}

    def may_follow(self, text):
        """Advice that holds only for nodes that are off is followed only then."""
        # Such a node must reach the others when it returns; only a scene of night.py ensures that.
        if text.startswith("cmruncl") and "--powered-off" in text:
            return False
        named = set(book.options(text.split(), "--powered-off"))
        if "--abandon" in text:
            named = self._detached_on(text)
        return not named & set(self.world.on())

    def begin(self, running):
        """A node that runs and cannot be asked: only a lie can let its package run twice."""
        if "--abandon" in running.text and not self.player.faults.calm():
            for run in self.world.ledger.living():
                run.excused |= run.machine in self._detached_on(running.text)
        if "cmapplyconf" in running.text:
            named = set(book.options(running.text.split(), "--powered-off"))
            self.lost |= named - set(self.world.on())
        running.vouched = self._unseen(running.text)

    def _unseen(self, text):
        """What a cmmodpkg -e may vouch for: work outside any cgroup that has no agent's monitor."""
        if not re.search(r"cmmodpkg (-v )?-e (?!-t)", text):
            return []
        return [(run, package) for run in self.world.ledger.living()
                if run.kind == "work" and run.name not in MONITORED
                for package in re.findall(r"\b[pm]\d\b", text) if run.package == package or
                self.player.book.has_had(package, f"{run.name}.service")]

    def end(self, running):
        """cmmodpkg -e after a failed halt says "I have cleaned up".  If the cluster accepts that,
        the operator makes it true, but only for what the cluster cannot see."""
        for run, package in running.vouched if running.code not in (1, 2) else ():
            if self._halt_has_failed(run.machine, package) and run in self.world.ledger.living():
                run.excused = True
                self.player.say(f"the operator ends {run}", 4)
                # Not by name: the next run may have begun already.
                self.world.ask(run.machine, f"kill -KILL {run.pid}")

    def _halt_has_failed(self, node, package):
        ends = [text for _, text in self.world[node].journal.lines()
                if re.search(rf" package={package} .*what=(halt|start)-end ", text)]
        return ends and "clean=0" in ends[-1]
