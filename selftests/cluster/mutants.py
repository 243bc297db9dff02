# SPDX-License-Identifier: GPL-2.0-or-later
"""The programs with one of the patches in selftests/mutants/cluster."""
import os
import re
import shlex
import shutil
import subprocess
import tempfile

import patches
import staging

STAGE = "mutant"
# Noise on the host can cause the other findings.
CATCH = "runs twice"
MINUTES = 5


def names():
    return [os.path.basename(name) for name in patches.names("cluster")]


def play(name):
    """The play that the patch names in a line "Play:", and that it must make fail; or None."""
    with open(f"{patches.HERE}/cluster/{name}.patch", encoding="utf-8") as patch:
        found = re.search(r"^Play: (.*)", patch.read(), re.M)
    return found and found[1]


def is_caught(name, outcome):
    return outcome.kind not in ("", "error") if play(name) else outcome.kind == CATCH


def build(name):
    """Fills the stage STAGE from that of this tree, which must be built.

    In a mount namespace the patched files and a copy of the objects take the place of the
    originals.  So make compiles only those files, and the tree stays as it is.
    """
    root, objects = staging.Stage(STAGE, False).root, staging.TOP / "build/release"
    shutil.rmtree(root, ignore_errors=True)
    shutil.copytree(staging.Stage("", False).root, root, symlinks=True)
    with tempfile.TemporaryDirectory(dir=root.parent) as folder:
        copies = {**patches.apply([f"cluster/{name}"], folder), objects: f"{folder}/objects"}
        commands = [
            ["cp", "-a", objects, copies[objects]],
            *(["mount", "--bind", copy, original] for original, copy in copies.items()),
            ["make", "-s", "-j2", "-C", staging.TOP / "userspace", "--assume-old=man", "WERROR=0",
             objects / "test/cmcld-udp", "install", f"DESTDIR={root}"],
            ["cp", objects / "test/cmcld-udp", root / "usr/lib/tocsin/cmcld"]]
        script = "\n".join(shlex.join(map(str, command)) for command in commands)
        subprocess.run(["unshare", "--mount", "--propagation", "private", "sh", "-ec", script],
                       stdout=subprocess.DEVNULL, check=True)
