# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds retired words in the texts of a C source. glossary.rst has the words to use."""
import re
from collections.abc import Iterator

# A retired word, and what to write instead.
RETIRED = {
    r"TOCs?": "reset",
    r"(?:takes?|taken|taking|took) (?:\S+ ){0,2}down": "reset",
    r"gasp(?:s|ed)?": "last words",
    r"arbiters?": "quorum server",
    r"life|lives": "incarnation, or: since the node restarted",
    r"in (?:good )?order(?! of| to)": "cleanly",
    r"mend(?:s|ed|ing)?": "fix or repair",
    r"anew": "again, or: restart",
}
# cmcrash begins its verdict with the word of the kernel's panic line, and scripts look for it.
ALLOWED = {"userspace/cmd/crash/": "TOC"}

LITERAL = r'"(?:\\.|[^"\\\n])*"'
# Comments and character constants are matched so that a quote in them begins no text.
TOKEN = re.compile(r"//[^\n]*|/\*.*?\*/|'(?:\\.|[^'\\])*'"
                   rf"|(?P<text>{LITERAL}(?:\s*{LITERAL})*)", re.S)


def texts(source: str) -> Iterator[tuple[int, str]]:
    """(line, text) of each string with several words; adjacent literals are one string."""
    for token in TOKEN.finditer(source):
        text = "".join(part[1:-1] for part in re.findall(LITERAL, token["text"] or ""))
        if " " in text:
            yield source.count("\n", 0, token.start()) + 1, text.replace("\\n", " ")


def faults(name: str, source: str) -> Iterator[str]:
    """A word that is part of an identifier, as in TOC_MARGIN or peer-gasp, is no fault."""
    allowed = [word for folder, word in ALLOWED.items() if name.startswith(folder)]
    for line, text in texts(source):
        for retired, instead in RETIRED.items():
            for word in re.findall(rf"(?<![\w=-])(?:{retired})(?![\w=-])", text, re.I):
                if word not in allowed:
                    yield f'{name}:{line}: "{word}": write {instead}'
