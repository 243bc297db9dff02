# SPDX-License-Identifier: GPL-2.0-or-later
"""The rules of "needless" on made-up pasts: each finds its harm, and spares what is allowed."""
import math

import book
import ledger
import needless
import outranked
import past

FAILING = "external_script /opt/s1\nservice_name p1-a\nservice_cmd /usr/bin/app service p1-a\n"
HEALTHY = "service_name p2-a\nservice_cmd /usr/bin/app service p2-a\n"
BREAK = 100, "node1# work break stop s1 1"
KILL = 101, "node1# work kill p1-a"
RAN = ("node1", "s1", 10, 101), ("node1", "p1-a", 10, 101)


def _past(*deeds, runs=RAN, p1=(FAILING,), p2=HEALTHY):
    """deeds: (time, text).  runs: (node, name, first, last).  The cluster was at rest at 90 s."""
    processes = [ledger.Run(node, "service" if name[0] == "p" else "work", name, f"p{name[1]}", "",
                            0, first=first, last=last) for node, name, first, last in runs]
    return past.Past(["node1", "node2"], processes,
                     [past.Deed(text, when, when) for when, text in deeds], [90],
                     {"p1": [book.content(text) for text in p1], "p2": [book.content(p2)]}, 0, 300)


def _reset(*deeds, when=110, alone=math.inf, earlier=(), **more):
    """The objection to a reset of node1 for p1."""
    return needless.reset_objection(_past(*deeds, (when, "down node1"), **more),
                                    needless.Reset("node1", "p1", when, alone), earlier) or ""


def test_obstacle():
    """a reset is needless without an obstacle, after a brief one, and long after one has ended"""
    assert not _reset(BREAK, KILL) and not _reset(BREAK, KILL, when=250)
    assert "no step had broken" in _reset(KILL)
    assert "no step had broken" in _reset((100, "node2# work break stop s1 1"), KILL)
    assert "no step had broken" in _reset((50, BREAK[1]), (60, "down node1"), KILL)
    assert not _reset((100, "node2# cmdo work break stop s1 1"), KILL)
    brief, longer = ((100, f"node1# work break stop s1 {seconds}s") for seconds in (4, 8))
    assert "no more than 4 s" in _reset(brief, KILL, when=102)
    assert not _reset(brief, BREAK, KILL)
    assert not _reset(longer, KILL, when=125) and "ended" in _reset(longer, KILL, when=130)
    mend = 105, "all# work mend; volume mend"
    assert not _reset(BREAK, KILL, mend, when=120)
    assert "ended" in _reset(BREAK, KILL, mend, when=130)
    assert not _reset(BREAK, KILL, (105, "node2# work mend"), when=130)
    volume = 100, "node1# volume open vg_a"
    assert not _reset(volume, KILL, (105, "node1# work mend"), when=130)
    assert "ended" in _reset(volume, KILL, mend, when=130)


def test_command():
    """a reset is needless if only a command can have asked for the halt"""
    def after(command, *deeds, **more):
        return _reset(BREAK, (102, f"node2# {command}"), *deeds, **more)

    for command in ("cmhaltpkg p1", "timeout -s KILL 0.1 cmmovepkg -n node2 p1", "cmhaltcl -f",
                    "cmhaltnode -f node1", "cmapplyconf -f --now -P p1.pkg", "cmdrill -f p1",
                    "cmdo --rolling --settle 1 true"):
        assert "only a command" in after(command), command
        assert not after(command, KILL), command
    for command in ("cmdrill -f --reset p1", "cmhaltpkg -t p1", "cmhaltpkg p2",
                    "cmdo --rolling rm /opt/appctl"):
        assert not after(command), command
    assert "only a command" in after("cmhaltpkg p1", (50, KILL[1]))
    assert not after("cmhaltpkg p1", (105, "node1# systemctl reboot"))
    assert not after("cmmovepkg p1", (50, "node1# work break started s1 1"))
    assert not after("cmmovepkg p1", p1=[FAILING + "failback_policy automatic"])


def test_never_ran():
    """a reset is needless for a definition that has never run"""
    typo = FAILING + "pev_home /srv/typo"
    assert "has never run" in _reset(p1=[typo], runs=())
    assert "has never run" in _reset(BREAK, runs=RAN[:1])
    assert "has the typo" in _reset(KILL, p1=[FAILING, typo])
    assert not _reset(BREAK, KILL, p1=[FAILING, typo])
    assert not _reset(BREAK, p1=["service_name web\nservice_unit nginx.service"], runs=())


def test_second_reset():
    """a second reset is needless until the package has run again"""
    def second(*deeds, package="p1", runs=()):
        return _reset(BREAK, (102, "down node2"), *deeds, when=120, runs=RAN + runs,
                      earlier=[needless.Reset("node2", package, 102)])

    again = ("node1", "s1", 108, 109), ("node1", "p1-a", 108, 109)
    assert "has not run since" in second() and "has not run since" in second(runs=again[:1])
    assert not second(runs=again) and not second(package="p2")
    assert not second((110, "node1# cmmodpkg -e p1"))


