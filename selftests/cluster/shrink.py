# SPDX-License-Identifier: GPL-2.0-or-later
"""Leaves out steps for as long as the finding stays: delta debugging, several tries at a time."""
import re
import time

SET_UP = 2      # the first steps, without which nothing happens


def _without_steps(steps, size):
    for at in reversed(range(SET_UP, len(steps), size)):
        yield steps[:at] + steps[at + size:]


def _without_lines(steps, _):
    """The same for the services and other lines of each file."""
    for at, step in enumerate(steps):
        if step.startswith("file "):
            blocks = re.split(r"; (?!service_(?!name)|ocf_|ip_address|fs_[dt]|halt_script )", step)
            for gone in range(1, len(blocks)):
                shorter = "; ".join(blocks[:gone] + blocks[gone + 1:])
                yield steps[:at] + [shorter] + steps[at + 1:]


def shrink(outcome, play, jobs, seconds):
    """play(number, steps) returns a future of an Outcome.  Returns the shortest Outcome."""
    deadline = time.monotonic() + seconds
    sizes = [size for size in (16, 8, 4, 2) if 2 * size <= len(outcome.steps)]
    for ways, size in [*((_without_steps, s) for s in (*sizes, 1)), (_without_lines, 1)]:
        failed = 0      # the first so many ways are known to lose the finding
        while time.monotonic() < deadline:
            batch = list(ways(outcome.steps, size))[failed:failed + jobs]
            if not batch:
                break
            tried = [future.result() for future in [play(*pair) for pair in enumerate(batch)]]
            kept = next((i for i, got in enumerate(tried) if got.kind == outcome.kind), None)
            failed += len(batch) if kept is None else kept
            if kept is not None:
                outcome = tried[kept]
    return outcome
