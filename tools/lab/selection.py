# SPDX-License-Identifier: GPL-2.0-or-later
"""The command line that all test runners share, and that tools/test relies on.

With --list a runner prints the names of all its tests, one on a line, including the tests that it
does not run by default. Listing builds nothing, downloads nothing and needs no root. A name has no
white space. With names as arguments the runner runs these tests. An unknown name is a usage error.
"""
import argparse
import os
import subprocess
from typing import Callable, Iterable

# The message about an unknown name shows the known names if there are at most this many.
NAMES_SHOWN = 150


def parse(parser: argparse.ArgumentParser, names: Iterable[str],
          also_accepts: Callable[[str], bool] = lambda word: False) -> argparse.Namespace:
    """Adds --list and NAME... to the parser, and parses the command line.

    The result's attribute "names" is empty if the runner is to run its default tests.
    also_accepts is for a runner that takes other words, too, such as a part of a name.
    """
    known = list(names)
    parser.add_argument("--list", action="store_true", help="print the names of the tests")
    parser.add_argument("names", nargs="*", metavar="NAME", help="run only these tests")
    args = parser.parse_args()
    for word in args.names:
        if word not in known and not also_accepts(word):
            hint = ("--list prints the names" if len(known) > NAMES_SHOWN else
                    f"there are: {' '.join(known)}")
            parser.error(f"no test '{word}'; {hint}")
    if args.list:
        print(*known, sep="\n")
        parser.exit()
    return args


def functions(parser: argparse.ArgumentParser, tests: Iterable[Callable]) -> list[Callable]:
    """Like parse(), for tests that are functions. Returns the named ones, or else all."""
    tests = list(tests)
    names = parse(parser, [test.__name__ for test in tests]).names
    return [test for test in tests if not names or test.__name__ in names]


def in_group(group: str, names: Iterable[str]) -> list[str]:
    """Returns NAME for each of the names that has the form GROUP/NAME."""
    return [name.removeprefix(f"{group}/") for name in names if name.startswith(f"{group}/")]


def listed_by(runner: str | os.PathLike) -> list[str]:
    """Asks another runner for its names. Raises CalledProcessError if the runner fails."""
    return subprocess.check_output([runner, "--list"], stdin=subprocess.DEVNULL,
                                   text=True).splitlines()
