#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""selftests/negate finds each condition, and its verdicts are right for a small program."""
import os
import pathlib
import re
import subprocess
import sys
import tempfile

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TOP / "tools"), str(TOP / "selftests/negate")]
import conditions  # noqa: E402
import hunt  # noqa: E402
import tree  # noqa: E402
import worlds  # noqa: E402
from lab.tap import Tap, equal, true  # noqa: E402

FORMS = r"""
#define each(i) for (i = 0; \
                     i < n; i++)
static const int outside = 1 ? 2 : 3;
int f(void)
{
    /* if (comment) */
    if (a && !(b || c == '?'))
        x |= g("&&", d ? e : f) ?: h;
    else
        do y = k || l && m; while (0);
    while (is((struct s){ .v = o && p }) || q)
        each(i) {
            switch (r) { case 1: return s && t; }
        }
}
"""
FOUND = ["a && !(b || c == '?')", "a", "!(b || c == '?')", "b", "c == '?'", 'g("&&", d ? e : f)',
         "d", "k", "l && m", "l", "m", "is((struct s){ .v = o && p }) || q",
         "is((struct s){ .v = o && p })", "o", "p", "q", "s", "t", "i < n"]
PROGRAM = """
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>
int main(int argc, char **argv)
{
    static const int constant = sizeof(int) > 1 ? 1 : 2;
    volatile int checked = 1, ignored = 1, crash = 0, loop = 0, wait = 0, killed = 0, calls = 0;
    volatile int unreached = 0;
    if (ignored)
        ignored = 2;
    if (crash)
        abort();
    while (loop)
        ;
    if (wait)
        sleep(unreached ? 1 : 1);
    if (killed)
        raise(SIGKILL);
    return (++calls ?: 7) - calls + (checked ? 0 : 1) + argc - 1;
}
"""


def texts(source):
    return [condition.text for condition in conditions.find("a.c", source)]


def names(source):
    return [condition.name for condition in conditions.find("a.c", source)]


def listed(*arguments):
    return subprocess.check_output([TOP / "selftests/negate/run", "--list", *arguments],
                                   text=True).splitlines()


def raises_no_verdict(call):
    try:
        call()
    except hunt.NoVerdict:
        return
    raise AssertionError("there was a verdict")


def check_conditions(tap):
    with tap.case("negate: each form of a condition is found, and nothing else"):
        equal(texts(FORMS), FOUND)
    with tap.case("negate: a name is unique, and outlasts new lines and conditions"):
        before = names("void f(void) { if (a == 1) x(); if (a == 1) y(); }")
        after = names("void g(void) {}\nvoid f(void)\n{ if (b) z(); if (a ==\n1) x(); "
                      "if (a == 1) y(); }")
        equal((len(set(before)), after[1:]), (2, before))
    with tap.case("negate: a seed gives one sample, and a name finds its mutant in another file"):
        sample = listed("--seed", "1", "--count", "5")
        equal((len(sample), listed("--seed", "1", "--count", "9")[:5]), (5, sample))
        true(sample[0] in listed("old.c:" + sample[0].split()[0].split(":", 1)[1]), sample[0])
    with tap.case("negate: it tries the options that the suite sim gives the random worlds"):
        suite = (TOP / "selftests/sim/run").read_text(encoding="utf-8")
        equal(set(re.findall(r'\("(--[a-z -]+)", "[\w/ ]+"\)', suite)) | {"", "--placement"},
              set(worlds.RANDOM))


def check_verdicts(tap, folder):
    numbers = tree.number({"a.c": PROGRAM})
    command = [*os.environ.get("CC", "gcc").split(), "-include", tree.HERE / "negate.h", "a.c",
               tree.HERE / "negate.c", "-o", "a"]
    switched = tree.compile_switches(folder, {"a.c": PROGRAM}, numbers, command)
    test = hunt.Test(folder / "a")
    hunt.measure([test])

    def verdict(text):
        return hunt.Hunter([test]).hunt(*next(p for p in switched.items() if p[0].text == text))

    with tap.case("negate: a mutant that does not compile is left out"):
        equal([c.text for c in numbers if c not in switched], ["sizeof(int) > 1"])
    with tap.case("negate: a failure, a crash and an endless loop count as caught"):
        equal([verdict(text) for text in ("checked", "++calls", "crash", "loop")],
              [(True, f"a {how}") for how in ("fails", "fails", "crashes", "loops")])
    with tap.case("negate: a mutant survives if it is unchecked, unreached or only waits"):
        equal([verdict(text)[0] for text in ("ignored", "wait")], [False, False])
        equal(verdict("unreached"), (False, "is not reached"))
    with tap.case("negate: a test that is killed, or fails without a mutant, gives no verdict"):
        raises_no_verdict(lambda: verdict("killed"))
        raises_no_verdict(lambda: hunt.measure([hunt.Test(folder / "a", ("fail",))]))


def main():
    tap = Tap()
    check_conditions(tap)
    with tempfile.TemporaryDirectory() as folder:
        check_verdicts(tap, pathlib.Path(folder))
    return tap.end()


if __name__ == "__main__":
    sys.exit(main())
