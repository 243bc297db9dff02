# SPDX-License-Identifier: GPL-2.0-or-later
"""The first backup and the WAL archive give each acknowledged row, or the hole is listed."""
import pathlib
import shutil

from lab import container

from world import Finding

HOLE = "the WAL archive lacks"
COMMAND_S = 150
# For the agent to close a hole, or to list it.
PATIENCE_S = 90


def _path(*names):
    return pathlib.Path(container.shared(), "db-archive", *names)


class Archive:
    def __init__(self, player, client):
        self.player, self.client = player, client

    def create(self):
        self.player.do("must node1# cmdo 'db archive' && cmhaltpkg db-primary db && "
                       "cmmodpkg -e db db-primary")
        self.player.do("heal")
        self.player.do(f"must {self.client.primary}# db first-backup")

    @staticmethod
    def close():
        shutil.rmtree(_path(), ignore_errors=True)

    def _hole(self):
        return next((problem["text"] for status in self.player.world.members().values()
                     for problem in status["problems"] if HOLE in problem["text"]), "")

    def check(self):
        if not _path("first").exists():
            raise Finding("expectation", "the step archive has not been given")
        rows = set(self.client.acknowledged)
        self.player.until(lambda: self._objection(rows), PATIENCE_S)

    def _objection(self, rows):
        done = self.player.aside(self.client.primary, "db from-archive", COMMAND_S)
        lost = rows - set(map(int, _path("rows").read_text().split() if done.code == 0 else ()))
        hole = self._hole()
        self.player.say(f"{len(rows - lost)} of {len(rows)} rows; listed: {hole or '-'}", 4)
        if lost and not hole:
            return Finding("archive broken", f"the first backup and the archive lack {len(lost)} "
                           f"rows, from {min(lost)} to {max(lost)}, and no problem says so")
        return None
