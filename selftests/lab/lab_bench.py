#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""The benchmark's arithmetic: medians, ratios, rounds without a takeover, targets."""
import os
import sys

TOP = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
sys.path.insert(0, os.path.join(TOP, "tools"))
from bench import database_figures  # noqa: E402
from bench.figures import Longest, Round, Silences, Survival, agents, both_sides  # noqa: E402
from bench.figures import has_failed, silence_table, table, targets  # noqa: E402
from lab.tap import Tap, equal  # noqa: E402


def played(name, fault, *answers_ms, **phases_ms):
    return [Round(name, fault, dict(phases_ms, answer=ms), outage_ms=ms + 10) for ms in answers_ms]


def last_row(rounds):
    return " ".join(table(rounds)[-1].split())


def verdicts(rounds):
    return [line.split(": ")[-1] for line in targets(rounds)]


def main():
    tap = Tap()
    ours = played("tocsin", "power", 1200, 9000, 1100, dead=1000)
    with tap.case("bench: a row has minimum, median, maximum and the phases that were seen"):
        equal(last_row(ours), "tocsin 3/3 1.10 1.20 9.00 1.0 - - 1.00 - 1.21 0")
    with tap.case("bench: the ratio is to Tocsin with the same fault"):
        split = played("tocsin", "split", 2000) + [Round("x", "split", {"answer": 7000}, 20, True)]
        equal(last_row(ours + split), "x 1/1 7.00 7.00 7.00 3.5 - - - - 0.02 1")
    with tap.case("bench: a round without a takeover is counted, and is no time"):
        none = [Round("x", "power", {})]
        equal(last_row(ours + none), "x 0/1 - - - - - - - - - 0")
        equal(last_row(none + played("x", "power", 3000)), "x 1/2 3.00 3.00 3.00 - - - - - 3.01 0")
    with tap.case("bench: each target is met at its limit, and missed beyond it"):
        equal(verdicts(ours), [])
        for name, fault, limit_ms, beyond_ms in (("pacemaker", "power", 30000, 29999),
                                                 ("pacemaker-tight", "power", 12000, 11999),
                                                 ("before", "killed", 2400, 2399),
                                                 ("pacemaker", "killed", 48000, 47999)):
            ours = played("tocsin", fault, 1200)
            equal(verdicts(ours + played(name, fault, limit_ms, dead=500)), ["met"])
            equal(verdicts(ours + played(name, fault, beyond_ms, dead=500)), ["not met"])
        before = played("before-server", "power", 1200)
        equal(verdicts(before + played("tocsin-server", "power", 1200)
                       + played("tocsin-lun", "power", 1201)), ["met", "not met"])
    with tap.case("bench: isolation may slow the takeover by 5 %, and the table has both sides"):
        ours = played("tocsin", "power", 1000)
        equal(verdicts(ours + played("tocsin-isolation", "power", 1050)), ["met"])
        equal(verdicts(ours + played("tocsin-isolation", "power", 1051)), ["not met"])
        lines = both_sides(ours, [Survival("tocsin", 0, "reset"), Survival("x", 120, "")])
        equal([" ".join(line.split()) for line in lines[1:3]],
              ["tocsin 1.00 none reset", "x - 120"])
    with tap.case("bench: the default is held against release 0.4, 650 ms against Pacemaker"):
        release, rival = played("tocsin-0.4", "power", 1000), played("pacemaker", "power", 20000)
        equal(verdicts(release + played("tocsin", "power", 1050)), ["met"])
        equal(verdicts(release + played("tocsin", "power", 1051)), ["not met"])
        equal(verdicts(rival + played("tocsin-670ms", "power", 800)), ["met"])
        equal(verdicts(rival + played("tocsin-670ms", "power", 801)), ["not met"])
    with tap.case("bench: the silences have both figures, and a bound is printed as a bound"):
        for theirs_s, verdict in (10, "met"), (10.1, "not met"):
            lines = [" ".join(line.split()) for line in silence_table(release, [
                Silences("tocsin-0.4", Longest(0.5, "reset"), Longest(0.5, "reset")),
                Silences("tocsin-isolation", Longest(0, "moved"), Longest(200)),
                Silences("pacemaker", Longest(6, "down"), Longest(theirs_s, "reset"))])]
            equal(lines[2:5], ["tocsin-0.4 1.00 0.5 0.5 reset",
                               "tocsin-isolation - none at least 200 moved",
                               f"pacemaker - 6 {theirs_s} down; reset"])
            equal(lines[5].split(": ")[-1], verdict)
    with tap.case("bench: beside its agent's time, a takeover may take the timeout and 1 s"):
        equal(agents(ours), [])
        for answer_ms, verdict in (5000, "met"), (5001, "not met"):
            rounds = [Round("tocsin-ipmi", "power", {"answer": answer_ms}, agent_ms=3000),
                      Round("x", "power", {"answer": 9000}, agent_ms=2000), Round("x", "power", {})]
            equal([" ".join(line.split()) for line in agents(ours + rounds)[1:3]],
                  [f"tocsin-ipmi 5.00 3.00 2.00 at most 2: {verdict}", "x 9.00 2.00 7.00"])
    with tap.case("bench: the database's table counts lost rows, and rounds without a commit"):
        rounds = [database_figures.Round(*row) for row in (
            ("tocsin", 2.0), ("a", 20.0, 3), ("b", 19.9), ("a",), ("c",), ("tocsin", 9.0),
            ("tocsin", 1.0))]
        lines = [" ".join(line.split()) for line in database_figures.report(rounds)]
        equal(lines[2:6], ["tocsin 3/3 1.00 2.00 9.00 1.0 0", "a 1/2 20.00 20.00 20.00 10.0 3",
                           "b 1/1 19.90 19.90 19.90 9.9 0", "c 0/1 - - - - 0"])
        equal([line.split(": ")[-1] for line in lines[7:]], ["met", "not met"])
    with tap.case("bench: the own share lacks lease and floor, and has a wait that ends late"):
        for seconds, own, verdict in (3.0, "0.90", "met"), (3.2, "1.10", "not met"):
            rounds = [database_figures.Round(*row) for row in (
                ("floor", 2.2, 0, {"dead": 1.2}), ("tocsin", seconds, 0, {"dead": 1.5}),
                ("tocsin",), ("tocsin-0.4", 4.0, 0, {"dead": 1.0, "started": 3.5}))]
            lines = [" ".join(line.split()) for line in database_figures.breakdown(rounds)]
            equal(lines[5], "tocsin-0.4 - - 1.00 - - 3.50 4.00 -")
            equal(lines[9:11], [f"tocsin 1.10 1.00 {own}", "tocsin-0.4 1.00 1.00 2.00"])
            equal(lines[-1].split(": ")[-1], verdict)
        equal(len(database_figures.breakdown(rounds[1:])), 5)
    with tap.case("bench: a run fails if Tocsin has no takeover, also with a fence agent"):
        equal(has_failed([*ours, Round("pacemaker", "power", {})]), False)
        for name in "tocsin", "tocsin-ipmi", "tocsin-ipmi-first":
            equal(has_failed([*ours, Round(name, "power", {})]), True)
            equal(has_failed([Round(name, "power", {"answer": 1}, twice=True)]), True)
    return tap.end()


if __name__ == "__main__":
    sys.exit(main())
