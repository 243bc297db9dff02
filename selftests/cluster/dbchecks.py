# SPDX-License-Identifier: GPL-2.0-or-later
"""A load balancer on the host that judges the database's health checks (README, The database)."""
import socket

from lab import network

import dbclient
from world import Finding

PORT = 8008
READ_ADDRESS = "192.168.10.82"
CREATE = (f"must node1# cmmakepkg -n db-checks --checks-of db --listen {PORT} | cmapplyconf -f -P -"
          f" && cmmakepkg -n db-read --read-only-of db --address {READ_ADDRESS} | "
          "cmapplyconf -f -P -")


def passes(node, path):
    try:
        with socket.create_connection((network.address("data", node.index), PORT), 1) as line:
            line.sendall(f"OPTIONS {path} HTTP/1.0\r\n\r\n".encode())
            return line.recv(100).startswith(b"HTTP/1.0 200 ")
    except OSError:
        return False


class Balancer:
    def __init__(self, nodes):
        self.nodes = nodes
        self.finding = None

    def run(self, ended):
        """The primary may move between two questions, so the first node is asked again."""
        while not ended.wait(dbclient.PAUSE_S):
            found = [node for node in self.nodes if passes(node, "/primary")]
            if len(found) > 1 and passes(found[0], "/primary"):
                self.finding = Finding("runs twice", f"{found[0]} and {found[1]} pass /primary")

    def objection(self, primary):
        """For a whole cluster."""
        for node in self.nodes:
            path = "/primary" if node.name == primary else "/replica?lag=1MB"
            if not passes(node, path):
                return Finding("no way on", f"{node} does not pass {path}")
        try:
            with dbclient.Session(READ_ADDRESS) as session:
                if session.values("SELECT pg_is_in_recovery()") == ["t"]:
                    return None
        except OSError as error:
            return Finding("no way on", f"the read-only address does not answer: {error}")
        return Finding("no way on", "the read-only address stays on the primary")
