# SPDX-License-Identifier: GPL-2.0-or-later
"""Applications as people run them, on two nodes and a quorum server."""
import applications
import applications_long
import lan
from demo import demo as demos
from lab import cluster, testbed


def form(lab, members):
    lab.start()
    members.configure()
    members.start()
    members.wait_members(lab.nodes)


# Title, function(lab, cluster).  All need the first.
BEGIN = [("two nodes form a cluster", form)]
STEPS = BEGIN + lan.STEPS + applications.STEPS + applications.LAST
FULL_STEPS = BEGIN + lan.STEPS + applications.STEPS + applications_long.STEPS + applications.LAST


def run(steps, results, stage):
    # Emulated machines fork faster with one CPU.
    config = testbed.Config(cpus=1, kdump=False, standby=("data",))
    with testbed.Lab(results, nodes=2, stage=stage, config=config) as lab:
        members = cluster.Cluster(lab, lan.cluster_file(demos.cluster_file(lab)), lan.PACKAGES)
        for title, step in STEPS:
            steps.run(title, lambda s=step: s(lab, members), step is form)
