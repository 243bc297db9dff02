# SPDX-License-Identifier: GPL-2.0-or-later
"""Prints TAP for a list of steps that build on each other."""
import time
import traceback


class Steps:
    """Runs steps in order. After a failed step that the others need, the rest of
    its play is reported as failed, not skipped: it was not seen to hold."""

    def __init__(self, planned):
        self.planned = planned
        self.number = 0
        self.failed = 0
        self._broken = ""
        print(f"1..{planned}", flush=True)

    def run(self, name, step, needed=False):
        self.number += 1
        why = self._broken and f"an earlier step failed: {self._broken}"
        if not why:
            try:
                step()
            except Exception as err:  # every failure of a step is a result
                why = f"{type(err).__name__}: {err}"
                if not isinstance(err, AssertionError):
                    why += "\n" + traceback.format_exc()
        if why:
            self.failed += 1
            if needed and not self._broken:
                self._broken = name
            for line in why.splitlines():
                print(f"# {line}")
        print(f"{'not ok' if why else 'ok'} {self.number} - {name}", flush=True)

    def play(self, name, count, play):
        """Calls play(), which is to run count steps. Its failures do not reach the next play."""
        begin, last = time.monotonic(), self.number + count
        try:
            play()
        except Exception:
            print("".join(f"# {line}\n" for line in traceback.format_exc().splitlines()), end="")
            if self.number >= last:     # no step is left to report it
                self.failed += 1
                print(f"1..1\nnot ok - {name}: ends in order")
        self._give_up(last, f"{name}: never run")
        self._broken = ""
        print(f"# play {name} took {time.monotonic() - begin:.0f} s", flush=True)

    def _give_up(self, last, text):
        while self.number < last:
            self.number += 1
            self.failed += 1
            print(f"not ok {self.number} - {text}")

    def finish(self):
        self._give_up(self.planned, "never run")
        return 1 if self.failed else 0
