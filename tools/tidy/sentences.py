# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds code that searches or compares a text for English words; see style.rst, Messages."""
import re
from collections.abc import Iterator

import words

# The one file that knows the sentences of released versions.
FROZEN = "userspace/lib/base/base_sentence.c"
# Words of Tocsin that are part of a format: they are stored, or other releases look for them.
FORMATS = {
    "ASSIST_ERROR_FROM": "from ",
    "ASSIST_ERROR_NONE": "the service printed no error that Tocsin recognizes",
    "CERTIFICATE_MARK": "# Made by cmom setup for node ",
    "CONF_LINE_ARROW": " -> ",
    "CONF_LINE_CLUSTER": "new cluster ",
    "CONF_LINE_MOVED": "moved up ",
    "CONF_LINE_NEW": "new ",
    "CONF_LINE_PACKAGE": "package ",
    "CONF_LINE_REMOVED": "removed ",
    "ERROR_PREFIX": "error: ",
    "EVENT_HIDDEN": "(hidden; ",
    "EVENT_TIE_NOTE": "cmcld: tie: ",
    "HAZARD_PREFIX": "hazard: ",
    "HOLD_FOR_MOUNT": "mount of package ",
    "HOLD_FOR_PACKAGE": "package ",
    "HOLD_FOR_TAPE_TIDYING": "cmtaped, which cleans up",
    "HOLD_FOR_VG_TIDYING": "cmlvmd, which cleans up",
    "PHRASE_ADVICE": " run cm",
    "PHRASE_ADVICE_VERB": " run tocsin ",
    "PHRASE_DRILL": "Drill: ",
    "PHRASE_HEARD_NODE": "tocsin: node ",
    "PHRASE_HEARD_REST": " heard, incarnation ",
    "PHRASE_NOT_STOPPED": ": not stopped, it may still be active",
    "PHRASE_PROBE_EXIT": "exit ",
    "PHRASE_PROBE_HTTP": "HTTP status ",
    "PHRASE_PROBE_SILENT": "no answer",
    "PHRASE_UNCHANGED": ". Nothing was changed",
    "UNIT_RUNS_FOR": "# Tocsin runs this unit for ",
    "UNREADY_PREFIX": "unready: ",
    "VERB_STATUS": "tocsin status",
    "VERB_WHY": "tocsin why",
}
# What other programs print, by program: the text that is looked for, or the name of its macro.
FOREIGN = {
    "the kernel": {
        " PPid: %d", " NSpid: %*d %d", "populated 0", "device ", r'superblock: \"%02x:%02x:',
        "KDUMP   ",
    },
    "libc and coreutils": {
        "No such file or directory", "Permission denied", "read-only file system",
        "no space left", "block special file $(printf '%x %x' ",
    },
    "services and their clients": {
        "TASK_SUMMARY", "returned error",
    },
    "DRBD": {
        " attach ", "exists peer-device ",
    },
    "LVM": {
        " LVM version: %15[0-9.]", "for PV %s",
    },
    "fence agents": {
        "ERROR: ", "Already OFF", "Status: OFF",
    },
    "iproute2": {
        "table local", "proto kernel",
    },
    "libkdumpfile": {
        "Cannot set file.set.0.fd: ",
    },
    "libvirt and QEMU": {
        r"incompatible\|unknown CPU", "^Job type: *None", "creating snapshot",
        "Suspended Migrated", ": shutting down", ": shutting down, reason=migrated",
        "Failed to get ", "Failed to lock byte", "shut off (shutdown)", "shut off (destroyed)",
        "shut off (crashed)",
    },
    "PostgreSQL": {
        "need to copy", "${control[Database system identifier]} ", "database system",
        "database system is", "database system is|the primary server|administrator command",
        "timeout expired", "no slot", "starting PostgreSQL", "listening on", "contains errors",
        "required WAL directory",
    },
    "keywords of files and protocols": {
        "Bearer ", "From ", "export ", "version 1", "cmresserviced ", " lustre gfs2 ocfs2 ",
        " nfs nfs4 efs smbfs cifs none glusterfs ceph overlay overlayfs tmpfs cvfs",
    },
}
# A function compares these only to see whether it has said the same before.
REPEATED = {"%s had reported earlier: %s.",
            "a disk that was missing at the activation has another "}

COMPARES = re.compile(r"\b(?:str(?:case)?str|strn?(?:case)?cmp|mem(?:cmp|mem)|sscanf|fnmatch"
                      r"|begins\w*|after|base_json_(?:is|has|find)|(?:view|story|fact)_(?:is|has)"
                      r"|line_has)\(")
