#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""tools/coverage counts rightly, with the real compiler and gcov on a tiny tree."""
import pathlib
import runpy
import subprocess
import sys
import tempfile

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TOP / "tools"))
from lab.tap import Tap, equal  # noqa: E402

SOURCES = {
    "userspace/lib/a/below/used.c": "int used(int x) {\nif (x)\nreturn 1;\nreturn 0; }\n",
    "userspace/lib/b/unlinked.c": "int unlinked(void) { return 0; }\n",
    "selftests/main.c": "int used(int x);\nint main(void) { return used(0); }\n",
}


def main():
    tap, coverage = Tap(), runpy.run_path(str(TOP / "tools/coverage"))
    with tap.case("coverage: a file that never ran counts, and a test's own lines do not"), \
            tempfile.TemporaryDirectory() as name:
        top = pathlib.Path(name).resolve()
        for path, text in SOURCES.items():
            (top / path).parent.mkdir(parents=True)
            (top / path).write_text(text)
        for command in (["gcc", "--coverage", "-fprofile-abs-path", "-c", *SOURCES],
                        ["gcc", "--coverage", "used.o", "main.o"], ["./a.out"]):
            subprocess.run(command, cwd=top, check=True)
        rows = coverage["table"](coverage["read_lines"](top, top), by_file=False)
        equal([" ".join(row.split()) for row in rows[1:]],
              ["4 3 75.0 userspace/lib/a", "1 0 0.0 userspace/lib/b", "5 3 60.0 all"])
    return tap.end()


if __name__ == "__main__":
    sys.exit(main())
