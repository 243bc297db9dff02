# SPDX-License-Identifier: GPL-2.0-or-later
"""The finding "falsely green": the status was reassuring, and a package is down.

Both rules read a status of the cluster at rest, and the past (past.py).  Where they cannot be sure,
they do not object.
"""
import math
import re

import needless
import past

# It has had no process for so long, so no start is about to report one.
DOWN_S = 2 * past.SLACK_S
LOOKS = r"node\d# cm(viewcl|why)[^;&]*"
STOPS = (rf"cm(halt|move|restart)pkg|cmdrill|--copy|--bring-back|{past.NODE_HALTS}|"
         r"cmmodpkg .*-d|cmrunpkg .*sg/")
EDITS = "cm(apply|delete)conf"
# Its start needs nothing that a step could have broken unseen.
PLACEMENT = re.compile("node_name|service_(name|cmd|restart)|recovery_policy|priority|auto_run|"
                       "fail(ure_timeout|over_policy|back_policy)|(dependency|weight)_.*")


def _is_watched(known, name):
    """Whenever it serves, the ledger has a service of it, whose end the cluster notices."""
    versions = known.versions.get(name)
    return bool(versions) and name[0] == "p" and all(
        isinstance(version, dict) and any(command.startswith(f"/usr/bin/app service {name}-")
                                          for command in version.get("service_cmd", ()))
        for version in versions)


def _is_down(known, status, package):
    name = package["name"]
    return (_is_watched(known, name) and known.runs_of(name) and
            not known.runs_of(name, known.now - DOWN_S) and package["status"] != "unknown" and
            not any(problem["id"] == "package_changing" for problem in status["problems"]))


def _was_stopped(known, package):
    """May somebody have stopped its last run, or be in charge of its processes?"""
    last = max(known.runs_of(package["name"]), key=lambda run: run.last)
    return (not package["auto_run"] or package["state"] == "maintenance" and package["node"] or
            known.done(STOPS, last.first) or
            any(deed.begin >= last.first or deed.end >= last.last - past.SLACK_S
                for deed in known.done(EDITS)))


def unserved(known, status):
    """The summary is ok, although a package is down that nobody has stopped.  Or None."""
    if any(problem["severity"] != "notice" for problem in status["problems"]):
        return None
    return next((f"the summary is ok, but {package['name']} is down, and nobody has stopped it"
                 for package in status["packages"]
                 if _is_down(known, status, package) and not _was_stopped(known, package)), None)


def _starts_anywhere(known, packages, name):
    return _is_watched(known, name) and all(
        all(map(PLACEMENT.fullmatch, version)) and needless.TYPO not in str(version) and
        all(command.startswith("/usr/bin/app service ") for command in version["service_cmd"])
        for version in known.versions[name]) and all(
        _starts_anywhere(known, packages, tie["package"])
        for tie in packages[name].get("dependencies", ()) if tie["condition"] == "UP")


def _is_promised(status, package):
    """Release 0.6 has neither the field failover nor takeover, and promises by its silence."""
    def warns(problem):
        if problem["kind"] == "package" and problem["object"] != package["name"]:
            return False
        if "takeover" not in problem:
            return problem["severity"] != "notice"
        return problem["takeover"] not in ("unaffected", "weakened")

    return (package["state"] == "running" and len(package["nodes"]) > 1 and
            package.get("failover", "ready") == "ready" and
            not any(map(warns, status["problems"])))


def _single_loss(known, since):
    """The node that has lost its power, if nothing else has happened since then; or None."""
    deeds = [deed for deed in known.done("", since)
             if not re.fullmatch(rf"{LOOKS}|fault (none|power) .*|off .*", deed.text)]
    recent = known.done("^(down|fault (?!none))", since - past.ECHO_S, since)
    if recent or len(deeds) != 1 or not known.done("^fault power", since, math.inf):
        return None
    return deeds[0].text.removeprefix("down ") if deeds[0].text.startswith("down ") else None


def broken_promise(known, status, since, before):
    """before: the status at rest at the time since.  It promised a failover in vain.  Or None."""
    lost = _single_loss(known, since)
    packages = {package["name"]: package for package in before["packages"]}
    for package in status["packages"] if lost else ():
        name = package["name"]
        if (name in packages and _is_promised(before, packages[name]) and
                _starts_anywhere(known, packages, name) and _is_down(known, status, package)):
            return (f"at {known.at(since)} a failover of {name} was promised, but it stays down "
                    f"after the loss of {lost}: {package['why']}")
    return None
