# SPDX-License-Identifier: GPL-2.0-or-later
"""A client on the host that numbers its rows.  It speaks PostgreSQL's protocol itself, which
costs no process for each connection."""
import socket
import struct
import time

ADDRESS = "192.168.10.81"
PORT = 5432
PROTOCOL = 3 << 16
CONNECT_S = 1
ANSWER_S = 8
PAUSE_S = 0.25
BREAK_S = 2


class Session:
    """Of the user app, who needs no password.  Each failure is an OSError."""

    def __init__(self, address, source=""):
        self._socket = socket.create_connection((address, PORT), CONNECT_S, (source, 0))
        self._socket.settimeout(ANSWER_S)
        self._input = self._socket.makefile("rb")

    def __enter__(self):
        self._ask(b"", struct.pack("!I", PROTOCOL) + b"user\0app\0database\0postgres\0\0")
        return self

    def __exit__(self, *_):
        self._input.close()
        self._socket.close()

    def values(self, query):
        """Of a query with one column.  A warning, as of a cancelled wait, is a failure too."""
        return self._ask(b"Q", query.encode() + b"\0")

    def numbers(self):
        return set(map(int, self.values("SELECT n FROM rows")))

    def _read(self, size):
        data = self._input.read(size)
        if len(data) < size:
            raise OSError("the server has closed the connection")
        return data

    def _ask(self, kind, body):
        self._socket.sendall(kind + struct.pack("!I", len(body) + 4) + body)
        values = []
        while kind != b"Z":
            kind, size = struct.unpack("!cI", self._read(5))
            body = self._read(size - 4)
            if kind in b"EN":
                raise OSError(body.split(b"\0M")[1].split(b"\0")[0].decode(errors="replace"))
            if kind == b"D":
                values.append(body[6:].decode())
        return values


class Client:
    def __init__(self):
        self.acknowledged = set()
        self.primary = None     # the node of the last commit
        self.since = 0          # when the session of that commit began
        self.error = ""         # why there was none after it
        self.missing = ""       # what a primary has lacked
        self.source = ""        # its own address
        self._committed = 0
        self._renewed = 0
        self._number = 0

    def renew(self):
        """Asks for a new session.  Returns the time."""
        self._renewed = time.monotonic()
        return self._renewed

    def server(self):
        """The node that commits at present, or None."""
        fresh = self.since > self._renewed and time.monotonic() < self._committed + BREAK_S
        return self.primary if fresh else None

    def run(self, ended):
        while not ended.wait(PAUSE_S):
            try:
                begin = time.monotonic()
                with Session(ADDRESS, self.source) as session:
                    self._write(session, begin, ended)
            except OSError as error:
                self.error = str(error)

    def _write(self, session, begin, ended):
        node = "".join(session.values(
            "SELECT pg_read_file('/etc/hostname') WHERE NOT pg_is_in_recovery()")).strip()
        if not node:
            raise OSError("the server is a replica")
        if lost := self.acknowledged - session.numbers():
            self.missing = (f"the primary {node} lacks {len(lost)} of {len(self.acknowledged)} "
                            f"acknowledged rows, from {min(lost)} to {max(lost)}")
        while begin > self._renewed and not ended.wait(PAUSE_S):
            self._number += 1
            # A page of the WAL may end within one mark.  A logged statement has none.
            session.values(f"INSERT INTO rows VALUES ({self._number}, "
                           f"repeat('row' || '#{self._number}#', 2))")
            self.acknowledged.add(self._number)
            self._committed = time.monotonic()
            self.primary, self.error, self.since = node, "", begin
