#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""The advice of tocsin-dkms at its installation.  The lab has no UEFI machine, so the firmware's
variable is a file here, and mokutil a script with its answers."""
import os
import subprocess
import sys
import tempfile
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TOP / "tools"))
from lab.tap import Tap, equal  # noqa: E402

SECURE_BOOT = "sys/firmware/efi/efivars/SecureBoot-8be4df61-93ca-11d2-aa0d-00e098032b8c"


def advice(files, mokutil="is not enrolled"):
    """The commands that it recommends on a machine with these files."""
    with tempfile.TemporaryDirectory() as root:
        for name, text in {**files, "mokutil": f'#!/bin/sh\necho "$2 {mokutil}"\n'}.items():
            path = Path(root, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)
            path.chmod(0o755)
        said = subprocess.check_output([TOP / "tools/debian/module-check"], text=True, env={
            "DPKG_ROOT": root, "PATH": f"{root}:{os.environ['PATH']}"})
    return [line.strip() for line in said.splitlines() if line.startswith(" ")]


def main():
    tap = Tap()
    with tap.case("debian: a kernel without headers is named"):
        files = {"boot/vmlinuz-6.1-a": "", "boot/vmlinuz-6.12-b": "",
                 "lib/modules/6.1-a/build/include": ""}
        equal(advice({**files, "etc/debian_version": ""}), ["apt install linux-headers-6.12-b"])
        equal(advice(files), ["dnf install kernel-devel-6.12-b"])
        equal(advice({**files, "zypper": ""}), ["zypper install kernel-default-devel"])
    with tap.case("debian: Secure Boot without the key of DKMS gets the remedy"):
        on = {SECURE_BOOT: "\6\0\0\0\1"}
        equal(advice({SECURE_BOOT: "\6\0\0\0\0"}), [])
        equal(advice(on, "is already enrolled"), [])
        equal(advice(on)[-1], "mokutil --import /var/lib/dkms/mok.pub")
        equal(advice({**on, "etc/os-release": "ID=ubuntu\nID_LIKE=debian\n"})[-1],
              "mokutil --import /var/lib/shim-signed/mok/MOK.der")
        equal(advice({**on, "etc/dkms/framework.conf": "mok_certificate=/own.der\n"})[-1],
              "mokutil --import /own.der")
    return tap.end()


if __name__ == "__main__":
    sys.exit(main())
