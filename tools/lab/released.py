# SPDX-License-Identifier: GPL-2.0-or-later
"""The released version, built from the repository's history."""
import os
import shutil
import subprocess

COMMIT = "296bbd9"


def build(top: str) -> str:
    """Returns the directory that its "make install-lab" filled."""
    tree = os.path.join(top, "build", "released", COMMIT)
    stage = os.path.join(tree, "build", "stage")
    done = os.path.join(tree, "installed")
    if os.path.exists(done):
        return stage
    shutil.rmtree(tree, ignore_errors=True)
    os.makedirs(tree)
    archive = subprocess.run(["git", "-C", top, "archive", COMMIT], stdout=subprocess.PIPE,
                             check=True)
    subprocess.run(["tar", "-x", "-C", tree], input=archive.stdout, check=True)
    subprocess.run(["make", "-s", f"-j{os.cpu_count()}", "-C", tree, "install-lab",
                    f"DESTDIR={stage}"], stdout=subprocess.DEVNULL, check=True)
    with open(done, "w", encoding="ascii"):
        pass
    return stage
