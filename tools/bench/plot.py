# SPDX-License-Identifier: GPL-2.0-or-later
"""The takeover benchmark's plot: a bar for each row of the table, split by phase."""
import statistics

from matplotlib import rc_context
from matplotlib.figure import Figure
from matplotlib.patches import Patch

from . import figures

LEGEND = ("until noticed", "agreed", "known dead", "started", "first answer")
COLOURS = ("#0072b2", "#56b4e9", "#e69f00", "#009e73", "#cc79a7")   # safe for the colour-blind


def write(rounds: list[figures.Round], path: str) -> None:
    faults = figures.by_fault(rounds)
    heights = [len(cells) for cells in faults.values()]
    figure = Figure(figsize=(8, 1 + 0.24 * sum(heights) + 0.4 * len(heights)), layout="constrained")
    charts = figure.subplots(len(faults), sharex=True, squeeze=False, height_ratios=heights)[:, 0]
    for chart, (fault, cells) in zip(charts, faults.items()):
        for y, cell in enumerate(cells):
            for phase, colour in reversed(list(zip(figures.PHASES, COLOURS))):
                if times := cell.times_ms(phase):
                    chart.barh(y, statistics.median(times) / 1000, 0.7, color=colour)
            if times := cell.times_ms():
                chart.plot([min(times) / 1000, max(times) / 1000], [y, y], "k|-", linewidth=0.8)
            chart.annotate(figures.seconds(times) + " s" if times else "no takeover",
                           (max(times, default=0) / 1000, y), (5, 0), textcoords="offset points",
                           va="center")
        chart.set_yticks(range(len(cells)), [cell.contender for cell in cells])
        chart.set_ylim(len(cells) - 0.5, -0.5)
        chart.set_title(figures.TITLES[fault], loc="left", fontweight="bold", fontsize="medium")
        chart.spines[["top", "right"]].set_visible(False)
    charts[-1].set_xlabel("seconds after the fault: medians, with minimum and maximum")
    charts[0].legend([Patch(color=colour) for colour in COLOURS], LEGEND, ncols=len(LEGEND),
                     loc="lower right", bbox_to_anchor=(1, 1), frameon=False, fontsize="small",
                     columnspacing=1, handlelength=1)
    with rc_context({"svg.fonttype": "none", "svg.hashsalt": "tocsin"}):
        figure.savefig(path, metadata={"Date": None})
