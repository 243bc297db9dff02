# SPDX-License-Identifier: GPL-2.0-or-later
"""The judge's rules on made-up histories: each finds what it should, and nothing else."""
import random
import re
import types

import advice
import book
import commands
import dbjudge
import downs
import expect
import leaks
import ledger
import survivors
import verbs


def _overlaps(*lines):
    """lines: machine, token, tick and the rest of a line."""
    kept = ledger.Ledger(1)
    for line in lines:
        kept.take(line, 0)
    return len(kept.twice())


def _beside(one, other):
    return _overlaps(*(line.format(tick) for tick in range(5) for line in (one, other)))


def test_runs_twice():
    """the ledger finds overlaps, and only those"""
    assert _beside("1 a {} service web p1 -", "2 b {} work s1 p1 -")
    assert _beside("1 a {} service web p1 -", "1 b {} service web p1 -")
    assert _beside("1 a {} volume vg_a - -", "2 b {} volume vg_a - -")
    assert not _beside("1 a {} service web p1 -", "2 b {} service db p2 -")
    assert not _beside("1 a {} service web m1 -", "2 b {} service web m1 -")
    there_and_back = [f"{1 + tick // 5 % 2} a {tick} address x - -" for tick in range(15)]
    assert not _overlaps(*there_and_back)


class _Lab(dict):
    """Nodes whose logs the test writes."""
    ms = 0

    def __init__(self, *members):
        super().__init__()
        for name in members:
            logs = {log: [] for log in ("console", "journal")}
            self[name] = types.SimpleNamespace(name=name, logs=logs, **{
                log: types.SimpleNamespace(lines=lambda since=0, of=lines: of[since:])
                for log, lines in logs.items()})
        self.view(*members)
        self.downs = downs.Downs(self, 5)
        self.ms = 100000

    def now_ms(self):
        return self.ms

    def view(self, *members):
        for name in members:
            self[name].logs["journal"].append(
                (self.ms, f"what=view-installed epoch=1 members={','.join(members)}"))

    def accounts_for(self, name, reason=""):
        self.ms += 1000
        self[name].logs["console"].append((self.ms, downs.PANIC + reason))
        return not self.downs.unaccounted(self.values())


def test_node_down():
    """a fault accounts for its own node, and for the others only if it takes the quorum"""
    assert not _Lab("a", "b", "c").accounts_for("a")
    lab = _Lab("a", "b", "c")
    lab.downs.stage("cut", "a", "bc", lasts=True)
    assert lab.accounts_for("a") and not lab.accounts_for("b")
    lab = _Lab("a", "b")
    lab.downs.stage("cut", "a", "b", lasts=True)
    assert lab.accounts_for("b") and not lab.accounts_for("a")
    for fault, voluntary in ("power", False), ("node a fail-fast", True):
        lab = _Lab("a", "b")
        lab.downs.stage("none", downs.SERVER, lasts=True)
        lab.downs.stage(fault, "a", voluntary=voluntary)
        assert lab.accounts_for("a") and lab.accounts_for("b") != voluntary


def test_recoveries():
    """a reset for a package is left to needless.py, unless another fault accounts for it"""
    def recoveries(fault, reason=": requested by the cluster manager: package p1: halt failed"):
        lab = _Lab("a", "b", "c")
        lab.downs.stage(fault, "a", lasts=True, voluntary=True)
        assert lab.accounts_for("a", reason)
        return lab.downs.recoveries

    assert recoveries("node a recovery") == [(101, "a", "p1")]
    assert not recoveries("node a fail-fast") and not recoveries("node a disk")
    assert not recoveries("node a recovery", ": quorum lease ran out")


def test_switch():
    """with isolation a dark switch accounts for a reset only with another cause"""
    def dark(members, **more):
        lab = _Lab(*members)
        vars(lab.downs.stage("cut switch", members, lasts=True)).update(borne_until=160, **more)
        return lab

    lab = dark("abc", ties=True)
    assert not lab.accounts_for("a")
    lab.ms += 60000
    assert lab.accounts_for("b")
    lab = dark("abc")
    lab.downs.stage("power", "b")
    assert lab.accounts_for("a")
    assert not dark("ab").accounts_for("a")
    lab = dark("ab", ties=True)
    assert lab.accounts_for("a") and not lab.accounts_for("b")


def test_late_purge():
    """a cut accounts for a purge that fails long after it, but not once the node has rejoined"""
    for rejoins in False, True:
        lab = _Lab("a", "b", "c")
        lab.downs.stage("cut", "a", "bc")
        lab["a"].logs["journal"].append((lab.ms + 1000, "what=purge-begin why=evicted"))
        lab.ms += 3000
        if rejoins:
            lab.view("a", "b", "c")
        lab.ms += 28000
        assert lab.accounts_for("a") != rejoins


