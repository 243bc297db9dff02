# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs one suite within its time limit, and counts the results that it prints."""
import collections
import dataclasses
import os
import re
import select
import signal
import subprocess
import sys
import threading
import time
from typing import Any, Callable, Iterable, TextIO

from .parts import TOP, Part

# Seconds between SIGTERM and SIGKILL.
GRACE_S = 10
RESULT = re.compile(r"^(not ok|ok)\b\s*(\d+)?\s*-?\s*(.*)$")
PLAN = re.compile(r"^1\.\.(\d+)(\s*#\s*SKIP\s*(.*))?$", re.I)
SKIP = re.compile(r"#\s*SKIP\b\s*(.*)$", re.I)
# A long diagnostic keeps this many lines at each end.
EDGE_LINES = 8


@dataclasses.dataclass
class Outcome:
    """Of one run of a suite."""
    suite: str
    seconds: float = 0
    cpu_seconds: float = 0
    passed: int = 0
    expired: bool = False
    skips: list = dataclasses.field(default_factory=list)
    failures: list = dataclasses.field(default_factory=list)    # (name, diagnostic lines)


def excerpt(lines: list[str]) -> list[str]:
    if len(lines) <= 2 * EDGE_LINES + 1:
        return lines
    return lines[:EDGE_LINES] + ["..."] + lines[-EDGE_LINES:]


def read_tap(outcome: Outcome, lines: Iterable[str], out: TextIO) -> tuple[str, list[str]]:
    """Echoes and counts the results; returns what is wrong with the plan, and the last lines."""
    planned, seen = None, 0
    # Some suites explain a failure before its result and some after it, so both count.
    between: list[str] = []
    explained: list[str] = []
    for line in lines:
        line = line.rstrip("\n")
        print(line, file=out, flush=True)
        plan, result = PLAN.match(line), RESULT.match(line)
        if not plan and not result:
            between.append(line)
            continue
        explained += excerpt(between)
        explained = []
        if plan:
            planned = (planned or 0) + int(plan.group(1))
            if plan.group(2) and int(plan.group(1)) == 0:
                outcome.skips.append(plan.group(3))
            continue
        assert result
        seen += 1
        if result.group(1) == "not ok":
            explained = list(excerpt(between))
            outcome.failures.append((result.group(3), explained))
        elif SKIP.search(result.group(3)):
            outcome.skips.append(result.group(3))
        else:
            outcome.passed += 1
        between = []
    explained += excerpt(between)
    if planned is None:
        return "printed no plan line", between
    return f"planned {planned} results, saw {seen}" if seen != planned else "", between


def echo_errors(stream: Iterable[str], last: collections.deque[str], out: TextIO) -> None:
    for line in stream:
        print(line, end="", file=out, flush=True)
        last.append(line.rstrip("\n"))


def spawn(command: list[str], **more: Any) -> subprocess.Popen:
    more = more or {"process_group": 0}
    return subprocess.Popen(command, cwd=TOP, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                            stderr=subprocess.PIPE, text=True, errors="replace", **more)


def ends_within(proc: subprocess.Popen, seconds: float) -> bool:
    """Leaves the exit status to wait4()."""
    handle = os.pidfd_open(proc.pid)
    try:
        return bool(select.select([handle], [], [], max(0, seconds))[0])
    finally:
        os.close(handle)


def await_end(proc: subprocess.Popen, seconds: float) -> bool:
    """Kills the process group after that time, or on a signal; returns whether it was in time."""
    in_time = False
    try:
        in_time = ends_within(proc, seconds)
    finally:
        if not in_time:
            os.killpg(proc.pid, signal.SIGTERM)
            ends_within(proc, GRACE_S)
            os.killpg(proc.pid, signal.SIGKILL)
    return in_time


def run_suite(part: Part, starter: Callable = spawn, out: TextIO = sys.stdout,
              err: TextIO = sys.stderr) -> Outcome:
    outcome = Outcome(" ".join([part.suite, *part.arguments]))
    start = time.monotonic()
    print(f"# suite {outcome.suite}", file=out, flush=True)
    proc = starter([os.path.join(TOP, "selftests", part.suite, "run"), *part.arguments])
    errors: collections.deque[str] = collections.deque(maxlen=2 * EDGE_LINES)
    read: list[tuple[str, list[str]]] = [("left a process behind that holds its output open", [])]
    readers = [threading.Thread(target=job, daemon=True) for job in (
        lambda: read.append(read_tap(outcome, proc.stdout, out)),
        lambda: echo_errors(proc.stderr, errors, err))]
    for reader in readers:
        reader.start()
    try:
        outcome.expired = not await_end(proc, part.limit * 60)
    finally:
        for reader, seconds in zip(readers, (6 * GRACE_S, 5)):
            reader.join(seconds)
    _, status, usage = os.wait4(proc.pid, 0)
    code = proc.returncode = os.waitstatus_to_exitcode(status)
    outcome.cpu_seconds = usage.ru_utime + usage.ru_stime
    wrong, last = read[-1]
    if outcome.expired:
        wrong = f"did not end within {part.limit:g} minutes"
    elif not wrong and code and not outcome.failures:
        wrong = f"exit status {code} without a failed test"
    if wrong:
        outcome.failures.append((wrong, excerpt(last) + list(errors)))
    outcome.seconds = time.monotonic() - start
    print(f"# suite {outcome.suite} took {outcome.seconds:.0f} s", file=out, flush=True)
    return outcome


def exit_on_signals() -> None:
    """The suites have their own process groups, so the caller must end them as it exits."""
    for number in signal.SIGTERM, signal.SIGHUP, signal.SIGINT:
        if signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, lambda received, _: sys.exit(128 + received))
