# SPDX-License-Identifier: GPL-2.0-or-later
"""make demo without a scene."""
import os
import re
import subprocess

from demo import demo
from pair import check

STEPS = ("make demo shows the switch and a reset in few lines",)
# Of 120 lines, the others are for the progress of a first run, which depends on the host's speed.
LINES = 85


def play(steps):
    done = subprocess.run(["make", "--no-print-directory", "demo"], cwd=demo.TOP, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    steps.note(done.stdout)
    check(done.returncode == 0, f"status {done.returncode}")
    lines = [line for line in done.stdout.splitlines() if "  ... " not in line]
    check(len(lines) <= LINES, f"{len(lines)} lines")
    for text in ("no node was reset", "crash dump says", "# cmwhy web", "What was seen"):
        check(text in done.stdout, f"missing: {text}")
    program, dump = re.search(r"(\S+/tocsin) cmcrash (\S+)", done.stdout).groups()
    report = subprocess.check_output([os.path.join(demo.TOP, program), "cmcrash", dump],
                                     cwd=demo.TOP, text=True)
    check("exited without disarming" in report, report)


def run(steps, _results, _stage):
    steps.run(STEPS[0], lambda: play(steps))
