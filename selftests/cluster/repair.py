# SPDX-License-Identifier: GPL-2.0-or-later
"""The operator of admin.py, who then goes on working while a node waits for its repair."""
import admin
import commands

TASKS = 6


def has_repair(seed):
    """A third of all seeds, because bad nights have none."""
    return seed > 100 and seed % 17 < 7


class Repair(admin.Admin):
    def steps(self):
        yield from super().steps()
        yield from self._lose_node()
        for _ in range(TASKS):
            yield from self.rng.choice((
                self._edit_package, self._edit_package, self._delete_package, self._edit_cluster,
                self._edit_by_command, self._edit_by_command, self._move_package,
                self._kill_service, self._reboot_survivors))()
        yield "heal"

    def _change(self):
        """The book does not compare this keyword."""
        milliseconds = self.rng.randint(3000, 4000) * self.world.slow
        return f"cmapplyconf -f --set AUTO_START_TIMEOUT={milliseconds}ms"

    def _begin_change(self):
        if self._chance(0.5):
            yield f"{self._here()}# {self._change()} &"
            yield f"wait {self.rng.choice((0.05, 0.1, 0.2, 0.4))}"

    def _lose_node(self):
        """A cluster that has survived the loss must accept a change."""
        dead = self._node()
        yield from self._begin_change()
        yield from (f"power off {dead}", "wait 3", "settle")
        here = self._here()
        if self.world.ask(here, f"cmviewcl -f line -n {dead} | grep -x state=failed"):
            yield f"until {here}# {self._change()}"

    def _edit_by_command(self):
        yield from self._give(self._fill(self.rng.choice(commands.FORMS["edits"])))

    def _reboot_survivors(self):
        survivors = self.world.on()
        yield from self._begin_change()
        yield from (f"power off {name}" for name in survivors)
        yield from (f"power on {name}" for name in survivors)
        yield from ("wait 3", "settle")
