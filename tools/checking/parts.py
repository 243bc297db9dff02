# SPDX-License-Identifier: GPL-2.0-or-later
"""Reads selftests/parts, the table of all tests."""
import dataclasses
import fnmatch
import pathlib
import re
import sys

from . import plays

TOP = pathlib.Path(__file__).resolve().parents[2]
ROW = re.compile(r"(quick|check|rest|full|soak) (-|\d&?) (-|[\d.]+) ([\d.]+) ([^:]+?)(?: :(.*))?")
CLOCK = "{}"
PLAYS = f"{plays.FOLDER.relative_to(TOP)}/"


@dataclasses.dataclass(frozen=True)
class Part:
    target: str
    stage: str
    minutes: float | None       # None: not measured
    limit: float
    name: str
    folders: tuple[str, ...] = ()

    @property
    def suite(self) -> str:
        return self.name.split()[0]

    @property
    def arguments(self) -> list[str]:
        return self.name.replace(CLOCK, f"{self.minutes or 0:g}").split()[1:]

    @property
    def groups(self) -> list[str]:
        """The groups of plays that a part of the suite cluster runs."""
        return re.findall(r"--group (\S+)", self.name)

    def covers(self, path: str) -> bool:
        if path.startswith(PLAYS):
            play = TOP / path
            return play.exists() and any(group in self.groups for group in plays.groups_of(play))
        return any(is_within(path, folder) for folder in self.folders)


def is_within(path: str, folder: str) -> bool:
    return fnmatch.fnmatchcase(f"/{path}/", f"*/{folder}/*")


def read() -> list[Part]:
    parts = []
    text = (TOP / "selftests/parts").read_text(encoding="utf-8")
    for line in re.sub(r"\n[ \t]+", " ", text).splitlines():
        line = " ".join(line.split())
        if row := ROW.fullmatch(line):
            parts.append(Part(row[1], row[2], None if row[3] == "-" else float(row[3]),
                              float(row[4]), row[5], tuple((row[6] or "").split())))
        elif line and not line.startswith("#"):
            sys.exit(f"selftests/parts: this is not a row: {line}")
    # A new suite runs even if it has no row yet.
    listed = {part.suite for part in parts}
    return parts + [Part("check", "9", None, 30, path.parent.name)
                    for path in sorted(TOP.glob("selftests/*/run"))
                    if path.parent.name not in listed]
