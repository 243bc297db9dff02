# SPDX-License-Identifier: GPL-2.0-or-later
"""The tables of the cost at rest and of the time to a new view, and their targets."""
import statistics
import textwrap

from bench.rest_machine import INSTRUCTIONS_PER_S
from bench.rest_result import Result

COLUMNS = 96
FLAT_PERCENT = 20
COST_TARGETS = (("tocsin", "before", 0.75), ("tocsin-4s", "before-4s", 0.333))
UNKNOWN = "not measured"
Results = dict[tuple[str, int], Result]


def _label(result: Result) -> str:
    return f"    {result.case.product:<13}{result.case.nodes:>5}"


def _cost_row(result: Result) -> str:
    if not result.costs:
        return f"{_label(result)}   {result.trouble}"
    cost, module = result.costs["rest"], result.costs.get("module")
    alone = f"{module.instructions / 1e6:.2f}" if module else "-"
    return (f"{_label(result)}{cost.instructions / 1e6:>23.2f}{alone:>15}"
            f"{cost.bytes:>13.0f}{cost.packets:>15.1f}")


def _busy_waiting(theirs: Result | None) -> list[str]:
    if not theirs or "spinning" not in theirs.costs:
        return []
    more = theirs.costs["spinning"].instructions - theirs.costs["rest"].instructions
    return [f"Not in the table: with {theirs.case.nodes} nodes corosync also busy-waits for "
            f"{more / INSTRUCTIONS_PER_S * 1000:.1f} ms per second and node.", ""]


def _series(result: Result) -> list[tuple[float, ...]]:
    return list(zip(*((r.detection_ms, r.agreement_ms, r.whole_ms) for r in result.rounds)))


def _view_row(result: Result) -> str:
    if not result.rounds:
        return f"{_label(result)}   {result.trouble}"
    cells = "".join(f"{min(ms):>8.0f}{statistics.median(ms):>7.0f}{max(ms):>7.0f}"
                    for ms in _series(result))
    note = f"\n{'':25}{result.trouble}" if result.trouble else ""
    return f"{_label(result)}{len(result.rounds):>8}{cells}{note}"


def _cost_target(results: Results, ours: str, before: str, nodes: int, limit: float) -> list[str]:
    if (ours, nodes) not in results or (before, nodes) not in results:
        return []
    title = f"Target, instructions with {nodes} nodes, {ours} / {before}: "
    costs = [results[name, nodes].costs for name in (ours, before)]
    if not all(costs):
        return [title + UNKNOWN]
    ratio = costs[0]["rest"].instructions / costs[1]["rest"].instructions
    return [f"{title}{ratio:.3f}, at most {limit:g}: {'met' if ratio <= limit else 'not met'}"]


def _flat_target(few: Result | None, many: Result | None) -> list[str]:
    if not few or not many:
        return []
    title = f"Target, 3 to 32 nodes at most +{FLAT_PERCENT} %: "
    if not few.rounds or not many.rounds:
        return [title + UNKNOWN]
    changes = [(statistics.median(b) / statistics.median(a) - 1) * 100
               for a, b in zip(_series(few), _series(many))]
    met = all(change <= FLAT_PERCENT for change in changes)
    return [f"{title}detection {changes[0]:+.0f} %, agreement {changes[1]:+.0f} %, "
            f"whole {changes[2]:+.0f} %: {'met' if met else 'not met'}"]


def text(results: Results, versions: list[str]) -> str:
    rows = sorted(results.values(), key=lambda r: (
        not r.case.product.startswith("tocsin"), r.case.product, r.case.nodes))
    return "\n".join([
        "At rest, per second and node:", "",
        f"{'nodes':>22}{'million instructions':>23}{'module alone':>15}"
        f"{'bytes sent':>13}{'packets sent':>15}",
        *map(_cost_row, rows), "",
        *_busy_waiting(results.get(("corosync", 16))),
        "From a node's failure to the new view (ms: minimum, median, maximum):", "",
        f"{'nodes':>22}{'rounds':>8}{'detection':>22}{'agreement':>22}{'whole, last node':>22}",
        *(_view_row(row) for row in rows if row.case.rounds), "",
        textwrap.fill("Versions: Tocsin " + ", ".join(versions), COLUMNS, break_on_hyphens=False),
        "",
        *(line for ours, before, limit in COST_TARGETS for nodes in (32, 64)
          for line in _cost_target(results, ours, before, nodes, limit)),
        *_flat_target(results.get(("tocsin", 3)), results.get(("tocsin", 32))), ""])
