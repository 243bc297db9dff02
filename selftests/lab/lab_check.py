#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""What tools/check, .ci/run and the plays of selftests/vm report when tests fail."""
import contextlib
import io
import os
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
IN_CI = ["tidy", "mutants", "unit", "view", "conf", "fuzz", "lint &", "lab", "vm", "vm --rest",
         "source &", "sim &", "kernel", "kernel --rest", "starve", "new"]
PATIENCE_S = 300


def run_in_tree(command, **scripts):
    """Runs the real tools on made-up suites; returns (status, the last summary's lines)."""
    with tempfile.TemporaryDirectory() as there:
        files = {f"selftests/{suite}/run": scripts.get(suite, GOOD) for suite in SUITES}
        for name in ("tools/setup", "tools/check", ".ci/run"):
            files[name] = ":"
        files["selftests/prepare"] = 'touch "prepared-$1$2"; exit 1'
        for name, text in files.items():
            path = pathlib.Path(there, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(f"#!/bin/sh\n{text}\n")
            path.chmod(0o755)
        pathlib.Path(there, "userspace").mkdir()
        for name in ("tools/check", ".ci/run", "Makefile", "userspace/directories.mk"):
            shutil.copy(TOP / name, pathlib.Path(there, name))
        done = subprocess.run(command, cwd=there, capture_output=True, text=True, check=False,
                              env={**os.environ, "XDG_CACHE_HOME": there}, timeout=PATIENCE_S)
    return done.returncode, done.stdout.rsplit("\n#\n", 1)[-1].splitlines()


def suites_of(summary):
    return re.findall(r"^# (.+?)(?: +[\d-]+){7}$", "\n".join(summary), re.M)


def check_summaries(tap):
    with tap.case("check: CI runs every suite, also a new one"):
        status, summary = run_in_tree([".ci/run"])
        equal((status, summary[-1]), (0, "16 passed, 0 failed, 0 skipped"))
        equal(suites_of(summary), IN_CI)
    with tap.case("check: a failure hides no later one, and is explained at the end"):
        status, summary = run_in_tree(
            [".ci/run"],
            unit='printf "1..2\\n# before\\nnot ok 1 - a\\n# after\\nok 2 - b\\n# no\\n"',
            source="echo Traceback >&2; exit 1")
        equal(status, 2)
        equal(summary[-6:], ["# FAILED: unit: a", "#     before", "#     after",
                             "# FAILED: source &: printed no plan line", "#     Traceback",
                             "15 passed, 2 failed, 0 skipped"])
    with tap.case("check: too few results and a bad exit status are failures"):
        status, summary = run_in_tree(["tools/check", "--quick"],
                                      unit="echo 1..2; echo ok 1", view=GOOD + "; exit 3")
        equal((status, summary[-1]), (1, "6 passed, 2 failed, 0 skipped"))
    with tap.case("check: the summary has the times of the last run that passed"):
        _, summary = run_in_tree(["sh", "-c", "tools/check unit view; tools/check unit view"],
                                 view="exit 1")
        equal([line.split()[3].isdigit() for line in summary[1:3]], [True, False])


def after(file):
    return f"until [ -e {file} ]; do sleep 0.1; done; "


def check_stages(tap):
    with tap.case("check: the background has idle priority, and ends before the next stage"):
        status, summary = run_in_tree(
            [".ci/run"],
            sim="touch began; " + after("seen") +
                "chrt -p $$ | grep -q SCHED_IDLE && sleep 1 && touch ended; " + GOOD,
            vm=after("began") + "touch seen; [ -e prepared-vm$1 ] || exit; " + GOOD,
            kernel="[ -e ended ] || exit; " + GOOD)
        true(status == 0, "\n".join(summary))
    with tap.case("check: a signal also ends the background"):
        status, _ = run_in_tree(["tools/check", "--ci"],
                                lint=f"touch began; sleep {2 * PATIENCE_S}",
                                unit=after("began") + "kill $PPID")
        equal(status, 143)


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
    check_stages(tap)
    check_plays(tap)
    return tap.end()


if __name__ == "__main__":
    sys.exit(main())
