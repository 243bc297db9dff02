# SPDX-License-Identifier: GPL-2.0-or-later
"""The copy of the sources in which each condition has a switch, and its build."""
import os
import pathlib
import re
import subprocess

import conditions

HERE = pathlib.Path(__file__).resolve().parent
TOP = HERE.parents[1]
MUTATED = ("userspace/pure/pkg", "userspace/pure/member")
# The folders of selftests/unit whose tests need only pure code, and never wait.
UNIT_FOLDERS = ("pkg", "member", "bytes")
COPIED = ("userspace/pure", "userspace/lib/base", "kmod/core", "include/uapi", "selftests/sim",
          *(f"selftests/unit/{folder}" for folder in UNIT_FOLDERS))
# Each file has its own range of numbers, so that an edit has only that file compiled again.
NUMBERS_PER_FILE = 1024


class BuildError(Exception):
    """The sources do not compile, also without switches."""


def sources(top, folders):
    """Returns {path: text}."""
    return {str(path.relative_to(top)): path.read_text(encoding="utf-8")
            for folder in folders for path in sorted((top / folder).rglob("*.[ch]"))}


def number(texts):
    """Returns {condition: number} for {path: text}."""
    return {condition: index * NUMBERS_PER_FILE + i
            for index, (path, text) in enumerate(texts.items())
            for i, condition in enumerate(conditions.find(path, text), 1)}


def write(folder, texts):
    """Leaves unchanged files alone, for make."""
    for path, text in texts.items():
        copy = folder / path
        if not copy.exists() or copy.read_text(encoding="utf-8") != text:
            copy.parent.mkdir(parents=True, exist_ok=True)
            copy.write_text(text, encoding="utf-8")


def compile_switches(folder, texts, numbers, command):
    """Writes the texts with their switches into the folder, and runs the command that builds them.
    Returns the numbers without the conditions at which the compiler refuses a switch."""
    while True:
        write(folder, {path: conditions.instrument(text, {c: n for c, n in numbers.items()
                                                          if c.path == path})
                       for path, text in texts.items()})
        done = subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              text=True, errors="replace", env={**os.environ, "LC_ALL": "C"},
                              check=False)
        if not done.returncode:
            return numbers
        errors = re.findall(r"([\w.]+):(\d+):\d+: error", done.stdout)
        refused = {c for c in numbers if (os.path.basename(c.path), str(c.line)) in errors}
        if not refused:
            raise BuildError("\n".join(done.stdout.splitlines()[-40:]))
        numbers = {c: n for c, n in numbers.items() if c not in refused}


def build(folder, texts, numbers, jobs):
    """Returns the numbers that have a switch, the unit programs, the simulator, and its
    comparison with the naive rules."""
    others = {path: text for path, text in sources(TOP, COPIED).items() if path not in texts}
    for path in [TOP / "userspace/Makefile", *TOP.glob("userspace/*.mk"), HERE / "negate.mk"]:
        others[f"userspace/{path.name}"] = path.read_text(encoding="utf-8")
    for path in HERE.glob("negate.[ch]"):
        others[f"userspace/lib/negate/{path.name}"] = path.read_text(encoding="utf-8")
    stale = set(sources(folder, COPIED)) - set(others) - set(texts)
    # make would keep the object of a removed file in its library.
    for path in [*stale, *(folder.glob("build/negate/lib/*.a") if stale else [])]:
        (folder / path).unlink()
    write(folder, others)
    programs = folder / "build/negate/test"
    units = [programs / f"{path.parent.name}_{path.stem}"
             for path in sorted(folder.glob("selftests/unit/*/*_test.c"))]
    sim, naive = programs / "tocsin-sim", programs / "tocsin-naive"
    command = ["make", "-sk", f"-j{jobs}", "-C", "userspace", "-f", "negate.mk", sim, naive, *units]
    return compile_switches(folder, texts, numbers, command), units, sim, naive
