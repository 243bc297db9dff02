# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs shellcheck on the scripts that consist of an entry point and sourced parts.

The parts share their variables, so only the whole script shows that a variable is never assigned
or never used. The parts are concatenated, and each finding is mapped back to its file and line.
"""
import collections
import functools
import glob
import json
import pathlib
import subprocess

TOP = pathlib.Path(__file__).resolve().parents[2]
AGENTS = "userspace/ocf/resource.d/tocsin"
LIBRARY = "userspace/ocf/lib/tocsin"
GUEST_CHECKS = [f"{LIBRARY}/guest-{part}.sh"
                for part in ("devices", "problems", "health", "record", "images")]
# The files of each script, with the entry point first. cmpgconf is a part of the PostgreSQL agent.
SCRIPTS = (
    (f"{AGENTS}/postgresql", *sorted(glob.glob(f"{LIBRARY}/postgresql-*.sh", root_dir=TOP))),
    (f"{AGENTS}/guest",
     *(f"{LIBRARY}/guest-{part}.sh" for part in ("resume", "jobs", "converge", "obstacles")),
     f"{LIBRARY}/guest-media.sh", f"{LIBRARY}/guest-refuge.sh", *GUEST_CHECKS,
     *sorted(glob.glob(f"{LIBRARY}/guest-state-*.sh", root_dir=TOP)),
     *(f"{LIBRARY}/guest-{part}.sh" for part in ("domain", "definition", "migrate", "check"))),
    (f"{LIBRARY}/guest-guard.sh", f"{LIBRARY}/guest-domain.sh"),
    (f"{LIBRARY}/guest-virtualdomain.sh", f"{LIBRARY}/guest-domain.sh",
     f"{LIBRARY}/guest-definition.sh", *GUEST_CHECKS),
    tuple(f"{LIBRARY}/guest-{part}.sh" for part in (
        "observer", "domain", "definition", "devices", "problems", "media", "obstacles", "record",
        "refuge", "survey")),
)
FILES = {name for script in SCRIPTS for name in script}
# A variable is unused, may be misspelt, or is never assigned.
VARIABLE_CODES = (2034, 2153, 2154)
SYNTAX_CODES = range(1000, 2000)

Finding = collections.namedtuple("Finding", "file line column code level text")


def shellcheck(names):
    """Checks the concatenated files. Returns a set of findings."""
    lines, origins = [], []
    for name in names:
        for number, line in enumerate((TOP / name).read_bytes().splitlines(), 1):
            lines.append(line + b"\n")
            origins.append((name, number))
    # A syntax error may be reported after the last line.
    origins.append(origins[-1])
    done = subprocess.run(["shellcheck", "--format=json1", "--exclude=SC1091", "-"],
                          input=b"".join(lines), stdout=subprocess.PIPE, check=False)
    if done.returncode not in (0, 1):
        done.check_returncode()
    return {Finding(*origins[one["line"] - 1], one["column"], one["code"], one["level"],
                    one["message"]) for one in json.loads(done.stdout)["comments"]}


def scripts_with(names):
    return [script for script in SCRIPTS if set(script) & set(names)]


def has_same(findings, wanted):
    """Ignores the text, whose suggestion of a similar name depends on the rest of the script."""
    return any(one._replace(text=wanted.text) == wanted for one in findings)


def check(names, each_alone):
    """Returns the findings in the scripts that contain the files, as lines in gcc's format.

    shellcheck confuses local variables of the same name in different parts, and ignores a part's
    file-wide directives. So a part with other findings than VARIABLE_CODES is checked again alone,
    and that result counts. With each_alone, all the named files get that second check.
    """
    whole = functools.cache(shellcheck)
    findings, alone = set(), set(names if each_alone else ())
    for script in scripts_with(names):
        for finding in whole(script):
            if finding.level == "error" and finding.code in SYNTAX_CODES:
                findings.add(finding)
            elif finding.code not in VARIABLE_CODES:
                alone.add(finding.file)
            # A shared part may have variables that only one of its scripts needs.
            elif all(has_same(whole(other), finding) for other in scripts_with([finding.file])):
                findings.add(finding)
    for name in alone.intersection(names):
        findings |= {one for one in shellcheck([name]) if one.code not in VARIABLE_CODES}
    return [f"{one.file}:{one.line}:{one.column}: {one.level}: {one.text} [SC{one.code}]"
            for one in sorted(findings)]
