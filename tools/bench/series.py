# SPDX-License-Identifier: GPL-2.0-or-later
"""Forms each contender's cluster once, then plays their rounds in turns."""
import collections
import os
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import TypeVar

from lab import qemu, sandbox, testbed
from lab.errors import LabError
from lab.snapshot import Snapshot

from . import contender, outages, takeover
from .contender import Contender
from .figures import Longest, Round, Silences, Survival

ATTEMPTS = 3
UNMEASURED = "not measured: it was unhealthy without an outage"
Found = TypeVar("Found")


def machines(lab: testbed.Lab) -> str:
    processor = next(line.split(":")[1].strip() for line
                     in Path("/proc/cpuinfo").read_text().splitlines() if "model name" in line)
    version = subprocess.check_output([qemu.QEMU, "--version"], text=True).split()[3]
    how = "emulated" if qemu.accel() == list(qemu.TCG) else "KVM"
    return (f"{len(lab.nodes)} nodes, Linux {lab.image.kernel.release}, QEMU {version} ({how}), "
            f"on {os.cpu_count()} cores of {processor}")


class Series:
    def __init__(self, lab: testbed.Lab) -> None:
        self.lab = lab
        self.versions: dict[str, str] = {}
        self.repeated: collections.Counter[str] = collections.Counter()
        self._clusters: dict[Contender, Snapshot] = {}
        self._program = sandbox.scratch() + "/answer"
        subprocess.run(["gcc", "-O2", "-static", "-Wall", "-Wextra", "-Werror", "-o",
                        self._program, Path(__file__).with_name("answer.c")], check=True)

    def say(self, text: str) -> None:
        print(f"{self.lab.now_ms() / 1000:6.0f} s  {text}", flush=True)

    def form(self, stage: str, contenders: list[Contender]) -> None:
        """Boots the nodes with this stage disk, and saves a cluster of each contender."""
        self.say("booting for " + ", ".join(who.name for who in contenders))
        booted = self._boot(stage)
        for who in contenders:
            self.say(f"{who.name}: forming the cluster")
            self._form(who, booted)
        booted.remove()

    def play(self, who: Contender, fault: str) -> Round:
        """Only trouble before the fault repeats a round; trouble after it is the result."""
        for _ in range(ATTEMPTS if who in self._clusters else 0):
            try:
                done = takeover.Takeover(self.lab, who, fault).play(self._clusters[who])
                self.say(f"{who.name}, {fault}: {done.phases_ms['answer'] / 1000:.2f} s")
                return done
            except takeover.Unhealthy as err:
                self._repeat(who, err)
            except LabError as err:
                self.say(f"{who.name}, {fault}: no result: {err}")
                break
        return Round(who.name, fault, {})

    def survive(self, who: Contender) -> Survival:
        return (self._search(who, outages.play, "outages of all networks")
                or Survival(who.name, 0, UNMEASURED))

    def silences(self, who: Contender) -> Silences:
        return (self._search(who, outages.silences, "silences of one node")
                or Silences(who.name, Longest(0, UNMEASURED), Longest(0, UNMEASURED)))

    def _search(self, who: Contender, play: Callable[[testbed.Lab, Contender, Snapshot], Found],
                what: str) -> Found | None:
        for _ in range(ATTEMPTS if who in self._clusters else 0):
            self.say(f"{who.name}: {what}")
            try:
                return play(self.lab, who, self._clusters[who])
            except takeover.Unhealthy as err:
                self._repeat(who, err)
        return None

    def _boot(self, stage: str) -> Snapshot:
        for node in self.lab.nodes:
            # It still runs if the contender before has formed no cluster.
            node.power_off()
            node.wipe()
            node.stage = stage
        self.lab.start()
        for node in self.lab.nodes:
            node.put(self._program, contender.PROGRAM)
            node.put(contender.UNIT.encode(), "/etc/systemd/system/answer@.service")
        return Snapshot(self.lab.nodes, self.lab.results)

    def _form(self, who: Contender, booted: Snapshot) -> None:
        """A contender that forms no cluster has rounds without results; the others go on."""
        for _ in range(ATTEMPTS):
            booted.restore()
            try:
                who.form(self.lab)
                takeover.wait_service(contender.WEB, who.victim)
                self.versions[who.name] = who.version()
                self._clusters[who] = Snapshot(self.lab.nodes, self.lab.results)
                self.lab.at_end(self._clusters[who].remove)
                return
            except LabError as err:
                self._repeat(who, err)
        self.versions[who.name] = "formed no cluster"

    def _repeat(self, who: Contender, err: LabError) -> None:
        self.repeated[who.name] += 1
        self.say(f"{who.name}: unhealthy without a fault: {err}")
