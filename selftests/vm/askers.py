# SPDX-License-Identifier: GPL-2.0-or-later
"""Clients that ask a server for the name of its node, and measure how long it gave no answer."""
import http.client
import socket
import struct
import threading
import time

PAUSE_S = 0.25
TIMEOUT_S = 3


def by_http(address, port):
    while True:
        connection = http.client.HTTPConnection(address, port, timeout=TIMEOUT_S)
        connection.request("GET", "/")
        yield connection.getresponse().read().decode().strip()
        connection.close()


def by_sql(address):
    """PostgreSQL's protocol 3.0, with trust authentication."""
    with socket.create_connection((address, 5432), TIMEOUT_S) as sock:
        def send(kind, body):
            sock.sendall(kind + struct.pack("!I", len(body) + 4) + body)

        send(b"", b"\0\3\0\0user\0postgres\0\0")
        stream = sock.makefile("rb")
        while True:
            kind, length = struct.unpack("!cI", stream.read(5))
            body = stream.read(length - 4)
            if kind == b"Z":
                send(b"Q", b"SHOW cluster_name\0")
            elif kind == b"D":
                yield body[6:].decode()


class Asker(threading.Thread):
    def __init__(self, ask, *where):
        super().__init__(daemon=True)
        self.address = where[0]
        self._connect = lambda: ask(*where)
        self._answers = []
        self.ended = threading.Event()

    def run(self):
        while not self.ended.wait(PAUSE_S):
            try:
                for node in self._connect():
                    self._answers.append((time.monotonic(), node))
                    time.sleep(PAUSE_S)
            except (OSError, struct.error, http.client.HTTPException):
                pass

    def hears(self, node, since):
        return any(when > since and name == str(node) for when, name in self._answers[-1:])

    def outage(self, since):
        """The longest silence that ended after this moment."""
        times = [when for when, _ in self._answers]
        return max(b - a for a, b in zip(times, times[1:]) if b > since)
