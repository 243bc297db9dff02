# SPDX-License-Identifier: GPL-2.0-or-later
"""What one command costs all nodes together, for "bench-commands"."""
import collections
import statistics
import time

import rest_meter
from scale_units import PATIENCE_S

# The daemons look for changes at this interval, so all work that follows one has begun by then.
LOOK_S = 5
# Each cmservice looks at its unit at this interval, and those that began together look together.
# So the cost at rest is even only over a multiple of it.
REST_PERIOD_S = 10
SLICE_S = 1
# A slice is quiet if it has no more than so many times the CPU time at rest, and this much more.
QUIET_FACTOR, QUIET_CPU_S = 1.5, 0.02
# Nodes that use so many CPUs are still at work, however evenly.
BUSY_RATE = 0.7
AFTERMATH_MAX_S = 120
Cost = collections.namedtuple("Cost", "wall_s cpu_s")


class Meter:
    """Subtracts the CPU time at rest, that of the module's stand-in, and the cost of an empty
    command.  A node that has left the cluster has no stand-in, which hardly matters."""

    def __init__(self, nodes):
        self._nodes = nodes
        self._stand_ins = {}
        self._empty = Cost(0, 0)
        self._rest_rate = 0
        self.calibrate()

    def _cpu_s(self):
        total = 0
        for node in self._nodes:
            try:
                used, stand_in = rest_meter.cpu_s(node, self._stand_ins.get(node, ()))
            except (FileNotFoundError, ProcessLookupError):
                used, stand_in = rest_meter.cpu_s(node, ())[0], self._stand_ins_s[node]
            self._stand_ins_s[node] = stand_in
            total += used - stand_in
        return total

    def _rate(self, seconds):
        before, begin = self._cpu_s(), time.monotonic()
        time.sleep(seconds)
        return (self._cpu_s() - before) / (time.monotonic() - begin)

    def calibrate(self):
        """Measures the rest, once three measurements in a row agree."""
        self._stand_ins = {node: rest_meter.stand_ins(node) for node in self._nodes}
        self._stand_ins_s = dict.fromkeys(self._nodes, 0)
        deadline, rates = time.monotonic() + PATIENCE_S, []
        while len(rates) < 3 or not min(rates[-3:]) * QUIET_FACTOR > max(rates[-3:]) < BUSY_RATE:
            if time.monotonic() > deadline:
                raise TimeoutError("the nodes come to no rest")
            rates.append(self._rate(REST_PERIOD_S))
        self._rest_rate, self._empty = statistics.median(rates[-3:]), Cost(0, 0)
        self._empty = min(self.measure(self._nodes[0], "true", False) for _ in range(5))

    def wait_quiet(self):
        """Waits for the end of the work that follows a change."""
        time.sleep(LOOK_S)
        deadline = time.monotonic() + AFTERMATH_MAX_S
        while (self._rate(SLICE_S) > self._rest_rate * QUIET_FACTOR + QUIET_CPU_S / SLICE_S and
               time.monotonic() < deadline):
            pass

    def measure(self, node, command, changes):
        """The CPU time of a command that changes something includes the work that follows it."""
        before, begin = self._cpu_s(), time.monotonic()
        node.run(command, PATIENCE_S)
        wall_s = time.monotonic() - begin
        if changes:
            self.wait_quiet()
            time.sleep(-(time.monotonic() - begin) % REST_PERIOD_S)
        cpu_s = self._cpu_s() - before - self._rest_rate * (time.monotonic() - begin)
        return Cost(max(wall_s - self._empty.wall_s, 0), max(cpu_s - self._empty.cpu_s, 0))
