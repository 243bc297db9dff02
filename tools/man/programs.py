# SPDX-License-Identifier: GPL-2.0-or-later
"""The pages of commands and daemons, made from their --help."""
import os
import re
import subprocess
from dataclasses import dataclass, field

import text
from text import Block, Literal, Paragraph, Row, Rows

TOP = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
STATUS = "0 success, 1 failed; standard error says why, 2 wrong options or arguments."


@dataclass
class Page:
    name: str
    section: int
    summary: str
    synopsis: list[str]
    parts: list[tuple[str, list[Block]]] = field(default_factory=list)
    said: str = ""      # all its text, to find what it mentions

    def add(self, title: str, blocks: list[Block]) -> None:
        if blocks:
            self.parts.append((title, blocks))


def read(*path: str) -> str:
    with open(os.path.join(*path), encoding="utf-8") as file:
        return file.read()


def output(*command: str) -> str:
    return subprocess.run(command, stdout=subprocess.PIPE, check=True, text=True).stdout


def exit_status(blocks: list[Block]) -> Rows:
    """Takes "Exit status: 0 ..., 1 ..." out of the paragraphs, if it is there."""
    said = STATUS
    for block in blocks:
        if isinstance(block, Paragraph) and "Exit status: " in block.text:
            block.text, said = block.text.split("Exit status: ")
    blocks[:] = [block for block in blocks if block != Paragraph("")]
    return Rows([Row(*part.split(" ", 1)) for part in re.split(r", (?=\d+ )", said.rstrip("."))])


def program_page(name: str, summary: str, said: str) -> Page:
    """Makes a page of what --help says. @summary: "" where its first sentence is that."""
    usage = re.match(r"usage: (.*\n(?: {7}.*\n)*)\n?", said)
    if not usage:
        raise ValueError(f"{name} --help does not begin with its usage")
    rest, *examples = re.split(r"^examples?\b([^:\n]*):", said[usage.end():], maxsplit=1,
                               flags=re.I | re.M)
    blocks = text.help_blocks(rest.split("\n"))
    status = exit_status(blocks)
    if not summary and isinstance(blocks[0], Paragraph):
        summary = re.split(r"\.(?:\s|$)", blocks[0].text)[0]
        summary = summary[0].lower() + summary[1:]
    options = Rows([])
    for block in blocks:
        if isinstance(block, Rows) and any(row.name.startswith("-") for row in block.rows):
            options.rows += block.rows
            block.rows = []
    if not any(row.name == "--version" for row in options.rows):
        options.rows.append(Row("--version", "print the release"))
    options.rows.append(Row("-h, --help", "print a short form of this page"))
    page = Page(name, 8, summary, [line.strip() for line in usage.group(1).splitlines()],
                said=said)
    page.add("DESCRIPTION", [block for block in blocks if block != Rows([])])
    page.add("OPTIONS", [options])
    page.add("EXIT STATUS", [status])
    if examples:
        lines = [line for line in examples[1].split("\n") if line.strip()]
        where = examples[0].strip(" ,")
        page.add("EXAMPLES", [*([Paragraph(where[0].upper() + where[1:] + ":")] if where else []),
                              Literal([line if line[:2] == "  " else "  " + line.strip()
                                       for line in lines])])
    return page


def verb_pages(tocsin: str) -> list[Page]:
    """tocsin-VERB, which "man tocsin VERB" finds."""
    rows = output(tocsin, "--help").split("\nVerbs")[1].split("\n\n")[0]
    return [program_page(f"tocsin-{name}", summary, output(tocsin, name, "--help"))
            for name, summary in re.findall(r"^  (\w+) +(.*)$", rows, re.M)]


def program_pages(tocsin: str, daemons: list[str]) -> list[Page]:
    pages = [program_page("tocsin", "", output(tocsin, "--help"))]
    for name, summary in re.findall(r'^CMD\((\w+), "(.*)"\)$',
                                    read(TOP, "userspace/cmd/frame/cmd_list.h"), re.M):
        pages.append(program_page(name, summary, output(tocsin, name, "--help")))
    commands = {page.name for page in pages}
    return pages + [program_page(os.path.basename(daemon), "", output(daemon, "--help"))
                    for daemon in daemons if os.path.basename(daemon) not in commands]
