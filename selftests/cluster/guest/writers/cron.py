# SPDX-License-Identifier: GPL-2.0-or-later
"""Gives records to the newest run of a job, and checks that jobs run once and on one node.

Each run connects, sends the minute of its start, and then echoes lines until it is ended.
"""
import select
import socket


def echoes(run, number, seconds):
    line = b"%d\n" % number
    try:
        run.settimeout(seconds)
        run.sendall(line)
        return run.recv(100).endswith(line)
    except OSError:
        return False


class Client:
    def __init__(self):
        self.server = socket.create_server(("192.168.10.100", 7000))
        self.runs, self.minutes, self.records = [], set(), set()

    def _accept(self):
        run, (node, _) = self.server.accept()
        minute = run.recv(100)
        assert minute not in self.minutes, f"the job of {minute} has run twice"
        for other_node, other in self.runs:
            assert other_node == node or not echoes(other, 0, 1), f"a job is left on {other_node}"
        self.minutes.add(minute)
        self.runs.append((node, run))

    def write(self, number):
        while select.select([self.server], [], [], 0)[0]:
            self._accept()
        if not self.runs or not echoes(self.runs[-1][1], number, 2):
            raise ConnectionError("no job runs")
        self.records.add(number)

    def stored(self):
        return self.records
