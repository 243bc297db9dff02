# SPDX-License-Identifier: GPL-2.0-or-later
"""The seeds of a bad night: one event follows another, and the cluster must tell each truly.

The packages are so simple that the ledger knows their outages exactly (past.py).
"""
import random

import edits

SCENES = 5
PLAIN = ("p1", "p2")
FOLLOW_ADVICE = "cmviewcl -v | grep -m1 -o 'cmexec .*' >advice && sh advice"
KEEP_JOURNAL = ("mkdir -p /var/log/journal && sed -i s/=volatile/=persistent/ "
                "/etc/systemd/journald.conf.d/* && systemctl unmask systemd-journal-flush && "
                "systemctl restart systemd-journald && journalctl --flush")


def is_night(seed):
    return seed % 10 in (5, 9)


class Night:
    def __init__(self, player, seed, fences):
        self.world, self.fences = player.world, fences
        self.rng = random.Random(seed)
        self.nodes = [f"node{n + 1}" for n in range(self.rng.choice((2, 3, 3)))]
        self.bare = edits.is_bare(seed) and not self.world.release
        self.isolation = self.rng.random() < 0.4 or self.bare
        self.recovers = edits.recovers(seed)
        self.overrides = seed > 100 and seed % 3 == 0

    def steps(self):
        yield from self._set_up()
        scenes = [self.rng.choice((self._blackout, self._lose_switch)), self._restart_cluster]
        scenes += self.rng.sample((
            self._blackout, self._lose_switch, self._two_events, self._two_events,
            self._lose_target, self._lose_target, self._fail_move, self._halt_and_enable,
            self._fail_everywhere, self._fail_halt, self._halt_node), SCENES - len(scenes))
        if self.overrides:
            scenes[-1] = self._lose_last_members
        for scene in self.rng.sample(scenes, SCENES):
            yield from scene()
            yield from self._mend()
            yield from ["alerted"] * (self.rng.random() < 0.2)
        yield "alerted"
        # No "why" follows: the record of incidents does not merge two histories of a cluster.
        if self.overrides and self.rng.random() < 0.5:
            yield from self._return_without_survivor()
            yield from ("recover", "settle")

    def _set_up(self):
        yield f"machines {len(self.nodes)}"
        if self.rng.random() < 0.5:
            yield from (f"must {node}# {KEEP_JOURNAL}" for node in self.nodes)
        explicit = not self.bare
        yield (f"form {' '.join(self.nodes)} qs alerts {'bare' if self.bare else 'timeout=3'}" +
               f" smart=off isolation={60 * self.isolation}" * explicit + " fence" * self.fences)
        yield from ["manual"] * explicit
        for name in (*PLAIN, "p3"):
            lines = [f"node_name {node}" for node in self.rng.sample(self.nodes, len(self.nodes))]
            lines += [f"service_name {name}-{x}; service_cmd /usr/bin/app service {name}-{x}; "
                      "service_restart none" for x in "ab"]
            lines += ["external_script /opt/s3"] * (name not in PLAIN)
            lines += ["recovery_policy automatic"] * (self.recovers and not self.bare)
            yield f"file {name}.pkg package_name {name}; {'; '.join(lines)}"
        yield "must node1# cmapplyconf -f -P p1.pkg -P p2.pkg -P p3.pkg"
        yield from ("recover", "until node1# cmalert | grep '^Sender: *node'", "wait 1", "why")

    def _mend(self):
        yield "recover"
        yield f"node1# cmmodpkg -e {' '.join(f'-n {node}' for node in self.nodes)} p1 p2 p3"
        yield from ("wait 1", "why")

    def _owner(self, package):
        """Where it was last heard."""
        runs = [run for run in self.world.ledger.processes() if run.package == package]
        return max(runs, key=lambda run: run.last).machine

    def _other(self, package):
        return self.rng.choice([node for node in self.nodes if node != self._owner(package)])

    def _pause(self):
        return f"wait {self.rng.choice((1, 5, 8))}"

    def _kill(self, package, letters="ab"):
        yield f"{self._owner(package)}# work kill {package}-{self.rng.choice(letters)}"
        yield "wait 1"

    def _lose_owner(self, package):
        node = self._owner(package)
        yield self.rng.choice((f"power off {node}",
                               f"{node}# systemctl kill --kill-whom=main -s KILL tocsin-cmcld"))
        yield self.rng.choice(("wait 2", "wait 5"))

    def _move(self, package):
        yield f"{self._other(package)}# cmmovepkg {package}"

    def _halt(self, package):
        yield f"{self._other(package)}# cmhaltpkg {package}"

    # -- scenes; each begins with a whole cluster --

    def _blackout(self):
        yield from (f"power off {node}" for node in self.rng.sample(self.nodes, len(self.nodes)))
        yield from (self._pause(), f"power on {self.rng.choice(self.nodes)}", "why")

    def _lose_switch(self):
        """All nodes are reset, or with isolation frozen."""
        yield from ("switch off", "wait 6")
        if self.isolation and self.rng.random() < 0.5:
            yield from self._kill(self.rng.choice(PLAIN))
        yield from (self._pause(), "reconnect", "wait 2")

    def _override(self, survivor, *lost):
        """The others die while one node reboots.  That node goes on by the operator's word."""
        yield from (f"power off {survivor}", "wait 6")
        yield from (f"power off {node}" for node in lost)
        yield from (f"power on {survivor}", self._pause())
        yield f"must {survivor}# cmruncl -f --powered-off {' --powered-off '.join(lost)}"

    def _boot(self, machine):
        """After such a night a node would wait for the end of its rejoin delay."""
        yield f"power on {machine}"
        yield from [f"{machine}# cmrunnode &"] * (machine in self.nodes)

    def _lose_last_members(self):
        yield from self._override(*self.rng.sample(self.nodes, len(self.nodes)))
        yield from ("wait 5", "why")

    def _return_without_survivor(self):
        """The lost nodes return while the survivor is away.  Only the quorum server stops them."""
        survivor, *lost = self.rng.sample(self.nodes, len(self.nodes))
        yield from self._override(survivor, *lost)
        yield from (self._pause(), f"power off {survivor}")
        if self.rng.random() < 0.3:
            yield from (f"power on {node}" for node in lost)
            yield self._pause()
            return
        yield "power off qs"
        for node in lost:
            yield from self._boot(node)
        yield from (f"until {node}# cmviewcl -n {node} | grep '{node} *up *running'"
                    for node in lost)
        for machine in self.rng.sample((survivor, "qs"), 2):
            yield from self._boot(machine)
        operator = self.rng.choice(self.nodes)
        yield f"until {operator}# cmviewcl -v | grep '{survivor} may not join'"
        yield f"must {operator}# {FOLLOW_ADVICE}"

    def _restart_cluster(self):
        """The runs after it have the numbers of those before."""
        package = self.rng.choice(PLAIN)
        yield from self._kill(package, "a")
        yield from ("why", "node1# cmhaltcl -f", "why", self._pause(), "node1# cmruncl")
        yield from self._mend()
        yield from self._kill(package, "b")
        yield "why"

    def _two_events(self):
        package = self.rng.choice(PLAIN)
        yield from self.rng.choice((self._kill, self._lose_owner))(package)
        yield from self.rng.choice(((), ("wait 4", "why")))
        yield from self.rng.choice((self._kill, self._lose_owner, self._move, self._halt))(package)
        yield "why"

    def _lose_target(self):
        owner, target = self._owner("p3"), self._other("p3")
        yield f"{target}# work break {self.rng.choice(('start', 'started'))} s3 hang"
        yield f"{owner}# cmmovepkg -n {target} p3 &"
        yield f"until {target}# pgrep -f 'work [s]tart s3'"
        yield from (f"power off {target}", "wait 5", "why")

    def _fail_move(self):
        target = self._other("p3")
        yield f"{target}# work break start s3 {self.rng.choice((1, 2))}"
        yield from (f"{target}# cmmovepkg -n {target} p3", "why")

    def _halt_and_enable(self):
        yield from self._halt(self.rng.choice(PLAIN))
        yield from (self._pause(), "why")

    def _fail_everywhere(self):
        package = self.rng.choice(PLAIN)
        for _ in self.nodes:
            yield from self._kill(package)
        yield from (self._pause(), "why")

    def _fail_halt(self):
        """The operator repeats the halt, and leaves the package down for an alert's time."""
        owner = self._owner("p3")
        yield f"{owner}# work break stop s3 1"
        yield from self._kill("p3")
        wait = self.rng.choice(("wait 1", "wait 14"))
        yield from (wait, "why", f"{owner}# work mend; cmhaltpkg p3", wait, "why")

    def _halt_node(self):
        node = self._owner(self.rng.choice(PLAIN))
        yield f"{node}# {self.rng.choice(('cmhaltnode -f', 'systemctl reboot'))}"
        yield from ("wait 2", "why")