def test_last_member():
    """a reset of the last member is needless, unless the others left during the sync"""
    shutdown = 106, "node1# systemctl poweroff"
    assert "last member" in _reset(BREAK, shutdown, alone=105)
    assert "last member" in _reset(BREAK, KILL, alone=50)
    assert not _reset(BREAK, shutdown) and not _reset(BREAK, KILL, alone=105)


def _moves(*times):
    """The runs of p2, which changes its node at these times."""
    return tuple((f"node{1 + n % 2}", "p2-a", first + 0.2, last)
                 for n, (first, last) in enumerate(zip((10, *times), (*times, 300))))


def test_interrupted_again():
    """a healthy package is interrupted needlessly by the second retry without a change"""
    def objection(*deeds, times=(101, 111, 112, 131), runs=(), fault="start s1 1", **more):
        return needless.interruption_objection(_past(
            (100, f"node1# cmdo work break {fault}"), KILL, *deeds,
            runs=RAN + _moves(*times) + runs, **more))

    assert "at 111.0 s and again at 131.0 s" in objection()
    assert objection(fault="stop s1 1") and objection((120, "node1# cmviewcl -v | grep p1"))
    assert not objection(times=(101, 102, 111, 112, 113))
    for change in ("node1# cmmodpkg -e -n node2 p1", "view node1", "node1# work kill p2-a"):
        assert not objection((120, change)), change
    assert not objection(runs=(("node2", "s1", 115, 130), ("node2", "p1-a", 115, 130)))
    assert not objection(fault="start s3 1")
    assert not objection(p2=HEALTHY + "dependency_condition p1 = UP")
    assert not objection(p2=HEALTHY + "service_name a2\nocf_agent ocf:lab:work")


def test_pauses():
    """a package of higher priority may interrupt a healthy one again after each longer pause"""
    def objection(*times, more=""):
        return needless.interruption_objection(_past(
            (100, "node1# cmdo work break start s1 1"), KILL, runs=RAN + _moves(*times),
            p1=(f"{FAILING}priority 10\n{more}",), p2=HEALTHY + "dependency_condition p1 = DOWN"))

    assert not objection(101, 111, 131, 171, 251)
    assert "at 111.0 s and again at 121.0 s" in objection(101, 111, 121)
    assert "at 131.0 s and again at 151.0 s" in objection(101, 111, 131, 151)
    assert not objection(101, 111, 121, more="failure_timeout 10")


def test_room():
    """a package makes room needlessly while its rival cannot be stopped"""
    def objection(*deeds, times=(102,), node="node2"):
        return needless.interruption_objection(_past(
            (100, f"{node}# work break stop s1 1 && work kill p1-a"), *deeds,
            runs=RAN + _moves(*times), p1=(FAILING + "priority 10",)))

    assert "p2 was halted at 102.0 s for p1" in objection()
    assert not objection(node="node1")
    assert not objection((112, "down node2"), times=(115,))
    assert not objection((101, "node2# work mend"))


def test_outranked():
    """a package must not stay down for a lower one that it excludes, or that fills the node"""
    def objection(sound=True, limit=2, other=20, **own):
        common = {"type": "failover", "auto_run": True, "why": "", "recovery_policy": "automatic",
                  "weights": [{"name": "load", "value": 1}],
                  "nodes": [{"name": "node1", "switching": False}], "recovery": "retry"}
        return outranked.objection({
            "nodes": [{"name": "node1", "status": "up",
                       "capacities": [{"name": "load", "limit": limit, "used": 1}]}],
            "packages": [
                {**common, "name": "p1", "state": "failed", "node": None, "priority": 10, **own},
                {**common, "name": "p2", "state": "running", "node": "node1", "priority": other}]},
            lambda node, package: sound)

    apart = [{"package": "p2", "condition": "DOWN", "location": "same_node"}]
    assert objection(dependencies=apart) and objection(limit=1) and not objection()
    assert not objection(limit=1, other=5) and not objection(dependencies=apart, other=5)
    assert not objection(limit=1, sound=False) and not objection(limit=1, auto_run=False)
    assert not objection(limit=1, recovery=None)


def test_neighbour():
    """a neighbour is moved needlessly for an obstacle of 4 s"""
    def objection(how, *deeds, times=(102,), victim="p1-a"):
        return needless.interruption_objection(_past(
            (100, f"node1# work break stop s1 {how} && work kill {victim}"), *deeds,
            runs=RAN * (victim == "p1-a") + _moves(*times)))

    assert "p2 was halted on node1 at 102.0 s" in objection("4s")
    assert not objection("4s", times=()) and not objection("4s", victim="p2-a")
    assert not objection("8s") and not objection("1")
    assert not objection("4s", (101, "node2# cmmovepkg p2"))


TESTS = (test_obstacle, test_command, test_never_ran, test_second_reset, test_last_member,
         test_interrupted_again, test_pauses, test_room, test_outranked, test_neighbour)
