# SPDX-License-Identifier: GPL-2.0-or-later
"""Keeps the last result of each long part, and decides which parts are due."""
import hashlib
import json
import pathlib
import re
import subprocess
import sys
import time
from typing import Any

from .parts import TOP, Part

FOLDER = TOP / "build/check"
FILE = FOLDER / "record.json"


def git(*arguments: str) -> str:
    done = subprocess.run(["git", *arguments], cwd=TOP, stdout=subprocess.PIPE, text=True,
                          errors="surrogateescape", check=False)
    if done.returncode:
        sys.exit(2)
    return done.stdout


def changed_since(commit: str) -> list[str]:
    """Includes the files that are not committed."""
    return (git("diff", "-z", "--name-only", "--no-renames", commit, "--") +
            git("ls-files", "-z", "--others", "--exclude-standard")).split("\0")[:-1]


def revision() -> str:
    """The commit, and after a + a digest of the uncommitted changes."""
    digest, names = hashlib.sha256(), changed_since("HEAD")
    for path in (TOP / name for name in names):
        digest.update(bytes(path) + (path.read_bytes() if path.is_file() else b""))
    return git("rev-parse", "HEAD")[:8] + f"+{digest.hexdigest()[:6]}" * bool(names)


def log_of(part: Part) -> pathlib.Path:
    FOLDER.mkdir(parents=True, exist_ok=True)
    return FOLDER / (re.sub(r"[^\w.]+", "-", part.name).strip("-") + ".log")


class Record:
    """A round ends when each part of check-full has passed in it, at whichever commit."""

    def __init__(self) -> None:
        self._round = 1
        self._parts: dict[str, dict[str, Any]] = {}
        try:
            self._round, self._parts = json.loads(FILE.read_text(encoding="utf-8"))
        except FileNotFoundError:
            pass
        except ValueError:
            sys.exit(f"{FILE} is damaged; remove it to begin a new round")

    def store(self, part: Part, commit: str, result: str, seconds: float) -> None:
        self._parts[part.name] = {"round": self._round, "commit": commit, "result": result,
                                  "seconds": round(seconds), "ended": time.time()}
        new = FILE.with_suffix(".new")
        new.write_text(json.dumps([self._round, self._parts], indent=1), encoding="utf-8")
        new.replace(FILE)

    def _lack(self, parts: list[Part], **wanted: object) -> list[Part]:
        """A part that has failed comes last, so that it does not use up every slice."""
        wanted["result"] = "passed"
        return self.oldest_first([
            part for part in parts if not wanted.items() <= self._parts.get(part.name, {}).items()
        ])

    def oldest_first(self, parts: list[Part]) -> list[Part]:
        return sorted(parts, key=lambda part: self._parts.get(part.name, {}).get("ended", 0))

    def due_in_round(self, parts: list[Part]) -> list[Part]:
        return self._lack(parts, round=self._round)

    def due_in_tree(self, parts: list[Part]) -> list[Part]:
        return self._lack(parts, commit=revision())

    def begin_round(self, parts: list[Part]) -> None:
        """Does nothing unless the last round has ended, and the tree has changed since."""
        if not self.due_in_round(parts) and self.due_in_tree(self.oldest_first(parts)[-1:]):
            self._round += 1

    def minutes(self, part: Part) -> float | None:
        """Those of the table, or else of the part's last run here if that run has passed."""
        last = self._parts.get(part.name, {})
        if part.minutes is None and last.get("result") == "passed":
            return round(last["seconds"] / 60, 1)
        return part.minutes

    def total(self, parts: list[Part]) -> str:
        times = [self.minutes(part) for part in parts]
        unknown = times.count(None)
        return (f"{sum(filter(None, times)):.0f} minutes" +
                f", and {unknown} parts that are not measured" * bool(unknown))

    def show(self, parts: list[Part]) -> None:
        print(f"# usual  took  {'result':7} {'commit':16} {'date':11} part")
        for part in parts:
            last, told = self._parts.get(part.name), ""
            if last:
                date = time.strftime("%F", time.localtime(last["ended"]))
                told = f"{last['seconds'] / 60:5.1f}  {last['result']:7} {last['commit']:16} {date}"
            usual = "-" if part.minutes is None else f"{part.minutes:g}"
            print(f"# {usual:>5} {told:43} {part.name}")
        print(f"# in all {self.total(parts)}")
