# SPDX-License-Identifier: GPL-2.0-or-later
"""The seeded operator of a replicated PostgreSQL.  Each round begins with a whole cluster, has an
accident of the database or a usual one, perhaps a second usual one, and ends with "heal"."""
import itertools
import random

from dbclient import ADDRESS


class Dba:
    def __init__(self, player, seed):
        self.player, self.world = player, player.world
        self.balances = seed % 3 == 0
        self.rng = random.Random(seed)
        self.nodes = [f"node{n + 1}" for n in range(self.rng.choice((2, 3)))]
        self.own = itertools.count(1)
        self.archives = seed % 2 == 0

    def steps(self):
        three = len(self.nodes) == 3
        self.arbiter = ["qs"] * (not three or self._chance(0.5))
        strict = "strict=no" if three and self.archives else "strict=yes"
        parameters = ([strict] * self._chance(0.25) + ["env_PGUSER=nobody"] * self.archives +
                      ["asynchronous=node3"] * (three and self._chance(0.3)))
        yield f"machines {len(self.nodes)}"
        yield " ".join(["form", *self.nodes, *self.arbiter, "timeout=3"])
        yield " ".join(["database", *parameters])
        yield from ["archive"] * self.archives
        yield from ["balancer"] * self.balances
        rounds = [self._data, self._data, self._node_backup, self._full_disk, self._settings,
                  self._settings, self._hang, self._usual, self._blackout, self._chore, self._crawl,
                  self._copy, self._one_network, self._hook]
        for accident in self.rng.sample(rounds + [self._late_archiver] * 3 * self.archives, 5):
            yield from accident()
            if self._chance(0.8):
                yield "commits"
            if self._chance(0.4):
                yield from self._usual()
                yield "commits"
            yield "heal"
        yield from ["archived"] * self.archives

    # -- choices --

    def _chance(self, share):
        return self.rng.random() < share

    def _primary(self):
        return self.player.database.client.primary

    def _replica(self):
        return self.rng.choice([name for name in self.nodes if name != self._primary()])

    def _node(self):
        return self._primary() if self._chance(0.5) else self._replica()

    def _give(self, text):
        return f"{self.rng.choice(sorted(self.world.members()) or self.nodes)}# {text}"

    def _wait(self):
        return f"wait {self.rng.choice((0.5, 2, 7))}"

    def _restart(self):
        return self._give(f"cmhaltpkg db-primary; cmrunpkg -n {self._primary()} db-primary; "
                          "cmmodpkg -e db-primary")

    def _move(self):
        return self._give(f"cmmovepkg {f'-n {self._replica()} ' * self._chance(0.5)}db-primary")

    # -- accidents --

    def _usual(self):
        node, replica = self._node(), self._replica()
        others = ",".join(name for name in self.nodes + self.arbiter if name != node)
        yield from self.rng.choice((
            [f"power off {node}"], [f"power off {node}", self._wait(), f"power on {node}"],
            [f"cut {node} {others}", "wait 5"], [f"cut {replica} {self._primary()} tcp 5432"],
            [f"{node}# cmhaltnode -f {node}"], [f"{replica}# cmhaltpkg -n {replica} db"],
            [f"{node}# db KILL {self.rng.choice(('postmaster', 'all', 'checkpointer'))}"],
            [f"{node}# systemctl kill -s KILL tocsin-cmcld", "wait 5"],
            [self._move()], [self._restart()], [f"{node}# cmhaltnode --standby {node}"]))
        if self._chance(0.3):
            yield self._give("cmpgconf -p db " + self.rng.choice((
                "work_mem=8MB", "--reset work_mem", "shared_buffers=32MB", "ssl=on",
                "-f 'work_mem 6MB # pasted'", "-t synchronous_commit=off",
                "--restore saved || cmgetconf --save saved",
                "--hba /var/backups/db/pg_hba.conf")))

    def _blackout(self):
        for state in ("off", "on"):
            for name in self.rng.sample(self.nodes, len(self.nodes)):
                yield f"power {state} {name}"
                yield from [self._wait()] * self._chance(0.3)

    def _halted(self, node, steps):
        """The steps, while the node has no server."""
        halt, run = self.rng.choice([
            ("cmhaltcl -f", "cmruncl"), ("cmhaltpkg db-primary db", "cmmodpkg -e db db-primary"),
            (f"cmhaltnode -f {node}", "cmrunnode") if node == self._primary() else
            (f"cmhaltpkg -n {node} db", f"cmrunpkg -n {node} db")])
        yield from (f"{node}# {text}" for text in (halt, *steps, run))

    def _age(self):
        """Lets a backup become old."""
        yield self._wait()
        yield from [f"node1# db load {ADDRESS}"] * self._chance(0.5)
        yield from [self._move(), "heal"] * self._chance(0.25)

    def _data(self):
        node, row = self._node(), next(self.own)
        verbs = self.rng.choice((["restore"], ["restore"], ["restore", f"recover {row}"],
                                 ["restore", f"start {row}"], [f"start {row}"], [f"recover {row}"],
                                 [f"swap {row}"], ["empty"]))
        if "restore" in verbs:
            if self._chance(0.7):
                yield f"{node}# db backup"
            else:
                yield from self._halted(node, ["db backup"])
                yield "heal"
            yield from self._age()
        yield from self._halted(node, [f"db {verb}" for verb in verbs])

    def _node_backup(self):
        node = self._node()
        yield from (f"{node}# cmhaltcl -f", f"backup {node}", "heal")
        yield from self._age()
        halted = self._chance(0.5)
        yield from [f"{node}# cmhaltcl -f"] * halted
        yield from (f"restore {node}", f"power on {node}")
        yield from [f"{self.rng.choice(self.nodes)}# cmruncl"] * halted

    def _full_disk(self):
        node = self._primary() if self._chance(0.3) else self._replica()
        yield from (f"fill {node}", "wait 1", f"node1# db load {ADDRESS}", "wait 7")

    def _settings(self):
        verb = self.rng.choice(("rules", "password", "typo", "archiver", "query"))
        if verb == "query":
            yield from (f"{self._replica()}# db query", "wait 2", f"node1# db lock {ADDRESS}")
            yield self.rng.choice((f"power off {self._primary()}", self._move()))
        elif verb == "archiver":
            yield from (f"{self._primary()}# db archiver", self._restart(), "heal")
            yield from (f"{self._primary()}# db archiver", f"node1# db load {ADDRESS}")
            yield self._move()
        else:
            for name in self.nodes if self._chance(0.5) else [self._node()]:
                yield f"{name}# db {verb}"
            yield from self.rng.choice(([self._restart(), "wait 15"], self._usual(),
                                        [f"power off {self._replica()}"]))

    def _hook(self):
        setting = self.rng.choice(("restore", "recovery_end", "archive_cleanup"))
        fault = self.rng.choice(("missing", "denied", "killed", "255", "hangs"))
        for name in self.nodes if self._chance(0.7) else [self._replica()]:
            yield f"{name}# db hook {setting} {fault}"
        yield self._wait()
        yield self.rng.choice((f"power off {self._primary()}", self._move()))

    def _hang(self):
        node = self._node()
        parts = ["postmaster", "all"] + ["walreceiver"] * (node != self._primary())
        yield f"{node}# db STOP {self.rng.choice(parts)}"

    def _crawl(self):
        yield from (f"{self._replica()}# db crawl", f"wait {self.rng.choice((3, 10, 25))}")

    def _chore(self):
        """Harmless work, which may show only after the next change of the primary."""
        verb = self.rng.choice(("revoke", "chown", "slot", "locale", "upgrade"))
        for name in self.nodes if verb == "chown" else [self._primary()]:
            yield f"{name}# db {verb}"
        yield self._wait()
        yield self.rng.choice((f"power off {self._primary()}", self._move()))

    def _one_network(self):
        node = self._node()
        others = ",".join(name for name in self.nodes if name != node)
        yield self.rng.choice((f"cut {node} {others} hb0", f"unplug {node} data"))
        yield "served 5"

    def _late_archiver(self):
        yield from (f"{self._primary()}# db archiver", f"node1# db load {ADDRESS}", self._wait())
        yield self.rng.choice((f"power off {self._primary()}", self._move(),
                               f"{self._primary()}# db KILL all"))

    def _copy(self):
        node = self._node() if self._chance(0.3) else self._replica()
        yield self._give(f"cmrunpkg --copy{'=in-place' * self._chance(0.3)} -n {node} db")
        yield f"wait {self.rng.randint(1, 30) / 10}"
        yield from [f"power off {self.rng.choice((node, self._primary()))}"] * self._chance(0.5)
