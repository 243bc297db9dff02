# SPDX-License-Identifier: GPL-2.0-or-later
"""An operator who first has four tiers, each of which needs the one before it.

They meet one command or fault at a time, so that the judge knows the cause of each halt (twice.py).
"""
TIERS = ("p5", "p6", "p7", "p8")
SCENES = 4


def has_tiers(seed):
    return seed > 100 and seed % 13 < 2


def equip(operator):
    return type(operator.__name__, (Tiers, operator), {})


class Tiers:
    def _tier(self, name, below):
        location = self.rng.choice(("any_node", "any_node", "any_node", "same_node"))
        needs = (f"dependency_name below; dependency_condition {below} = UP; "
                 f"dependency_location {location}") if below else None
        return "; ".join(filter(None, (
            f"file {name}.pkg package_name {name}", f"priority {10 + TIERS.index(name)}", needs,
            f"service_name {name}-a", f"service_cmd /usr/bin/app service {name}-a")))

    def _set_up(self):
        yield from super()._set_up()
        yield "heal"
        yield from map(self._tier, TIERS, (None, *TIERS))
        yield f"must {self._here()}# cmapplyconf -f {self._package_options(TIERS)}"
        for _ in range(SCENES):
            scene = self.rng.choice((self._move_tiers, self._move_tiers, self._standby_of_tier,
                                     self._standby_of_tier, self._lose_tier))
            yield "heal"
            for step in scene():
                yield from (step, "wait 3")
        yield "heal"
        yield f"must {self._here()}# cmhaltpkg {' '.join(TIERS)}"
        yield f"must {self._here()}# cmdeleteconf -f {' '.join(f'-p {name}' for name in TIERS)}"

    def _some_tier(self):
        """A tier, and the node on which it was last heard."""
        name = self.rng.choice(TIERS)
        runs = [run for run in self.world.ledger.processes() if run.package == name]
        return name, max(runs, key=lambda run: run.last).machine if runs else self._here()

    def _move_tiers(self):
        names = self.rng.sample(TIERS, self.rng.randint(2, len(TIERS)))
        yield f"{self._here()}# {self._fill('cmmovepkg [-f] [-n NODE]')} {' '.join(names)}"

    def _standby_of_tier(self):
        _, node = self._some_tier()
        yield f"{self._here()}# cmhaltnode --standby {node}"
        yield f"{self._here()}# cmrunnode --bring-back {node}"

    def _lose_tier(self):
        name, node = self._some_tier()
        yield self.rng.choice((f"{node}# work kill {name}-a", f"{node}# cmrestartpkg {name}",
                               f"power off {node}"))
        yield "wait 5"
