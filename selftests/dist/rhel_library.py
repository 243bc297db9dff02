# SPDX-License-Identifier: GPL-2.0-or-later
"""User space with RHEL 9's versions of glibc and Python, which conda-forge has.

The other libraries are the host's.  They need the host's glibc, so no program is linked.
"""
import os
import shutil
import tempfile
from pathlib import Path

import builds
from builds import TOP, equal, make, output, true
from lab import qemu
from lab.tap import Skip

PACKAGES = ("gcc_impl_linux-64=16", "sysroot_linux-64=2.34", "python=3.9", "docutils")
OBJECTS = TOP / "build/packaged/rhel"
# Of /usr/include, everything but the C library and the kernel.  libxml2 includes ICU's unicode/.
HEADERS = ("gnutls", "jansson.h", "jansson_config.h", "libkdumpfile", "libmnl",
           "libxml2/libxml", "microhttpd.h", "net-snmp", "openssl", "protobuf-c", "systemd",
           "unicode", "unistr.h", "unistring", "unitypes.h", "urcu", "urcu.h")
# The flags of its rpm that change what the compiler accepts; -O1 is enough for them.
CFLAGS = "-O1 -Werror=format-security -Wp,-D_FORTIFY_SOURCE=2 -fstack-protector-strong"


def toolchain():
    directory = Path(qemu.cache_dir(), "rhel9-gcc16")
    if not (directory / "complete").exists():
        if not shutil.which("micromamba"):
            raise Skip("micromamba, which fetches the compiler from conda-forge, is not installed")
        shutil.rmtree(directory, ignore_errors=True)
        output("micromamba", "create", "-q", "-y", "-p", directory, "-c", "conda-forge", *PACKAGES)
        (directory / "complete").touch()
    return directory / "bin"


def header_directories():
    """Two directories with links to the libraries' headers; some depend on the architecture."""
    made = []
    for part in (output("cc", "-print-multiarch").strip(), ""):
        made.append(OBJECTS / f"include-{part or 'all'}")
        made[-1].mkdir(parents=True, exist_ok=True)
        for name in HEADERS:
            source, link = Path("/usr/include", part, name), made[-1] / Path(name).name
            if source.exists() and not link.is_symlink():
                link.symlink_to(source)
    return made


def test(tap):
    with tap.case("rhel: user space compiles against glibc 2.34"):
        compiler = toolchain() / "x86_64-conda-linux-gnu-gcc"
        macros = output(compiler, "-dM", "-E", "-include", "features.h", "-x", "c", os.devnull)
        true("#define __GLIBC_MINOR__ 34\n" in macros, "the compiler has another C library")
        make("-k", "-C", "userspace", f"B={OBJECTS}", f"CC={compiler}", f"CFLAGS={CFLAGS}",
             "CPPFLAGS=" + " ".join(f"-isystem {path}" for path in header_directories()),
             "PKG_CONFIG=false", "LINK=:", "WERROR=1")
        equal({path.name for layer in ("daemons", "helpers")
               for path in (OBJECTS / "obj" / layer).iterdir()},
              builds.PROGRAMS - builds.COMMANDS)
    with tap.case("rhel: Python 3.9 writes the same manual pages"), \
            tempfile.TemporaryDirectory() as pages:
        python = toolchain() / "python3.9"
        same_day = {**os.environ, "SOURCE_DATE_EPOCH": "0"}
        make("-C", "userspace", "man", env=same_day)
        output(python, "tools/man/man", pages, *builds.programs(TOP / "build/release/sbin"),
               env=same_day)
        output("diff", "-r", TOP / "build/release/man", pages)
