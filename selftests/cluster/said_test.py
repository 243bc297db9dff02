# SPDX-License-Identifier: GPL-2.0-or-later
"""The rules for statements on a made-up past: each accepts the truth and finds a falsehood."""
import types

import ledger
import past
import said_alerts
import said_commands
import said_now
import said_past

S = 10**6
PART = {"name": "p1", "from": "node1", "to": "node2", "down_us": 100 * S, "up_us": 120 * S,
        "outage_us": 20 * S, "error_us": 0}
INCIDENT = {"id": "a", "cause": "node_lost", "planned": False, "headline": "", "nodes": ["node1"],
            "begin_us": 100 * S, "end_us": 120 * S, "packages": [PART]}
STORY = {**PART, "kind": "failover", "package": "p1", "lost": "node1", "broken_us": 100 * S,
         "headline": "Package p1 runs on node2 now.", "answer": [], "now": [], "todo": []}
STATUS = {"nodes": [{"name": "node1", "status": "down"}, {"name": "node2", "status": "up"}],
          "packages": [{"name": "p1", "state": "running", "node": "node2", "auto_run": True,
                        "nodes": [{"name": "node1", "switching": False},
                                  {"name": "node2", "switching": True}]}]}
ALERT = {"time": "1970-01-01T00:02:15Z", "severity": "warning", "takeovers": [], "problems": [],
         "resolved": [], "incidents": [INCIDENT]}


def _past(*deeds):
    """p1 ends on node1 at 100 s, by these deeds, and begins on node2 at 120 s."""
    runs = [ledger.Run(node, "service", "p1-a", "p1", "", 0, first=first, last=last)
            for node, first, last in (("node1", 10, 100), ("node2", 120, 200))]
    return past.Past(["node1", "node2"], runs,
                     [past.Deed(text, 100, 100) for text in deeds or ["down node1"]], [50, 150],
                     {"p1": [{"service_name": ["p1-a"], "service_cmd": ["app"],
                              "service_restart": ["none"]}]}, 0, 200)


def _right(verdicts):
    return all(verdict for verdict, _ in verdicts)


def test_story():
    """a story must have the last accident, with its nodes and its length"""
    def right(*deeds, **changes):
        return _right(said_past.story(_past(*deeds), STORY | changes, None, [], False))

    assert right() and right(outage_us=None) and right(outage_us=9 * S, outage_error_us=10 * S)
    assert not any(right(**{key: value}) for key, value in (
        ("outage_us", 9 * S), ("outage_us", 40 * S), ("to", "node1"), ("from", "node2"),
        ("lost", "node2"), ("kind", "move"), ("headline", "Service p1-a failed.")))
    assert not right(package=None, lost=None, up_us=60 * S)
    assert not right(kind="none", headline="No failover is recorded, and no node was lost.")
    assert not right(package=None, headline="Node node1 was lost. No package ran on it.")
    assert right("node1# cmmovepkg p1", kind="move", lost=None)


def test_late_ledger():
    """the ledger may see a whole failover after its end, but the one before it is still too old"""
    known = _past("node1# work kill p1-a")
    known.runs = [ledger.Run(node, "service", "p1-a", "p1", "", 0, first=first, last=last)
                  for node, first, last in (("node2", 10, 99), ("node1", 99.4, 100),
                                            ("node2", 100.1, 200))]

    def right(to, up, **changes):
        told = STORY | {"lost": None, "from": None, "to": to, "broken_us": (up - 0.1) * S,
                        "up_us": up * S, "outage_us": None} | changes
        return _right(said_past.story(known, told, None, [], False))

    assert right("node2", 100.1) and right("node2", 99.8)
    assert not right("node1", 99.4) and not right("node1", 99.8) and not right("node2", 97)
    assert not right("node2", 99.8, kind="move")


def test_blame():
    """a story must not blame a healthy package, a healthy network, or a reset that has worked"""
    def right(*deeds, **changes):
        return _right(said_past.story(_past(*deeds), STORY | changes, None, [], False))

    def rows(*texts):
        return [{"text": text, "time_us": 101 * S} for text in texts]

    gone, guess = "node1 is no longer a member", ["node1 was cut off: check its network first."]
    assert right(timeline=rows("members are now node2", gone, "members are now node1,node2"))
    assert not right(timeline=rows("members are now node1,node2", gone))
    swapped = rows("members are now node1,node2", gone, "members are now node2")
    assert right(timeline=swapped)
    assert not right(timeline=swapped[:2] + [swapped[2] | {"time_us": 103 * S}])
    assert right(headline="p1 runs, after it was halted on node1 (moved with a package: p2).")
    assert not right(headline="p1 runs, because it failed on node1 (moved with a package: p2).")
    assert right("fault cut node1", guess=guess, seen=["node1 still wrote to its journal."])
    assert not right("down node1", "deliberate node1 p2", guess=guess)
    assert not right(seen=["node1 still wrote to its journal."])


