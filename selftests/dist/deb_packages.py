# SPDX-License-Identifier: GPL-2.0-or-later
"""The Debian packages, for the host and cross-built.  selftests/vm installs the host's."""
import re
import shutil
import tempfile

import builds
from builds import TOP, equal, make, output, true
from lab.tap import Skip

NAMES = ["tocsin", "tocsin-dkms", "tocsin-doc", "tocsin-qs", "tocsin-snmp"]


def unpacked(directory, root):
    """The packages' files by name.  Their content goes to root."""
    debs = {path.name.split("_")[0]: path for path in directory.glob("*.deb")}
    equal(sorted(debs), NAMES)
    for deb in debs.values():
        output("dpkg-deb", "-x", deb, root)
    return debs


def lintian(directory):
    output("lintian", "--fail-on", "error,warning", *directory.glob("*.deb"))


def test(tap):
    directory = TOP / "build/deb"
    with tap.case("deb: the programs have the distribution's hardening flags"), \
            tempfile.TemporaryDirectory() as root:
        make("deb")
        unpacked(directory, root)
        builds.check_hardened(root)
        builds.check_links(root)
        host = output("dpkg", "--print-architecture").strip()
        used = (TOP / f"build/packaged/deb-{host}/settings").read_text()
        for name in ("CFLAGS", "CPPFLAGS", "LDFLAGS"):
            for flag in output("dpkg-buildflags", "--get", name).split():
                true(flag in used or "lto" in flag, f"{flag} is not in: {used}")
    with tap.case("deb: lintian has no error and no warning"):
        lintian(directory)


def cross_obstacle():
    compiler = "aarch64-linux-gnu-gcc"
    if output("dpkg", "--print-architecture").strip() == "arm64":
        return "the host is an arm64 machine"
    if not shutil.which(compiler) or int(output(compiler, "-dumpversion").split(".")[0]) < 16:
        return f"PATH has no {compiler} of GCC 16 or newer"
    return None


def test_arm64(tap):
    directory = TOP / "build/deb-arm64"
    if why := cross_obstacle():
        with tap.case("arm64: cross-built packages"):
            raise Skip(why)
        return
    with tempfile.TemporaryDirectory() as root:
        with tap.case("arm64: the programs are hardened aarch64 ones, and dpkg is left alone"):
            before = output("dpkg", "--print-foreign-architectures")
            make("deb", "DEB_ARCH=arm64")
            equal(output("dpkg", "--print-foreign-architectures"), before)
            debs = unpacked(directory, root)
            equal(output("dpkg-deb", "-f", debs["tocsin"], "Architecture"), "arm64\n")
            depends = output("dpkg-deb", "-f", debs["tocsin"], "Depends")
            for library in ("libc6", "libgnutls", "libkdumpfile", "libmicrohttpd", "liburcu"):
                true(re.search(rf"\b{library}", depends), depends)
            builds.check_hardened(root)
            for path in builds.programs(root):
                true("AArch64" in output("readelf", "--file-header", path), path)
        emulator = ("qemu-aarch64", "-L", TOP / "build/packaged/sysroot-arm64")
        with tap.case("arm64: each program starts under qemu, and says what the host's says"):
            for path in builds.programs(root):
                equal(output(*emulator, path, "--help"),
                      output(TOP / "build/release/sbin" / path.name, "--help"))
            with open(f"{root}/usr/lib/systemd/catalog/tocsin.catalog", encoding="utf-8") as file:
                equal(output(*emulator, f"{root}/usr/lib/tocsin/cmlogd", "--catalog"), file.read())
    with tap.case("arm64: lintian has no error and no warning"):
        lintian(directory)
