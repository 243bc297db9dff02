# SPDX-License-Identifier: GPL-2.0-or-later
"""The newest kernel of Debian 13's backports, for micro VMs that need what 6.12 lacks.

It has no headers, so tocsin.ko is not built for it.
"""
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

from . import kmods, qemu, vmlinux

SOURCE = ("deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] "
          "http://deb.debian.org/debian trixie-backports main\n")
META = "linux-image-cloud-amd64"


def _download(top: Path) -> str:
    """With package lists of its own, so that the host's stay as they are.  Returns the release."""
    (top / "lists/partial").mkdir(parents=True)
    (top / "sources.list").write_text(SOURCE, "ascii")
    options = [f"-o{option}" for option in (
        f"Dir::Etc::sourcelist={top}/sources.list", "Dir::Etc::sourceparts=-",
        f"Dir::State::lists={top}/lists", "Dir::State::status=/dev/null", "Dir::Cache::pkgcache=",
        "Dir::Cache::srcpkgcache=", "APT::Sandbox::User=root")]
    subprocess.run(["apt-get", "-qq", *options, "update"], check=True)
    shown = kmods.output(["apt-cache", *options, "show", "--no-all-versions", META])
    release = str(re.findall(r"^Depends:.*linux-image-(\d\S+)", shown, re.M)[0])
    names = [f"linux-{part}-{release}" for part in ("base", "binary-unsigned", "modules")]
    subprocess.run(["apt-get", "-qq", *options, "download", *names], cwd=top, check=True)
    return release


def _unpack(top: Path, release: str) -> Path:
    """As tools/lab/kernel lays a kernel out."""
    for deb in top.glob("*.deb"):
        subprocess.run(["dpkg-deb", "-x", deb, top / "files"], check=True)
    made = top / "kernel"
    modules = made / "lib/modules" / release
    modules.parent.mkdir(parents=True)
    (top / "files/usr/lib/modules" / release).rename(modules)
    subprocess.run(["unxz", *modules.rglob("*.ko.xz")], check=True)
    subprocess.run(["depmod", "-b", made, release], check=True)
    shutil.copy(modules / "config", made)
    (made / "vmlinux").write_bytes(vmlinux.extract((modules / "vmlinuz.unsigned").read_bytes()))
    return made


def get() -> kmods.Kernel:
    """The first call needs the network, so it comes before the sandbox."""
    path = Path(qemu.cache_dir(), "backports")
    if not path.is_dir():
        path.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=path.parent) as top:
            _unpack(Path(top), _download(Path(top))).rename(path)
    return kmods.Kernel(str(path))
