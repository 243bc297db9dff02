# SPDX-License-Identifier: GPL-2.0-or-later
"""Blocks of text, and readers that make them from what the programs print.

restructured.py makes them from the manual; roff.py writes them.
"""
import re
from dataclasses import dataclass
from typing import Iterator, Union

HELP_ROW = re.compile(r"^ {2}\S")


@dataclass
class Paragraph:
    """Words that may be filled."""
    text: str


@dataclass
class Literal:
    """Lines that stay as they are."""
    lines: list[str]


@dataclass
class Row:
    """Something with a name, and what it is; @level: how deep it stands."""
    name: str
    text: str
    level: int = 0


@dataclass
class Rows:
    rows: list[Row]


@dataclass
class Table:
    """The first row is the header."""
    rows: list[list[str]]


Block = Union[Paragraph, Literal, Rows, Table]


def words(lines: list[str]) -> str:
    return " ".join(" ".join(lines).split())


def runs(lines: list[str]) -> Iterator[list[str]]:
    """Cuts lines at empty ones, and where their indentation begins or ends."""
    run: list[str] = []
    for line in lines:
        if run and (not line.strip() or (line[0] == " ") != (run[0][0] == " ")):
            yield run
            run = []
        if line.strip():
            run.append(line)
    if run:
        yield run


def help_rows(lines: list[str]) -> Rows:
    """Names and texts in two columns; the second begins where it does in most lines."""
    starts = [found.end() for line in lines if (found := re.match(r"^ {2}\S.*?\s{2,}", line))]
    column = max(set(starts), key=starts.count) if starts else 1000
    rows: list[Row] = []
    for line in lines:
        if rows and not HELP_ROW.match(line):
            rows[-1].text = words([rows[-1].text, line])
        elif line[column - 1:column] == " ":
            rows.append(Row(line[:column].strip(), line[column:].strip()))
        else:
            rows.append(Row(line.strip(), ""))
    return Rows(rows)


def help_blocks(lines: list[str]) -> list[Block]:
    return [help_rows(run) if run[0][0] == " " else Paragraph(words(run)) for run in runs(lines)]


def keyword_rows(said: str) -> list[Row]:
    """Reads what cmcheckconf --keywords prints."""
    entries = [entry.split("\n") for entry in said.split("\n\n")]
    return [Row(name.strip(), words(lines), (len(name) - len(name.lstrip())) // 2)
            for name, *lines in entries]


def table(lines: list[str]) -> Table:
    """Reads a header, dashes that show the columns, and rows; others continue a row."""
    starts = [found.start() for found in re.finditer(r"-+", lines[1])]
    rows: list[list[str]] = []
    for line in lines[:1] + lines[2:]:
        cells = [line[a:b].strip() for a, b in zip(starts, starts[1:] + [None])]
        if len(rows) > 1 and line[starts[0]] == " ":
            rows[-1] = [words([old, new]) for old, new in zip(rows[-1], cells)]
        else:
            rows.append(cells)
    return Table(rows)


def plain(block: Block) -> str:
    """All words of a block."""
    if isinstance(block, Paragraph):
        return block.text
    if isinstance(block, Literal):
        return words(block.lines)
    if isinstance(block, Rows):
        return words([f"{row.name} {row.text}" for row in block.rows])
    return words([cell for row in block.rows for cell in row])
