# SPDX-License-Identifier: GPL-2.0-or-later
"""The rules of "falsely green" on made-up pasts."""
import book
import green
import ledger
import past

PLAIN = "service_name p1-a\nservice_cmd /usr/bin/app service p1-a\n"
LOSS = (100, "fault power node1"), (100, "down node1"), (100, "off node1")


def _past(*deeds, last=100, definition=PLAIN):
    """deeds: (time, text).  p1 has run on node1 from 10 s, and now it is 120 s."""
    runs = [ledger.Run("node1", "service", "p1-a", "p1", "", 0, first=10, last=last)]
    return past.Past(["node1", "node2"], runs,
                     [past.Deed("node1# cmapplyconf -f -P p1.pkg", 9, 11),
                      *(past.Deed(text, when, when) for when, text in deeds)],
                     [], {"p1": [book.content(definition)]}, 0, 120)


def _status(*problems, **fields):
    package = {"name": "p1", "status": "down", "state": "halted", "node": None, "auto_run": True,
               "nodes": [{}, {}], "why": "no room"}
    return {"packages": [package | fields],
            "problems": [{"id": "some", "severity": "warning", "kind": "package", "object": "p1"} |
                         problem for problem in problems]}


def test_unserved():
    """a summary ok is wrong while a package is down that nobody has stopped"""
    notice = {"severity": "notice"}
    assert "p1 is down" in green.unserved(_past(*LOSS), _status(notice, state="maintenance"))
    assert green.unserved(_past((5, "node1# cmhaltpkg p1"), *LOSS), _status())
    assert not green.unserved(_past(*LOSS), _status({}))
    assert not green.unserved(_past(*LOSS), _status(notice | {"id": "package_changing"}))
    assert not green.unserved(_past(*LOSS), _status(auto_run=False))
    assert not green.unserved(_past(*LOSS, last=119), _status())
    assert not green.unserved(_past(*LOSS, definition="external_script /opt/s1\n"), _status())
    for text in ("cmhaltpkg p1", "cmhaltcl -f", "cmhaltnode -f", "cmapplyconf -f --undo"):
        assert not green.unserved(_past((99, f"node1# {text}")), _status()), text


def _broken(known, *problems, **fields):
    before = _status(*problems, status="up", state="running", node="node1", **fields)
    return green.broken_promise(known, _status({}), 90, before)


def test_promise():
    """a promised failover must follow the loss of one node, if nothing else has happened"""
    assert "loss of node1: no room" in _broken(_past(*LOSS), failover="ready")
    assert _broken(_past(*LOSS, (105, "node2# cmviewcl | grep p1")))
    assert _broken(_past(*LOSS), {"takeover": "weakened"}, {"object": "p2", "takeover": "none"})
    assert not _broken(_past(*LOSS, last=120))
    assert not _broken(_past(*LOSS), failover="capacity")
    assert not _broken(_past(*LOSS), nodes=[{}])
    assert not _broken(_past(*LOSS), {})
    assert not _broken(_past(*LOSS), {"kind": "cluster", "object": "lab", "takeover": "tie"})
    assert not _broken(_past(*LOSS, definition=PLAIN + "external_script /opt/s1\n"))
    for other in ((102, "down node2"), (95, "node2# cmmodpkg -d p1"), (88, "fault key qs"),
                  (95, "node2# cmviewcl; work kill p1-a")):
        assert not _broken(_past(*LOSS, other)), other


TESTS = (test_unserved, test_promise)
