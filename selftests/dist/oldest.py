# SPDX-License-Identifier: GPL-2.0-or-later
"""User space in a Debian 11, where no dependency is newer than dependencies.rst allows."""
import hashlib
import os
import re
import shutil
from pathlib import Path

import builds
import rhel_library
from builds import TOP, equal, output, true
from lab import qemu

OLDEST = dict(re.findall(r"^([a-z]\S+)  +(\d[\d.]*)(?:  |$)",
                         (TOP / "Documentation/development/dependencies.rst").read_text(), re.M))
PACKAGES = ",".join((*OLDEST, "gcc", "make", "pkg-config", "protobuf-c-compiler", "libcmocka-dev",
                     "libsystemd-dev", "openssl"))
# Debian 11's own compiler is too old.  This one is mounted, and uses Debian 11's libraries.
MULTIARCH = "x86_64-linux-gnu"
CC = (f"/opt/bin/x86_64-conda-linux-gnu-gcc --sysroot=/ -B/usr/lib/{MULTIARCH} "
      f"-isystem /usr/include/{MULTIARCH} -Wl,-rpath-link,/usr/lib/{MULTIARCH}:/lib/{MULTIARCH}")
OBJECTS = "build/packaged/oldest"
# Its kernel's headers are older than those of any node.
LINUX_5_14 = "-DNFT_TABLE_F_OWNER=2 -DNFT_SOCKET_CGROUPV2=3 -DNFTA_SOCKET_LEVEL=3"
MAKE = (f"make -s -k -j{os.cpu_count()} -C userspace B=/mnt/{OBJECTS} WERROR=1 CC='{CC}' "
        f"CFLAGS='{LINUX_5_14} -O0 -Wno-format-truncation -Wno-missing-field-initializers'")
# Those that depend most on what a library does.
UNIT = ("cmomd_omd_query", "cmomd_omd_remote", "cmomd_omd_stream", "cmsnmpd_snmpd_trap",
        "ipc_ipc_server", "net_net_session", "net_net_tls")
ENTER = """mount --bind "$0" "$0"; mount --bind . "$0/mnt"; mount -t tmpfs tmp "$0/tmp"
mount --bind "$2" "$0/opt"
for part in dev proc sys; do mount --rbind /$part "$0/$part"; done; ip link set lo up
exec chroot "$0" /usr/bin/env -i -C /mnt PATH=/usr/sbin:/usr/bin:/sbin:/bin sh -ec "$1"
"""


def inside(script):
    root = Path(qemu.cache_dir(), "oldest-" + hashlib.sha256(PACKAGES.encode()).hexdigest()[:12])
    if not (root / "complete").exists():
        shutil.rmtree(root, ignore_errors=True)
        output("unshare", "--mount", "mmdebstrap", "--quiet", "--variant=essential",
               f"--include={PACKAGES}", "bullseye", root)
        (root / "complete").touch()
    return output("unshare", "--mount", "--net", "sh", "-ec", ENTER, root, script,
                  rhel_library.toolchain().parent)


def numbers(version):
    return [int(part) for part in re.match(r"(?:\d+:)?([\d.]*\d)", version)[1].split(".")]


def test(tap):
    stage = f"{OBJECTS}/stage"
    with tap.case("oldest: Debian 11 has nothing newer than the manual's table"):
        true("lvm2" in OLDEST, OLDEST)
        for name, version in OLDEST.items():
            found = inside(f"dpkg-query -W {name}").split()[1]
            true(numbers(found)[:len(numbers(version))] <= numbers(version), f"{name} is {found}")
    with tap.case("oldest: all programs are linked and installed, with their manual pages"):
        inside(f"rm -rf {stage}; {MAKE} install DESTDIR=/mnt/{stage}")
        builds.programs(TOP / stage)
    with tap.case("oldest: cmcrash says that it lacks libkdumpfile"):
        said = inside(f"! {stage}/usr/sbin/cmcrash /bin/sh")
        true("built without libkdumpfile" in said, said)
    with tap.case("oldest: systemd understands each line of the units"):
        said = inside(f"cd {stage}/usr/lib/systemd/system; echo Odd=1 >>tocsin-qs.service\n"
                      "SYSTEMD_LOG_COLOR=0 systemd-analyze verify --man=no ./* || :")
        equal(re.findall(r"^\S+:\d+: (.*?)(?: in section.*)?$", said, re.M),
              ["Unknown key name 'Odd'"])
    for name in UNIT:
        with tap.case(f"oldest: {name}_test"):
            program = f"/mnt/{OBJECTS}/test/{name}_test"
            inside(f"{MAKE} {program}; {program}")
