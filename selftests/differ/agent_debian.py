# SPDX-License-Identifier: GPL-2.0-or-later
"""The OCF agents of one release of Debian, and its Pacemaker's tools, unpacked in the cache."""
import pathlib
import re
import subprocess
import tempfile

from lab import image, qemu

AGENTS = ("resource-agents", "resource-agents-paf", "pacemaker-resource-agents", "drbd-utils")
TOOLS = ("pacemaker-cli-utils", "pacemaker-common")
# With their own C library the tools run on any host.
WRAPPER = """#!/bin/sh
top=${0%/*}/..
libs=$top/usr/lib/x86_64-linux-gnu
PCMK_schema_directory=$top/usr/share/pacemaker exec "$libs/ld-linux-x86-64.so.2" \\
    --library-path "$libs:$top/usr/lib" "$top/usr/sbin/${0##*/}" "$@"
"""


def unpack(scratch, suite, root):
    subprocess.run([pathlib.Path(image.HERE, "archive"), scratch, suite], check=True)
    apt = ["apt-get", "-c", scratch / "apt.conf", "-qq"]
    plan = subprocess.check_output([*apt, "--simulate", "install", *TOOLS], text=True)
    libraries = re.findall(r"^Inst (z?lib(?!perl|python)\S+)", plan, re.M)
    subprocess.run([*apt, "download", *AGENTS, *TOOLS, *libraries], cwd=scratch, check=True)
    (root / "usr/lib").mkdir(parents=True)
    (root / "lib").symlink_to("usr/lib")
    for package in scratch.glob("*.deb"):
        subprocess.run(["tar", "-x", "--keep-directory-symlink", "-C", root], check=True,
                       input=subprocess.check_output(["dpkg-deb", "--fsys-tarfile", package]))


def fetch(suite):
    """The agents are below usr/lib/ocf of the result, and the tools that read a file in tools."""
    directory = pathlib.Path(qemu.cache_dir(), f"agents-{suite}")
    if directory.exists():
        return directory
    directory.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=directory.parent) as name:
        root = pathlib.Path(name, "root")
        unpack(root.parent, suite, root)
        (root / "tools").mkdir()
        (root / "tools/crm_master").symlink_to("../usr/sbin/crm_master")
        for tool in ("cibadmin", "crm_attribute", "crm_mon", "crm_resource"):
            (root / "tools" / tool).write_text(WRAPPER)
            (root / "tools" / tool).chmod(0o755)
        root.rename(directory)
    return directory
