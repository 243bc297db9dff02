# SPDX-License-Identifier: GPL-2.0-or-later
"""The takeover benchmark's table and targets.  Pure: rounds in, text out."""
import dataclasses
import statistics

OURS = "tocsin"
ISOLATED = "tocsin-isolation"
RELEASE = "tocsin-0.4"
SHORT = "tocsin-670ms"      # forgives as long a silence as RELEASE
PATIENT = "tocsin-10s"      # forgives as long a silence as Pacemaker's default
FENCED = "tocsin-ipmi"
MEMBER_TIMEOUT_MS = 1000    # the default, which FENCED has
BEYOND_AGENT_MS = 1000      # by which its takeover may exceed that timeout and the agent's time
OUTAGES_S = (1, 3, 10, 30, 120)
OUTAGE = "longest outage survived, of " + ", ".join(map(str, OUTAGES_S))
# The silences that are tried after a move. The last one bounds the search.
LONG_SILENCES_S = (2, 10, 200)
RESET_RATIO = 20            # of ISOLATED's longest silence without a reset to Pacemaker's
PHASES = ("noticed", "agreed", "dead", "started", "answer")
TITLES = {"power": "power off", "panic": "kernel panic", "killed": "daemon killed",
          "stopped": "daemon stopped", "split": "network split", "move": "planned move"}
# The fault, two contenders, and the limit of their ratio.
TARGETS = (("power", "pacemaker", OURS, 25), ("power", "pacemaker-tight", OURS, 10),
           ("power", ISOLATED, OURS, 1.05), ("power", OURS, RELEASE, 1.05),
           ("power", "pacemaker", SHORT, 25),
           ("power", "tocsin-server", "before-server", 1),
           ("power", "tocsin-lun", "before-server", 1),
           ("killed", OURS, "before", 0.5), ("killed", "pacemaker", OURS, 40),
           ("killed", "tocsin-4s", "before-4s", 0.333))
ROW = "{:<19}{:>5}{:>7}{:>7}{:>7}{:>6}{:>9}{:>7}{:>7}{:>8}{:>8}{:>6}"


@dataclasses.dataclass(frozen=True)
class Round:
    contender: str
    fault: str
    phases_ms: dict[str, float]     # from the fault; empty if there was no takeover
    outage_ms: float = 0.0
    twice: bool = False             # the old node still had the address afterwards
    agent_ms: float = 0.0           # the run of a fence agent, if there was one


@dataclasses.dataclass(frozen=True)
class Survival:
    contender: str
    seconds: float  # the longest outage after which all nodes and the same service ran; or 0
    remark: str


@dataclasses.dataclass(frozen=True)
class Longest:
    """The longest silence that did not have some effect."""
    seconds: float = 0
    failure: str = ""       # of the next longer one; empty if none was tried

    def __str__(self) -> str:
        if not self.seconds:
            return "none"
        return f"{self.seconds:g}" if self.failure else f"at least {self.seconds:g}"


@dataclasses.dataclass(frozen=True)
class Silences:
    contender: str
    without_move: Longest
    without_reset: Longest


class Cell:
    """The rounds of one contender with one fault."""

    def __init__(self, rounds: list[Round], contender: str, fault: str) -> None:
        self.contender = contender
        self.played = [r for r in rounds if (r.contender, r.fault) == (contender, fault)]
        self.done = [r for r in self.played if r.phases_ms]

    def times_ms(self, phase: str = "answer") -> list[float]:
        return [r.phases_ms[phase] for r in self.done if phase in r.phases_ms]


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


def silence_table(rounds: list[Round], found: list[Silences]) -> list[str]:
    """The takeover after a power-off, beside what a silence of the service's node costs."""
    if not found:
        return []
    form = "{:<19}{:>9}{:>16}{:>17}  {}"
    lines = [f"{'':<30}-- longest silence of a node --",
             form.format("seconds", "takeover", "without a move", "without a reset",
                         "first failures")]
    for one in found:
        failures = dict.fromkeys((one.without_move.failure, one.without_reset.failure))
        lines.append(form.format(
            "  " + one.contender, seconds(Cell(rounds, one.contender, "power").times_ms()),
            str(one.without_move), str(one.without_reset),
            "; ".join(filter(None, failures))).rstrip())
    longest = {one.contender: one.without_reset for one in found}
    ours, theirs = longest.get(ISOLATED), longest.get("pacemaker")
    if ours and theirs and theirs.seconds:
        ratio = ours.seconds / theirs.seconds
        lines.append(f"without a reset, {ISOLATED} / pacemaker: {ratio:.1f}, at least "
                     f"{RESET_RATIO}: " + ("met" if ratio >= RESET_RATIO else "not met"))
    return [*lines, ""]


def both_sides(rounds: list[Round], survivals: list[Survival]) -> list[str]:
    """The takeover after a power-off, beside the longest outage that was survived."""
    if not survivals:
        return []
    return [f"{'seconds':<19}{'takeover':>9}  {OUTAGE}",
            *(f"  {one.contender:<17}{seconds(Cell(rounds, one.contender, 'power').times_ms()):>9}"
              f"{one.seconds or 'none':>9}  {one.remark}".rstrip() for one in survivals), ""]


def agents(rounds: list[Round]) -> list[str]:
    """The takeovers in which a fence agent ran, with and without the agent's time."""
    lines = []
    for cell in by_fault(rounds).get("power", ()):
        fenced = [r for r in cell.done if r.agent_ms]
        if not fenced:
            continue
        rest_ms = [r.phases_ms["answer"] - r.agent_ms for r in fenced]
        line = (f"  {cell.contender:<21}{seconds([r.phases_ms['answer'] for r in fenced]):>9}"
                f"{seconds([r.agent_ms for r in fenced]):>7}{seconds(rest_ms):>7}")
        if cell.contender.startswith(FENCED):
            limit_ms = MEMBER_TIMEOUT_MS + BEYOND_AGENT_MS
            line += (f"  at most {limit_ms / 1000:g}: "
                     + ("met" if statistics.median(rest_ms) <= limit_ms else "not met"))
        lines.append(line)
    head = f"{'seconds, medians':<23}{'takeover':>9}{'agent':>7}{'rest':>7}"
    return [head, *lines, ""] if lines else []


def target(title: str, above: list[float], below: list[float], limit: float) -> list[str]:
    """A ratio of medians.  A limit above 2 is a minimum, any other a maximum."""
    if not above or not below:
        return []
    one, other = statistics.median(above), statistics.median(below)
    ratio = one / other
    bound, met = ("least", ratio >= limit) if limit > 2 else ("most", ratio <= limit)
    return [f"{title + ':':<43}{one:5.0f} / {other:4.0f} ms = {ratio:5.2f}, at {bound} {limit:g}: "
            + ("met" if met else "not met")]


def targets(rounds: list[Round]) -> list[str]:
    """Those for which the run has figures."""
    return [line for fault, above, below, limit in TARGETS
            for line in target(f"{TITLES[fault]}, {above} / {below}",
                               Cell(rounds, above, fault).times_ms(),
                               Cell(rounds, below, fault).times_ms(), limit)]


def has_failed(rounds: list[Round]) -> bool:
    """Whether Tocsin with its default timeouts missed a takeover, or ran the service twice."""
    return any(one.twice or not one.phases_ms for one in rounds
               if one.contender == OURS or one.contender.startswith(FENCED))
