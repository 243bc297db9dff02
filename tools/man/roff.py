# SPDX-License-Identifier: GPL-2.0-or-later
"""Writes blocks of text.py as man(7), which man-db, groff and mandoc read."""
import re

from text import Block, Literal, Paragraph, Row, Rows, Table

# What roff takes for something else, or typesets as another character.
ESCAPES = str.maketrans({"\\": r"\e", "-": r"\-", "^": r"\(ha", "~": r"\(ti", "'": r"\(aq",
                         "`": r"\(ga"})
WORDS = re.compile(r"(?P<option>(?<![\w-])--?[A-Za-z][\w-]*)|(?P<value>\b[A-Z][A-Z_]*\b)")


def plain(text: str) -> str:
    escaped = text.translate(ESCAPES)
    return r"\&" + escaped if escaped.startswith(".") else escaped


def bold(text: str) -> str:
    return rf"\fB{plain(text)}\fR"


def filled(text: str) -> str:
    """Prose; what stands in `backquotes` is typed."""
    parts = text.split("`")
    if len(parts) % 2 == 0:
        return plain(text)
    return "".join(bold(part) if at % 2 else plain(part) for at, part in enumerate(parts)
                   if part)


def synopsis(text: str) -> str:
    """Options bold, values in capitals slanted; no line ends within brackets."""
    done, at = "", 0
    for found in WORDS.finditer(text):
        font = "B" if found.group("option") else "I"
        done += plain(text[at:found.start()]) + rf"\f{font}{plain(found.group())}\fR"
        at = found.end()
    done += plain(text[at:])
    return re.sub(r"\[[^][]*\]", lambda part: part.group().replace(" ", r"\ "), done)


def rows(items: list[Row]) -> list[str]:
    """Tags; texts begin beside them, where most are short."""
    width = min(max(len(row.name) for row in items) + 2, 18)
    out: list[str] = []
    level = 0
    for row in items:
        out += [".RS 4"] * (row.level - level) + [".RE"] * (level - row.level)
        level = row.level
        name = synopsis(row.name) if re.match(r"-", row.name) else bold(row.name)
        out += [f".TP {width}", name, filled(row.text)]
    return out + [".RE"] * level


def table(cells: list[list[str]]) -> list[str]:
    columns = len(cells[0])
    # Without nokeep groff warns of a row that meets the end of its page, even on a terminal.
    out = [".TS", "nokeep;", "lb" + " lb" * (columns - 1), "l" + " lx" * (columns - 1) + ".",
           "\t".join(plain(cell) for cell in cells[0])]
    for row in cells[1:]:
        out.append("\t".join(f"T{{\n{filled(cell)}\nT}}" if cell else "" for cell in row))
    return out + [".TE"]


def body(blocks: list[Block]) -> list[str]:
    out: list[str] = []
    for at, block in enumerate(blocks):
        gap = [".PP"] if at else []
        if isinstance(block, Paragraph):
            out += gap + [filled(block.text)]
        elif isinstance(block, Rows):
            out += rows(block.rows)
        elif isinstance(block, Table):
            out += gap + table(block.rows)
        elif isinstance(block, Literal):
            out += gap + literal(block.lines)
    return out


def literal(lines: list[str]) -> list[str]:
    least = min((len(line) - len(line.lstrip()) for line in lines if line.strip()), default=0)
    return [".nf", *(plain(line[least:]) for line in lines), ".fi"]
