# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds the conditions in C sources, and puts each behind the switch of negate.h.

A condition is what if, while, for or ?: tests, and each operand of && and ||. The precedence of
these operators is so low that brackets and a few separators delimit them; no types are needed.
"""
import collections
import dataclasses
import hashlib
import os
import re

TOKEN = re.compile(r"""
    (?P<blank> \s+ | \\\n | /\*.*?\*/ | //[^\n]* )
  | (?P<directive> \# (?: /\*.*?\*/ | \\\n | [^\n] )* )
  | "(?:\\.|[^"\\])*" | '(?:\\.|[^'\\])*' | \w+
  | <<= | >>= | && | \|\| | [-+*/%&|^=!<>]= | .""", re.S | re.X)
MACRO = re.compile(r"#\s*define\s+(\w+)\(.*?\)", re.S)
CLOSERS = {"(": ")", "[": "]", "{": "}"}
HEADS = {"if", "while", "for", "switch"}
SEPARATORS = {";", ",", "?", ":", "=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<=", ">>=",
              "return", "else", "do", "case", *HEADS}
CONSTANTS = {"0", "1", "true", "false"}


@dataclasses.dataclass
class Token:
    """A word or an operator; or an opening bracket, with all up to the closing one."""
    text: str
    start: int
    end: int
    inner: list = dataclasses.field(default_factory=list)


@dataclasses.dataclass(frozen=True)
class Condition:
    path: str
    line: int
    function: str
    text: str
    digest: str         # of the text, and of how often the function had this text before
    start: int
    end: int
    other_end: int      # for a ?: b, the end of b; otherwise 0

    @property
    def name(self):
        """It stays the same when lines or other conditions are added."""
        return f"{os.path.basename(self.path)}:{self.function}:{self.digest}"

    def __str__(self):
        return f"{self.name} {self.path}:{self.line}: {self.text}"


def tokenize(source, start, end):
    """Returns the outermost tokens, and the name and the span of each macro with parameters."""
    stack, macros = [Token("", start, end)], []
    while start < end:
        match = TOKEN.match(source, start, end)
        start = match.end()
        if match["directive"]:
            if (macro := MACRO.match(source, *match.span())) and "#" not in match[0][1:]:
                macros.append((macro[1], macro.end(), match.end()))
        elif match[0] == CLOSERS.get(stack[-1].text):
            stack.pop().end = match.end()
        elif not match["blank"]:
            stack[-1].inner.append(Token(match[0], *match.span()))
            if match[0] in CLOSERS:
                stack.append(stack[-1].inner[-1])
    return stack[0].inner, macros


def functions(source):
    """Yields the name and the tokens of each function and macro."""
    tokens, macros = tokenize(source, 0, len(source))
    for name, parameters, body in zip(tokens, tokens[1:], tokens[2:]):
        if (parameters.text, body.text) == ("(", "{"):
            yield name.text, body.inner
    for name, start, end in macros:
        yield name, tokenize(source, start, end)[0]


def split(tokens, text):
    parts = [[]]
    for token in tokens:
        if token.text == text:
            parts.append([])
        else:
            parts[-1].append(token)
    return parts


def separates(tokens, i):
    """Is tokens[i] outside of each operand of && and || among these tokens?"""
    before = tokens[i - 1].text if i else ""
    if tokens[i].text == "{":
        literal = before == "(" and any(token.text in ("struct", "union", "[")
                                        for token in tokens[i - 1].inner[:2])
        return not literal
    return tokens[i].text in SEPARATORS or before in HEADS


def alternative_end(tokens):
    """The end of b in a ?: b, given the tokens from b on."""
    depth = 0
    for token, following in zip(tokens, tokens[1:]):
        depth += (following.text == "?") - (following.text == ":")
        if depth < 0 or following.text in (";", ","):
            return token.end
    return tokens[-1].end


def operands(expression):
    alternatives = split(expression, "||")
    for alternative in alternatives:
        factors = split(alternative, "&&")
        if len(alternatives) > 1:
            yield alternative
        if len(factors) > 1:
            yield from factors


def search(tokens):
    """Yields the tokens of each condition, with its other_end."""
    begin = 0
    for i in range(len(tokens) + 1):
        if i < len(tokens) and not separates(tokens, i):
            continue
        expression, begin = tokens[begin:i], i + 1
        following = [token.text for token in tokens[i:i + 2]]
        if following[:1] == ["?"]:
            yield expression, alternative_end(tokens[i + 2:]) if following[1] == ":" else 0
        yield from ((operand, 0) for operand in operands(expression))
    for before, token in zip([Token("", 0, 0), *tokens], tokens):
        if before.text in ("if", "while"):
            yield token.inner, 0
        elif before.text == "for":
            yield split(token.inner, ";")[1], 0
        yield from search(token.inner)


def find(path, source):
    """The conditions of a file, in their order; an outer one comes before its parts."""
    found, seen = [], collections.Counter()
    for function, body in functions(source):
        spans = [(tokens[0].start, tokens[-1].end, other) for tokens, other in search(body)
                 if tokens]
        for start, end, other in sorted(spans, key=lambda span: (span[0], -span[1])):
            text = " ".join(re.sub(r"/\*.*?\*/|\\\n", " ", source[start:end], flags=re.S).split())
            if text in CONSTANTS:
                continue
            key = function, text.replace(" ", "")
            seen[key] += 1
            digest = hashlib.sha256(f"{key[1]} {seen[key]}".encode()).hexdigest()[:6]
            found.append(Condition(path, source.count("\n", 0, start) + 1, function, text, digest,
                                   start, end, other))
    return found


def instrument(source, numbers):
    """The source with each of {condition: number} behind the switch. No line moves."""
    edits = []
    for condition, number in numbers.items():
        start, end = condition.start, condition.other_end or condition.end
        # At the same place, the outer condition opens first and closes last.
        opens, closes = (start, 1, -end), (end, 0, -start)
        if condition.other_end:
            colon = source.index(":", condition.end)
            value = f"negate_value_{number}"
            edits += [(opens, f"({{ __auto_type {value} = ("), (closes, "; })"),
                      ((condition.end, 0, 1), f"); negate({number}, {value})"),
                      ((colon, 0, 0), f" {value} ")]
        else:
            edits += [(opens, f"negate({number}, ("), (closes, "))")]
    pieces, done = [], 0
    for (at, _, _), text in sorted(edits):
        pieces += [source[done:at], text]
        done = at
    return "".join(pieces) + source[done:]