# A word beside a blank. Keys ("what=step "), options and paths are no words.
WORD = re.compile(r"(?:^| )[A-Za-z]{2,}[:;,.]? | [A-Za-z]{2,}[:;,.]?$")
# Even a single word is refused where it is searched in one of these.
SENTENCE = re.compile(r'str(?:case)?str\([^,]*\b(?:why|reason|error|remedy|headline)\b')
PART = re.compile(rf"{words.LITERAL}|\w+|[()]")
DEFINE = re.compile(rf"^#define (\w+)\s+((?:{words.LITERAL}[\s\\]*)+)(?:/[*/].*)?$", re.M)
# A variable that is filled with a text, to be searched for later.
FILLED = re.compile(rf"(?:base_str_print|snprintf)\((\w+), [^,]+,\s*({words.LITERAL})"
                    rf"|char (?:\*const |\*)?(\w+)(?:\[\])? = ({words.LITERAL})")
SCRIPT_COMPARES = re.compile(r"""(?x)
      (?:[=!]==\ |\.(?:includes|startsWith|endsWith|indexOf)\()["`]([^"`]*)     # JavaScript
    | \*"([^"]*)" | \*'([^']*)' | (?<![\w"])"([^"]*)"\*                         # shell patterns
    | \bgrep(?:\ -[\w-]+)*\ (?:"([^"]*)"|'([^']*)')""")
TWO_WORDS = re.compile(r"(?<![\w$/-])[A-Za-z]{2,} [A-Za-z]{2,}(?![\w=])")
ADVICE = "give the fact an id, or list another program's words in tools/tidy/sentences.py"


def is_allowed(text: str) -> bool:
    return text in REPEATED or any(text in phrases for phrases in FOREIGN.values())


def macros_of(sources: dict[str, str]) -> dict[str, str]:
    """The text of each macro that is a string."""
    return {name: "".join(part[1:-1] for part in re.findall(words.LITERAL, literals))
            for source in sources.values() for name, literals in DEFINE.findall(source)}


def arguments(source: str, start: int) -> Iterator[str]:
    """The strings and names in a call, without those of the calls within it."""
    depth = 1
    for part in PART.finditer(source, start):
        depth += {"(": 1, ")": -1}.get(part[0], 0)
        if not depth:
            return
        if depth == 1:
            yield part[0]


def sought(source: str, call: re.Match[str], macros: dict[str, str]) -> Iterator[str]:
    """The texts that a call compares with, be they literals, macros or variables."""
    function = source[source.rfind("\n}\n", 0, call.start()) + 1:call.start()]
    filled = {one or other: (printed or given)[1:-1]
              for one, printed, other, given in FILLED.findall(function)}
    for index, part in enumerate(arguments(source, call.end())):
        if part.startswith('"'):
            yield part[1:-1]
        elif part in macros and part not in FORMATS and not is_allowed(part):
            yield macros[part]
        elif part in filled and index:
            yield filled[part]


def c_faults(name: str, source: str, macros: dict[str, str]) -> Iterator[str]:
    source = words.TOKEN.sub(lambda token: token["text"] or "\n" * token[0].count("\n"), source)
    for call in COMPARES.finditer(source):
        in_sentence = SENTENCE.match(source, call.start())
        line = source.count("\n", 0, call.start()) + 1
        for text in sought(source, call, macros):
            if (WORD.search(text) or in_sentence and text.isalpha()) and not is_allowed(text):
                yield f'{name}:{line}: looks for "{text}": {ADVICE}'


def script_faults(name: str, source: str) -> Iterator[str]:
    for number, line in enumerate(source.split("\n"), 1):
        for text in map("".join, SCRIPT_COMPARES.findall(line)):
            if TWO_WORDS.search(text) and not is_allowed(text):
                yield f'{name}:{number}: looks for "{text}": {ADVICE}'


def faults(sources: dict[str, str]) -> Iterator[str]:
    """Takes C sources, the page's scripts and shell scripts, by their paths."""
    macros = macros_of(sources)
    for name, source in sources.items():
        for macro, text in macros_of({name: source}).items():
            if FORMATS.get(macro, text) != text:
                line = source.count("\n", 0, source.index(f"#define {macro}")) + 1
                yield f'{name}:{line}: {macro} is part of a format: keep "{FORMATS[macro]}"'
        if not name.endswith((".c", ".h")):
            yield from script_faults(name, source)
        elif name != FROZEN:
            yield from c_faults(name, source, {**macros, **macros_of({name: source})})


def example_faults(name: str, source: str) -> Iterator[str]:
    """The test of this rule: it must find exactly the lines that end with "refused"."""
    found = {int(fault.split(":")[1]) for fault in faults({name.removesuffix(".txt"): source})}
    for number, line in enumerate(source.split("\n"), 1):
        if line.endswith(" refused") != (number in found):
            yield f"{name}:{number}: is wrongly {'refused' if number in found else 'accepted'}"
