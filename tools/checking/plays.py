# SPDX-License-Identifier: GPL-2.0-or-later
"""The plays of the suite cluster.  A play's folder is its subject, and its groups say when it runs.

A line such as "# groups: long" names the groups.  selftests/parts has a row for each group.
"""
import pathlib
import re

FOLDER = pathlib.Path(__file__).resolve().parents[2] / "selftests/cluster/plays"
DEFAULT_GROUP = "rest"


def every() -> list[pathlib.Path]:
    return sorted(FOLDER.glob("*/*"))


def steps_of(text: str) -> list[str]:
    """Joins continued lines, and leaves out comments."""
    lines = text.replace("\\\n", "").splitlines()
    return [" ".join(line.split()) for line in lines if line.strip() and line[0] != "#"]


def groups_of(play: pathlib.Path) -> list[str]:
    line = re.search(r"^# groups: *(\S.*)", play.read_text(encoding="utf-8"), re.M)
    return line[1].split() if line else [DEFAULT_GROUP]


def variants_of(play: pathlib.Path) -> dict[str, list[str]]:
    """The steps by the name of their run.  A line such as "# each WORD: qs lun" gives one run for
    each value, which takes the place of WORD."""
    text = play.read_text(encoding="utf-8")
    line = re.search(r"^# each ([A-Z-]+): *(\S.*)", text, re.M)
    if not line:
        return {play.name: steps_of(text)}
    return {f"{play.name}-{value}": steps_of(text.replace(line[1], value))
            for value in line[2].split()}


def all_groups() -> list[str]:
    return sorted({group for play in every() for group in groups_of(play)})


def in_group(group: str) -> list[pathlib.Path]:
    return [play for play in every() if group in groups_of(play)]


def needs_lab(play: pathlib.Path) -> bool:
    """Does the play need virtual machines instead of containers?"""
    return any(group.endswith("lab") for group in groups_of(play))
