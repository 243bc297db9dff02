# SPDX-License-Identifier: GPL-2.0-or-later
"""tools/setup on a plain Debian machine with systemd: it starts and enables nothing.

Unpacking takes an emulated machine too long.  So tools/setup first runs in a chroot of the
machine's disk.  The servers among its packages are removed again, and it runs in the
machine.
"""
import os
import shutil
import subprocess
from pathlib import Path

from lab import extra, kmods, plain, plain_image, testbed
from pair import check

TOP = Path(__file__).resolve().parents[2]
SLOW_S = 900
STATE = """ss -Hlntu | awk '{ print "socket", $1, $5 }'
find /etc/systemd -type l -printf 'enabled %f\\n'
systemctl list-units --no-legend --plain --type=service --state=running |
    awk '{ print "running", $1 }'
ls /etc/rc?.d | grep '^S' | sed 's/^/init script /'
"""
SERVERS = "snmpd snmptrapd prometheus tgt nftables"
FIRST_RUN = f"""
rm -f /etc/apt/sources.list.d/*
echo 'deb [trusted=yes] file:/srv ./' >/etc/apt/sources.list
HOME=/root /root/tools/setup
dpkg --purge {SERVERS}
/root/tools/setup --check || :
"""
# It comes with the image, enabled.
WITHOUT_SNMPD = "dpkg --purge snmpd"


def repository():
    """The directory with the packages that tools/setup needs on the image, and their index."""
    return extra.for_plain(tuple(line.split()[0] for line in
                                 kmods.output([TOP / "tools/setup", "--list"]).splitlines()))


def prepare():
    plain_image.ensure()
    kmods.Kernel()
    kmods.output([TOP / "tools/mibs"])
    kmods.output([TOP / "tools/pacemaker"])
    directory = repository()
    if not (directory / "Packages").exists():
        (directory / "Packages").write_bytes(subprocess.check_output(
            ["dpkg-scanpackages", "--hash", "sha256", "."], cwd=directory,
            stderr=subprocess.DEVNULL))


class HostSetup:
    def __init__(self, lab):
        self.lab = lab
        self.host = plain.Machine(lab, "host", 1)
        self.before = set()

    def _state(self):
        return set(self.host.run(STATE, SLOW_S).out.splitlines())

    def _boot(self):
        self.host.power_on()
        self.host.wait_ready(SLOW_S)

    def _nothing_new(self):
        new = self._state() - self.before
        check(not new, sorted(new))

    def untouched(self):
        template = self.lab.result_path("template.img")
        plain.make_template(template, "12G")
        with plain.mounted(template) as root:
            plain.chroot(root, WITHOUT_SNMPD)
        self.host.clone(template, "")
        os.unlink(template)
        self._boot()
        self.before = self._state()
        check({"enabled ssh.service", "socket tcp 0.0.0.0:22"} <= self.before, self.before)
        self.host.shutdown(SLOW_S)

    def in_chroot(self):
        """The machine has no mirror, so it gets what tools/setup has put into the host's cache."""
        kernel = Path(kmods.Kernel().dir)
        with plain.mounted(self.host.root_disk) as root:
            shutil.copytree(TOP / "tools", root / "root/tools", symlinks=True)
            shutil.copytree(repository(), root / "srv", dirs_exist_ok=True)
            cached = (kernel, (kernel / "compiler").resolve(), kernel.parents[1] / "mibs",
                      kernel.parents[1] / "pacemaker-tools")
            for path in filter(Path.exists, cached):
                shutil.copytree(path, root / "root/.cache/tocsin" /
                                path.relative_to(kernel.parents[1]), symlinks=True)
            said = plain.chroot(root, FIRST_RUN)
        self.lab.note(said)
        missing = set(said.splitlines()[-1].split())
        check(set(SERVERS.split()) <= missing, said)
        self._boot()
        self._nothing_new()

    def in_machine(self):
        self.lab.note(self.host.run("HOME=/root /root/tools/setup && /root/tools/setup --check",
                                    SLOW_S).out)
        self._nothing_new()

    def upgraded(self):
        self.host.run("apt-get install -y --reinstall snmptrapd tgt", SLOW_S)
        self._nothing_new()

    def without_setup(self):
        self.host.run("dpkg --purge snmptrapd && apt-get install -y snmptrapd", SLOW_S)
        new = self._state() - self.before
        check({"enabled", "socket"} <= {line.split()[0] for line in new}, new)


STEPS = (
    ("a plain machine has its sockets and units", HostSetup.untouched, True),
    ("after tools/setup in a chroot it boots with no more of them", HostSetup.in_chroot, True),
    ("tools/setup installs the servers in the machine, and none starts", HostSetup.in_machine,
     True),
    ("an upgrade of these packages starts none either", HostSetup.upgraded, False),
    ("apt alone does enable and start one", HostSetup.without_setup, False),
)


def run(steps, results, _stage):
    try:
        with testbed.Lab(results, nodes=0, quorum=False) as lab:
            play = HostSetup(lab)
            for name, method, needed in STEPS:
                steps.run(name, lambda m=method: m(play), needed)
    finally:
        for disk in Path(results).glob("*.img"):
            disk.unlink()
