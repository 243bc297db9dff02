# SPDX-License-Identifier: GPL-2.0-or-later
"""What runs where, as the applications and witnesses tell it (guest/app.c).

All lines arrive at one socket of the host, so their order needs no clock of a node.
"""
import dataclasses
import socket
import struct
import threading
import time

PORT = 7000
# A line may be late, so two runs overlap only if each is heard this often beside the other.
OVERLAP_LINES = 3
PROCESSES = ("service", "work")
SO_TIMESTAMP, TIMEVAL = 29, struct.Struct("ll")


@dataclasses.dataclass(eq=False)
class Run:
    """One thing on one machine, for as long as it exists without a break."""
    machine: str
    kind: str
    name: str
    package: str
    word: str
    tick: int
    seen: float = 0
    lines: int = 0
    excused: bool = False       # the operator has said that it is gone
    pid: str = ""               # of the process that reports it
    # When the host's kernel got its lines, by the wall clock; the reader may be late.
    first: float = 0
    last: float = 0
    silences: tuple = ()        # (begin, end), as when it was frozen

    def heard_at(self, when):
        return self.first <= when <= self.last and not any(
            begin < when < end for begin, end in self.silences)

    def __str__(self):
        of = f" of package {self.package}" if self.package else ""
        return f"{self.kind} {self.name}{of} on {self.machine}"

    def excludes(self, other):
        """Packages whose name begins with m are multi-node packages."""
        same = (self.kind, self.name) == (other.kind, other.name)
        if self.machine == other.machine:
            return same and self.kind in PROCESSES
        return not self.package.startswith("m") and (
            same or bool(self.package) and self.package == other.package)


class Ledger:
    """fresh_s: a run that was not heard for so long has ended."""

    def __init__(self, fresh_s):
        self.fresh_s = fresh_s
        self._lock = threading.Lock()
        self.clear()

    def listen(self):
        self._socket = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self._socket.setsockopt(socket.SOL_SOCKET, SO_TIMESTAMP, 1)
        self._socket.bind(("", PORT))
        threading.Thread(target=self._read, daemon=True).start()

    def clear(self):
        with self._lock:
            self._runs, self._beside = {}, {}

    def _read(self):
        while True:
            line, stamps, _, _ = self._socket.recvmsg(1000, socket.CMSG_SPACE(TIMEVAL.size))
            seconds, us = TIMEVAL.unpack(stamps[0][2])
            self.take(line.decode(errors="replace"), time.monotonic(), seconds + us / 1e6)

    def take(self, line, now, arrival=0):
        number, token, tick, kind, name, package, word = line.split()
        machine, key = f"node{number}", (number, token, kind, name)
        with self._lock:
            run = self._runs.get(key)
            if not run or (kind not in PROCESSES and int(tick) > run.tick + 1):
                run = Run(machine, kind, name, package.strip("-"), word, 0,
                          pid=token.partition(".")[2], first=arrival, last=arrival)
                self._runs[key] = run
                for other in self._runs.values():
                    if other is not run and other.excludes(run):
                        self._beside[other, run] = other.lines
            run.tick, run.word, run.seen, run.lines = int(tick), word, now, run.lines + 1
            if arrival > run.last + self.fresh_s:
                run.silences += ((run.last, arrival),)
            run.last = arrival

    def processes(self):
        """Copies of all that there have been."""
        with self._lock:
            return [dataclasses.replace(run) for run in self._runs.values()
                    if run.kind in PROCESSES]

    def living(self, since=None):
        since = since or time.monotonic() - self.fresh_s
        with self._lock:
            return [run for run in self._runs.values() if run.seen > since]

    def twice(self):
        """Pairs of runs that exclude each other, and existed at the same time."""
        with self._lock:
            return [(older, newer) for (older, newer), before in self._beside.items()
                    if min(older.lines - before, newer.lines) >= OVERLAP_LINES
                    and not older.excused and not newer.excused]
