# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds the calls of jansson that fail for a text that is not UTF-8 (style.rst, Text)."""
import re
from typing import Iterator

# One argument of a call, with up to three levels of parentheses.
ARGUMENT = r"(?:[^(),]|\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\))*"
# Those that make a string, and those that set a member whose name is no literal or constant.
REFUSES_BYTES = re.compile(r"\bjson_(?:pack|stringn?|v?sprintf)(?=\((?!\)))"
                           rf'|\bjson_object_set(?:_new)?(?=\({ARGUMENT},\s*[^"A-Z\s])')


def problems(name: str, source: str) -> Iterator[str]:
    for call in REFUSES_BYTES.finditer(source):
        number = source.count("\n", 0, call.start()) + 1
        yield (f"{name}:{number}: {call.group(0)}() fails for bytes that are not UTF-8; "
               f"call utf8{call.group(0)[len('json'):]}() of <base/jsontext.h>")
