# SPDX-License-Identifier: GPL-2.0-or-later
"""Clusters for which the answer to "May one more node fail?" depends on more than one problem."""
from package_cases import standby_not_ready
from problem_cases import DOUBT, NO, STUCK, node_halted, quorum_server_down, web


def only_standby_not_ready(cluster):
    web(cluster, "n1", nodes=("n1", "n2"), failover="check", failover_node="n2")
    standby_not_ready(cluster)


def displaced_by_another_loss(cluster):
    web(cluster, "n1", failover="other_node", failover_node="n2")


def one_standby_has_failed(cluster):
    web(cluster, "n1")["nodes"][1]["unready"] = "start"


def no_answer(cluster):
    del web(cluster, "n1")["failover"]


def standby_does_not_answer(cluster):
    cluster.standby["n2"] = None


def other_member_lacks_the_server(cluster):
    node_halted(cluster)
    quorum_server_down(cluster)


def package_of_one_node(cluster):
    web(cluster, "n1", nodes=("n1",), failover="no_node")


def running_in_maintenance(cluster):
    web(cluster, "n1", state="maintenance", maintenance=True)


COMBINED = {only_standby_not_ready: STUCK, displaced_by_another_loss: STUCK,
            one_standby_has_failed: f"{DOUBT} n2 is not ready for web", no_answer: "Not known",
            other_member_lacks_the_server: NO, standby_does_not_answer: f"{DOUBT} n2 could not",
            package_of_one_node: STUCK, running_in_maintenance: STUCK}
