# SPDX-License-Identifier: GPL-2.0-or-later
"""The real Debian packages in containers, for an upgrade by the manual's recipe.

Containers load no module. So each set gets one more package, which diverts cmcld to the stand-in
of the same release.
"""
import pathlib
import shutil
import subprocess

from lab import container, released

import staging

NAMES = ("tocsin", "tocsin-dkms", "tocsin-qs")
CMCLD = "usr/lib/tocsin/cmcld"


def _directory(release):
    return staging.TOP / "build/cluster/debs" / (release or "new")


def _stand_in(release, directory):
    root = directory / "stand-in"
    (root / CMCLD).parent.mkdir(parents=True)
    shutil.copy(staging.Stage(release, False).root / CMCLD, root / CMCLD)
    (root / "DEBIAN").mkdir()
    (root / "DEBIAN/control").write_text(
        f"Package: stand-in\nVersion: {1 if release else 2}\nArchitecture: all\n"
        "Maintainer: none\nDescription: cmcld with the module's core\n")
    subprocess.run(["dpkg-deb", "-z1", "-b", root], stdout=subprocess.DEVNULL, check=True)
    shutil.rmtree(root)


def build(release):
    """release: a commit, or "" for this tree.  Its stage must be built."""
    tree = staging.TOP
    if release:
        tree = pathlib.Path(released.build(str(tree), release, for_containers=True)).parent.parent
    if not release or not any(tree.glob("build/deb/*.deb")):
        # The stage's objects are packed: Debian's flags would compile everything once more.
        objects = tree / "build/release"
        subprocess.run(["make", "-s", "-C", tree, "deb", f"OBJECTS={objects}",
                        f"FLAGS=--assume-old={objects}/settings"], stdout=subprocess.DEVNULL,
                       check=True)
    directory = _directory(release)
    shutil.rmtree(directory, ignore_errors=True)
    _stand_in(release, directory)
    for name in NAMES:
        shutil.copy(next(tree.glob(f"build/deb/{name}_*.deb")), directory)


def install(nodes, release):
    """Installs the packages of the release, and puts those of this tree into /root/new."""
    shared = pathlib.Path(container.shared(), "debs")
    shutil.copytree(_directory(release), shared / "old")
    shutil.copytree(_directory(""), shared / "new")
    for node in nodes:
        node.run("rm -f /usr/sbin/policy-rc.d && cp -r /mnt/shared/debs/new /root && "
                 f"dpkg-divert --package stand-in --no-rename --add /{CMCLD} && "
                 "dpkg -i --force-confold /mnt/shared/debs/old/*.deb", 600)
    shutil.rmtree(shared)