def test_outlook():
    """a story must not deny a retry, nor advise a move that is refused"""
    def right(text="", **todo):
        package = STATUS["packages"][0] | {"recovery": "retry", "nodes": []}
        told = STORY | {"now": [text], "todo": [{"command": None} | todo]}
        return _right(said_now.story(_past(), STATUS | {"packages": [package]}, told))

    words = "Switching is disabled for p1 on {}: it cannot start there until {}."
    assert right(words.format("node1 and node2", "the cluster tries again"))
    assert right(words.format("node1", "its failure_timeout has passed"))
    assert not right(words.format("node1 and node2", "its failure_timeout has passed"))
    assert right(refusal="") and not right(refusal="failback would take it away again")


def test_history():
    """the list must have each accident, with a cause that was staged"""
    def right(known, incidents, down=20, gone=False):
        answer = {"incidents": incidents, "missing": [], "until_us": 200 * S,
                  "downtime": [{"package": "p1", "unplanned_us": down * S}]}
        return _right(said_past.history(known, answer, gone)) and all(
            _right(said_past.incident(known, one, incidents)) for one in incidents)

    assert right(_past(), [INCIDENT]) and right(_past(), [], gone=True)
    assert not right(_past(), [])
    assert not any(right(_past(), [INCIDENT], down) for down in (10, 40))
    assert not any(right(_past(), [INCIDENT | {"cause": cause}])
                   for cause in ("command", "service_failed"))
    blackout = _past("down node1", "down node2")
    assert right(blackout, [INCIDENT | {"cause": "cluster_down"}])
    assert not right(blackout, [INCIDENT])


def test_removed():
    """a package that an undo has removed is not down"""
    def right(command, output):
        known = _past(f"node1# {command}")
        known.deeds[0].output = output
        answer = {"incidents": [], "missing": [], "until_us": 200 * S, "downtime": []}
        return _right(said_past.history(known, answer, False))

    assert right("cmapplyconf -f --undo", "  removed package p1\n")
    assert not right("cmapplyconf -f --undo", "  removed package p10\n")
    assert not right("cmapplyconf -t --undo", "  removed package p1\n")


def test_now():
    """a story must not describe what is over, nor advise what is done"""
    def right(text="", command=None):
        told = STORY | {"now": [text], "todo": [{"command": command}]}
        return _right(said_now.story(_past(), STATUS, told))

    assert right("1 of 2 nodes are members.", "cmmodpkg -e -n node1 p1")
    assert not any(map(right, ("All 2 nodes are members.", "p1 runs on node1.", "It is down.",
                               "Clients get no answer.", "AUTO_RUN is off.")))
    assert not any(right(command=command) for command in (
        "cmmodpkg -e p1", "cmmodpkg -e -n node2 p1", "cmrunpkg p1", "cmrunnode node2", "cmruncl",
        "cmmovepkg -n node1 p1", "cmmovepkg -n node2 p1", "tocsin start p1",
        "tocsin start --enable p1 node2", "tocsin start node2", "tocsin start --cluster",
        "tocsin move p1 node1", "tocsin move p1 node2"))
    assert right(command="tocsin start --enable p1 node1")
    assert right(command="tocsin start --enable p1 node1 node2")


def test_alerts():
    """an accident has one alert, and a package that is down is not resolved"""
    def right(*alerts):
        return _right(said_alerts.owed(_past(), alerts)) and all(
            _right(said_alerts.alert(_past(), one, alerts, [])) for one in alerts)

    assert right(ALERT) and not right() and not right(ALERT, dict(ALERT))
    problem = {"kind": "package", "object": "p1", "severity": "critical"}
    raised = ALERT | {"time": "1970-01-01T00:01:45Z", "problems": [problem]}
    resolved = ALERT | {"severity": "ok", "incidents": [], "resolved": [problem]}
    assert right(raised, resolved)
    assert not right(raised, resolved | {"time": "1970-01-01T00:01:55Z"})


def test_commands():
    """a command must not claim what it has not done"""
    def right(text, code, output, deed="node1# cmviewcl"):
        done = types.SimpleNamespace(text=text, code=code, output=output)
        return _right(said_commands.command(lambda: _past(deed), done))
    assert right("cmdeleteconf -f -p p1", 0, "  removed package p1\n")
    assert not right("cmdeleteconf -f -p p1", 1, "  removed package p1\n")
    assert right("cmrunpkg -v p1", 0, said_commands.NOTE)
    assert not right("cmrunpkg -n node1 p1", 0, said_commands.NOTE)
    assert right("cmviewcl", 0, "systemctl restart tocsin-cmclconfd", deed="down node1")
    assert not right("cmviewcl", 0, "systemctl restart tocsin-cmclconfd")


def test_problems():
    """a package that is about to start is not down, and a stopped rolling run stays listed"""
    def status(run, problem, **needs):
        return {"packages": [{"name": "p1", "run": run, **needs}],
                "problems": [{"id": problem, "object": "p1"}]}
    assert said_commands.doubted(status(0, "package_down")) == ["p1"]
    assert not said_commands.doubted(status(0, "package_down", dependencies=[{}]))
    assert _right(said_commands.first_status(["p1"], status(0, "package_down")))
    assert not _right(said_commands.first_status(["p1"], status(1, "package_changing")))
    assert _right(said_commands.rolling("stopped at a failure", status(1, "rolling_stopped")))
    assert not _right(said_commands.rolling("stopped at a failure", status(1, "package_down")))


TESTS = (test_story, test_late_ledger, test_blame, test_outlook, test_history, test_removed,
         test_now, test_alerts, test_commands, test_problems)
