#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""What the demo concludes: which outage was the failover, what the time line says."""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

HERE = os.path.dirname(os.path.abspath(__file__))
TOP = os.path.dirname(os.path.dirname(HERE))
sys.path.insert(0, os.path.join(TOP, "tools"))
from demo import demo, fencelog, host, outage, scenes, switch  # noqa: E402
from demo.outage import Answer, Gap  # noqa: E402
from lab.tap import Tap, equal, true  # noqa: E402

CHECK = os.path.join(TOP, "tools", "demo", "check-scene")


def record(*spans, step=100):
    """Answers from spans (until_ms, "node1:1" or None), one each step ms from 0."""
    found, at = [], 0
    for until, who in spans:
        node, _, run = (who or "").partition(":")
        body = f"package web run {run} on {node} beat 7" if who else None
        while at < until:
            found.append(Answer(float(at), body, at + 10.0))
            at += step
    return found


def failover(deed_ms, heir, *spans):
    return outage.failover(record(*spans), deed_ms, heir)


def check_gaps(tap):
    with tap.case("demo: the failover is the gap that ends with the heir's first answer"):
        equal(failover(1000, "node2", (1000, "node1:1"), (5300, None), (9000, "node2:2")),
              Gap(900, 5300, "node1", "node2"))
    with tap.case("demo: a longer gap later, when it has long answered, is not the failover"):
        spans = ((1000, "node1:1"), (5300, None), (9000, "node2:2"), (16000, None),
                 (18000, "node2:2"))
        gap = failover(1000, "node2", *spans)
        equal(gap, Gap(900, 5300, "node1", "node2"))
        earlier, later = outage.others(record(*spans), 1000, gap)
        equal(earlier, [])
        equal(later, [Gap(8900, 16000, "node2", "node2")])
        equal(outage.words(later, 1000), "7100 ms at +8 s")
    with tap.case("demo: an answer that the dying node still gave ends no failover"):
        spans = ((1000, "node1:1"), (1300, None), (1400, "node1:1"), (6000, None),
                 (9000, "node2:2"))
        gap = failover(1000, "node2", *spans)
        equal(gap, Gap(1300, 6000, "node1", "node2"))
        equal(outage.others(record(*spans), 1250, gap)[0], [])
        equal(outage.others(record(*spans), 900, gap)[0], [Gap(900, 1300, "node1", "node1")])
    with tap.case("demo: one answer of the heir, then none for long: that counts"):
        equal(failover(1000, "node2", (1000, "node1:1"), (5300, None), (5400, "node2:2"),
                       (14000, None), (15000, "node2:2")),
              Gap(5300, 14000, "node2", "node2"))
    with tap.case("demo: as long as the heir has not settled there is no result"):
        equal(failover(1000, "node2", (1000, "node1:1"), (5300, None), (5500, "node2:2"),
                       (9000, None)), None)
        equal(failover(1000, "node2", (1000, "node1:1"), (5300, None)), None)


def check_edges(tap):
    with tap.case("demo: a takeover between two requests is an outage, too"):
        equal(failover(950, "node2", (1000, "node1:1"), (3000, "node2:2")),
              Gap(900, 1000, "node1", "node2"))
    with tap.case("demo: no answer before the deed: out since the deed, not never"):
        equal(failover(1000, "node2", (5300, None), (9000, "node2:2")).length_ms, 4300)
    with tap.case("demo: without a takeover and without a failed request there is none"):
        equal(failover(1000, "node1", (9000, "node1:1")), None)
    with tap.case("demo: without a takeover the gap that the deed began"):
        equal(failover(1000, "node1", (1000, "node1:1"), (2000, None), (9000, "node1:1")),
              Gap(900, 2000, "node1", "node1"))
    with tap.case("demo: a gap that is not over is told"):
        open_gap = outage.gaps(record((1000, "node2:2"), (3000, None)))
        equal(open_gap, [Gap(900, 2900, "node2", None)])
        equal(outage.words(open_gap, 0), "2000 ms at +1 s, not over yet")
    with tap.case("demo: an older run that answers after a newer one is a fault"):
        equal(outage.two_at_a_time(record((1000, "node1:1"), (2000, None),
                                          (3000, "node2:2"))), None)
        true("node1 still answered as run 1 after node2" in outage.two_at_a_time(
            record((1000, "node1:1"), (2000, "node2:2"), (2100, "node1:1"))), "no fault")
        # Asked before the newer run answered: it may have been answered before, too.
        slow = [Answer(0.0, "run 2 on node2", 300.0), Answer(100.0, "run 1 on node1", 200.0)]
        equal(outage.two_at_a_time(slow), None)


