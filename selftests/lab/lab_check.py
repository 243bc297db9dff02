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
from checking import parts, plays, record  # noqa: E402
from lab.tap import Tap, equal, true  # noqa: E402
from steps import Steps  # noqa: E402

GOOD = 'echo 1..1; echo "ok 1 - good $*"'
SUITES = ("tidy", "lint", "mutants", "source", "unit", "view", "sim", "conf", "fuzz", "kernel",
          "lab", "vm", "new")
IN_CI = ["tidy", "mutants", "view", "sim --quick", "kernel unpetted killed alone apart",
         "unit --rest", "conf", "fuzz", "lint &", "lab", "vm", "unit --pure &", "source &", "new"]
PATIENCE_S = 300


def run_in_tree(command, rows=None, **scripts):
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
        shutil.copytree(TOP / "tools/checking", pathlib.Path(there, "tools/checking"))
        pathlib.Path(there, "selftests/parts").write_text(rows or "".join(
            f"{part.target} {part.stage} 0 {part.limit} {part.name}\n" for part in parts.read()
            if part.suite in SUITES))
        done = subprocess.run(command, cwd=there, capture_output=True, text=True, check=False,
                              env={"PATH": os.environ["PATH"], "XDG_CACHE_HOME": there},
                              timeout=PATIENCE_S)
    return done.returncode, done.stdout.rsplit("\n#\n", 1)[-1].splitlines()


def suites_of(summary):
    return re.findall(r"^# (.+?)(?: +[\d-]+){7}$", "\n".join(summary), re.M)


def check_summaries(tap):
    with tap.case("check: CI runs its parts, and a new suite"):
        status, summary = run_in_tree([".ci/run"])
        equal((status, summary[-1]), (0, "14 passed, 0 failed, 0 skipped"))
        equal(suites_of(summary), IN_CI)
    with tap.case("check: a failure hides no later one, and is explained at the end"):
        status, summary = run_in_tree(
            [".ci/run"],
            conf='printf "1..2\\n# before\\nnot ok 1 - a\\n# after\\nok 2 - b\\n# no\\n"',
            source="echo Traceback >&2; exit 1")
        equal(status, 2)
        equal(summary[-6:], ["# FAILED: conf: a", "#     before", "#     after",
                             "# FAILED: source &: printed no plan line", "#     Traceback",
                             "13 passed, 2 failed, 0 skipped"])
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


def at_policy(name):
    return f"until chrt -p $$ | grep -q SCHED_{name}; do sleep 0.1; done; "


def check_stages(tap):
    with tap.case("check: the background is idle beside other suites only, and ends in its stage"):
        status, summary = run_in_tree(
            [".ci/run"],
            lint=at_policy("IDLE") + "touch began; " + at_policy("OTHER") +
            "sleep 1; touch ended; " + GOOD,
            conf=after("began") + GOOD,
            vm="[ -e ended ] && [ -e prepared-vm ] || exit; " + GOOD)
        true(status == 0, "\n".join(summary))
    with tap.case("check: a signal also ends the background"):
        status, _ = run_in_tree(["tools/check", "--ci"],
                                lint=f"touch began; sleep {2 * PATIENCE_S}",
                                unit=after("began") + "kill $PPID")
        equal(status, 143)


def check_limits(tap):
    with tap.case("check: CI fails on a skip"):
        status, summary = run_in_tree([".ci/run"], view="echo '1..0 # SKIP no browser'")
        equal((status, summary[-2:]), (2, ["# FAILED: view: unexpected skip: no browser",
                                           "13 passed, 1 failed, 0 skipped"]))
    with tap.case("check: a part that passes its time limit is killed, and the next one runs"):
        _, summary = run_in_tree(["tools/check", "--quick"],
                                 "quick - 0 0.01 unit\nquick - 0 9 view",
                                 unit=f"sleep {2 * PATIENCE_S}; :")
        equal(summary[-2:], ["# FAILED: unit: did not end within 0.01 minutes",
                             "1 passed, 1 failed, 0 skipped"])


