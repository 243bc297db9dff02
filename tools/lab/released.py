# SPDX-License-Identifier: GPL-2.0-or-later
"""The released versions, built from the repository's history."""
import os
import shutil
import subprocess

from . import kmods, qemu

VERSIONS = {"296bbd9": "0.1", "c6d6d4b": "0.2", "ac747628": "0.3", "b8e90630": "0.4",
            "f7d0af5c": "0.5", "451d5f95": "0.6"}
LAST = list(VERSIONS)[-1]
# The targets of tools/bench refer to this release.
BENCH_BASELINE = "c6d6d4b"
# Containers only test how releases work together, and this halves the time of the compiler.
CONTAINER_FLAGS = "-Og -g0 -w"
# The releases were written for compilers that clear all of a union by themselves.
COMPILER = "gcc -fzero-init-padding-bits=all"


def build(top: str, commit: str, for_containers: bool = False) -> str:
    """Returns the directory that its "make install-lab" filled, for the lab's kernel.
    Containers get user space only."""
    # The Makefiles name their targets by real paths, and this folder may be a link.
    folder = os.path.realpath(os.path.join(top, "build", "released"))
    tree = os.path.join(folder, commit + "-containers" * for_containers)
    os.makedirs(folder, exist_ok=True)
    with qemu.Lock(tree + ".lock"):
        return _build(top, commit, for_containers, tree)


def _build(top: str, commit: str, for_containers: bool, tree: str) -> str:
    stage = os.path.join(tree, "build", "stage")
    kernel = kmods.Kernel()
    done = os.path.join(tree, "installed")
    modules = os.path.join(stage, "lib/modules", kernel.release)
    if os.path.exists(done) and (for_containers or os.path.isdir(modules)):
        return stage
    shutil.rmtree(tree, ignore_errors=True)
    os.makedirs(tree)
    archive = subprocess.run(["git", "-C", top, "archive", commit], stdout=subprocess.PIPE,
                             check=True)
    subprocess.run(["tar", "-x", "-C", tree], input=archive.stdout, check=True)
    goal = [tree, "install-lab"]
    if for_containers:
        goal = [f"{tree}/userspace", "install"]
        # make prefers this file, so later builds in the tree have the same flags.
        with open(f"{tree}/userspace/GNUmakefile", "w", encoding="ascii") as file:
            file.write(f"EXTRA_CFLAGS = {CONTAINER_FLAGS}\ninclude Makefile\n")
    subprocess.run(["make", "-s", f"-j{os.cpu_count()}", "-C", *goal,
                    f"DESTDIR={stage}", f"KERNEL={kernel.headers}"],
                   env={**os.environ, "CC": COMPILER, "WERROR": "0"},
                   stdout=subprocess.DEVNULL, check=True)
    with open(done, "w", encoding="ascii"):
        pass
    return stage
