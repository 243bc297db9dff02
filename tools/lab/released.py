# SPDX-License-Identifier: GPL-2.0-or-later
"""The released versions, built from the repository's history."""
import os
import shutil
import subprocess

from . import kmods

FIRST = "296bbd9"
COMMITS = (FIRST, "c6d6d4b")
LAST = COMMITS[-1]


def build(top: str, commit: str = FIRST) -> str:
    """Returns the directory that its "make install-lab" filled, for the lab's kernel."""
    tree = os.path.join(top, "build", "released", commit)
    stage = os.path.join(tree, "build", "stage")
    kernel = kmods.Kernel()
    done = os.path.join(tree, "installed")
    if os.path.exists(done) and os.path.isdir(os.path.join(stage, "lib/modules", kernel.release)):
        return stage
    shutil.rmtree(tree, ignore_errors=True)
    os.makedirs(tree)
    archive = subprocess.run(["git", "-C", top, "archive", commit], stdout=subprocess.PIPE,
                             check=True)
    subprocess.run(["tar", "-x", "-C", tree], input=archive.stdout, check=True)
    subprocess.run(["make", "-s", f"-j{os.cpu_count()}", "-C", tree, "install-lab",
                    f"DESTDIR={stage}", f"KERNEL={kernel.headers}"],
                   stdout=subprocess.DEVNULL, check=True)
    with open(done, "w", encoding="ascii"):
        pass
    return stage
