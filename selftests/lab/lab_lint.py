#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""make check-style finds mistakes in the parts of the agents, and names their file and line."""
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TOP / "tools"), str(TOP / "selftests/lint")]
import assembled  # noqa: E402
from checking import record  # noqa: E402
from lab.tap import Tap, equal, true  # noqa: E402

# The mistake, its file, the right and the wrong text, and shellcheck's code.
MISTAKES = (
    ("a misspelt variable", "postgresql-gap.sh", "$spool", "$spol", "SC2154"),
    ("an unused variable in a shared part", "guest-domain.sh", "PATIENT=", "idle=1 PATIENT=",
     "SC2034"),
    ("an unquoted argument", "guest-guard.sh", 'name_in "$4"', "name_in $4", "SC2086"),
)


def clone(copy):
    """Makes a repository in which the present state of the working tree is committed."""
    subprocess.run(["git", "-c", "advice.detachedHead=false", "clone", "-q", "--shared", TOP, copy],
                   check=True)
    for name in record.changed_since("HEAD"):
        (copy / name).unlink(missing_ok=True)
        if (TOP / name).is_file():
            (copy / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(TOP / name, copy / name)
    subprocess.run(["git", "add", "-A"], cwd=copy, check=True)
    subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.org", "commit",
                    "-q", "--no-gpg-sign", "--allow-empty", "-m", "test"], cwd=copy, check=True)


def plant(path, right, wrong):
    """Replaces the last occurrence, and returns the number of its line."""
    before, found, after = path.read_text(encoding="utf-8").rpartition(right)
    true(found, f"{path.name} has no {right}")
    path.write_text(before + wrong + after, encoding="utf-8")
    return before.count("\n") + 1


def main():
    tap = Tap()
    with tempfile.TemporaryDirectory() as folder:
        copy = pathlib.Path(folder)
        clone(copy)
        lines = [plant(copy / assembled.LIBRARY / name, right, wrong)
                 for _, name, right, wrong, _ in MISTAKES]
        done = subprocess.run(["make", "check-style", "SINCE=HEAD"], cwd=copy, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    found = re.findall(r"^# (\S+):(\d+):\d+: .*\[(SC\d+)\]$", done.stdout, re.M)
    for (mistake, name, _, _, code), line in zip(MISTAKES, lines):
        with tap.case(f"lint: make check-style finds {mistake}"):
            true(done.returncode and (f"{assembled.LIBRARY}/{name}", str(line), code) in found,
                 done.stdout)
    with tap.case("lint: it reports nothing else"):
        true(len(found) == len(MISTAKES), done.stdout)
    with tap.case("lint: no part turns off the checks of variables"):
        directive = re.compile(r"^# shellcheck .*SC(2034|2154)", re.M)
        equal([name for name in assembled.FILES
               if directive.search((TOP / name).read_text(encoding="utf-8"))], [])
    return tap.end()


if __name__ == "__main__":
    sys.exit(main())
