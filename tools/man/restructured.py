# SPDX-License-Identifier: GPL-2.0-or-later
"""Reads a page of the manual, with docutils, into the blocks of text.py."""
import os
import re
from typing import Any

from docutils import core, nodes  # type: ignore
from docutils.parsers.rst import directives, roles  # type: ignore

import generated
from programs import read
from text import Block, Literal, Paragraph, Row, Rows, Table, words


def link(_role: str, raw: str, said: str, *_more: Any) -> tuple[list[Any], list[Any]]:
    """Sphinx's :doc: and :ref:, as messages name a page: "timing.rst, A node starts"."""
    own = re.fullmatch(r"(.*) <(.*)>", words([said]))
    page, _, section = (own.group(2) if own else words([said])).partition(":")
    place = f"{os.path.basename(page)}.rst" + (f", {section}" if section else "")
    return [nodes.inline(raw, f"{own.group(1)} ({place})" if own else place)], []


def prose(node: Any) -> str:
    """Literal text gets its backquotes back, for roff.py."""
    if isinstance(node, nodes.literal):
        return f"`{words([node.astext()])}`"
    if isinstance(node, nodes.Text):
        return str(node.astext())
    inside = [prose(child) for child in node.children]
    return words(["".join(inside)] if isinstance(node, nodes.TextElement) else inside)


def definitions(node: Any, level: int) -> list[Row]:
    rows = []
    for term, definition in node.children:
        inner = [child for child in definition if isinstance(child, nodes.definition_list)]
        rows.append(Row(term.astext(),
                        words([prose(child) for child in definition if child not in inner]), level))
        for child in inner:
            rows += definitions(child, level + 1)
    return rows


def below(node: Any, kind: type) -> Any:
    """findall() came with docutils 0.18."""
    return node.findall(kind) if hasattr(node, "findall") else node.traverse(kind)


def block(node: Any) -> Block:
    if isinstance(node, nodes.paragraph):
        return Paragraph(prose(node))
    if isinstance(node, nodes.literal_block):
        return Literal(node.astext().split("\n"))
    if isinstance(node, nodes.definition_list):
        return Rows(definitions(node, 0))
    if isinstance(node, nodes.bullet_list):
        return Rows([Row("*", prose(item)) for item in node])
    if isinstance(node, nodes.enumerated_list):
        return Rows([Row(f"{at}.", prose(item)) for at, item in enumerate(node, 1)])
    if isinstance(node, nodes.table):
        return Table([[prose(cell) for cell in row] for row in below(node, nodes.row)])
    raise ValueError(f"{node.source}:{node.line}: a manual page cannot have a {node.tagname}")


def sections(path: str, tocsin: str) -> dict[str, list[Block]]:
    """The blocks below each heading, in the order of the page. @tocsin: that program."""
    roles.register_local_role("doc", link)
    roles.register_local_role("ref", link)
    roles.register_local_role("size", generated.size)
    directives.register_directive("keywords", generated.Keywords)
    tree = core.publish_doctree(
        f".. default-role:: literal\n\n{read(path)}", path,
        settings_overrides={"halt_level": 2, "doctitle_xform": False, "tocsin": tocsin})
    return {section[0].astext(): [block(node) for node in section[1:]
                                  if not isinstance(node, (nodes.section, nodes.Invisible))]
            for section in below(tree, nodes.section)}