def test_power_off():
    """a device may switch off only a node that was lost, and only one of two"""
    def switches(lab, asker, name):
        lab.ms += 1000
        lab[name].logs["console"].append(
            (lab.ms, f"--- switched off by {asker}, which asked at {lab.ms / 1000}"))
        return not lab.downs.unaccounted(lab.values())

    assert not switches(_Lab("a", "b", "c"), "a", "b")
    lab = _Lab("a", "b", "c")
    lab.downs.stage("cut", "a", "bc", lasts=True)
    assert switches(lab, "b", "a") and not switches(lab, "b", "c")
    lab = _Lab("a", "b", "c")
    lab.downs.stage("drill a", [], lasts=True)
    assert switches(lab, "b", "a") and not switches(lab, "b", "c")
    for checked in False, True:
        lab = _Lab("a", "b")
        for name, other in ("ab", "ba") if checked else ():
            lab[name].logs["console"].append((1000, f"--- hears that {other} is on"))
        lab.downs.stage("none", downs.SERVER, lasts=True)
        lab.downs.stage("cut", "a", "b", lasts=True)
        assert switches(lab, "a", "b") and lab.accounts_for("a") != checked


def test_all_off():
    """devices may leave no node on only if one was slow, and the nodes could not know better"""
    def found(*notes, cut_until=200):
        lab = _Lab("a", "b")
        lab.downs.stage("cut", "a", "b").end = cut_until
        for name, when, *texts in notes:
            lab[name].logs["console"] += [(when * 1000, f"--- {text}") for text in texts]
        return survivors.all_off(lab.downs, lab.values())

    def off(name, when, asker, asked):
        return name, when, f"switched off by {asker}, which asked at {asked}", "power off"

    at_once = off("b", 110, "a", 109.9), off("a", 110.1, "b", 109.9)
    slowly = off("b", 115, "a", 110), off("a", 117, "b", 112)
    assert found(*at_once) and not found(at_once[0])
    assert not found(*at_once, ("a", 120, "power on"))
    assert not found(at_once[0], ("a", 120, "power off"))
    assert not found(at_once[0], ("a", 120, "switched off late", "power off"))
    assert found(*slowly, cut_until=105) and not found(*slowly)


def test_none_serves():
    """a healthy one of two members outlasts the other, and is not isolated either"""
    def found(log, text, members="ab", fault="power", partner_lost=True, returns=False):
        lab = _Lab(*members)
        lab.downs.stage(fault, "b")
        lab["b"].logs["console"] += [(lab.ms, survivors.OFF)] * partner_lost
        lab["a"].logs[log].append((lab.ms + 1000, text))
        lab.ms += 2000
        if returns:
            lab.view(*members)
        return survivors.none_serves(lab.downs, lab.values())

    for loss in ("console", downs.PANIC), ("journal", survivors.ISOLATED):
        assert found(*loss) and found(*loss, fault="cut switch")
        assert not found(*loss, members="abc") and not found(*loss, fault="node a stop cmcld")
        assert not found(*loss, partner_lost=False) and not found(*loss, returns=True)
    assert not found("console", survivors.OFF)
    for state in survivors.OFF, survivors.ON:
        lab = _Lab("a", "b", "c")
        lab["c"].logs["console"].append((1000, state))
        lab.view("a", "b")
        for name in "ab":
            lab[name].logs["console"].append((lab.ms + 1000, downs.PANIC))
        assert bool(survivors.none_serves(lab.downs, lab.values())) == (state == survivors.OFF)


def test_book():
    """a command that fails may have changed the configuration or not; one that succeeds has"""
    kept, files, command = book.Book(), {}, "cmapplyconf -f -P p1.pkg"
    for files["p1.pkg"], succeeds in ("vg a", True), ("vg b", False):
        changes = kept.changes(command, files)
        kept.begin(command, changes)
        if succeeds:
            kept.succeed(command, changes)
    assert [bool(kept.objection("p1", text)) for text in ("vg  a", "vg b", "vg c", None)] == [
        False, False, True, True]


