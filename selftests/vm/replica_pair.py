# SPDX-License-Identifier: GPL-2.0-or-later
"""The short form of replicas.py: two nodes that both have Debian's database already."""
import time

from bench import database_tocsin
from lab import testbed
from replicas import Replicas


class ReplicaPair(Replicas):
    login = "user=postgres dbname=postgres"

    def adopt(self):
        self.form()
        database_tocsin.adopt(self.lab.nodes)
        self._await_scores(self._others())
        self._query("CREATE TABLE rows (n bigint PRIMARY KEY)")
        for client in self.clients:
            client.start()
        self._verify()

    def lose_primary(self):
        since = time.monotonic()
        self.primary.power_off()
        self._await_primary(self._others())
        self._pause(since, "after the primary lost its power")
        self._verify()


STEPS = (
    ("an existing database gets a synchronous replica", ReplicaPair.adopt),
    ("the primary loses its power: the replica takes over with every row",
     ReplicaPair.lose_primary),
)


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, stage=stage,
                     config=testbed.Config(cpus=1, kdump=False)) as lab:
        pair = ReplicaPair(lab)
        for name, method in STEPS:
            steps.run(name, lambda m=method: m(pair), True)
