# SPDX-License-Identifier: GPL-2.0-or-later
"""A version of PostgreSQL that the image's Debian lacks, from conda-forge, for containers."""
import os
import shutil
import subprocess
import sys
import tempfile

from . import container, image, qemu
from .node import Node

VERSIONS = "/usr/lib/postgresql"
# The image's version while an older one replaces it; a play may upgrade to it.
ASIDE = "/usr/lib/postgresql-aside"
# Debian's clients look in the first directory, and those of conda-forge in the second.
SOCKETS = "unix_socket_directories = '/var/run/postgresql, /tmp'"


def fetch(version: int) -> str:
    """Its directory in the cache.  The first call needs the network, so it comes before the
    sandbox.  Nothing is fetched for the image's own version."""
    directory = os.path.join(qemu.cache_dir(), "extra", f"postgresql-{version}")
    if version == image.POSTGRESQL or os.path.isdir(directory):
        return directory
    if not shutil.which("micromamba"):
        sys.exit(f"lab: Debian {image.SUITE} has no PostgreSQL {version}; install micromamba, "
                 "which fetches it from conda-forge")
    os.makedirs(os.path.dirname(directory), exist_ok=True)
    with tempfile.TemporaryDirectory(dir=os.path.dirname(directory)) as scratch:
        part = os.path.join(scratch, "part")
        subprocess.run(["micromamba", "create", "--yes", "--quiet", "--always-copy",
                        "--prefix", part, "--relocate-prefix", f"{VERSIONS}/{version}",
                        "--override-channels", "--channel", "conda-forge", f"postgresql={version}"],
                       stdout=subprocess.DEVNULL, check=True)
        for unused in ("include", "share/doc", "share/man", "share/terminfo"):
            shutil.rmtree(os.path.join(part, unused), ignore_errors=True)
        with open(f"{part}/share/postgresql.conf.sample", "a", encoding="ascii") as sample:
            print(SOCKETS, file=sample)
        os.rename(part, directory)
    return directory


def install(node: Node, version: int, beside: bool) -> None:
    """Unless it is installed beside the image's version, it replaces that version and its
    database "main".  A node that has it already is left as it is."""
    if node.run(f"test -d {VERSIONS}/{version}", check=False):
        return
    if version == image.POSTGRESQL:
        node.run(f"mv {ASIDE} {VERSIONS}/{version}")
        return
    name = f"postgresql-{version}"
    if not os.path.isdir(os.path.join(container.shared(), name)):
        subprocess.run(["cp", "-a", fetch(version), container.shared()], check=True)
    node.run(f"ln -s /mnt/shared/{name} {VERSIONS}/{version}")
    if not beside:
        old = image.POSTGRESQL
        if version < old:
            node.run(f"cp -a {VERSIONS}/{old} {ASIDE}", 180)
        node.run(f"rm -r {VERSIONS}/{old} /etc/postgresql/{old} /var/lib/postgresql/{old} && "
                 f"pg_createcluster --locale C.UTF-8 {version} main -- --no-sync && "
                 f'echo "{SOCKETS}" >>/etc/postgresql/{version}/main/postgresql.conf', 180)
