# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds out whether a machine hangs by a fault of the emulator.

Linux switches a static branch through a breakpoint.  If another CPU translates that page meanwhile,
QEMU 7.2 can keep the breakpoint.  Linux then returns to the same address, for ever.
"""
import collections
import re
import socket
import tempfile
import time

from .errors import LabError
from .qmp import Monitor

REMARK = "the emulator repeats a breakpoint that is not in memory"
TRAP = re.compile(r" v=03 .* cpl=0 .* pc=([0-9a-f]{16}) ")
LOOP = 100      # traps at one address


def options(end: socket.socket) -> list[str]:
    """QEMU's arguments for its end of a pair of sockets."""
    return ["-chardev", f"socket,id=stale,fd={end.fileno()}", "-mon", "chardev=stale,mode=control"]


def looping(log: str) -> list[str]:
    """The addresses that trap again and again in QEMU's log of interrupts."""
    return [at for at, count in collections.Counter(TRAP.findall(log)).items() if count >= LOOP]


def examine(end: socket.socket) -> str:
    """Returns lines for the console: where each CPU is, and REMARK if that was seen."""
    try:
        monitor = Monitor(end, lambda *_: None)

        def ask(line: str) -> str:
            return str(monitor.command("human-monitor-command", **{"command-line": line}))

        lines = re.findall(r"RIP=.*\S", ask("info registers -a"))
        with tempfile.NamedTemporaryFile("r", errors="replace") as log:
            ask(f"logfile {log.name}")
            ask("log int")
            time.sleep(0.5)
            ask("log none")
            lines += [f"{REMARK}: {at}" for at in looping(log.read())
                      if re.search(r": 0x(?!cc)", ask(f"x/1xb 0x{at}"))]
    except LabError as err:
        lines = [str(err)]
    return "".join(f"lab: {line}\n" for line in lines)
