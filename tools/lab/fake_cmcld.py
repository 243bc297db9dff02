# SPDX-License-Identifier: GPL-2.0-or-later
"""A cmcld for the tests of its clients, and the server of any daemon's local socket.

scripting.rst describes the frames and the requests.
"""
import contextlib
import errno
import json
import os
import socket
import struct
import threading
from typing import Any, Callable

FRAME_MAX = 1024 * 1024
PATIENCE_S = 60
Json = dict[str, Any]
Progress = Callable[[Json], None]
# Gets the operation, its arguments and a function that sends progress.  It returns the result, or
# None to leave the request open.
Answer = Callable[[str, Json, Progress], Json | None]


class Refused(Exception):
    """An error reply: text, code."""


def refuse(_op: str, _args: Json, _progress: Progress) -> None:
    raise Refused("no such operation", errno.EOPNOTSUPP)


def _send(connection: socket.socket, reply: Json) -> None:
    data = json.dumps(reply).encode()
    frames = [data]
    if len(data) > FRAME_MAX:
        cuts = [data[i:i + FRAME_MAX - 1] for i in range(0, len(data), FRAME_MAX - 1)]
        frames = [b"+" + cut for cut in cuts[:-1]] + [b"." + cuts[-1]]
    connection.sendall(b"".join(struct.pack(">I", len(frame)) + frame for frame in frames))


class Server:
    """Listens at once, and serves each client in a thread."""

    def __init__(self, path: str, answer: Answer) -> None:
        self._path, self._answer = path, answer
        self._connections: list[socket.socket] = []
        self._socket = socket.socket(socket.AF_UNIX)
        self._socket.bind(path)
        self._socket.listen(64)
        threading.Thread(target=self._accept, daemon=True).start()

    def _accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                connection = self._socket.accept()[0]
                self._connections.append(connection)
                threading.Thread(target=self._serve, args=(connection,), daemon=True).start()

    def _serve(self, connection: socket.socket) -> None:
        with contextlib.suppress(OSError), connection, connection.makefile("rb") as stream:
            while head := stream.read(4):
                request = json.loads(stream.read(struct.unpack(">I", head)[0]))
                try:
                    result = self._answer(request["op"], request.get("args") or {},
                                          lambda news: _send(connection, {"progress": news}))
                    if result is not None:
                        _send(connection, {"result": result})
                except Refused as refused:
                    _send(connection, {"error": refused.args[0], "code": refused.args[1]})

    def close(self) -> None:
        """As if the daemon had ended."""
        os.unlink(self._path)
        # A blocked accept() or read() holds its socket open until it is shut down.
        for one in (self._socket, *self._connections):
            with contextlib.suppress(OSError):
                one.shutdown(socket.SHUT_RDWR)
        self._socket.close()


class Cmcld:
    """Answers "status" and "watch" with what status() returns; other() gets the other requests."""

    def __init__(self, path: str, status: Callable[[], Json], other: Answer = refuse) -> None:
        self._path, self._status, self._other = path, status, other
        self._server: Server | None = None
        self._told: dict[Progress, Json] = {}     # by watcher
        self.lock = threading.Condition()
        self.asked = 0                            # for the status

    @property
    def runs(self) -> bool:
        return self._server is not None

    def start(self) -> None:
        self._server = Server(self._path, self._answer)

    def stop(self) -> None:
        if self._server:
            self._server.close()
        self._server = None

    def tell(self, again: bool = False, **lists: Any) -> None:
        """Sends the watchers those lists that have changed; with @again, all of them.

        The lists are those of the status, unless they are given.  A watcher that does not read
        holds this up.
        """
        with self.lock:
            lists = json.loads(json.dumps(lists or self._lists()))
            for watcher, told in list(self._told.items()):
                news = {key: lists[key] for key in lists if again or told.get(key) != lists[key]}
                told.update(news)
                try:
                    if news:
                        watcher(news)
                except OSError:
                    del self._told[watcher]

    def wait_watched(self) -> None:
        with self.lock:
            assert self.lock.wait_for(lambda: self._told, PATIENCE_S), "nobody watches"

    def wait_asked(self, times: int) -> None:
        with self.lock:
            assert self.lock.wait_for(lambda: self.asked >= times, PATIENCE_S), "nobody asks"

    def _lists(self) -> Json:
        status = self._status()
        nodes = [{key: node[key] for key in ("name", "status", "state")}
                 for node in status["nodes"]]
        return {"nodes": nodes, "packages": status["packages"], "holds": status.get("holds", [])}

    def _answer(self, op: str, args: Json, progress: Progress) -> Json | None:
        if op not in ("status", "watch"):
            return self._other(op, args, progress)
        with self.lock:
            self.lock.notify_all()
            if op == "status":
                self.asked += 1
                return self._status()
            self._told[progress] = json.loads(json.dumps(self._lists()))
            progress(self._told[progress])
            return None
