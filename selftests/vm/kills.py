# SPDX-License-Identifier: GPL-2.0-or-later
"""cmlvmd and cmtaped are killed in the middle of what they do with real disks and drives;
whoever asks again gets what he asked for, and the other node is kept out as ever."""
import re
import time

from demo import demo as demos
from lab import storage, testbed
import pair
from pair import check

DISK = "kills"
GROUP = "vg_kills"
DRIVE = "drive"
TAPES = "/root/tapes.ascii"

# Stands before the real lvm.  The number in "at" counts the beginnings and the ends of
# commands down to the kill.
LVM = """#!/bin/sh
step() {
	at=$(cat /run/steps/at 2>/dev/null) || return
	[ "$at" -gt 1 ] || { rm /run/steps/at; kill -9 $PPID; sleep 9; }
	echo $((at - 1)) >/run/steps/at
}
step
/sbin/lvm "$@"
code=$?
step
exit $code
"""

UNIT = """[Service]
Environment=PATH=/run/steps:/usr/sbin:/usr/bin:/sbin:/bin
"""

POINTS = (1, 2, 4, 7, 8, 10)
# From the request to the kill, for cmtaped runs no commands: some come too early or too late.
TAPE_S = (0.01, 0.03, 0.06, 0.1, 0.15, 0.2)

# What a command says when the one before it was done after all.
DONE = re.compile("not active on|not claimed by")


class Kills(pair.Pair):
    def __init__(self, lab):
        super().__init__(lab)
        self.store = storage.Storage(lab)

    def configure(self):
        self.store.disk(DISK, 64)
        self.store.tape(DRIVE)
        self.begin({"/etc/systemd/system/tocsin-cmlvmd.service.d/steps.conf": UNIT})
        self.store.connect(self.lab.nodes)
        for node in self.lab.nodes:
            node.run("mkdir -p /run/steps")
            node.put(LVM.encode(), "/run/steps/lvm", 0o755)
            node.run("systemctl restart tocsin-cmlvmd")
        device = self.store.device(self.first, DISK)
        self.first.run(f"pvcreate -q {device}; vgcreate -q {GROUP} {device}; "
                       f"lvcreate -qq -y -l 50%FREE -n data {GROUP}; cmvgchange -c y {GROUP}",
                       timeout=120)
        self.first.run(f"stquerycl -C {TAPES} && stapplyconf -f -C {TAPES}", timeout=120)

    def _killed(self, command, point):
        """The command is asked for until it is done; returns how often cmlvmd was killed."""
        before = self._starts("cmlvmd")
        self.first.run(f"echo {point} >/run/steps/at")
        done = self.first.run(command, timeout=120, check=False)
        struck = self.first.run("test -e /run/steps/at", check=False).code != 0
        self.first.run("rm -f /run/steps/at")
        if struck:
            self.lab.wait("cmlvmd to start again", lambda: self._starts("cmlvmd") > before, 60)
            self._again(command)
        else:
            check(not done.code, f"{command}: {done.err}")
        return struck

    def _again(self, command):
        def done():
            said = self.first.run(command, timeout=120, check=False)
            return not said.code or DONE.search(said.err)
        self.lab.wait(f"{command} to be done", done, 120)

    def _starts(self, unit):
        return int(self.first.run(f"systemctl show -P NRestarts tocsin-{unit}").out)

    def _devices(self, node):
        return node.run(f"ls /dev/{GROUP}", check=False).out.split()

    def groups(self):
        struck = 0
        for point in POINTS:
            struck += self._killed(f"cmvgchange -a e {GROUP}", point)
            check(self._devices(self.first) == ["data"], f"point {point}: not active")
            said = self.second.run(f"cmvgchange -a e {GROUP}", timeout=120, check=False)
            check(said.code and str(self.first) in said.err, f"point {point}: {said.err}")
            check(not self._devices(self.second), f"point {point}: active on both nodes")
            struck += self._killed(f"cmvgchange -a n {GROUP}", point)
            check(not self._devices(self.first), f"point {point}: still active")
            self.second.run(f"cmvgchange -a e {GROUP} && cmvgchange -a n {GROUP}", timeout=120)
        self.lab.note(f"cmlvmd was killed {struck} times")
        check(struck >= len(POINTS), f"only {struck} kills: there are fewer commands than that")

    def drives(self):
        cut_off = 0
        for wait_s in TAPE_S:
            for verb in ("claim", "release"):
                before = self._starts("cmtaped")
                asked = self.first.start(f"cmtape {verb} {DRIVE}1", timeout=120)
                time.sleep(wait_s)
                self.first.run("systemctl kill -s KILL tocsin-cmtaped")
                self.lab.wait("cmtaped to start again",
                              lambda b=before: self._starts("cmtaped") > b, 60)
                cut_off += not asked.wait(120)
                self._again(f"cmtape {verb} {DRIVE}1")
                said = self.second.run(f"cmtape claim {DRIVE}1", timeout=120, check=False)
                check(bool(said.code) == (verb == "claim"), f"{verb}, {wait_s} s: {said.err}")
                if verb == "release":
                    self.second.run(f"cmtape release {DRIVE}1", timeout=120)
        self.lab.note(f"cmtaped was killed in {cut_off} requests")
        check(cut_off, "no kill came in the middle of a request")


STEPS = (
    ("two nodes share a disk and a tape drive", Kills.configure, True),
    ("cmlvmd killed at its commands: the group is where it was asked for", Kills.groups, False),
    ("cmtaped killed at claims and releases: one node has the drive", Kills.drives, False),
)


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, stage=stage,
                     config=testbed.Config(cpus=1, kdump=False),
                     disks={demos.SHARED: demos.SHARED_MB}) as lab:
        kills = Kills(lab)
        for name, method, needed in STEPS:
            steps.run(name, lambda m=method: m(kills), needed)
