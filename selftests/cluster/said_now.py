# SPDX-License-Identifier: GPL-2.0-or-later
"""Holds what a story says of the present, and its advice, against the processes and the status.

The rules yield as those of said_past.py.  A status of None means that no node is a member.
"""
import re

from commands import meaning
from past import DELAYS, SLACK_S
from said_past import UNKNOWN
from world import instances


def _members(status):
    return {node["name"] for node in status["nodes"] if node["status"] == "up"} if status else set()


def _takers(status):
    return _members(status) - {node["name"] for node in (status or {}).get("nodes", ())
                               if node.get("standby")}


def _package(status, name):
    return next((one for one in status["packages"] if one["name"] == name), {}) if status else {}


def _owners(package):
    return {part["node"] for part in instances(package) if part.get("state") == "running"}


def _allowed(package):
    return {node["name"] for node in package.get("nodes", ()) if node["switching"]}


def _runs_on(past, package, name, node):
    if past.visible(name) and not past.led_to(DELAYS, past.now, past.now):
        yield node in past.places(name, past.now - SLACK_S), f"{name} has no process on {node}"
    elif package.get("state") in ("running", "halted", "failed"):
        yield node in _owners(package), f"{name} does not run on {node}"


def _sentence(past, status, subject, text):
    if match := re.search(r"(?:All (\d+)|(\d+) of \d+) nodes are members", text):
        yield int(match[1] or match[2]) == len(_members(status)), f"{len(_members(status))} are"
    if "No member of the cluster answers" in text:
        yield not status, "the node that was asked is one"
    text = re.sub(r"^It\b", str(subject), text).replace("Clients get no", f"{subject} is down")
    for name, nodes in re.findall(r"([pm]\d) runs on (node\d(?:(?:,| and) node\d)*)", text):
        for node in re.findall(r"node\d", nodes):
            yield from _runs_on(past, _package(status, name), name, node)
    for name, node in re.findall(r"([pm]\d) is (?:still )?(?:down|halted)(?: on (node\d))?", text):
        owners = _owners(_package(status, name))
        yield not (node in owners if node else owners), f"{name} runs"
    name = next(iter(re.findall(r"\b[pm]\d\b", text)), subject)
    package = _package(status, name)
    if package and "still in progress" in text:
        yield package["state"] not in ("running", "halted"), f"{name} is {package['state']}"
    if package and "AUTO_RUN is off" in text:
        yield not package["auto_run"], "it is on"
    if package and (match := re.search(r" on ([^:]+): it cannot (run|start) there", text)):
        nodes = set(re.findall(r"node\d", match[1]))
        yield not nodes & _allowed(package), "it is enabled there"
        if "until its failure_timeout" in text and package.get("recovery") == "retry":
            yield not nodes & _members(status), "the cluster tries again there before that"


def _is_done(status, command):
    """None for a command that only shows something."""
    nodes = set(re.findall(r"\bnode\d\b", command))
    package = _package(status, command.split()[-1])
    if command.startswith("cmruncl"):
        return bool(status)
    if command.startswith("cmrunnode") and nodes:
        # After an interrupted cmhaltnode -d, cmrunnode attaches the packages of a member.
        detached = {part["node"] for each in (status or {}).get("packages", ())
                    for part in instances(each) if part["state"] == "detached"}
        return bool(nodes & _takers(status) - detached)
    if not package:
        return None
    if command.startswith("cmmodpkg -e"):
        return nodes <= _allowed(package) if nodes else (
            package["auto_run"] and all(p["state"] == "running" for p in instances(package)))
    if command.startswith(("cmrunpkg", "cmmovepkg -n")) and "--copy" not in command:
        return nodes <= _owners(package) if nodes else all(
            part["state"] == "running" for part in instances(package))
    return package["state"] == "halted" if command.startswith("cmhaltpkg") else None


def story(past, status, told):
    name = told["package"]
    for text in (*told.get("urgent", ()), told["headline"], *told["answer"], *told["now"]):
        for verdict, truth in _sentence(past, status, name, text):
            yield verdict, f'"{text}" But {truth}'
    for line in filter(None, (todo["command"] for todo in told["todo"])):
        # The first command of a line changes what the others find.
        command = meaning(re.split(" *(?:;|&&)", line)[0]).partition(";")[0]
        if (done := _is_done(status, command)) is not None:
            yield not done, f"it advises {command}, which is done already"
        if match := re.match(r"cm(?:move|run)pkg -n (node\d)", command):
            yield match[1] in _takers(status), f"it advises {command}, but that is no member"
    for todo in (todo for todo in told["todo"] if "refusal" in todo):
        yield not todo["refusal"].strip(), f"it advises {todo['command']}: {todo['refusal']}"
    package = _package(status, name)
    if package and "current" in told:
        current = told["current"] or {"state": "unknown"}
        yield (UNKNOWN if current["state"] == "unknown" else current["state"] == package["state"],
               f"{name} is {package['state']}, not {current['state']}")
        for node in current["nodes"] if current["state"] == "running" else ():
            yield from _runs_on(past, package, name, node)
