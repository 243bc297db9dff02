# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds kinds of storage that are spelled out where their table should be used."""
import os
import re
from collections.abc import Iterator

TABLE = "userspace/pure/conf/keyword/conf_storage_kind.c"
FIELDS = "userspace/lib/status/status_table.c"
ROW = re.compile(r'^\t\{ "(?P<keyword>\w+)", "(?P<name>\w+)",.*?\},\n(?=\t[{/])', re.M | re.S)
# These define keywords.
DEFINITIONS = {"conf_storage_kind.c", "conf_tag.h", "conf_keyword.h", "conf_keyword.c",
               "conf_meaning.c", "conf_detail.c"}
# These have a check of its own for each layer; cmimport knows an OCF agent named drbd.
MAY_NAME_LAYERS = {"conf_layer.c", "cmclconfd_layer.c", "import_role.c"}
ADVICE = "use the flags of conf_storage_kind.h"


def spellings(row: re.Match[str]) -> re.Pattern[str]:
    """The keywords, the tag and the scope of a kind, and a layer's name in the status."""
    texts = [row["keyword"], *re.findall(r'\.(?:source|key) = "(\w+)"', row[0])]
    if "CONF_STORAGE_LAYER" in row[0]:
        texts.append(row["name"])
    names = re.findall(r"CONF_(?:TAG|SCOPE)_\w+", row[0])
    names += ["CONF_TAG_" + text.upper() for text in texts[1:]]
    return re.compile(rf'"\.?(?:{"|".join(texts)})"|(?:{"|".join(names)})\b')


def faults(sources: dict[str, str]) -> Iterator[str]:
    """A layer is named only in its own files, and no statement names more than two kinds."""
    rows = {row: spellings(row) for row in ROW.finditer(sources[TABLE])}
    if not rows or len(rows) != sources[TABLE].count(".part ="):
        yield f"{TABLE}: tools/tidy/kinds.py cannot read all rows"
    for row in rows:
        if f"`{row['name']}`" not in sources[FIELDS]:
            yield f"{FIELDS}: the field kind of storage lacks `{row['name']}`"
    anything = re.compile("|".join(pattern.pattern for pattern in rows.values()))
    for path, source in sources.items():
        file = os.path.basename(path)
        if file in DEFINITIONS or path.startswith("userspace/lib/storage/"):
            continue
        for statement in re.finditer(r"[^;]+", source):
            first = anything.search(source, *statement.span())
            if not first:
                continue
            line = source.count("\n", 0, first.start()) + 1
            named = [row for row, pattern in rows.items() if pattern.search(statement[0])]
            foreign = any("CONF_STORAGE_LAYER" in row[0] and row["name"] not in file
                          for row in named)
            if len(named) > 2 or (foreign and file not in MAY_NAME_LAYERS):
                keywords = ", ".join(row["keyword"] for row in named)
                yield f"{path}:{line}: spells out {keywords}; {ADVICE}"
