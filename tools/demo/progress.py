# SPDX-License-Identifier: GPL-2.0-or-later
"""Output with the seconds since the program's start, and signs of life during long steps."""
import contextlib
import threading
import time
from typing import Any, Callable, Iterator

FIRST_PAUSE_S = 15.0
# The pauses grow, so that a slow host costs few lines.
GROWTH = 1.15
_BEGIN = time.monotonic()


def say(text: str = "") -> None:
    stamp = time.monotonic() - _BEGIN
    for line in text.splitlines() or [""]:
        print(f"{stamp:7.1f}  {line}".rstrip(), flush=True)


@contextlib.contextmanager
def step(title: str, state: Callable[[], str]) -> Iterator[None]:
    """Prints the title, and then state() from time to time."""
    done = threading.Event()

    def report() -> None:
        pause = FIRST_PAUSE_S
        while not done.wait(pause):
            say(f"  ... {state()}")
            pause *= GROWTH

    say(title)
    thread = threading.Thread(target=report, daemon=True)
    thread.start()
    try:
        yield
    finally:
        done.set()
        thread.join()


def boot(lab: Any) -> None:
    """Starts all machines of a lab."""
    def state() -> str:
        return ", ".join(f"{name} {'starts services' if machine.boot() else 'boots'}"
                         for name, machine in lab.machines.items())

    with step(f"booting {len(lab.machines)} machines with Linux {lab.image.kernel.release}", state):
        lab.start()
