# SPDX-License-Identifier: GPL-2.0-or-later
"""The database benchmark's cluster of one contender: it is formed once, and fails in each round."""
import contextlib
import random
import time

from lab import testbed
from lab.errors import LabError, NodeTimeout
from lab.snapshot import Snapshot

from . import database_client as client
from .contender import run_on
from .database_contender import AS_OWNER, BIN, DATA, Contender, address
from .database_figures import Round
from .takeover import Unhealthy

FORM_S = 600
READY_S = 120
TAKEOVER_S = 180
TWIN = "/var/lib/postgresql/twin"
MAKE_TWIN = f"""cd / && {AS_OWNER} sh -ec '
cp -a {DATA} {TWIN}
echo "host all all 127.0.0.1/32 trust" >{TWIN}/pg_hba.conf
touch {TWIN}/postgresql.conf {TWIN}/pg_ident.conf {TWIN}/standby.signal'"""
# A restored machine has lost the emulator's translated code, which a real one does not need.
PROMOTE_TWIN = f"""cd / && {AS_OWNER} sh -ec '
{BIN}/pg_ctl start -s -D {TWIN} -l /dev/null -o "-p 5433"
{BIN}/pg_ctl promote -s -D {TWIN}
{BIN}/psql -qX -h 127.0.0.1 -p 5433 -c "CREATE TABLE t (n bigint PRIMARY KEY)" \\
    -c "INSERT INTO t VALUES (1)"
{BIN}/pg_ctl stop -s -D {TWIN} -m immediate'"""


def make_twins(lab: testbed.Lab) -> None:
    run_on(lab.nodes, MAKE_TWIN)


class Cluster:
    def __init__(self, lab: testbed.Lab, who: Contender) -> None:
        self.lab, self.who = lab, who
        who.form(lab)
        self._survivors = [node for node in lab.nodes if node is not who.victim]
        self._await_health(FORM_S)
        lab.wait("the table", lambda: self._ask_victim(
            "CREATE TABLE IF NOT EXISTS rows (n bigint PRIMARY KEY); SELECT 1"), READY_S, 1)
        self.version = who.version()
        self._snapshot = Snapshot(lab.nodes, lab.results)
        lab.at_end(self._snapshot.remove)

    def _ask_victim(self, text: str) -> list[str]:
        return client.query(address(self.who.victim), text)

    def _is_healthy(self) -> bool:
        return (all(node.is_on() for node in self.lab.nodes)
                and self._ask_victim("SELECT state FROM pg_stat_replication")
                == ["streaming"] * self.who.senders
                and self.who.is_ready(self._survivors[0]))

    def _await_health(self, timeout: float) -> None:
        self.lab.wait("two replicas that can take over", self._is_healthy, timeout, 3)

    def _warm_up(self) -> None:
        try:
            self._snapshot.restore()
            run_on(self._survivors, PROMOTE_TWIN)
            self._await_health(READY_S)
            self.who.arm(self._survivors)
        except (LabError, OSError) as err:
            raise Unhealthy(str(err)) from err

    def play(self) -> Round:
        who = self.who
        self.lab.note(f"round: {who.name}")
        self._warm_up()
        with client.writing(who.hosts([who.victim])) as (before,):
            with contextlib.suppress(NodeTimeout):
                self.lab.wait("a commit", lambda: before.commits, client.ANSWER_S)
            time.sleep(2 + random.uniform(0, who.cycle_s))
            if not before.commits or not all(node.is_on() for node in self.lab.nodes):
                raise Unhealthy("no commits, or a node was lost before the fault")
            fault = time.monotonic()
            who.victim.power_off()
        who.take_over(fault)
        with client.writing(who.hosts(self._survivors)) as writers:
            after = self.lab.wait("a commit", lambda: [w for w in writers if w.commits],
                                  TAKEOVER_S, 0.05)[0]
        self.lab.note("the next row is committed")
        phases = {phase: at - fault for phase, at in who.phases().items()}
        there = self.lab.wait("the rows", lambda: client.query(after.host, "SELECT n FROM rows"),
                              READY_S)
        lost = {str(number) for _, number in before.commits}.difference(there)
        return Round(who.name, after.commits[0][0] - fault, len(lost), phases)
