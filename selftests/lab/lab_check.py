#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""What tools/check, .ci/run and the plays of selftests/vm report when tests fail."""
import contextlib
import io
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TOP / "tools"), str(TOP / "selftests/vm")]
from lab.tap import Tap, equal, true  # noqa: E402
from tap import Steps  # noqa: E402

GOOD = 'echo 1..1; echo "ok 1 - good $*"'
SUITES = ("tidy", "lint", "mutants", "source", "unit", "view", "sim", "conf", "fuzz", "kernel",
          "starve", "lab", "vm", "new")
MOVED = ["source", "conf", "fuzz", "starve", "lab"]


def run_in_tree(command, **scripts):
    """Runs the real tools on made-up suites; returns (status, the last summary's lines)."""
    with tempfile.TemporaryDirectory() as there:
        files = {f"selftests/{suite}/run": scripts.get(suite, GOOD) for suite in SUITES}
        for name in ("tools/setup", "tools/lab/kernel", "tools/check", ".ci/run"):
            files[name] = ":"
        files["userspace/directories.mk"] = ""
        for name, text in files.items():
            path = pathlib.Path(there, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(f"#!/bin/sh\n{text}\n")
            path.chmod(0o755)
        for name in ("Makefile", "tools/check", ".ci/run"):
            shutil.copy(TOP / name, pathlib.Path(there, name))
        done = subprocess.run(command, cwd=there, capture_output=True, text=True, check=False)
    return done.returncode, done.stdout.rsplit("\n#\n", 1)[-1].splitlines()


def suites_of(summary):
    return re.findall(r"^# (.+?)(?: +\d+){4}$", "\n".join(summary), re.M)


def check_summaries(tap):
    with tap.case("check: CI runs every suite, also a new one, and then the rest"):
        status, summary = run_in_tree([".ci/run"])
        equal((status, summary[-1]), (0, "16 passed, 0 failed, 0 skipped"))
        equal(suites_of(summary), [s for s in SUITES if s not in MOVED] + MOVED +
              ["vm --rest", "kernel --rest"])
    with tap.case("check: a failure in make check hides no later one, and is explained at the end"):
        status, summary = run_in_tree(
            [".ci/run"],
            unit='printf "1..2\\n# before\\nnot ok 1 - a\\n# after\\nok 2 - b\\n# no\\n"',
            source="echo Traceback >&2; exit 1")
        equal(status, 1)
        equal(summary[-6:], ["# FAILED: unit: a", "#     before", "#     after",
                             "# FAILED: source: printed no plan line", "#     Traceback",
                             "15 passed, 2 failed, 0 skipped"])
    with tap.case("check: too few results, a bad exit status and a lost first run are failures"):
        status, summary = run_in_tree(["tools/check", "--quick", "--continue"],
                                      unit="echo 1..2; echo ok 1", view=GOOD + "; exit 3")
        equal((status, summary[-1]), (1, "6 passed, 3 failed, 0 skipped"))


def check_plays(tap):
    with tap.case("check: a failed play does not fail the next one"):
        with contextlib.redirect_stdout(io.StringIO()) as out:
            steps = Steps(6)
            steps.play("a", 2, lambda: (steps.run("a1", lambda: true(False, "no"), True),
                                        steps.run("a2", int)))
            steps.play("b", 2, lambda: (steps.run("b1", int), 1 / 0))
            steps.play("c", 1, lambda: (steps.run("c1", int), 1 / 0))
            steps.play("d", 1, lambda: steps.run("d1", int))
            equal(steps.finish(), 1)
        equal(re.findall(r"^(?:not )?ok.*", out.getvalue(), re.M),
              ["not ok 1 - a1", "not ok 2 - a2", "ok 3 - b1", "not ok 4 - b: never run",
               "ok 5 - c1", "not ok - c: ends in order", "ok 6 - d1"])


def main():
    tap = Tap()
    check_summaries(tap)
    check_plays(tap)
    return tap.end()


if __name__ == "__main__":
    sys.exit(main())
