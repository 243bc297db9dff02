# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds names of OCF agents that are spelled out where their table should be used."""
import os
import re
from collections.abc import Iterator

# A string that is only an agent's name. A message may mention an agent within a sentence.
NAME = re.compile(r'"(?:ocf:[\w-]+|heartbeat|pacemaker|tocsin):[\w.*-]+"')
# The first two files define the names, and cmd_recipe.c writes names into new package files.
MAY_NAME_AGENTS = {"conf_agent_table.c", "conf_agent.h", "cmd_recipe.c"}
# cmimport translates particular agents into keywords.
IMPORTER = "userspace/cmd/import/"


def faults(path: str, lines: list[str]) -> Iterator[str]:
    if os.path.basename(path) in MAY_NAME_AGENTS or path.startswith(IMPORTER):
        return
    for number, line in enumerate(lines, 1):
        for name in NAME.findall(line):
            yield f"{path}:{number}: spells out {name}; use a column of conf_agent_table.c"
