# SPDX-License-Identifier: GPL-2.0-or-later
"""The rule of "halted twice" on made-up pasts."""
import book
import ledger
import past
import twice

PLAIN = "service_name p1-a\nservice_cmd /usr/bin/app service p1-a\n"
MOVE = 100, "node1# cmmovepkg -n node2 p1 p2"


def _objection(*deeds, halts=(101, 103), definition=PLAIN, output=""):
    """deeds: (time, text).  The cluster was at rest at 90 s."""
    runs = [ledger.Run("node1", "service", "p1-a", "p1", "", 0, first=first + 0.5, last=last)
            for first, last in zip((10, *halts), (*halts, 300))]
    return twice.objection(past.Past(
        ["node1", "node2"], runs, [past.Deed(text, when, when, output) for when, text in deeds],
        [90], {"p1": [book.content(definition)]}, 0, 300)) or ""


def test_one_halt():
    """one command or fault may halt a package once, and a rolling run twice for each node"""
    for text in (MOVE[1], "node1# cmrunnode --bring-back node1", "node1# cmhaltnode --standby",
                 "down node2", "node1# work kill p2-a"):
        assert "p1 2 times" in _objection((100, text)), text
        assert not _objection((100, text), halts=(101,)), text
    rolling = 100, "node1# cmdo --rolling --settle 1 true"
    assert not _objection(rolling) and "3 times" in _objection(rolling, halts=(101, 103, 105))


def test_other_causes():
    """a second halt is allowed if anything else may have caused it"""
    assert not _objection(MOVE, (102, "down node2"))
    assert not _objection((95, "node2# cmrestartpkg p2"), MOVE)
    assert _objection((80, "node2# cmrestartpkg p2"), MOVE)
    assert not _objection((80, "node2# work break start s1 1"), MOVE)
    assert not _objection((100, "node1# cmmovepkg p1 && cmmovepkg p1"))
    assert not _objection(MOVE, output="p1: the move to node2 failed")
    assert not _objection(MOVE, definition=PLAIN + "external_script /opt/s1\n")
    assert not _objection(MOVE, definition=PLAIN + "failback_policy automatic\n")


TESTS = (test_one_halt, test_other_causes)
