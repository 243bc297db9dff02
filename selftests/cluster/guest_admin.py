# SPDX-License-Identifier: GPL-2.0-or-later
"""The seeded operator of a guest.  Each round begins with a whole cluster, changes the guest, and
then moves it or has an accident.  In some rounds one node is absent meanwhile."""
import itertools
import random

import guests

ROUNDS = 6
SETTINGS = ("migration_auto_converge=yes", "migration_auto_converge=no",
            "migration_max_pause=200ms", "migration_max_pause=2s")


class GuestAdmin:
    def __init__(self, player, seed):
        self.player = player
        self.rng = random.Random(seed)
        self.nodes = [f"node{n + 1}" for n in range(self.rng.choice((2, 3)))]
        self.absent = None
        self.numbers = itertools.count(1)

    def steps(self):
        yield f"recipe guest {len(self.nodes)}"
        yield f"must qs# vm setup {' '.join(self.nodes)}"
        yield from ("guest create", "guest runs 1")
        events = [self._migration, self._migration, self._cold_move, self._libvirtd, self._crash,
                  self._power_failure, self._power_failure, self._failure_in_change,
                  self._failure_in_migration, self._job, self._absence, self._absence,
                  self._blackout]
        for event in self.rng.sample(events, ROUNDS):
            yield from self._changes()
            yield from event()
        yield "guest medium none"
        yield (f"until {self._owner()}# sleep 2; cmviewcl -v -f line >out && "
               "! grep -E '^problem.*(guest_|standby_not_ready)' out")
        yield "guest runs 0"

    # -- choices --

    def _chance(self, share):
        return self.rng.random() < share

    def _owner(self):
        return self.player.guest.node

    def _standby(self):
        return self.rng.choice([n for n in self.nodes if n not in (self._owner(), self.absent)])

    def _snapshot(self):
        return f"guest snapshot s{next(self.numbers)}" + " --no-metadata" * self._chance(0.5)

    def _change(self):
        guest, number = self.player.guest, next(self.numbers)
        steps = [self._snapshot(), f"guest backup c{number}"] * 3 + [f"guest edit e{number}"] * 2
        steps += [f"guest medium {self.rng.choice(list(guests.MEDIA))}"] * 2
        steps += [f"guest commit {how}" for how in ("all", "top", "delete") if guest.chain[1:]] * 2
        steps += ["guest commit middle"] * 3 * (len(guest.chain) > 2)
        steps += [f"guest unlist {fact}" for fact in guest.book.listed()[:2]]
        return self.rng.choice(steps)

    def _changes(self):
        for _ in range(self.rng.randint(1, 4)):
            yield self._change()

    # -- moves --

    def _migration(self, target=None):
        source = self._owner()
        if self._chance(0.4) and not self.absent:
            yield f"must {source}# cmapplyconf -f --set {self.rng.choice(SETTINGS)} g1"
        if target or self._chance(0.6):
            yield f"must {source}# cmmovepkg -n {target or self._standby()} g1"
        else:
            yield f"must {source}# cmhaltnode {self.rng.choice(('-f', '--standby'))} {source}"
            yield "guest rejoin"
        yield "guest runs 0"

    def _cold_move(self, target=None):
        yield (f"must {self._owner()}# cmhaltpkg g1 && cmrunpkg -n {target or self._standby()} g1 "
               "&& cmmodpkg -e g1")
        yield "guest runs 1"

    def _absence(self):
        """The node that was away gets the guest as soon as it is back."""
        node = self.absent = self._standby()
        yield from [f"must {node}# cmhaltnode"] * self._chance(0.5)
        yield f"power off {node}"
        yield self._snapshot()
        yield from self._changes()
        if len(self.nodes) > 2:
            yield f"until {self._owner()}# cmviewcl -n {node} | grep '{node} *down'"
            yield from self._migration(self._standby())
        self.absent = None
        yield "guest rejoin"
        if self._chance(0.25):
            yield from (f"power off {self._owner()}", "wait 15", "guest rejoin", "guest runs any")
        else:
            yield from self.rng.choice((self._migration, self._cold_move))(node)

    def _job(self):
        yield "guest export" if len(self.player.guest.chain) < 2 else "guest commit begin"
        yield f"refused /job/ {self._owner()}# cmmovepkg -n {self._standby()} g1"
        if self._chance(0.5):
            yield from ("guest finish", "guest runs 0")
        else:
            yield from ["guest finish &"] * self._chance(0.5)
            yield from self._power_failure((0, 0.3, 2))

    # -- accidents --

    def _libvirtd(self):
        owner, standby = self._owner(), self._standby()
        if self._chance(0.25):
            yield from ("wait 11", f"must {owner}# systemctl stop 'libvirtd*'")
            yield from self._power_failure((15,))
            return
        yield f"must {self.rng.choice((owner, standby))}# systemctl restart libvirtd"
        yield from self._changes()
        yield from self.rng.choice((self._migration, self._power_failure))()

    def _crash(self):
        yield from ("guest crash", "guest runs 1")

    def _power_failure(self, delays=(0, 0, 2, 12)):
        """The guest must boot while the node is still off."""
        yield f"wait {self.rng.choice(delays)}"
        yield from (f"power off {self._owner()}", "guest runs any")
        yield from self._return()

    def _return(self):
        yield from ("guest rejoin", "wait 10")

    def _failure_in_change(self):
        yield f"{self._change()} &"
        yield from self._power_failure((0.1, 0.2, 0.4, 0.8))

    def _failure_in_migration(self):
        source, target = self._owner(), self._standby()
        yield f"must {source}# virsh migrate-setspeed g1 1"
        yield f"{source}# cmmovepkg -n {target} g1 &"
        yield f"until {source}# virsh domjobinfo g1 | grep 'Data processed'"
        yield f"wait {self.rng.choice((0, 15))}"
        if self._chance(0.5):
            yield from self._power_failure((0,))
        else:
            yield from (f"power off {target}", "guest runs 0")
            yield f"until {source}# virsh migrate-setspeed g1 1000"
            yield from self._return()

    def _blackout(self):
        for state in ("off", "on"):
            for node in self.rng.sample(self.nodes, len(self.nodes)):
                yield f"power {state} {node}"
        yield from ("guest rejoin", "guest runs any")
