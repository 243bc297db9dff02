# SPDX-License-Identifier: GPL-2.0-or-later
"""The disk of a plain Debian machine: its own kernel and initramfs, and nothing of Tocsin.

In the cache:
  plain/<key>/root.img   the root file system
  plain/<key>/kernels/   Debian's packages of newer kernels, for machines without a mirror
"""
import hashlib
import os
import shlex
import shutil
import subprocess
import sys

from . import image, qemu

SIZE = 4 << 30
PACKAGES = """
systemd-sysv udev dbus kmod iproute2 procps busybox zstd openssl
linux-image-amd64 initramfs-tools linux-headers-amd64 dkms
kdump-tools makedumpfile open-iscsi lvm2 openssh-server snmpd needrestart
""".split()
KERNELS = {
    "bookworm": "linux-image-6.12-amd64 linux-headers-6.12-amd64 linux-headers-6.12-rt-amd64",
    "trixie": "-t trixie-backports linux-image-amd64 linux-headers-amd64",
}[image.SUITE]
SUITES = {"bookworm": ("bookworm",), "trixie": ("trixie", "trixie-backports")}[image.SUITE]
MIRRORS = (*(f"deb http://deb.debian.org/debian {suite} main" for suite in SUITES),
           f"deb http://deb.debian.org/debian-security {image.SUITE}-security main")
# Drivers for hardware that the machines do not have make depmod several times as slow.
UNUSED = """
sound drivers/gpu drivers/media drivers/net/wireless drivers/net/ethernet drivers/infiniband
drivers/iio drivers/staging drivers/usb drivers/comedi drivers/hwmon drivers/isdn drivers/hid
""".split()
# Hooks of mmdebstrap; $1 is the root.  The initramfs has a list of drivers because
# initramfs-tools cannot find the root device from a chroot.
BEFORE = """
mkdir -p "$1/etc/initramfs-tools/conf.d" "$1/usr/share/initramfs-tools/modules.d"
printf '%s\\n' MODULES=list COMPRESSLEVEL=1 RESUME=none >"$1/etc/initramfs-tools/conf.d/lab"
printf '%s\\n' virtio_pci virtio_blk virtio_console crc32c_generic ext4 \\
    >"$1/usr/share/initramfs-tools/modules.d/lab"
"""
AFTER = f"""
chroot "$1" apt-get clean &&
chroot "$1" apt-get install -qq --download-only --no-install-recommends {KERNELS} &&
mv "$1"/var/cache/apt/archives/*.deb """


def options() -> list[str]:
    libraries = [name for name in image.packages() if name.startswith("lib")]
    return ["--variant=minbase", "--include=" + ",".join(PACKAGES + libraries),
            "--dpkgopt=path-exclude=/usr/share/locale/*", "--setup-hook=" + BEFORE.strip(),
            *(f"--dpkgopt=path-exclude=*/modules/*/kernel/{name}/*" for name in UNUSED)]


def path() -> str:
    key = hashlib.sha256(repr((options(), AFTER, MIRRORS, SIZE)).encode()).hexdigest()
    return os.path.join(qemu.cache_dir(), "plain", key[:24])


def ensure() -> None:
    """Builds the image if the cache lacks it.  Needs the host's network."""
    if not os.path.isdir(path()):
        subprocess.run([os.path.join(image.HERE, "image"), "plain"], check=True)


def build() -> None:
    """Runs inside a sandbox with the host's network."""
    with qemu.Lock(os.path.join(qemu.cache_dir(), "plain.lock")):
        if os.path.isdir(path()):
            return
        print("lab/image: making a plain Debian machine (some minutes)", file=sys.stderr)
        new = path() + ".part"
        root, kernels = os.path.join(new, "root"), os.path.join(new, "kernels")
        shutil.rmtree(new, ignore_errors=True)
        os.makedirs(kernels)
        subprocess.run(["mmdebstrap", "--quiet", *options(),
                        "--customize-hook=" + AFTER + shlex.quote(kernels),
                        image.SUITE, root, *MIRRORS], check=True)
        qemu.make_ext4(os.path.join(new, "root.img"), SIZE, "-d", root)
        shutil.rmtree(root)
        os.rename(new, path())
