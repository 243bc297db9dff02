#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Every runner lists its tests, and tools/test selects among them and reports their results."""
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TOP / "tools"))
from lab import selection  # noqa: E402
from lab.tap import Tap, equal, true  # noqa: E402

PATIENCE_S = 300
UNKNOWN = "no-such-test"
SUITES = {"one": "halt halt-all two/start bad", "two": "halt move silent"}
RUNNER = """#!/bin/sh
[ "$1" != --list ] || exec printf '%s\\n' {names}
echo 1..$#
for name; do
    case $name in
    bad) echo "not ok - bad"; echo "# the reason" ;;
    silent) ;;
    *) echo "ok - {suite}/$name" ;;
    esac
done
"""
# What is shown, the patterns, and the tests that they select.
SELECTIONS = (
    ("a whole name selects one test", "one/halt", "one/halt"),
    ("a part of a name selects in all suites", "alt", "one/halt one/halt-all two/halt"),
    ("a shell pattern matches up to the end", "*/halt", "one/halt two/halt"),
    ("a shell pattern may begin after a slash", "m?v[e]", "two/move"),
    ("a leading suite limits the search", "two/*[ar][lt]*", "two/halt"),
    ("a group may be called like a suite", "two/start", "one/two/start"),
    ("a test that matches twice runs once", "move two/m*", "two/move"),
)


def run(*command):
    return subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True,
                          timeout=PATIENCE_S, check=False)


def check_runners(tap):
    for runner in sorted(TOP.glob("selftests/*/run")):
        with tap.case(f"test: {runner.parent.name} lists unique names, and refuses another"):
            names = selection.listed_by(runner)
            true(names, "the list is empty")
            equal([name for name in names
                   if names.count(name) > 1 or not re.fullmatch(r"\w\S*", name)], [])
            done = run(runner, UNKNOWN)
            equal(done.returncode, 2)
            true(UNKNOWN in done.stderr, done.stderr)
    with tap.case("test: real runners run only the named tests"):
        done = run(TOP / "tools/test", "mutants/unlisted", "docs/wrong_names", "compat/dkms")
        equal((done.returncode, done.stdout.splitlines()[-1]), (0, "3 passed, 0 failed, 0 skipped"))


def make_tree(top):
    """Puts the real tools/test beside made-up suites, and returns its path."""
    for folder in "tools/checking", "tools/lab":
        shutil.copytree(TOP / folder, top / folder)
    for suite, names in SUITES.items():
        runner = top / "selftests" / suite / "run"
        runner.parent.mkdir(parents=True)
        runner.write_text(RUNNER.format(suite=suite, names=names))
        runner.chmod(0o755)
    (top / "selftests/parts").touch()
    return shutil.copy(TOP / "tools/test", top / "tools")


def check_command(tap, top):
    test = make_tree(top)
    for title, patterns, wanted in SELECTIONS:
        with tap.case(f"test: {title}"):
            equal(run(test, "--list", *patterns.split()).stdout.split(), wanted.split())
            done = run(test, *patterns.split())
            equal(re.findall(r"^ok - (.*)", done.stdout, re.M), wanted.split())
            equal(done.returncode, 0)
    with tap.case("test: --list alone prints all names"):
        equal(run(test, "--list").stdout.split(),
              [f"{suite}/{name}" for suite, names in SUITES.items() for name in names.split()])
    with tap.case("test: nothing runs if a pattern is missing or has no match"):
        for patterns in [], [""], ["move", UNKNOWN]:
            done = run(test, *patterns)
            equal((done.returncode, done.stdout), (2, ""))
            true("tools/test --list prints" in done.stderr, done.stderr)
    with tap.case("test: the summary has the failures of all suites"):
        done = run(test, "bad", "move", "silent")
        equal(done.returncode, 1)
        equal(done.stdout.splitlines()[-4:],
              ["# FAILED: one: bad", "#     the reason", "# FAILED: two: planned 2 results, saw 1",
               "1 passed, 2 failed, 0 skipped"])
    with tap.case("test: a runner that cannot list its tests is an error"):
        (top / "selftests/one/run").write_text("#!/bin/sh\nexit 1\n")
        done = run(test, "halt")
        equal((done.returncode, done.stdout), (1, ""))
        true("selftests/one/run does not list" in done.stderr, done.stderr)


def main():
    tap = Tap()
    with tempfile.TemporaryDirectory() as folder:
        check_command(tap, pathlib.Path(folder))
    check_runners(tap)
    return tap.end()


if __name__ == "__main__":
    sys.exit(main())
