# SPDX-License-Identifier: GPL-2.0-or-later
"""Directives for the parts of the reference that the programs print; an extension of Sphinx.

.. keywords:: KIND PATTERN...    the keywords of cmcheckconf --keywords KIND that match a pattern,
                                 each with those of its block
.. programs:: KIND               a section for each of the verbs, commands or daemons, with the text
                                 of its manual page
:size:`NAME`                     the number that a header of user space or of the module defines
"""
import fnmatch
import functools
import glob
import os
import pathlib
import re
from typing import Any

from docutils import nodes  # type: ignore
from docutils.parsers.rst import Directive  # type: ignore

import text
from programs import TOP, Page, output, program_page, program_pages, verb_pages
from text import Block, Literal, Paragraph, Row, Rows

BUILT = os.path.join(os.environ.get("NATIVE_SBIN", os.path.join(TOP, "build", "release", "sbin")),
                     "tocsin")


def paragraph(said: str) -> Any:
    """What stands in `backquotes` is literal, as in roff.py."""
    parts = said.split("`") if said.count("`") % 2 == 0 else [said]
    return nodes.paragraph("", "", *(nodes.literal("", part) if at % 2 else nodes.Text(part)
                                     for at, part in enumerate(parts)))


def item(term: Any, *definition: Any) -> Any:
    return nodes.definition_list_item("", nodes.term("", "", term),
                                      nodes.definition("", *definition))


def columns(rows: list[tuple[Any, str]]) -> Any:
    """A table of names and their texts."""
    body = nodes.tbody("", *(nodes.row("", nodes.entry("", nodes.paragraph("", "", name)),
                                       nodes.entry("", paragraph(said))) for name, said in rows))
    return nodes.table("", nodes.tgroup("", nodes.colspec(colwidth=1), nodes.colspec(colwidth=3),
                                        body, cols=2), classes=["names"])


def node_of(block: Block) -> Any:
    if isinstance(block, Paragraph):
        return paragraph(block.text)
    if isinstance(block, Literal):
        return nodes.literal_block("", "\n".join(line.removeprefix("  ") for line in block.lines))
    assert isinstance(block, Rows), block
    return columns([(nodes.literal("", row.name), row.text) for row in block.rows])


def program(directive: Any) -> str:
    path = getattr(directive.state.document.settings, "tocsin", BUILT)
    if not os.path.exists(path):
        raise directive.error(f"{path} is missing: run make userspace")
    return path


class Keywords(Directive):
    required_arguments = 2
    final_argument_whitespace = True

    def chosen(self) -> list[Row]:
        rows = text.keyword_rows(output(program(self), "cmcheckconf", "--keywords",
                                        self.arguments[0]))
        chosen: list[Row] = []
        for pattern in self.arguments[1].split():
            before, wanted = len(chosen), False
            for row in rows:
                wanted = wanted if row.level else fnmatch.fnmatchcase(row.name, pattern)
                chosen += [row] * wanted
            if len(chosen) == before:
                raise self.error(f"no keyword matches {pattern}")
        return chosen

    def run(self) -> list[Any]:
        lists = [nodes.definition_list()]
        for row in self.chosen():
            if row.level == len(lists):
                lists.append(nodes.definition_list())
                lists[-2][-1][1] += lists[-1]
            del lists[row.level + 1:]
            does, mark, facts = row.text.partition("Value: ")
            entry = item(nodes.literal("", row.name), paragraph(does.strip()),
                         nodes.paragraph("", mark + facts, classes=["facts"]))
            entry[0]["ids"].append(row.name)
            lists[-1] += entry
        return lists[:1]


class Programs(Directive):
    required_arguments = 1

    def section(self, page: Page) -> Any:
        section = nodes.section("", nodes.title(page.name, page.name), names=[page.name])
        self.state.document.note_implicit_target(section, section)
        section += nodes.literal_block("", "\n".join(page.synopsis))
        for title, blocks in page.parts:
            if title != "DESCRIPTION":
                section += nodes.rubric("", title.capitalize())
            section.extend([node_of(block) for block in blocks])
        return section

    def run(self) -> list[Any]:
        tocsin = program(self)
        if self.arguments[0] == "verbs":
            pages = verb_pages(tocsin)
        elif self.arguments[0] == "commands":
            pages = program_pages(tocsin, [])[1:]
        else:
            pages = [program_page(os.path.basename(path), "", output(path, "--help"))
                     for path in sorted(glob.glob(os.path.join(os.path.dirname(tocsin), "*")))
                     if path != tocsin and os.path.isfile(path)]
        sections = [self.section(page) for page in pages]
        return [columns([(nodes.reference("", page.name, refid=section["ids"][0]), page.summary)
                         for page, section in zip(pages, sections)]), *sections]


@functools.lru_cache(maxsize=None)
def defines() -> dict[str, str]:
    """Those whose value is one number or one name."""
    return {name: value for folder in ("userspace", "kmod/core")
            for header in pathlib.Path(TOP, folder).rglob("*.h")
            for name, value in re.findall(r"^#define (\w+)[ \t]+(\w+)[ \t]*(?:/\*.*)?$",
                                          header.read_text(encoding="utf-8"), re.M)}


def size(_role: str, raw: str, name: str, line: int, inliner: Any,
         *_more: Any) -> tuple[list[Any], list[Any]]:
    value = name
    while value in defines():
        value = defines()[value]
    if not value.isdigit():
        error = inliner.reporter.error(f"no header defines {name} as a number", line=line)
        return [inliner.problematic(raw, raw, error)], [error]
    return [nodes.Text(value)], []


def setup(app: Any) -> None:
    app.add_directive("keywords", Keywords)
    app.add_directive("programs", Programs)
    app.add_role("size", size)
