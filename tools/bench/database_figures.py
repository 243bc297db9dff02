# SPDX-License-Identifier: GPL-2.0-or-later
"""The database benchmark's table.  Pure: rounds in, text out."""
import dataclasses
import statistics

from . import figures

TARGET = 10
ROW = "{:<15}{:>5}{:>8}{:>8}{:>8}{:>7}{:>11}"
FLOOR = "floor"
LEASE_S = 1.1       # the default MEMBER_TIMEOUT and TOC_MARGIN
SHARE_TARGET = 0.5
PHASES = ("noticed", "agreed", "dead", "begun", "promoted", "started", "commit", "replicated")
PHASE_ROW = "{:<12}" + "{:>9}" * 7 + "{:>12}"
SHARE_ROW = "{:<12}" + "{:>9}" * 3


@dataclasses.dataclass(frozen=True)
class Round:
    contender: str
    seconds: float | None = None    # from the power-off to the next commit, if there was one
    lost: int = 0                   # acknowledged rows that the new primary lacks
    phases: dict[str, float] = dataclasses.field(default_factory=dict)  # from the power-off

    def ends(self) -> dict[str, float]:
        known = {**self.phases, "commit": self.seconds or 0}
        return {phase: known[phase] for phase in PHASES if known.get(phase)}

    def lease(self) -> float:
        """A wait that ends late is Tocsin's own."""
        dead = self.phases.get("dead", LEASE_S)
        return dead if self.contender == FLOOR else min(dead, LEASE_S)


def breakdown(rounds: list[Round]) -> list[str]:
    """The phases, and what each Tocsin takes beyond the lease and the floor."""
    done: dict[str, list[Round]] = {}
    for one in rounds:
        if one.seconds and one.phases:
            done.setdefault(one.contender, []).append(one)
    if not done:
        return []
    lines = ["", "seconds from the power-off to the end of each phase, medians",
             PHASE_ROW.format("", *PHASES)]
    for name, played in done.items():
        lines.append(PHASE_ROW.format(name, *(
            figures.seconds([1000 * r.ends()[phase] for r in played if phase in r.ends()])
            for phase in PHASES)))
    beyond_ms = {name: [1000 * (r.ends()["commit"] - r.lease()) for r in played]
                 for name, played in done.items()}
    floor_ms = beyond_ms.pop(FLOOR, [])
    if not floor_ms or not beyond_ms:
        return lines
    own_ms = {name: [ms - statistics.median(floor_ms) for ms in times]
              for name, times in beyond_ms.items()}
    lines += ["", "shares in seconds, medians", SHARE_ROW.format("", "lease", "floor", "own")]
    for name, times in own_ms.items():
        lines.append(SHARE_ROW.format(name, figures.seconds([1000 * r.lease() for r in done[name]]),
                                      figures.seconds(floor_ms), figures.seconds(times)))
    return [*lines, "", *figures.target(
        f"own share, {figures.OURS} / {figures.RELEASE}", own_ms.get(figures.OURS, []),
        own_ms.get(figures.RELEASE, []), SHARE_TARGET)]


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
        if name not in (figures.OURS, figures.RELEASE, FLOOR):
            targets += figures.target(f"{name} / {figures.OURS}", times, ours, TARGET)
    return [*lines, "", *targets, *breakdown(rounds)]
