# SPDX-License-Identifier: GPL-2.0-or-later
"""Tocsin with ocf:tocsin:postgresql, set up as in postgresql.rst."""
from demo import demo
from lab import cluster, testbed
from lab.node import Node

from . import figures
from .contender import SETUP_S, run_on
from .database_contender import ADDRESS, DATA, SETTINGS, Contender

# All nodes have the same database from Debian. Emulated ones take minutes to create and copy one.
ADOPT = f"""set -e
rm -r {SETTINGS}
cd {DATA}
printf 'local all all peer\\nhost all postgres samenet trust\\n' >pg_hba.conf
touch postgresql.conf pg_ident.conf
chown postgres: *.conf
"""


def adopt(nodes: list[Node]) -> None:
    """Makes the packages in a running cluster. The first node gets the primary."""
    listed = " ".join(f"--node {node}" for node in nodes)
    run_on(nodes, ADOPT)
    nodes[0].run(f"""set -e
cmmakepkg -n db --replicas ocf:tocsin:postgresql --param pgdata={DATA} {listed} db.conf
cmmakepkg -n db-primary --primary-of db --address {ADDRESS} {listed} primary.conf
cmapplyconf -f -P db.conf -P primary.conf
cmattr -p db -n {nodes[0]} master-db_postgresql=1""", SETUP_S)


class Tocsin(Contender):
    name = figures.OURS
    software = "tocsin"
    packages = ""

    def form(self, lab: testbed.Lab) -> None:
        self.victim = lab.nodes[-1]
        ours = cluster.Cluster(lab, demo.cluster_file(lab, head="CLUSTER_NAME bench"), {})
        ours.configure()
        ours.start()
        adopt(lab.nodes[::-1])

    def is_ready(self, survivor: Node) -> bool:
        return bool(survivor.run("cmattr -p db", check=False).out.split().count("1000") == 2)

    def version(self) -> str:
        return f"Tocsin {self.victim.run('cmviewcl --version').out.strip()}, {super().version()}"
