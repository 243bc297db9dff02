# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds messages that name a page of the manual. style.rst, Messages, has the rule."""
import os
import re
from collections.abc import Iterator

import words

# These readers need a whole procedure, a recipe or a table that only the page has.
ALLOWED = {
    "cmclconfd_halted.c": "lost-site",
    "cmclconfd_override.c": "lost-site",
    "cmd_conf_remains.c": "installation",
    "cmimport.c": "from-pacemaker",
    "cmmakepkg.c": "containers postgresql recipe-guest",
    "cmmigratepkg.c": "from-serviceguard",
    "guest-images.sh": "recipe-guest",
    "guest.xml": "recipe-guest",
    "postgresql-needs.sh": "upgrading",
    "postgresql.xml": "postgresql",
    "problem_table.c": "lost-site two-nodes",
    "status_table.c": "problems",
    "story_now.c": "lost-site",
}
COMMENT = re.compile(r"\s*(#|/?\*|//)")


def messages(name: str, source: str) -> Iterator[tuple[int, str]]:
    """(line, text) of each string of a C source, and of each other line that is no comment."""
    if name.endswith((".c", ".h")):
        return words.texts(source)
    return (line for line in enumerate(source.split("\n"), 1) if not COMMENT.match(line[1]))


def faults(name: str, source: str) -> Iterator[str]:
    allowed = ALLOWED.get(os.path.basename(name), "").split()
    for line, text in messages(name, source):
        for page in re.findall(r"([\w-]+)\.rst\b", text):
            if page not in allowed:
                yield f"{name}:{line}: names the page {page}: write tocsin help NAME"