def test_advice():
    """advice is found where it is a whole command"""
    assert advice.commands("cmrunpkg: p1: run cmmodpkg -e -n <node> <package>, or "
                           "cmvgchange -a n vg_a on node2; then cmmodpkg -m off p1.") == [
        ("cmvgchange -a n vg_a", "node2"), ("cmmodpkg -m off p1", None)]
    assert advice.commands("tocsin start: p1: run tocsin start --enable <package> <node>, or "
                           "tocsin stop --cluster on node2; see tocsin undo --list, then "
                           "cmmodpkg -d p1, then tocsin start --enable p1 node1.") == [
        ("tocsin stop --cluster", "node2"), ("cmmodpkg -d p1", None),
        ("tocsin start --enable p1 node1", None)]
    assert advice.advises_itself("cmmodpkg -e -n node1 p1", "run tocsin start --enable p1 node1")
    assert advice.advises_itself("cmruncl -f -n node1",
                                 "to start without the missing nodes: cmruncl -n node1")
    assert not advice.advises_itself("cmhaltpkg p1", "then cmhaltpkg p1 to try again")


def test_verbs():
    """the judge takes each verb of the operator for the command that it has replaced"""
    rng, used = random.Random(1), set()
    names = {"NODE": lambda: "node1", "PACKAGE": lambda: "p1", "OWN_ADDRESS": str, "GROUP": str}
    others = ("cmdeleteconf -f [-p p5 -p p6]",
              "cmapplyconf -f [--restart] -C cluster.ascii -P p1.pkg [--powered-off node2]",
              "cmmakepkg -n p1 --command 'app p1-a' | sed s/a/b/ | cmapplyconf -f -P -")
    for form in sum(commands.FORMS.values(), (*commands.ONLINE, *others)) * 50:
        command = commands.expand(form, rng, names)
        verb = verbs.translated(command)
        before, after = commands.meaning(command), commands.meaning(verb)
        assert sorted(re.findall(r"[^ ;]+", after)) == sorted(re.findall(r"[^ ;]+", before)), verb
        assert after == before or "cmmodpkg" not in before, verb
        assert book.Book().changes(after, {}) == book.Book().changes(before, {}), verb
        used |= {one for one in verbs.VERBS if one in verb}
    assert used == set(verbs.VERBS)


def test_refused():
    """a refusal has the expected reason, and is no crash"""
    step = expect.COMMAND.fullmatch("refused /in /srv/ use/ node1# ls /a/ b")
    assert step.groups() == ("refused", "in /srv/ use", "node1", "ls /a/ b", None)
    assert not expect.objection("refused", "^busy", 1, "p1:\nbusy\n")
    assert not expect.objection("refused", "^$", 1, "")
    assert expect.objection("refused", "^$", 2, "usage\n")
    assert all(expect.objection("refused", None, code, "") for code in (0, None, -1, 127, 139))
    assert expect.objection("refused", None, 1, "Segmentation fault\n")
    assert expect.objection("refused", None, 1, "/bin/sh: 1: cmnone: not found\n")
    assert all(map(expect.weakness, ("refused node1# a", "must qs# a && ! b -c 2>&1 | grep d")))
    assert not expect.weakness("must node1# a >out && ! grep 'b|c' out || d | grep e")


def _owed(*steps, strict=False):
    """node1 is the primary of three members.  A node's name stands for a commit there."""
    duty = dbjudge.Duty(["node1", "node2", "node3"], strict)
    duty.whole("node1")
    for step in steps:
        (duty.committed if step in duty.nodes else duty.notice)(step)
    return not duty.exception(duty.nodes)


def test_duty():
    """commits are owed while a healthy member has a current copy"""
    assert _owed("node1# db STOP all")
    assert _owed("fill node2", "power off node1")
    assert _owed("node1# db password", "power off node2", "fill node3")
    assert _owed("node1# cmhaltcl -f", "node1# db restore", "node1# cmruncl")
    assert _owed("power off node1", "node2", "fill node3")
    assert _owed("fill node2", strict=True)
    assert not _owed("fill node2", "fill node3", strict=True)
    assert not _owed("node1# cmhaltpkg db-primary db")
    assert not _owed("power off node1", "node2", "fill node2")
    assert not _owed("node2# db typo", "node3# db typo", "power off node1")


def test_leaks():
    """a planted password is found, also its beginning in a line that was cut"""
    assert not leaks.found("pev_colour (hidden)\nError of p1: (hidden; see tocsin logs -e p1)")
    assert leaks.found(f"one\nwith {leaks.VARIABLE} now\n") == [f"with {leaks.VARIABLE} now"]
    assert all(leaks.found(f"with {password[:-4]}") for password in leaks.PLANTED)


TESTS = (test_runs_twice, test_node_down, test_recoveries, test_switch, test_late_purge,
         test_power_off, test_all_off, test_none_serves, test_book, test_advice, test_refused,
         test_duty, test_leaks, test_verbs)
