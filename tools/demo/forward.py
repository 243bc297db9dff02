# SPDX-License-Identifier: GPL-2.0-or-later
"""Forwards TCP connections from the host's loopback to a node of the lab."""
import contextlib
import socket
import threading
from typing import Any

from lab import network

LOOPBACK = "127.0.0.1"
CONNECT_S = 3


def listen(port: int) -> socket.socket:
    """Listens on the port, or on a free one if the port is busy."""
    try:
        return socket.create_server((LOOPBACK, port))
    except OSError:
        return socket.create_server((LOOPBACK, 0))


def _copy(source: socket.socket, target: socket.socket) -> None:
    with contextlib.suppress(OSError):
        while data := source.recv(65536):
            target.sendall(data)
    with contextlib.suppress(OSError):
        target.shutdown(socket.SHUT_WR)


def _connect(nodes: list[Any], port: int) -> socket.socket | None:
    for node in nodes:
        if not node.is_on():
            continue
        with contextlib.suppress(OSError):
            server = socket.create_connection((network.address("data", node.index), port),
                                              CONNECT_S)
            server.settimeout(None)
            # A node that loses power closes no connection.
            server.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
            server.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE, CONNECT_S)
            server.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPINTVL, CONNECT_S)
            server.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPCNT, 3)
            return server
    return None


def _relay(client: socket.socket, nodes: list[Any], port: int) -> None:
    with client:
        server = _connect(nodes, port)
        if not server:
            return
        with server:
            requests = threading.Thread(target=_copy, args=(client, server), daemon=True)
            requests.start()
            _copy(server, client)
            requests.join()


def start(listener: socket.socket, nodes: list[Any], port: int) -> None:
    """From now on, each connection goes to the first node that accepts it."""
    def accept() -> None:
        while True:
            client, _ = listener.accept()
            threading.Thread(target=_relay, args=(client, nodes, port), daemon=True).start()

    threading.Thread(target=accept, daemon=True).start()
