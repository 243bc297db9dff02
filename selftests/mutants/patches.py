# SPDX-License-Identifier: GPL-2.0-or-later
"""A mutant is a patch in this folder that switches off one rule. It is applied to copies."""
import glob
import os
import re
import shutil
import subprocess

HERE = os.path.dirname(os.path.abspath(__file__))
TOP = os.path.dirname(os.path.dirname(HERE))


class Stale(Exception):
    """A patch no longer fits the sources."""


def names(folder=""):
    return sorted(os.path.relpath(path, HERE)[:-len(".patch")]
                  for path in glob.glob(f"{HERE}/{folder}/*.patch"))


def files(name):
    """The files that a patch changes, relative to the top."""
    with open(f"{HERE}/{name}.patch", encoding="utf-8") as patch:
        return re.findall(r"^\+\+\+ b/(\S+)", patch.read(), re.M)


def apply(wanted, folder):
    """Returns {source: its patched copy below folder}."""
    copies = {}
    for path in {path for name in wanted for path in files(name)}:
        source, copy = f"{TOP}/{path}", f"{folder}/{path}"
        # A changed header would reach only the files that are compiled again.
        if not os.path.exists(source) or not path.endswith(".c"):
            raise Stale(f"{' '.join(wanted)}: {path} is not a .c file of the tree")
        os.makedirs(os.path.dirname(copy), exist_ok=True)
        copies[source] = shutil.copyfile(source, copy)
    for name in wanted:
        # Without fuzz, a hunk cannot land in code that only looks similar.
        done = subprocess.run(["patch", "-p1", "--force", "--fuzz=0", "--no-backup-if-mismatch",
                               "--reject-file=-", f"--input={HERE}/{name}.patch"], cwd=folder,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              check=False)
        if done.returncode:
            raise Stale(f"selftests/mutants/{name}.patch no longer applies; see tests.rst\n"
                        + done.stdout)
    return copies
