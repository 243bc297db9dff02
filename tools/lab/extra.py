# SPDX-License-Identifier: GPL-2.0-or-later
"""Debian packages that only long tests install on top of the nodes' image."""
import glob
import os
import subprocess
import tempfile

from . import image, qemu

NFS = ("nfs-kernel-server",)
SERVERS = ("apache2", "curl", "mariadb-server", "psmisc", "redis-server", "rsync", "samba")


def base() -> str:
    """The archive of the image's Debian; image.get() makes it."""
    return os.path.join(qemu.cache_dir(), "base", image.base_key() + ".tar.zst")


def fetch(names: tuple[str, ...]) -> list[str]:
    """The files of these packages and of their missing dependencies.  The first call needs
    the network, so it comes before the sandbox."""
    directory = os.path.join(qemu.cache_dir(), "extra", "+".join((image.base_key(), *names)))
    if not os.path.isdir(directory):
        image.get()
        os.makedirs(directory + ".part/partial", exist_ok=True)
        with tempfile.NamedTemporaryFile() as status:
            subprocess.run(["tar", "--zstd", "-xOf", base(), "./var/lib/dpkg/status"],
                           stdout=status, check=True)
            options = (f"Dir::State::status={status.name}", "Dir::Cache::pkgcache=",
                       f"Dir::Cache::archives={directory}.part", "Debug::NoLocking=1")
            subprocess.run(["apt-get", "-qq", "--download-only", "--no-install-recommends",
                            *(f"-o{option}" for option in options), "install", *names],
                           check=True)
        os.rename(directory + ".part", directory)
    return sorted(glob.glob(os.path.join(directory, "*.deb")))
