# SPDX-License-Identifier: GPL-2.0-or-later
"""Prints the table of suites, the skips and the failures at the end of a run."""
import os

from .running import Outcome

# The summary must fit the tail of a log.
EXPLAINED_FAILURES = 10
COLUMNS = 300


def summarize(outcomes: list[Outcome], seconds: float, before: dict[str, list[int]]) -> int:
    """Prints the summary; returns the exit status."""
    failures = [(f"{o.suite}: {name}", lines) for o in outcomes for name, lines in o.failures]
    skips = [f"{o.suite}: {name}" for o in outcomes for name in o.skips]
    passed = sum(o.passed for o in outcomes)
    width = max([16, *(len(o.suite) for o in outcomes)])
    print(f"#\n# {'suite':{width}} seconds  before     CPU  before  passed  failed skipped")
    for o in outcomes:
        then, cpu_then = before.get(o.suite, ("-", "-"))
        print(f"# {o.suite:{width}} {o.seconds:7.0f} {then:>7} {o.cpu_seconds:7.0f} {cpu_then:>7} "
              f"{o.passed:7} {len(o.failures):7} {len(o.skips):7}")
    used = os.times()
    print(f"# {'all':{width}} {seconds:7.0f} {used.children_user + used.children_system:15.0f}")
    for name in skips:
        print(f"# skipped: {name}")
    for number, (name, lines) in enumerate(failures):
        print(f"# FAILED: {name}")
        for line in lines if number < EXPLAINED_FAILURES else ():
            print(f"#     {line.removeprefix('# ')[:COLUMNS]}")
    print(f"{passed} passed, {len(failures)} failed, {len(skips)} skipped")
    return 1 if failures or not passed else 0
