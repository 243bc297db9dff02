# SPDX-License-Identifier: GPL-2.0-or-later
"""Snapshots of running machines: a cluster boots once and is then restored in seconds.

The machines' clocks stand still in a snapshot, so the guests notice nothing.  The emulator's
translated code is lost: whatever runs for the first time after a restore is slow.
"""
import os
import shlex
import subprocess
import tempfile
from typing import Any

from .node import Node

LOAD_S = 60


def _copy(source: str, target: str) -> None:
    subprocess.run(["cp", "--sparse=always", source, target], check=True)


class Machine(Node):
    """For Lab(machine=)."""
    _incoming: tuple[str, ...] = ()
    _channel: Any
    _monitor: Any

    def save(self, prefix: str) -> None:
        self._monitor.save(prefix + "state")
        for serial, path in self._disks:
            _copy(path, prefix + serial)

    def load(self, prefix: str, boot: str) -> None:
        """The machine stays frozen."""
        for serial, path in self._disks:
            _copy(prefix + serial, path)
        self._incoming = ("-S", "-incoming", "exec:cat " + shlex.quote(prefix + "state"))
        self.power_on()
        self._incoming = ()
        self._channel.token = boot      # the agent says hello only once

    def is_loaded(self) -> bool:
        return bool(self._qmp("query-status")["status"] != "inmigrate")

    def wipe(self) -> None:
        """Gives a machine that is off empty disks."""
        for serial, path in self._disks:
            self._make_disk(serial, os.path.getsize(path))

    def _argv(self, fds: dict[str, int]) -> list[str]:
        return [*super()._argv(fds), "-rtc", "clock=vm", *self._incoming]


class Snapshot:
    """Saves the machines below a directory (300 MB each), and powers them off."""

    def __init__(self, machines: list[Machine], directory: str) -> None:
        self._directory = tempfile.TemporaryDirectory(dir=directory)
        self._saved = {machine: (machine.stage, machine.boot()) for machine in machines}
        self._shared = {machine.lab.disk_path(name): os.path.join(self._directory.name, name)
                        for machine in machines for name in machine.config.disks}
        for machine in machines:
            machine.freeze()
        for machine in machines:
            machine.save(self._prefix(machine))
            machine.power_off()
        for path, saved in self._shared.items():
            _copy(path, saved)

    def restore(self) -> None:
        for machine in self._saved:
            machine.power_off()
        for path, saved in self._shared.items():
            _copy(saved, path)
        for machine, (stage, boot) in self._saved.items():
            machine.stage = stage
            machine.load(self._prefix(machine), boot)
        for machine in self._saved:
            machine.lab.wait(f"{machine} to be restored", machine.is_loaded, LOAD_S, every=0.02)
        subprocess.run(["ip", "neighbour", "flush", "all"], check=True)
        for machine in self._saved:
            machine.thaw()

    def remove(self) -> None:
        self._directory.cleanup()

    def _prefix(self, machine: Machine) -> str:
        return os.path.join(self._directory.name, f"{machine}.")
