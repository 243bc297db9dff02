# SPDX-License-Identifier: GPL-2.0-or-later
"""Commands in which the administrator vouches for something that the cluster cannot see."""
import re

import book
from world import instances

CLEAN_UP = {"work": "work kill {}", "service": "work kill {}", "mount": "umount {}",
            "address": "ip address del {}/32 dev eth0", "volume": "cmvgchange -a n {}"}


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
        named = set(book.options(text.split(), "--powered-off"))
        if "--abandon" in text:
            named = self._detached_on(text)
        return not named & set(self.world.on())

    def begin(self, running):
        """A node that runs and cannot be asked: only a lie can let its package run twice."""
        if "--abandon" in running.text and not self.player.faults.calm():
            for run in self.world.ledger.living():
                run.excused |= run.machine in self._detached_on(running.text)
        self.lost |= set(book.options(running.text.split(), "--powered-off")) - set(self.world.on())
        running.aborted = self._aborted(running) if self._vouches(running.text) else set()

    @staticmethod
    def _vouches(text):
        return re.search(r"cmmodpkg (-v )?-e (?!-t)", text)

    def _aborted(self, running):
        status = self.world.status(running.node) or {"packages": []}
        return {(part["node"], package["name"]) for package in status["packages"]
                for part in instances(package)
                if package["name"] in running.text.split() and part["state"] == "halt_aborted"}

    def end(self, running):
        """cmmodpkg -e after a failed halt says "I have cleaned up".  The operator does so now."""
        if not self._vouches(running.text) or running.code not in (0, 124, None, -1):
            return
        living = self.world.ledger.living()
        named = running.text.split()
        aborted = running.aborted | {(run.machine, run.package) for run in living
                                     if run.stop_failed and run.package in named}
        for run in living:
            if any(run.machine == node and self._belongs(run, package)
                   for node, package in aborted):
                run.excused = True
                self.world.ask(run.machine, CLEAN_UP[run.kind].format(run.name))

    def _belongs(self, run, package):
        if run.package:
            return run.package == package and run.stop_failed
        return self.player.book.has_had(package, run.name)
