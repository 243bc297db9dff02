# SPDX-License-Identifier: GPL-2.0-or-later
"""Turns what a machine printed and counted into figures."""
import calendar
import dataclasses
import re
import time

from bench.rest_machine import Case, Record
from lab import micro

WINDOW = re.compile(r"^window (\w+) (\S+) (\d+) (\d+)$", re.M)
ROUND = re.compile(r"^cut (\S+) (\S+)\n(.*?)^agreed$", re.M | re.S)


@dataclasses.dataclass
class Cost:
    """Per second and node."""
    instructions: float
    bytes: float
    packets: float


@dataclasses.dataclass
class Round:
    """Until the first node notices; from there to the first new view; from the failure to the
    last new view."""
    detection_ms: float
    agreement_ms: float
    whole_ms: float


@dataclasses.dataclass
class Result:
    """costs: by the window's name.  trouble: why figures are missing."""
    case: Case
    costs: dict[str, Cost] = dataclasses.field(default_factory=dict)
    rounds: list[Round] = dataclasses.field(default_factory=list)
    trouble: str = ""


def _costs(case: Case, record: Record) -> dict[str, Cost]:
    costs = {}
    for (name, seconds, size, packets), begin, end in zip(
            WINDOW.findall(record.output), record.counts[::2], record.counts[1::2]):
        share = float(seconds) * case.nodes
        costs[name] = Cost((end - begin) / share, int(size) / share, int(packets) / share)
    idle = costs.pop("idle")
    for cost in costs.values():
        cost.instructions -= idle.instructions
    return costs


def _since_ms(text: str, raw_s: float, real_s: float) -> float:
    """The time from the cut to a line of cmcld's or corosync's log."""
    if text[0].isdigit():
        return (float(text.split()[0]) - raw_s) * 1000
    date, _, rest = text.partition(".")
    stamp = time.strptime(f"{time.gmtime(real_s).tm_year} {date}", "%Y %b %d %H:%M:%S")
    return (calendar.timegm(stamp) - real_s) * 1000 + int(rest[:3])


def _round(raw_s: str, real_s: str, log: str) -> Round:
    """The log has suspicions and views only, and ends when all survivors have the new view."""
    noticed: dict[str, float] = {}
    installed: dict[str, float] = {}
    for line in log.splitlines():
        node, _, text = line.partition(":")
        times = installed if "view-installed" in text or "Members[" in text else noticed
        times[node] = _since_ms(text, float(raw_s), float(real_s))
    detection_ms = min(noticed.values())
    return Round(detection_ms, min(installed.values()) - detection_ms, max(installed.values()))


def _trouble(record: Record) -> str:
    steps = re.findall(r"\] rest: (.*)", record.console) or ["boot"]
    if steps[-1] == "end":
        return ""
    what = "did not form" if steps[-1] == "start" else f"did not finish the step '{steps[-1]}'"
    return what if record.in_time else f"{what} within the benchmark's time"


def evaluate(case: Case, record: Record) -> Result:
    if "Out of memory" in record.console:
        return Result(case, trouble="the machine ran out of memory")
    if micro.SPLATS.search(record.console):
        return Result(case, trouble="the kernel warned or crashed")
    costs = _costs(case, record) if "\nrested\n" in record.output else {}
    return Result(case, costs, [_round(*found) for found in ROUND.findall(record.output)],
                  _trouble(record))