def long_runs(*commands):
    """Returns a line for each command: the parts that it has run, and its exit status."""
    return run_in_tree(
        ["sh", "-c", "git init -q; printf 'build\\n__pycache__' >.gitignore; mkdir build kmod; "
         "commit() { git add -A; git -c user.name=a -c user.email=a@b commit -qm a; }; commit; " +
         "".join(f": >build/ran; {{ {text}; }} >&2; s=$?; echo $(cat build/ran) $s; "
                 for text in commands)],
        "full - 0 9 vm a : kmod\nfull - 50 90 vm b : userspace/x\nfull - - 9 vm c : y\n *.h\n"
        "soak - 9 9 vm d {}\nsoak - - 90 vm e\nsoak - 9 9 vm f {}",
        vm='echo $* >>build/ran; [ "$1" != "$FAIL" ] || exit; [ -z "$2" ] || sleep 0.6; '
           '[ "$1" != "$KILL" ] || kill $PPID; '
           f'case $1 in "$KILL" | "$HANG") sleep {2 * PATIENCE_S}; esac; {GOOD}')[1]


def check_long(tap):
    with tap.case("check: check-full goes on where it stopped, and repeats what has failed"):
        equal(long_runs("FAIL=a KILL=c make check-full", "touch new; commit; make check-full",
                        "make check-full", "touch newer; make check-full"),
              ["a b c 2", "c a 0", "0", "b c a 0"])
    with tap.case("check: a slice leaves out what does not fit, and its end fails no part"):
        equal(long_runs("HANG=a make check-full MINUTES=0.02", "test -e build/check/record.json",
                        "make check-full MINUTES=9", "make check-full MINUTES=9",
                        "make check-full MINUTES=50")[1:], ["1", "a c 0", "2", "b 0"])
    with tap.case("check: check-changed runs what covers the changes, once for each state"):
        equal(long_runs("make check-changed", "touch kmod/a.h; make check-changed",
                        "make check-changed", "echo >kmod/a.h; make check-changed",
                        "commit; touch userspace/x; commit; make check-changed SINCE=HEAD~",
                        "make check-changed SINCE=none"), ["0", "a c 0", "0", "a c 0", "b 0", "2"])
    with tap.case("check: the searches of a soak take turns, and get its minutes"):
        equal(long_runs(*["make soak MINUTES=0.01"] * 3), ["d 0.01 0", "f 0.01 0", "d 0.01 0"])


def check_table(tap):
    rows, files = parts.read(), record.git("ls-files").splitlines()
    long = [part for part in rows if part.target == "full"]
    with tap.case("check: each part fits a slice"):
        equal([part.name for part in rows if not (part.minutes or 0) < part.limit <= 100], [])
    with tap.case("check: a long part covers each source file, and what a part covers exists"):
        equal([name for name in files if re.match(r"(userspace|kmod)/.*\.[ch]$", name) and
               not any(part.covers(name) for part in long)], [])
        equal([folder for folder in {folder for part in long for folder in part.folders}
               if not any(parts.is_within(name, folder) for name in files)], [])
    with tap.case("check: each play in virtual machines and each group of plays is in a part"):
        names = re.findall(r'^    \("([\w-]+)", "', (TOP / "selftests/vm/run").read_text(), re.M)
        wanted = {f"--{name}" for name in names}
        # The runner's default.
        equal(wanted - {word for part in long for word in part.arguments}, {"--scenario"})
        equal(plays.all_groups(), sorted({group for part in rows for group in part.groups}))
    with tap.case("check: a changed play is covered by the parts of its groups only"):
        play = str(plays.in_group("long")[0].relative_to(TOP))
        equal([part.name for part in long if part.covers(play)], ["cluster --group long"])


def check_plays(tap):
    with tap.case("check: a failed play does not fail the next one"):
        with contextlib.redirect_stdout(io.StringIO()) as out:
            steps = Steps(6)
            steps.play("a", 2, lambda: (steps.run("a1", lambda: true(False, "no"), True),
                                        steps.run("a2", int)))
            steps.play("b", 2, lambda: (steps.run("b1", int), 1 / 0))
            steps.play("c", 1, lambda: (steps.run("c1", int), 1 / 0))
            steps.play("d", 1, lambda: steps.run("d1", int))
            equal(steps.end(), 1)
        equal(re.findall(r"^(?:not )?ok.*", out.getvalue(), re.M),
              ["not ok 1 - a1", "not ok 2 - a2", "ok 3 - b1", "not ok 4 - b: never run",
               "ok 5 - c1", "not ok 1 - c: ends in order", "ok 6 - d1"])


def main():
    tap = Tap()
    check_summaries(tap)
    check_stages(tap)
    check_limits(tap)
    check_long(tap)
    check_table(tap)
    check_plays(tap)
    return tap.end()


if __name__ == "__main__":
    sys.exit(main())
