# SPDX-License-Identifier: GPL-2.0-or-later
"""Reservations of NVMe, against Linux's own target in a micro VM; files/nvme has the steps."""
import os
import subprocess
from pathlib import Path

from lab import kmods, micro
from pair import check

HERE = Path(__file__).resolve().parent
TOP = HERE.parents[1]
BUILD = TOP / "build/release"
KERNEL = "newest"      # the target of 6.12 has no reservations
STEPS = (
    "a namespace without reservations is told from one with",
    "only the holder writes, also after the loss of a path",
    "a takeover locks the former holder out for good",
    "a key that an interrupted takeover has left is removed",
    "cmpr clears the reservation, and it is made again and ended",
)


def prepare():
    kmods.Kernel(KERNEL)


def run(steps, results, _stage):
    os.makedirs(results, exist_ok=True)
    guard = os.path.join(results, "guard")
    subprocess.run(["gcc", "-D_GNU_SOURCE", f"-I{TOP}/userspace/lib", f"-iquote{TOP}/kmod/core",
                    "-o", guard, HERE / "files/reserver.c",
                    *(BUILD / f"lib/lib{room}.a" for room in ("storage", "base", "core")),
                    "-lgnutls", "-lunistring"], check=True)
    script = f"PATH=$PATH:{results}:{BUILD}/sbin exec sh /nvme"
    outcome = micro.run(micro.Job(
        command=["sh", "-c", script], kernel=kmods.Kernel(KERNEL), cpus=1, timeout_s=300,
        modules=[("brd", "rd_nr=2"), ("nvme-loop", "")],
        # The cache finds a library outside the usual directories, such as the compiler's own.
        files=[(str(HERE / "files/nvme"), "/nvme"), ("/etc/ld.so.cache", "/etc/ld.so.cache")],
        programs=[guard, str(BUILD / "sbin/tocsin")]))
    Path(results, "console").write_text(outcome.console + outcome.output, "utf-8")
    for number, name in enumerate(STEPS, 1):
        passed = f"passed {number}\n" in outcome.output and (number < len(STEPS) or outcome.passed)
        steps.run(name, lambda p=passed: check(p, f"{outcome.reason}\n{outcome.output[-600:]}"))
