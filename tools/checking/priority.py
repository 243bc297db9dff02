# SPDX-License-Identifier: GPL-2.0-or-later
"""Idle priority for the parts that run beside others.

The scheduler shares time between sessions first (sched(7), autogroup), so each such part has a
session of its own, and both the session and its threads get the lowest priority.
"""
import contextlib
import os
import pathlib


def lower(pid: int) -> None:
    set_session(pid, os.SCHED_IDLE, 19)


def restore(pid: int) -> None:
    set_session(pid, os.SCHED_OTHER, 0)


def set_session(leader: int, policy: int, niceness: int) -> None:
    with contextlib.suppress(OSError):
        pathlib.Path(f"/proc/{leader}/autogroup").write_text(str(niceness), encoding="ascii")
    # A thread may start another one just before its own policy changes.
    while sum(set_process(int(name), leader, policy)
              for name in os.listdir("/proc") if name.isdigit()):
        pass


def set_process(pid: int, leader: int, policy: int) -> int:
    """Returns the number of changed threads; none if the process is in another session."""
    changed = 0
    with contextlib.suppress(OSError):
        if os.getsid(pid) != leader:
            return 0
        for thread in map(int, os.listdir(f"/proc/{pid}/task")):
            if os.sched_getscheduler(thread) != policy:
                os.sched_setscheduler(thread, policy, os.sched_param(0))
                changed += 1
    return changed
