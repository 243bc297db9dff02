# SPDX-License-Identifier: GPL-2.0-or-later
"""The database benchmark's table.  Pure: rounds in, text out."""
import dataclasses
import statistics

from . import figures

TARGET = 10
ROW = "{:<15}{:>5}{:>8}{:>8}{:>8}{:>7}{:>11}"


@dataclasses.dataclass(frozen=True)
class Round:
    contender: str
    seconds: float | None = None    # from the power-off to the next commit, if there was one
    lost: int = 0                   # acknowledged rows that the new primary lacks


def report(rounds: list[Round]) -> list[str]:
    times_ms = {name: sorted(1000 * r.seconds for r in rounds if r.contender == name and r.seconds)
                for name in dict.fromkeys(r.contender for r in rounds)}
    ours = times_ms.get(figures.OURS, [])
    lines = ["seconds from the power-off to the next committed row",
             ROW.format("", "done", "min", "median", "max", "ratio", "rows lost")]
    targets = []
    for name, times in times_ms.items():
        played = [r for r in rounds if r.contender == name]
        ratio = "-"
        if times and ours:
            ratio = f"{statistics.median(times) / statistics.median(ours):.1f}"
        lines.append(ROW.format(name, f"{len(times)}/{len(played)}", figures.seconds(times[:1]),
                                figures.seconds(times), figures.seconds(times[-1:]), ratio,
                                sum(r.lost for r in played)))
        if name != figures.OURS:
            targets += figures.target(f"{name} / {figures.OURS}", times, ours, TARGET)
    return [*lines, "", *targets]
