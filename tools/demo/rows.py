# SPDX-License-Identifier: GPL-2.0-or-later
"""A client that commits numbered rows, one after the other, and remembers what it was
told: psql in a process of its own, given up when it does not answer."""
import select
import glob
import subprocess
import threading
import time

ANSWER_S = 3
PAUSE_S = 0.1
# Not /usr/bin/psql: that Perl wrapper takes half a processor while the client reconnects.
PSQL = max(glob.glob("/usr/lib/postgresql/*/bin/psql"), default="psql")


class Rows(threading.Thread):
    """Commits rows for ever; a number is used once, whatever came of it.

    login: further words of libpq.  first: the first number."""

    def __init__(self, host, login="user=postgres dbname=postgres", first=1, pause_s=PAUSE_S):
        super().__init__(daemon=True, name="rows")
        self._command = [PSQL, "-qAtX", "-v", "ON_ERROR_STOP=1",
                         f"host={host} {login} connect_timeout=2"]
        self._first, self._pause_s = first, pause_s
        self._lock = threading.Lock()
        self._committed = []
        self._ended = False

    def run(self):
        number = self._first - 1
        while not self._ended:
            with subprocess.Popen(self._command, stdin=subprocess.PIPE, bufsize=0,
                                  stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as psql:
                number = self._commit(psql, number + 1)
                psql.kill()
            time.sleep(self._pause_s)

    def _commit(self, psql, number):
        """Until an answer fails to come. Returns the last number that was tried."""
        while not self._ended:
            try:
                psql.stdin.write(f"INSERT INTO rows VALUES ({number}) RETURNING n;\n".encode())
            except OSError:
                return number
            ready = select.select([psql.stdout], [], [], ANSWER_S)[0]
            if not ready or psql.stdout.readline().strip() != str(number).encode():
                return number
            with self._lock:
                self._committed.append((time.monotonic(), number))
            number += 1
            time.sleep(self._pause_s)
        return number

    def end(self):
        self._ended = True

    def committed(self, since=0.0):
        """Numbers whose commit was confirmed after this moment (time.monotonic)."""
        with self._lock:
            return [number for when, number in self._committed if when >= since]

    def save(self, path):
        """Writes what was committed when, in seconds since the first one."""
        with self._lock:
            committed = list(self._committed)
        with open(path, "w", encoding="utf-8") as dst:
            for when, number in committed:
                dst.write(f"{when - committed[0][0]:9.3f} row {number} committed\n")

    def longest_pause(self, since):
        """Seconds between two confirmed commits, the longest of them since then."""
        with self._lock:
            times = [when for when, _ in self._committed if when >= since]
        return max((b - a for a, b in zip([since] + times, times)), default=0.0)
