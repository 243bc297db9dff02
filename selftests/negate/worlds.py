# SPDX-License-Identifier: GPL-2.0-or-later
"""The part of selftests/sim/run that is tried on a mutant."""
import runpy

from hunt import UNMUTATED_LIMIT_S, Test
from tree import TOP

SUITE = runpy.run_path(str(TOP / "selftests/sim/run"))
# Of the suite's seeds only the first tenth is taken, as with its option --quick.
SHARE = 10
WORLDS_PER_PROCESS = 2
# The options of the random worlds, and how many seeds the suite gives them.
RANDOM = {
    "": SUITE["SEEDS"],
    "--packages": SUITE["PACKAGE_SEEDS"],
    "--holds": SUITE["PACKAGE_SEEDS"],
    "--replicas": SUITE["PACKAGE_SEEDS"],
    "--recovery": SUITE["PACKAGE_SEEDS"],
    "--guests --placement": SUITE["PACKAGE_SEEDS"],
    "--recovery --placement": SUITE["PACKAGE_SEEDS"],
    "--placement": SUITE["PLACEMENT_SEEDS"],
}


def seeds(sim, options, count):
    return [Test(sim, (*options.split(), "--seed", str(done + 1),
                       "--count", str(min(WORLDS_PER_PROCESS, count - done))), family=options)
            for done in range(0, count, WORLDS_PER_PROCESS)]


def tests(sim, naive):
    found = [Test(naive, ("1", "0", str(SUITE["NAIVE_PARTS"])), family="naive")]
    for options, count in RANDOM.items():
        found += seeds(sim, options, count // SHARE)
    for line in Test(sim, ("--scenario", "list")).run(UNMUTATED_LIMIT_S)[1].splitlines():
        name = line.split()[0]
        count = SUITE["SCENARIO_SEEDS"] * SUITE["RARE"].get(name, 1)
        found += seeds(sim, f"--scenario {name}", count // SHARE)
        found += seeds(sim, f"--scenario {name} --isolation", 1)
    return found
