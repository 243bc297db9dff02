# SPDX-License-Identifier: GPL-2.0-or-later
"""What a guest's definition and its lists of snapshots and checkpoints may contain."""
import collections

# A power failure may undo the changes of so many seconds.
WINDOW_S = 10
Change = collections.namedtuple("Change", "value at certain")


class Book:
    """A fact, such as "description" or "snapshot s1", has the value "" while it is absent."""

    def __init__(self):
        self._changes = collections.defaultdict(list)

    def change(self, facts, now, certain=True):
        for fact, value in facts.items():
            self._changes[fact].append(Change(value, now, certain))

    def power_failure(self, now):
        for changes in self._changes.values():
            changes[:] = [change._replace(certain=change.certain and change.at < now - WINDOW_S)
                          for change in changes]

    def _possible(self, fact):
        values = {""}
        for change in self._changes[fact]:
            values = {change.value} if change.certain else values | {change.value}
        return values

    def listed(self):
        return [fact for fact in self._changes if self._possible(fact) == {"listed"}]

    def objection(self, facts, now):
        """An uncertain change becomes certain when it is seen to be done or undone."""
        for fact in sorted({*facts, *self._changes}):
            value, possible = facts.get(fact, ""), self._possible(fact)
            if value not in possible:
                return f"{fact} is {value!r}, not {' or '.join(map(repr, sorted(possible)))}"
            self.change({fact: value}, now)
        return None
