# SPDX-License-Identifier: GPL-2.0-or-later
"""Tocsin with ocf:tocsin:postgresql, set up as in postgresql.rst."""
from demo import demo
from lab import cluster, testbed
from lab.node import Node

from . import figures
from .contender import SETUP_S, run_on
from .database_contender import ADDRESS, AS_OWNER, BIN, DROP_MAIN, TRUST, Contender

DATA = "/var/lib/postgresql/tocsin/db"


class Tocsin(Contender):
    name = figures.OURS
    software = "tocsin"
    packages = ""

    def form(self, lab: testbed.Lab) -> None:
        self.victim = lab.nodes[-1]
        run_on(lab.nodes, DROP_MAIN)
        ours = cluster.Cluster(lab, demo.cluster_file(lab, head="CLUSTER_NAME bench"), {})
        ours.configure()
        ours.start()
        nodes = " ".join(f"--node {node}" for node in reversed(lab.nodes))
        for parts in ("-n db --replicas ocf:tocsin:postgresql",
                      f"-n db-primary --primary-of db --address {ADDRESS}"):
            self.victim.run(f"cmmakepkg {parts} {nodes} | cmapplyconf -f -P -", SETUP_S)
        lab.wait("two synchronous replicas", lambda: self.is_ready(lab.nodes[0]), SETUP_S, 2)
        run_on(lab.nodes, f"cd {DATA} && {AS_OWNER} sed -i '1i {TRUST}' pg_hba.conf && "
               f"{AS_OWNER} {BIN}/pg_ctl reload -D .")

    def is_ready(self, survivor: Node) -> bool:
        return bool(survivor.run("cmattr -p db", check=False).out.split().count("1000") == 2)

    def version(self) -> str:
        return f"Tocsin {self.victim.run('cmviewcl --version').out.strip()}, {super().version()}"
