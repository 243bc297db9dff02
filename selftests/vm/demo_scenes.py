# SPDX-License-Identifier: GPL-2.0-or-later
"""The scenes of make demo."""
import os

from demo import demo
from pair import check

STEPS = ("all", "two-node")


def run(steps, results, stage):
    for scene in STEPS:
        steps.run(f"demo scenes {scene}", lambda s=scene: check(
            not demo.main(os.path.join(results, s), stage, s), "see above"))
