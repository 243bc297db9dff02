# SPDX-License-Identifier: GPL-2.0-or-later
"""The finding "priority": the faults have ended, and a package stays down while one of lower
priority holds a node on which it could run.

The rule reads a status document, which judge.py holds against the ledger.  Where it cannot be sure
that the package could run, it does not object.
"""
import math
import re

from world import Finding

# The operator does not wait for a retry whose pause has grown beyond this.
PAUSE_S = 40
WAIT_S = PAUSE_S + 15


def _rank(package):
    return package.get("priority") or math.inf


def slow_retries(status):
    """The packages that the operator does not wait for."""
    return {package["name"] for package in status["packages"]
            for pause in re.findall(r"after a pause of (\d+) s", package["why"])
            if int(pause) > PAUSE_S}


def _is_left_to_cluster(package):
    return (package["state"] in ("halted", "failed", "start_wait") and package["auto_run"] and
            package.get("recovery_policy") == "automatic" and
            not package.get("subnets") and not package.get("generic_resources") and
            not package.get("outside"))


def _may_use(package, node):
    """A failure disables a node only until the next retry."""
    return any(one["name"] == node["name"] and
               (one["switching"] or package.get("recovery") == "retry")
               for one in package["nodes"])


def _gives_way(other, package, packages):
    successors = [one for one in packages.values() if one is not package and one["node"] and any(
        tie["package"] == other["name"] and tie["condition"] == "UP"
        for tie in one.get("dependencies", ()))]
    return (other["state"] == "running" and other["type"] == "failover" and
            _rank(other) > _rank(package) and
            all(_gives_way(one, package, packages) for one in successors))


def _can_follow(other, node):
    return (other["auto_run"] and not other.get("dependencies") and not other.get("weights") and
            not other.get("subnets") and not other.get("generic_resources") and
            any(one["name"] == node["name"] and one["switching"] for one in other["nodes"]))


def _by_dependencies(package, node, packages):
    """The packages that would have to halt or move; None if that would not be enough."""
    found = []
    for tie in package.get("dependencies", ()):
        other = packages[tie["package"]]
        here = other["node"] == node["name"]
        if tie["condition"] == "DOWN":
            found += [other] * bool(here or other["node"] and tie["location"] != "same_node")
        elif other["state"] != "running" or tie["location"] == "different_node" and here:
            return None
        elif tie["location"] == "same_node" and not here:
            if not _can_follow(other, node):
                return None
            found.append(other)
    return found


def _weight(package, name):
    return sum(one["value"] for one in package.get("weights", ()) if one["name"] == name)


def _by_capacities(package, node, packages):
    """The same for the capacities of the node."""
    found = []
    for capacity in node.get("capacities", ()):
        name, own = capacity["name"], _weight(package, capacity["name"])
        lacking = capacity["used"] + own - capacity["limit"]
        if not own or lacking <= 0:
            continue
        lower = [one for one in packages.values() if one["node"] == node["name"] and
                 _weight(one, name) and _gives_way(one, package, packages) and
                 all(tie["package"] != one["name"] or tie["condition"] == "DOWN"
                     for tie in package.get("dependencies", ()))]
        if sum(_weight(one, name) for one in lower) < lacking:
            return None
        found += lower
    return found


def _holders(package, node, packages):
    parts = _by_dependencies(package, node, packages), _by_capacities(package, node, packages)
    if None in parts or not all(_gives_way(one, package, packages) for one in parts[0]):
        return []
    return parts[0] + parts[1]


def objection(status, is_sound):
    """is_sound(node, package): no fault or command keeps the package from starting there."""
    packages = {package["name"]: package for package in status["packages"]}
    nodes = [node for node in status["nodes"] if node["status"] == "up" and not node.get("standby")]
    for package in filter(_is_left_to_cluster, packages.values()):
        for node in nodes:
            if not (_may_use(package, node) and is_sound(node["name"], package["name"])):
                continue
            if holders := _holders(package, node, packages):
                return Finding("priority", f"{package['name']} could run on {node['name']}, but "
                               f"stays down for {holders[0]['name']}: {package['why']}")
    return None
