# SPDX-License-Identifier: GPL-2.0-or-later
"""Gives an operator of admin.py fence devices, which he spoils, edits and drills."""
import commands
import devices
import edits

SCENES = 4
FAULTS = ("fails", "fails", "hangs", "slow 2", "slow 7", "late 1", "late 8")
# The devices are sound, so the drill must not blame them.
BLAME = "! grep -E '\"fault\": \"(device|early|orderly|swapped|wrong_machine)\"' out"


def has_devices(seed):
    """A fifth of the seeds, whatever their last digit."""
    return seed > 100 and (seed + seed // 10) % 5 == 0


def equip(operator):
    return type(operator.__name__, (Fenced, operator), {})


class Fenced:
    def __init__(self, player, seed):
        super().__init__(player, seed)
        if self._chance(0.4):
            self.machines, self.nodes = self.machines[:2], self.nodes[:2]
            self.options += ["qs"] * ("qs" not in self.options)
        self.by_power = self._chance(0.7)       # two nodes do without an arbiter
        self.fencing = [self.rng.choice(words) for words in edits.FENCING]

    def _cluster(self, verb="cluster"):
        words = super()._cluster(verb).split()
        if self.by_power and len(self.nodes) == 2:
            words = [word for word in words if word not in ("qs", "lun")]
        return " ".join([*words, *self.fencing])

    def _mixture(self):
        for _ in range(SCENES):
            yield self.rng.choice(("heal", "heal", "settle", "wait 1"))
            yield from self.rng.choice((
                self._lose_one, self._lose_one, self._spoil_device, self._spoil_device,
                self._spoil_device, self._edit_fencing, self._edit_fencing, self._vouch,
                self._drill_devices))()
        yield from ["heal"] * self._chance(0.7)
        yield from super()._mixture()

    def _kinds(self):
        return devices.KINDS[:1 + ("strip" in self.fencing[0])]

    def _lose_one(self, node=None):
        node = node or self._node()
        rest = ",".join(name for name in self.machines + ["qs"] if name != node)
        yield self.rng.choice((f"cut {node} {rest}", f"cut {node} {rest}", f"drop {node} {rest}",
                               f"unplug {node}", f"power off {node}"))
        yield self.rng.choice(("wait 1.5", "wait 4", "wait 8", "wait 12", "settle"))
        # In a tie that no device breaks, a node carries these out for its own packages.
        for _ in range(self.rng.choice((0, 1, 3))):
            command = self.rng.choice(("cmhaltpkg", "cmrunpkg", "cmrestartpkg"))
            yield f"{self._node()}# {command} {self._package()}"
        yield from ["reconnect"] * self._chance(0.8)

    def _spoil_device(self):
        """Only a lease helps against a device that has just begun to say "off"."""
        node = self._node()
        names = ",".join(self.nodes) if self._chance(0.3) else node
        lies = self._chance(0.2) and not self.player.downs.lasting("none")
        kinds = self._kinds()[:self.rng.randint(1, 2)]
        for kind in kinds:
            yield f"device {names} {kind} {'says-off' if lies else self.rng.choice(FAULTS)}"
        yield from self._lose_one(node)
        if lies or self._chance(0.7):
            yield from (f"device {names} {kind} mend" for kind in kinds)

    def _edit_fencing(self):
        if self._chance(0.3):
            self.by_power = not self.by_power
        else:
            index = self.rng.randrange(len(edits.FENCING))
            self.fencing[index] = self.rng.choice(edits.FENCING[index])
        yield self._cluster()
        yield from self._apply([], self.files.copy(), "-C cluster.ascii")
        yield from ["drilled"] * self._chance(0.7)
        if self._chance(0.5):
            yield from self._lose_one()

    def _vouch(self):
        """A dead power supply also silences the BMC."""
        yield "heal"
        node = self._node()
        yield from (f"device {node} {kind} fails" for kind in self._kinds())
        yield from (f"power off {node}", self.rng.choice(("wait 2", "wait 10")))
        yield from (f"{self._here()}# cmruncl -f --powered-off {node}", "wait 2", "heal")

    def _drill_devices(self):
        yield "heal"
        here, node = self.rng.sample(self.nodes, 2)
        command = self._fill(commands.FENCE_DRILL.replace("NODE", node))
        if "-t" in command.split() or self._chance(0.5):
            yield f"{here}# {command}"
        else:
            outlet = " --outlet" * (devices.STRIP in self._kinds())
            yield f"must {here}# cmdrill -f --json --fence {node}{outlet} >out; {BLAME}"
        yield "heal"
