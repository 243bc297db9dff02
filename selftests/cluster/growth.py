# SPDX-License-Identifier: GPL-2.0-or-later
"""The operator of admin.py, who first adds parts to running packages with cmapplyconf --now."""
import admin
import commands
import staging

ADDITIONS = 5


def has_growth(seed):
    """No seed with a repair, and none with drills."""
    return seed > 100 and seed % 2 == 0 and seed % 17 > 10


class Growth(admin.Admin):
    def _mixture(self):
        for _ in range(ADDITIONS):
            yield "heal"
            yield from self._add_parts()
        yield from super()._mixture()

    def _add_parts(self):
        name, before = self._package(), self.files.copy()
        parts = self.files.append(name)
        if self._chance(0.2):
            yield from self._apply([name], before)
            yield from self._give(self._fill(self.rng.choice(commands.ONLINE)))
            return
        for part in parts:
            if part in staging.BOXES + staging.CLIENTS + staging.AGENTS and self._chance(0.5):
                yield self._fill(f"NODE# work break {{start|started}} {part} {{1|hang}}")
        if self._chance(0.4):
            yield from self._apply([name], before, "--now")
        else:
            yield self.files.step(name)
            yield f"{self._here()}# cmapplyconf -f --now -P {name}.pkg &"
            yield f"wait {self.rng.choice((0.3, 1, 2, 3))}"
            yield from self.rng.choice((self._power, self._move_package, self._signal_daemon,
                                        self._kill_service, self._cut, self._reboot_switch))()
        yield "settle"