def run_of(node, end):
    return fencelog.Run(b"", 1, 5, 0, 0, 0, 0, 0, 0, 1, end, node, "web")


def check_rest(tap):
    with tap.case("demo: the last run runs, a former one without end was cut off"):
        lines = list(fencelog.show(fencelog.Log([run_of("node1", 0), run_of("node2", 1),
                                                 run_of("node3", 0)], [])))
        equal([line.split("  ")[-1] for line in lines[2:]], ["cut off", "stopped", "(runs)"])
    with tap.case("demo: the table shows an overlap by beats, whatever the wall clocks say"):
        def table(ahead_ns, found):
            first = fencelog.Run(b"", 1, 50, 0, 0, 0, ahead_ns, 5 * 10**9, ahead_ns + 5 * 10**9,
                                 1, 0, "node1", "web")
            heir = fencelog.Run(b"", 2, 9, 1, found, 0, 6 * 10**9, 10**9, 7 * 10**9,
                                2, 0, "node2", "web")
            return list(fencelog.show(fencelog.Log([first, heir], [])))
        equal(table(2 * 10**9, 50), table(0, 50))
        equal(table(0, 50)[2].split()[2:6], ["5.000", "s", "50", "50"])
        equal(table(0, 47)[2].split()[4:6], ["50", "47"])
    with tap.case("demo: whose processors were busy"):
        true("other work" in host.judge(1.5, 0.6, 2), "others")
        true("no processor to spare" in host.judge(1.8, 0.1, 2), "ours")
        true("time to spare" in host.judge(0.5, 0.1, 2), "idle")
    with tap.case("demo: check-scene knows the scenes that there are, and no others"):
        keys = "".join(s.key for s in (*scenes.SCENES, switch.SCENE))
        equal(demo.ALL, keys)
        wrong = [c for c in "abcdfghijklmnopqrstuvwxyz" if c not in keys]
        for name, status in [(k, 0) for k in ("", keys, "all", "two-node", "e", *keys)] + \
                            [(k, 2) for k in ("nonsense", "two", "a b", "A", "ae", *wrong)]:
            done = subprocess.run([CHECK, name], capture_output=True, text=True, check=False)
            if os.geteuid() == 0 or status:
                equal((name, done.returncode), (name, status))
            equal(len(done.stderr.splitlines()), 1 if done.returncode else 0)


def install_packages(status):
    """Runs install-packages with a talkative tools/setup.  Returns (status, output, log)."""
    with tempfile.TemporaryDirectory() as tmp:
        os.makedirs(f"{tmp}/tools/demo")
        program = shutil.copy(f"{TOP}/tools/demo/install-packages", f"{tmp}/tools/demo")
        setup = pathlib.Path(tmp, "tools/setup")
        setup.write_text(f'#!/bin/sh\n[ "$1" != --check ] || exit 1\nseq 500\nexit {status}\n')
        setup.chmod(0o755)
        return (*subprocess.getstatusoutput(f"{program} lab"),
                pathlib.Path(tmp, "build/demo-setup.log").read_text())


def check_output(tap):
    with tap.case("demo: the set-up's output goes to a log, which a failure names"):
        status, output, log = install_packages(0)
        equal((status, len(output.splitlines()), len(log.splitlines())), (0, 1, 500))
        status, output, _ = install_packages(100)
        true(status == 1 and "\n500\n" in output and "build/demo-setup.log" in output, output)
    with tap.case("demo: the excerpt of cmwhy has whole paragraphs, and no closing hint"):
        equal(demo.excerpt("a\n\nb\n  c\n\nWith -v, tocsin why shows all.\n"), "a\nb\n  c\n...")
        equal(demo.excerpt("a\n\n" + "b\n" * 50 + "\nc\n"), "a\n...")
        equal(demo.excerpt("a\n" * 50), "a\n" * demo.EXCERPT_LINES + "...")


def main():
    tap = Tap()
    for check in (check_gaps, check_edges, check_rest, check_output):
        check(tap)
    return tap.end()


if __name__ == "__main__":
    sys.exit(main())
