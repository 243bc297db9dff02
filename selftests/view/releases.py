# SPDX-License-Identifier: GPL-2.0-or-later
"""What cmviewcl of the last release printed, for all combinations of its options, is still printed.

frozen/RELEASE has the outputs. They are never recorded again; a new release replaces the file:

    python3 selftests/view/releases.py PROGRAM >selftests/view/frozen/RELEASE
"""
import itertools
import json
import pathlib
import sys

from mock import HERE, Mock, named, recorded

OPTIONS = (("", "-f line"), ("", "-v"), ("", "-p web"), ("", "-n n2"),
           ("", "-l cluster", "-l node", "-l package"))


def cluster():
    """The recorded cluster, with all states known, and two addresses on one interface."""
    status = recorded()
    for node in status["nodes"]:
        node["interfaces"][0]["status"] = "up"
    links = named(status, "nodes", "n2")["interfaces"]
    links.insert(1, dict(links[0], address="10.3.0.2", subnet="10.3.0.0"))
    return status


def frozen(release):
    """(options, lines) of each call."""
    text = pathlib.Path(HERE, "frozen", release).read_text(encoding="utf-8")
    calls = [part.splitlines() for part in text.split("$ cmviewcl")[1:]]
    assert calls, release
    return [(call[0].split(), call[1:]) for call in calls]


def last_release():
    """every line of release 0.6 is still printed, in the same order"""
    with Mock(cluster()) as node:
        for options, lines in frozen("451d5f95"):
            now = iter(node.run(*options).splitlines())
            for line in lines:
                assert line in now, (options, line)


def whole_status():
    """-f json is the whole status, whatever the other options"""
    with Mock(cluster()) as node:
        for options in ((), ("-v",), ("-p", "web"), ("-n", "n2"), ("-l", "node")):
            wanted = dict(cluster(), problems=[])
            for member in wanted["nodes"] if "-v" in options else ():
                member.update(silence_cost="reset", silence_why="ISOLATION_TIMEOUT is 0")
            assert json.loads(node.run("-f", "json", *options)) == wanted, options


TESTS = [last_release, whole_status]


def record(program):
    with Mock(cluster()) as node:
        node.program = program
        for choice in itertools.product(*OPTIONS):
            options = " ".join(choice).split()
            print("$ cmviewcl", *options)
            print(node.run(*options), end="")


if __name__ == "__main__":
    record(sys.argv[1])
