# SPDX-License-Identifier: GPL-2.0-or-later
"""The floor: no cluster manager.  A shell that already runs calls pg_ctl promote at the lease."""
import socket
import time

from lab import network, testbed
from lab.errors import LabError
from lab.node import Node

from . import database_client as client
from .contender import SETUP_S, START_S, run_on
from .database_contender import ADOPT, AS_OWNER, BIN, DATA, Contender, address
from .database_figures import FLOOR, LEASE_S

SETTINGS = """listen_addresses = '*'
wal_log_hints = on
wal_retrieve_retry_interval = 100ms
synchronous_standby_names = '*'
"""
# Like every contender's, the new primary's first commit waits for no replica.
FOLLOW = "synchronous_commit = local\nprimary_conninfo = 'host={} user=postgres'\n"
START = f"""cd {DATA} && echo 'host replication postgres samenet trust' >>pg_hba.conf &&
{AS_OWNER} {BIN}/pg_ctl start -s -t {SETUP_S} -D {DATA} -l log"""
PROMOTE = f"""cd / && {AS_OWNER} bash -ec 'exec 3<>/dev/tcp/{{}}/{{}}
read -u 3; {BIN}/pg_ctl promote -s -D {DATA}; echo >&3; read -u 3'"""


class Floor(Contender):
    """The third node streams from the heir, so it follows the promotion without a command."""
    name = FLOOR
    software = "tocsin"
    packages = ""
    cycle_s = 0.0
    senders = 1
    _heir: Node
    _shell: socket.socket
    _times: dict[str, float]

    def form(self, lab: testbed.Lab) -> None:
        third, self._heir, self.victim = lab.nodes
        run_on(lab.nodes, ADOPT)
        self.victim.put(SETTINGS.encode(), f"{DATA}/postgresql.conf")
        self.victim.run(START, SETUP_S)
        for node, source in (self._heir, self.victim), (third, self._heir):
            node.put((SETTINGS + FOLLOW.format(address(source))).encode(),
                     f"{DATA}/postgresql.conf")
            node.run(f"{AS_OWNER} touch {DATA}/standby.signal && {START}", SETUP_S)

    def is_ready(self, survivor: Node) -> bool:
        return client.query(address(self._heir),
                            "SELECT state FROM pg_stat_replication") == ["streaming"]

    def hosts(self, nodes: list[Node]) -> list[str]:
        return [address(self.victim if self.victim in nodes else self._heir)]

    def arm(self, survivors: list[Node]) -> None:
        with socket.create_server((network.address("data", network.CLIENT_INDEX), 0)) as server:
            server.settimeout(START_S)
            self._heir.start(PROMOTE.format(*server.getsockname()))
            self._shell = server.accept()[0]
        self._shell.settimeout(START_S)

    def take_over(self, fault: float) -> None:
        time.sleep(max(0, fault + LEASE_S - time.monotonic()))
        self._times = {"dead": time.monotonic()}
        self._shell.sendall(b"\n")
        if not self._shell.recv(1):
            raise LabError("pg_ctl promote has failed")
        self._times["promoted"] = time.monotonic()

    def phases(self) -> dict[str, float]:
        if client.query(address(self._heir),
                        "SET synchronous_commit = on; INSERT INTO rows VALUES (0) RETURNING n"):
            self._times["replicated"] = time.monotonic()
        self._shell.close()
        return self._times
