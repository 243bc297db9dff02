# SPDX-License-Identifier: GPL-2.0-or-later
"""The takeover benchmark's table and targets.  Pure: rounds in, text out."""
import dataclasses
import statistics

OURS = "tocsin"
PHASES = ("noticed", "agreed", "dead", "started", "answer")
TITLES = {"power": "power off", "panic": "kernel panic", "killed": "daemon killed",
          "stopped": "daemon stopped", "split": "network split"}
ROW = "{:<19}{:>5}{:>7}{:>7}{:>7}{:>6}{:>9}{:>7}{:>7}{:>8}{:>8}{:>6}"


@dataclasses.dataclass(frozen=True)
class Round:
    contender: str
    fault: str
    phases_ms: dict[str, float]     # from the fault; empty if there was no takeover
    outage_ms: float = 0.0
    twice: bool = False             # the old node still had the address afterwards


class Cell:
    """The rounds of one contender with one fault."""

    def __init__(self, rounds: list[Round], contender: str, fault: str) -> None:
        self.contender = contender
        self.played = [r for r in rounds if (r.contender, r.fault) == (contender, fault)]
        self.done = [r for r in self.played if r.phases_ms]

    def times_ms(self, phase: str = "answer", since: str = "") -> list[float]:
        return [r.phases_ms[phase] - (r.phases_ms[since] if since else 0)
                for r in self.done if phase in r.phases_ms]


def by_fault(rounds: list[Round]) -> dict[str, list[Cell]]:
    """In the order in which they were first played."""
    cells: dict[str, list[Cell]] = {}
    for fault, name in dict.fromkeys((r.fault, r.contender) for r in rounds):
        cells.setdefault(fault, []).append(Cell(rounds, name, fault))
    return cells


def seconds(times_ms: list[float]) -> str:
    """The median."""
    return f"{statistics.median(times_ms) / 1000:.2f}" if times_ms else "-"


def row(cell: Cell, ours_ms: list[float]) -> str:
    times = sorted(cell.times_ms())
    ratio = "-"
    if times and ours_ms:
        ratio = f"{statistics.median(times) / statistics.median(ours_ms):.1f}"
    return ROW.format("  " + cell.contender, f"{len(cell.done)}/{len(cell.played)}",
                      seconds(times[:1]), seconds(times), seconds(times[-1:]), ratio,
                      *(seconds(cell.times_ms(phase)) for phase in PHASES[:-1]),
                      seconds([r.outage_ms for r in cell.done]), sum(r.twice for r in cell.done))


def table(rounds: list[Round]) -> list[str]:
    lines = [f"{'seconds after the fault':<28}{'---- first answer -----':<25}"
             "------ phases, medians ------",
             ROW.format("", "done", "min", "median", "max", "ratio", *PHASES[:-1], "outage",
                        "twice")]
    for fault, cells in by_fault(rounds).items():
        ours_ms = Cell(rounds, OURS, fault).times_ms()
        lines += [TITLES[fault], *(row(cell, ours_ms) for cell in cells)]
    return lines


def target(title: str, above: list[float], below: list[float], limit: float) -> list[str]:
    """A ratio of medians.  A limit above 1 is a minimum, one below 1 a maximum."""
    if not above or not below:
        return []
    one, other = statistics.median(above), statistics.median(below)
    ratio = one / other
    bound, met = ("least", ratio >= limit) if limit > 1 else ("most", ratio <= limit)
    return [f"{title + ':':<43}{one:5.0f} / {other:4.0f} ms = {ratio:5.2f}, at {bound} {limit:g}: "
            + ("met" if met else "not met")]


def targets(rounds: list[Round]) -> list[str]:
    """Those for which the run has figures."""
    def power(name: str, since: str = "") -> list[float]:
        return Cell(rounds, name, "power").times_ms(since=since)

    return [*target("power off, pacemaker / tocsin", power("pacemaker"), power(OURS), 25),
            *target("power off, pacemaker-tight / tocsin", power("pacemaker-tight"), power(OURS),
                    10),
            *target("dead to answer, tocsin / tocsin-before", power(OURS, "dead"),
                    power("tocsin-before", "dead"), 0.5),
            *target("panic with last words / power off",
                    Cell(rounds, "tocsin-last-words", "panic").times_ms(), power(OURS), 0.6)]
