# SPDX-License-Identifier: GPL-2.0-or-later
"""Running make, and looking at what it has built."""
import os
import re
import subprocess
import sys
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TOP / "tools"))
from lab.tap import equal, true  # noqa: E402

COMMANDS = {"tocsin", "cmimport"}
PROGRAMS = {*COMMANDS, *(path.parent.name for layer in ("daemons", "helpers")
                         for path in TOP.glob(f"userspace/{layer}/*/README"))}
# What readelf prints of a program with each protection.
HARDENING = {
    "position independent": r"\(FLAGS_1\).* PIE",
    "immediate binding": r"\(FLAGS_1\).* NOW",
    "read-only relocations": r"GNU_RELRO",
    "no executable stack": r"GNU_STACK .* RW ",
    "stack protector": r"__stack_chk_fail",
    "fortified calls": r"__v?\w*printf_chk",
}


def forget_callers_settings():
    for name in ("MAKEFLAGS", "MAKEOVERRIDES", "CFLAGS", "CPPFLAGS", "LDFLAGS", "DESTDIR"):
        os.environ.pop(name, None)


def output(*command, **more):
    """Standard output and error of a command that must succeed."""
    done = subprocess.run([str(word) for word in command], stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, check=False, **{"cwd": TOP, **more})
    true(not done.returncode, f"{command[0]}: exit status {done.returncode}:\n" +
         "\n".join(done.stdout.splitlines()[-60:]))
    return done.stdout


def make(*words, **more):
    return output("make", "-s", f"-j{os.cpu_count()}", *words, **more)


def files(root):
    return [path for path in sorted(Path(root).rglob("*"))
            if path.is_file() and not path.is_symlink()]


def programs(root):
    """The programs below a directory; all must be there."""
    found = [path for path in files(root) if path.read_bytes()[:4] == b"\x7fELF"]
    equal({path.name for path in found}, PROGRAMS)
    return found


def check_hardened(root):
    for path in programs(root):
        said = output("readelf", "--wide", "--segments", "--dynamic", "--dyn-syms", path)
        equal((path.name, [name for name, mark in HARDENING.items() if not re.search(mark, said)]),
              (path.name, []))


def check_links(root):
    """Each symbolic link of an installed tree leads to a file of it."""
    for link in filter(Path.is_symlink, Path(root).rglob("*")):
        target = link.readlink()
        true((Path(f"{root}{target}") if target.is_absolute() else link.parent / target).exists(),
             f"{link} leads to {target}")
