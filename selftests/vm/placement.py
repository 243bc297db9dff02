# SPDX-License-Identifier: GPL-2.0-or-later
"""A multi-node package, dependencies and a capacity, on two nodes and a quorum server.

web needs db, and db needs the multi-node package base, on the same node.  A node has room for
db or for batch, which has no priority.
"""
import re

from demo import demo as demos
from lab import cluster, testbed

# A wrong order shows as lines of two packages that interleave.
SCRIPT = b"""#!/bin/sh
[ "$1" = validate ] && exit 0
echo "$SG_PACKAGE-$1" >>/run/order
sleep 0.3
echo "$SG_PACKAGE-$1" >>/run/order
"""
HEAVY = "weight_name memory\nweight_value 1.5\n"


def package(name, more="", needs=None):
    text = (f"package_name {name}\nexternal_script /root/order.sh\n{more}"
            f"service_name {name}-srv\nservice_cmd /bin/sleep infinity\n")
    if needs:
        text += f"dependency_name needs\ndependency_condition {needs} = UP\n"
    return text


PACKAGES = {
    "web.pkg": package("web", needs="db"),
    "batch.pkg": package("batch", HEAVY),
    "db.pkg": package("db", HEAVY + "priority 10\n", needs="base"),
    "base.pkg": package("base", "package_type multi_node\n"),
}


def says(node, command, *wanted, check=True):
    out = node.run(f"{command} 2>&1", check=check).out
    for line in [f"{node}# {command}", *out.splitlines()]:
        print(f"# {line}", flush=True)
    for pattern in wanted:
        assert re.search(pattern, out), f"{command} does not print {pattern}"


def ran(lab, node, *expected):
    """Waits for these scripts on the node; they ran one after the other."""
    def lines():
        return node.run("cat /run/order").out.split()
    lab.wait(f"{expected} on {node}", lambda: len(lines()) >= 2 * len(expected), 90)
    found = lines()
    node.run(": >/run/order")
    assert found == [word for word in expected for _ in range(2)], found


def form(lab, members):
    lab.start()
    for node in lab.nodes:
        node.put(SCRIPT, "/root/order.sh", 0o755)
        node.run(": >/run/order")
    members.configure()
    members.start()
    members.wait_members(lab.nodes)


def starts(lab, members):
    one, two = lab.nodes
    assert members.wait_owner("web") is one
    assert members.wait_owner("batch") is two
    lab.wait("base up", lambda: members.package(two, "base")["status"] == "up", 90)
    two.run(": >/run/order")
    ran(lab, one, "base-start", "db-start", "web-start")
    says(two, "cmviewcl -v", r"base +up +running +enabled +no", r"yes +same_node +db = UP",
         r"memory +2\.5 +1\.5")
    says(two, "cmviewcl -v -f line | grep -E 'instance|dependency|capacity'",
         rf"package:base\|instance:{one}\|state=running")


def instance_halts(lab, members):
    one, two = lab.nodes
    says(two, f"cmhaltpkg -t -n {one} base", f"web would move from {one} to {two}",
         f"batch would move from {two} to {one}")
    says(two, f"cmhaltpkg -v -n {one} base")
    ran(lab, two, "batch-stop", "db-start", "web-start")
    members.wait_owner("batch", other_than=two)
    one.run("sed -i /batch/d /run/order")
    ran(lab, one, "web-stop", "db-stop", "base-stop")
    says(one, "cmviewcl", "base +partially_down")
    says(one, "cmwhy batch", "gave its capacity")
    says(one, "cmwhy base", f"halted on {one}")


def commands(lab, members):
    one, two = lab.nodes
    says(two, "cmrunpkg -v base")
    ran(lab, one, "base-start")
    says(one, "cmhaltpkg db web")
    says(one, "cmrunpkg web", "it needs db to run on the same node", check=False)
    says(one, "cmrunpkg db", "too little left of its capacity memory", check=False)
    says(one, f"cmrunpkg -n {two} web db")
    says(one, "cmmodpkg -e web db")
    ran(lab, two, "web-stop", "db-stop", "db-start", "web-start")


def node_lost(lab, members):
    one, two = lab.nodes
    two.power_off()
    ran(lab, one, "batch-stop", "db-start", "web-start")
    members.wait_owner("web", other_than=two)
    says(one, "cmviewcl -v -p batch -p base", "higher priority: db", "Waits: .* capacity memory")


def node_halts(lab, members):
    says(lab.nodes[0], "cmhaltnode -f -v")
    ran(lab, lab.nodes[0], "web-stop", "db-stop", "base-stop")


STEPS = [
    ("two nodes form a cluster", form),
    ("packages start in the order of their dependencies", starts),
    ("an instance is halted: its successors move, as the preview says", instance_halts),
    ("commands keep the order, and say why they refuse", commands),
    ("a node is lost: the lower priority gives way", node_lost),
    ("cmhaltnode halts successors first", node_halts),
]


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, stage=stage, config=testbed.Config()) as lab:
        text = re.sub(r"(?m)^NODE_NAME .*\n", r"\g<0>CAPACITY_NAME memory\nCAPACITY_VALUE 2.5\n",
                      demos.cluster_file(lab))
        members = cluster.Cluster(lab, text, PACKAGES)
        for title, step in STEPS:
            steps.run(title, lambda s=step: s(lab, members), step is form)
