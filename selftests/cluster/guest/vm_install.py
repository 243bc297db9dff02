# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes the disk of the guest vm_uefi.c, and lets virt-install write its definition."""
import argparse
import socket
import struct
import subprocess
import tempfile
from pathlib import Path

IMAGES = Path("/mnt/shared/images")
APPLICATION = Path("/usr/lib/lab/vm.efi")
SECTOR, INTERVAL_SECTOR, PARTITION_SECTOR, RING_SECTOR = 512, 2, 8, 128
PARTITION_SECTORS, CLUSTER_SECTORS = RING_SECTOR - PARTITION_SECTOR, 32
DIRECTORY, FILE = 0x10, 0x20
# The application is not signed, so the firmware must not enforce Secure Boot.
OPTIONS = """--connect qemu:///system --print-xml --import --check all=off --osinfo linux2022
--name {name} --uuid 00000000-0000-4000-8000-00000000{port} --memory 128 --vcpus 1
--boot firmware=efi,firmware.feature0.name=secure-boot,firmware.feature0.enabled=no
--tpm emulator,model=tpm-crb,version=2.0
--disk {image},format={format},cache=none,boot.order=1 --disk device=cdrom
--graphics none --controller usb,model=none --channel none --rng none
--controller pci,model=pcie-root
--serial udp,source.connect_host={qs},source.connect_service={port}
--xml ./devices/serial/target/@port=2
--network type=udp,mac=52:54:00:00:00:01,model=virtio
--xml ./devices/interface/rom/@enabled=no
--xml ./devices/interface/source/@address={qs} --xml ./devices/interface/source/@port={port}
--xml ./devices/interface/source/local/@address=0.0.0.0
--xml ./devices/interface/source/local/@port={port}"""


def sectors(data, count=1):
    assert len(data) <= count * SECTOR
    return data.ljust(count * SECTOR, b"\0")


def boot_sector(data):
    return sectors(data)[:-2] + b"\x55\xaa"


def system_partition(application):
    """A FAT12 with EFI/BOOT/BOOTX64.EFI. The two directories and the file have one cluster each."""
    def entry(name, kind, cluster, size=0):
        return struct.pack("<11sB14xHI", name.ljust(11), kind, cluster, size)
    parameters = struct.pack("<3s8xHBHBHHBH", b"\xeb\x3c\x90", SECTOR, CLUSTER_SECTORS, 1, 1, 16,
                             PARTITION_SECTORS, 0xf8, 1)
    table, root = b"\xf8" + b"\xff" * 6 + b"\x0f", entry(b"EFI", DIRECTORY, 2)
    clusters = (entry(b"BOOT", DIRECTORY, 3), entry(b"BOOTX64 EFI", FILE, 4, len(application)),
                application)
    return b"".join((boot_sector(parameters), sectors(table), sectors(root),
                     *(sectors(data, CLUSTER_SECTORS) for data in clusters)))


def disk(application, interval):
    table = struct.pack("<450xB3xII", 0xef, PARTITION_SECTOR, PARTITION_SECTORS)
    head = sectors(boot_sector(table), INTERVAL_SECTOR) + struct.pack("<I", interval)
    return sectors(sectors(head, PARTITION_SECTOR) + system_partition(application), RING_SECTOR)


def image_write(image, content):
    """Returns the format. virt-install, too, takes raw for a device and qcow2 for a file."""
    if image.is_block_device():
        subprocess.run(["dd", f"of={image}", "conv=fsync", "status=none"], input=content,
                       check=True)
        return "raw"
    with tempfile.NamedTemporaryFile() as raw:
        raw.write(content)
        raw.truncate(16 << 20)
        subprocess.run(["qemu-img", "convert", "-f", "raw", "-O", "qcow2", "-o",
                        "lazy_refcounts=on", raw.name, image], check=True)
    return "qcow2"


def install(name, port, arguments):
    parser = argparse.ArgumentParser(prog="vm install GUEST", allow_abbrev=False)
    parser.add_argument("--every", type=int, default=3)
    parser.add_argument("--image", type=Path, default=IMAGES / f"{name}.qcow2")
    own, more = parser.parse_known_args(arguments)
    kind = image_write(own.image, disk(APPLICATION.read_bytes(), own.every))
    options = OPTIONS.format(name=name, port=port, image=own.image, format=kind,
                             qs=socket.gethostbyname("qs"))
    Path(f"/etc/{name}.xml").write_bytes(
        subprocess.check_output(["virt-install", *options.split(), *more]))
