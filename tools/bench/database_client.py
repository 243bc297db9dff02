# SPDX-License-Identifier: GPL-2.0-or-later
"""A client that commits numbered rows.  It speaks PostgreSQL's protocol itself, because libpq
tries to connect for two seconds at least, which is longer than what is measured."""
import contextlib
import itertools
import socket
import struct
import threading
import time
from collections.abc import Iterator

PORT = 5432
CONNECT_S = 0.1
ANSWER_S = 20
PAUSE_S = 0.05
_numbers = itertools.count(1)


class Refused(Exception):
    """The server has answered with an error."""


class Session:
    """As the user postgres, whom the server must trust."""

    def __init__(self, host: str) -> None:
        self._socket = socket.create_connection((host, PORT), CONNECT_S)
        self._socket.settimeout(ANSWER_S)
        self._answers = self._socket.makefile("rb")

    def close(self) -> None:
        self._answers.close()
        self._socket.close()

    def log_in(self) -> None:
        self._ask(b"", struct.pack("!HH", 3, 0) + b"user\0postgres\0\0")

    def query(self, text: str) -> list[str]:
        """The values of a query with one column."""
        return self._ask(b"Q", text.encode() + b"\0")

    def _read(self, size: int) -> bytes:
        data = self._answers.read(size)
        if len(data) < size:
            raise ConnectionResetError("the server has closed the connection")
        return data

    def _ask(self, kind: bytes, body: bytes) -> list[str]:
        self._socket.sendall(kind + struct.pack("!I", len(body) + 4) + body)
        values, error = [], b""
        while kind != b"Z":
            kind, size = struct.unpack("!cI", self._read(5))
            body = self._read(size - 4)
            if kind == b"D":
                values.append(body[6:].decode())
            elif kind == b"E":
                error = body
        if error:
            raise Refused(error.replace(b"\0", b" ").decode())
        return values


def query(host: str, text: str) -> list[str]:
    """Nothing if it fails."""
    with contextlib.suppress(OSError, Refused), contextlib.closing(Session(host)) as session:
        session.log_in()
        return session.query(text)
    return []


class Writer(threading.Thread):
    """commits: (time.monotonic(), number) of each row that the server has acknowledged."""

    def __init__(self, host: str) -> None:
        super().__init__(daemon=True)
        self.host = host
        self.commits: list[tuple[float, int]] = []
        self.ended = threading.Event()

    def run(self) -> None:
        while not self.ended.is_set():
            with contextlib.suppress(OSError, Refused), \
                    contextlib.closing(Session(self.host)) as session:
                session.log_in()
                self._write(session)
            self.ended.wait(PAUSE_S)

    def _write(self, session: Session) -> None:
        while not self.ended.is_set():
            number = next(_numbers)
            with contextlib.suppress(Refused):      # a replica, which may yet be promoted
                session.query(f"INSERT INTO rows VALUES ({number})")
                self.commits.append((time.monotonic(), number))
            self.ended.wait(PAUSE_S)


@contextlib.contextmanager
def writing(hosts: list[str]) -> Iterator[list[Writer]]:
    writers = [Writer(host) for host in hosts]
    for writer in writers:
        writer.start()
    try:
        yield writers
    finally:
        for writer in writers:
            writer.ended.set()
