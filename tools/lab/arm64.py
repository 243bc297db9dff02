# SPDX-License-Identifier: GPL-2.0-or-later
"""What a micro VM on arm64 needs beside its kernel. The host's dpkg does not learn of it."""
import subprocess
import tempfile
import zlib
from pathlib import Path

from . import cpio, kmods, qemu

QEMU = ("qemu-system-aarch64", "-accel", "tcg,thread=multi", "-cpu", "neoverse-n1",
        "-machine", "virt,gic-version=3")
CONSOLE = "ttyAMA0"
SUITE = "trixie"    # as the kernel's, whose compiler links with these libraries
PACKAGES = ("busybox-static", "util-linux", "libc6", "libc6-dev", "linux-libc-dev", "libmnl-dev",
            "libunistring-dev")
LIBRARIES = "usr/lib/aarch64-linux-gnu"


def root() -> str:
    """A directory with the files of PACKAGES. The first call needs the network."""
    path = Path(qemu.cache_dir(), f"arm64-{SUITE}-{zlib.crc32(repr(PACKAGES).encode()):x}")
    with qemu.Lock(f"{path}.lock"):
        if not path.is_dir():
            with tempfile.TemporaryDirectory(dir=path.parent) as top:
                _unpack(Path(top)).rename(path)
    return str(path)


def _unpack(top: Path) -> Path:
    subprocess.run([Path(kmods.HERE, "archive"), top / "apt", SUITE, "arm64"], check=True)
    subprocess.run(["apt-get", "-c", top / "apt/apt.conf", "-qq", "download",
                    *(name if name == "linux-libc-dev" else f"{name}:arm64" for name in PACKAGES)],
                   cwd=top, check=True)
    for deb in top.glob("*.deb"):
        subprocess.run(["dpkg-deb", "-x", deb, top / "root"], check=True)
    return top / "root"


def busybox() -> str:
    return f"{root()}/usr/bin/busybox"


def compiler(kernel: kmods.Kernel) -> str:
    return str(next(Path(kernel.dir, "compiler/usr/bin").glob("aarch64-linux-gnu-gcc-[0-9][0-9]")))


def add_program(archive: cpio.Archive, source: str) -> None:
    """One of PACKAGES that needs only the C library, or a static one of the host's files."""
    theirs = Path(root() + source)
    archive.file(theirs if theirs.exists() else source, source, 0o755)
    for name in ("ld-linux-aarch64.so.1", "libc.so.6"):
        archive.file(Path(root(), LIBRARIES, name), f"/lib/{name}", 0o755)
