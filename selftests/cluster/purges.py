# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds the reset of a node that was only cut off, and should have purged (membership.rst).

The rule reads the past (past.py).  Of the product it uses only the places of the packages at the
last rest.  Where it cannot be sure, it does not object.
"""
import math
import re

import green
import needless
import past
import staging
from world import instances

# A node surveys its mounts and units, and sets its mode, within so long after a change.
SURVEY_S = 4
KEYWORDS = re.compile(
    green.PLACEMENT.pattern + "|service_(unit|restart_timeout|crash_timeout|needed_by_clients)|"
    "package_(type|description)|ip_.*|address_policy|start_after|prefer_.*|generic_resource_name|"
    "pev_version|secret|email_id|sync_path|storage_.*|.*migration.*|unconfined")
UNITS = {f"{name}.service" for name in (*staging.UNITS, "web")}
# After these a node may have more than its packages, or a stop may fail, until it boots.
ON_NODE = r"cm(vgchange .*-a|tape|modnet)|volume (?!create)|systemctl|\bkill -|pkill|chmod|\bip "
ON_ANY_NODE = rf"{past.UNWATCHED}|--abandon|cm(do|exec|drill)"
# These last beyond their effect.  ON_NODE covers those that matter here.
NOTES = r"fault (none|node \w+ (package|recovery|hold|mount))\b"


def qualifies(versions):
    """Whether all work of a package lies in its cgroups, whichever of these versions runs."""
    return all(
        isinstance(version, dict) and all(map(KEYWORDS.fullmatch, version)) and
        "yes" not in version.get("unconfined", ()) and
        len(version.get("service_name", ())) ==
        sum(unit in UNITS for unit in version.get("service_unit", ())) +
        sum(text.startswith("/usr/bin/app service ") for text in version.get("service_cmd", ()))
        for version in versions)


def _patience_s(cluster):
    """How long the nodes wait behind their gates, if no fence device ends that."""
    if not isinstance(cluster, dict) or "fence_agent" in cluster:
        return 0
    return float(cluster.get("isolation_timeout", [300])[0])


def _has_only_purgeable(known, status, node, since, when):
    for package in status["packages"]:
        for part in instances(package):
            if part["state"] not in ("running", "halted") or (
                    part["state"] == "running" and part["node"] == node and
                    not qualifies(known.versions.get(package["name"], [None]))):
                return False
    # A unit that runs without its package has the name of no service here.
    services = {service["name"] for package in status["packages"] for part in instances(package)
                if part["state"] == "running" and part["node"] == node
                for service in part.get("services", ())}
    return all(run.kind == "service" and run.name in services and run.first < since
               for run in known.runs
               if run.machine == node and run.last >= since and run.first <= when)


def _is_untouched(known, node, when):
    boot = max((deed.end for deed in known.done(f"^down {node}$", end=when - past.SLACK_S)),
               default=-math.inf)
    return needless.TYPO not in str(known.versions) and not known.done(
        rf"^{node}# .*({ON_NODE})|{ON_ANY_NODE}|^fault (root {node}|clone)", boot, when)


def _only_cut(known, cut, node, since, when):
    """Has nothing else happened in that time?"""
    return all(deed is cut or re.fullmatch(green.LOOKS, deed.text) or
               (deed.text in ("fault cut qs", f"down {node}", f"off {node}")
                if deed.begin >= cut.begin else re.match(NOTES, deed.text) and deed.begin < since)
               for deed in known.done("", since, when))


def objection(known, clusters, node, when):
    """The node was reset at that time.  clusters: the files that may be installed."""
    for cut in known.done("^fault cut all ", end=when)[-1:]:
        rest = known.rest_before(cut.begin)
        since, status = min(rest, cut.begin - SURVEY_S), known.rests.get(rest)
        if (status and when < cut.begin + min(map(_patience_s, clusters)) and
                all(one["status"] == "up" and one["name"] in cut.text
                    for one in status["nodes"]) and
                # Two members without an arbiter have no lease.
                not (len(status["nodes"]) == 2 and known.done("^fault none", since)) and
                _only_cut(known, cut, node, since, when) and _is_untouched(known, node, when) and
                _has_only_purgeable(known, status, node, since, when)):
            return (f"{node} was reset at {known.at(when)} for the cut at {known.at(cut.begin)}, "
                    "but it had nothing that a purge cannot end")
    return None
