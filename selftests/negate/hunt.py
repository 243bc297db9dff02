# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs test programs that have the switch: once as they are, and then with a mutant."""
import collections
import contextlib
import dataclasses
import hashlib
import json
import os
import re
import signal
import subprocess

# A test loops for ever if it needs this many times its usual CPU time, and the margin.
LOOP_FACTOR = 10
LOOP_MARGIN_S = 0.5
UNMUTATED_LIMIT_S = 900
CRASHES = (signal.SIGSEGV, signal.SIGBUS, signal.SIGFPE, signal.SIGILL, signal.SIGABRT,
           signal.SIGTRAP)


class NoVerdict(Exception):
    """A test fails without a mutant, or was killed from outside."""


@dataclasses.dataclass(eq=False)
class Test:
    """One process: a cmocka test, or a few worlds of the simulator."""
    program: os.PathLike
    arguments: tuple = ()
    case: str = ""          # of cmocka
    family: object = None   # tests that are much alike take turns with those of other families
    seconds: float = 0.0    # of CPU time, without a mutant
    reached: frozenset = frozenset()

    def __str__(self):
        return " ".join([os.path.basename(self.program), *self.arguments, self.case]).strip()

    def run(self, limit_s, **settings):
        """Returns how it has failed or None, its output, and its CPU time."""
        env = {"NEGATE_CPU_MS": str(round(limit_s * 1000)), **settings,
               **({"NEGATE_TEST": self.case} if self.case else {})}
        with subprocess.Popen([self.program, *self.arguments], env=env, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
            output = process.stdout.read().decode(errors="replace")
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = code = os.waitstatus_to_exitcode(status)
        if code < 0 and -code not in (*CRASHES, signal.SIGPROF):
            raise NoVerdict(f"{self} was ended by signal {-code}")
        failure = "loops" if code == -signal.SIGPROF else "crashes" if code < 0 else "fails"
        return failure if code else None, output, usage.ru_utime + usage.ru_stime

    def measure(self):
        """Returns the CPU time and the numbers of the reached conditions, without a mutant."""
        failure, output, seconds = self.run(UNMUTATED_LIMIT_S, NEGATE_REPORT="1")
        if failure:
            raise NoVerdict(f"{self} {failure} without a mutant\n" +
                            "\n".join(line[:200] for line in output.splitlines()[-20:]))
        return seconds, " ".join(re.findall(r"^negate reached:(.*)", output, re.M))


def measure(tests, mapper=map):
    """Fills in seconds and reached. A file beside each program has them until it changes."""
    numbers = {}
    for program in dict.fromkeys(test.program for test in tests):
        own = [test for test in tests if test.program == program]
        digest = hashlib.sha256(program.read_bytes()).hexdigest()
        record = program.with_suffix(".json")
        known = json.loads(record.read_bytes()).get(digest, {}) if record.exists() else {}
        if missing := [test for test in own if str(test) not in known]:
            known.update(zip(map(str, missing), mapper(Test.measure, missing)))
            record.with_suffix(".new").write_text(json.dumps({digest: known}), encoding="utf-8")
            record.with_suffix(".new").replace(record)
        for test in own:
            test.seconds, reached = known[str(test)]
            # The tests share the objects of the numbers, of which there are millions otherwise.
            test.reached = frozenset(numbers.setdefault(word, int(word))
                                     for word in reached.split())
    return tests


def unit_tests(program, mapper=map):
    """Measured; each cmocka test by itself, unless one depends on those before it."""
    output = Test(program, case="list").run(UNMUTATED_LIMIT_S)[1]
    cases = dict.fromkeys(re.findall(r"^negate test: (.*)", output, re.M))
    if cases:
        with contextlib.suppress(NoVerdict):
            return measure([Test(program, case=case, family=program) for case in cases], mapper)
    return measure([Test(program, family=program)])


def cheapest_first(tests):
    """Each family gets the same share of the time."""
    spent, turn = collections.Counter(), {}
    for test in sorted(tests, key=lambda test: test.seconds):
        spent[test.family] += test.seconds
        turn[test] = spent[test.family]
    return sorted(tests, key=turn.get)


class Hunter:
    def __init__(self, tests, seconds=float("inf")):
        """A mutant gets no further test once those that it has passed usually take so long."""
        self.tests = cheapest_first(tests)
        self.seconds = seconds
        self.catchers = collections.defaultdict(collections.Counter)

    def reaching(self, number):
        return [test for test in self.tests if number in test.reached]

    def hunt(self, condition, number):
        """Returns whether the mutant is caught, and how that is known."""
        tests = self.reaching(number)
        # What has caught a neighbour is likely to catch this one.
        near = self.catchers[condition.path]
        tests.sort(key=lambda test: -near[test] / (test.seconds + 0.001))
        spent = 0.0
        for passed, test in enumerate(tests):
            if spent >= self.seconds:
                return False, f"passes {passed} of the {len(tests)} tests that reach it"
            failure, _, _ = test.run(test.seconds * LOOP_FACTOR + LOOP_MARGIN_S,
                                     NEGATE_CHOSEN=str(number))
            if failure:
                near[test] += 1
                return True, f"{test} {failure}"
            spent += test.seconds
        return False, f"passes all {len(tests)} tests that reach it" if tests else "is not reached"
