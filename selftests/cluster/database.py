# SPDX-License-Identifier: GPL-2.0-or-later
"""A replicated PostgreSQL in a play: its steps, its judge and its healing (README)."""
import contextlib
import pathlib
import re
import threading
import time

from lab import network

import dbarchive
import dbclient
import dbchecks
import dbjudge
import healer
from world import Finding, each

COMMAND_S = 45
COMMIT_S = 75
HEAL_S = 240
# For a commit that is not owed, and before the operator follows advice.
PATIENCE_S = 8
WATCH_S = 0.1
# A look at a disk may miss files that are being renamed.
LOOKS = 3
REPLACES = re.compile(rf"restore (node\d)|(node\d)# db {dbjudge.DATA}")
IN_PLACE = re.compile(r"--copy=in-place -n (node\d)")
CHOICE = re.compile(r"cmattr -p db -n \w+ (master-\w+=1)\b")


class Database:
    def __init__(self, player, parameters):
        self.player, self.world = player, player.world
        self.parameters = parameters
        self.nodes = [node.name for node in self.world.nodes]
        synchronous = [n for n in self.nodes if f"asynchronous={n}" not in parameters]
        by_default = len(synchronous) >= 3 and "strict=no" not in parameters
        self.duty = dbjudge.Duty(synchronous, "strict=yes" in parameters or by_default)
        self.client = dbclient.Client()
        self.archive = dbarchive.Archive(player, self.client)
        self.own = set()        # the rows that the operator has written by hand
        self.full = set()
        self.balancer = None
        self.unwatched = set()  # nodes whose data may be deleted at present
        self._misses = {}       # for each node that has had a database
        self._emptied = None
        self._helped = 0
        self._lock = threading.Lock()
        self._ended = threading.Event()
        self._threads = []

    def create(self):
        words = ("pgdata=/srv/pg", "initdb_options=--wal-segsize=1", *self.parameters)
        self.player.do(
            "must node1# cmdo 'rm -r /etc/postgresql/*/main' && cmmakepkg -n db --replicas "
            f"ocf:tocsin:postgresql --param {' --param '.join(words)} db.conf && cmmakepkg -n "
            f"db-primary --primary-of db --address {dbclient.ADDRESS} primary.conf && "
            "cmapplyconf -f -P db.conf -P primary.conf")
        self.player.until(lambda: self._unready(self.world.status("node1")), HEAL_S)
        self.player.do("must node1# db create && cmdo 'db admit'")
        for target in (self.client.run, self._watch):
            self._threads.append(threading.Thread(target=target, args=[self._ended], daemon=True))
            self._threads[-1].start()
        self.heal()

    def balance(self):
        self.player.do(dbchecks.CREATE)
        self.balancer = dbchecks.Balancer(self.world.nodes)
        self._threads.append(
            threading.Thread(target=self.balancer.run, args=[self._ended], daemon=True))
        self._threads[-1].start()

    def close(self):
        """Leaves the packages' logs beside the transcript."""
        self._ended.set()
        for thread in self._threads:
            thread.join()
        self.archive.close()
        self._free_disks()
        for name in self.nodes:
            for log in self._path(name, "var/log/tocsin").glob("db*.log"):
                pathlib.Path(self.player.results, f"{name}.{log.name}").write_bytes(
                    log.read_bytes())

    # -- the disks --

    def _path(self, name, path="srv"):
        return pathlib.Path(self.world[name].written(), path)

    def _marks(self, names):
        return set().union(*(dbjudge.marks(self._path(name)) for name in names))

    def fill(self, name):
        with self._lock:
            if self.world[name].is_on():
                self.full.add(name)

    def _free_disks(self):
        with self._lock:
            while self.full:
                self.world[self.full.pop()].root_disk.free()

    def _watch(self, ended):
        while not ended.wait(WATCH_S):
            with self._lock:
                for name in self.full:
                    self.world[name].root_disk.fill()
                for name in set(self.nodes) - self.unwatched:
                    if dbjudge.has_database(self._path(name)):
                        self._misses[name] = 0
                    elif name in self._misses:
                        self._misses[name] += 1
                        if self._misses[name] == LOOKS:
                            self._emptied = name

    def _unwatch(self, name):
        with self._lock:
            self.unwatched.add(name)
            self._misses.pop(name, None)

    # -- the judge --

    @contextlib.contextmanager
    def step(self, line):
        """Around each step.  What the operator deletes is not held against the cluster."""
        self.duty.notice(line)
        # A container does not boot from a full disk.
        if line.startswith(("power on", "restore")) and line.split()[-1] in self.full:
            self._free_disks()
        if match := IN_PLACE.search(line):
            self._unwatch(match[1])
            self.own &= self._marks(set(self.nodes) - {match[1]})
        if match := REPLACES.match(line):
            self._check_copies()
            self._unwatch(match[match.lastindex])
        yield
        if match:
            self.unwatched.discard(match[match.lastindex])
            before = set(self.client.acknowledged)
            left = self._marks(self.nodes)
            self.client.acknowledged -= before - left
            self.own = {number for number in left if number < 0}

    def always(self):
        if self.client.missing:
            raise Finding("row missing", self.client.missing)
        if self.balancer and self.balancer.finding:
            raise self.balancer.finding
        if self._emptied:
            raise Finding("replica emptied", f"{self._emptied} has neither its old data nor a "
                          "whole copy")

    def _check_copies(self):
        lost = self.client.acknowledged | self.own
        for _ in range(LOOKS):
            lost -= self._marks(self.nodes)
            if not lost:
                return
        raise Finding("row destroyed", f"no disk has {len(lost)} rows, from {min(lost)} to "
                      f"{max(lost)}; those below 0 were written by hand")

    def commits(self):
        begin = self.client.renew()
        try:
            self.player.until(lambda: self._no_commit(begin), COMMIT_S)
        except Finding:
            self._show()
            raise

    def _no_commit(self, begin):
        if self.client.since > begin:
            self.duty.committed(self.client.primary)
            self.player.say(f"{self.client.primary} commits", 4)
            return None
        if time.monotonic() > begin + PATIENCE_S:
            members = self.world.members()
            exception = self.duty.exception(members)
            if self.duty.forked and any(CHOICE.search(str(status["problems"]))
                                        for status in members.values()):
                exception = "the operator has forked the data, and is asked to choose"
            if exception:
                self.player.say(f"no commit is owed: {exception}", 4)
                return None
        return Finding("no commits", f"for {COMMIT_S} s, although a healthy member has a current "
                       f"copy; the client's last error: {self.client.error}")

    def _show(self):
        for name in list(self.world.members())[:1]:
            self.player.aside(name, "cmviewcl -v -p db -p db-primary; cmviewcl; cmattr -p db")

    # -- after the accidents --

    def heal(self):
        self._free_disks()
        self.player.faults.undo()
        self.player.reap(COMMAND_S)
        self._helped = begin = self.client.renew()
        self._mend()
        try:
            self.player.until(lambda: self._obstacle(begin), HEAL_S)
        except Finding:
            self._show()
            raise
        self._check_copies()
        self.unwatched = set()
        self.duty.whole(self.client.primary)

    def _mend(self):
        each(lambda name: self.world.ask(name, "db mend"), self.nodes)

    def _obstacle(self, begin):
        members = self.world.members()
        if missing := healer.Healer(self.player).join("node1", self.nodes, members):
            return missing
        found = self._unready(members["node1"]) or self._uncopied() or self._behind(begin)
        found = found or self.balancer and self.balancer.objection(self.client.primary)
        if not found:
            self._mend()
        elif time.monotonic() > self._helped + PATIENCE_S:
            self._mend()
            self._help(members["node1"])
            self._helped = time.monotonic()
        return found

    def _unready(self, status):
        """The scores only say how long to wait: the next accident is to meet a whole cluster."""
        if not status:
            return Finding("no way on", "node1 is no member")
        for package in status["packages"]:
            if package["state"] != "running" or not package["auto_run"] or self._disabled(package):
                return Finding("no way on", f"{package['name']} is {package['state']}, or may not "
                               f"switch: {package.get('why')}")
            for part in package["instances"] if package["name"] == "db" else ():
                if part["state"] != "running" or not dbjudge.has_database(
                        self._path(part["name"])) or (
                        part["name"] in self.duty.nodes and (part.get("score") or 0) < 1000):
                    return Finding("no way on", f"db on {part['name']} stays {part['state']} with "
                                   f"the score {part.get('score')}")
        return None

    def _uncopied(self):
        if "tocsin-copy" in (self.world.ask("node1", "cmattr -p db") or ""):
            return Finding("no way on", "cmrunpkg --copy is not carried out")
        return None

    @staticmethod
    def _disabled(package):
        return [node["name"] for node in package["nodes"] if not node["switching"]]

    def _behind(self, begin):
        if self.client.since < begin or self.client.error:
            return Finding("no way on", f"the client cannot commit: {self.client.error}")
        rows = set(self.client.acknowledged)
        time.sleep(dbclient.PAUSE_S)
        for node in self.world.nodes:
            try:
                with dbclient.Session(network.address("data", node.index)) as session:
                    if lacks := rows - session.numbers():
                        return Finding("no way on", f"{node} keeps lacking {len(lacks)} rows")
            except OSError as error:
                return Finding("no way on", f"the server on {node} does not answer: {error}")
        return None

    def _help(self, status):
        """Runs what is halted, enables what has failed, and follows the list of problems."""
        for package in status["packages"]:
            name = package["name"]
            if not package["auto_run"]:
                self.player.aside("node1", f"cmmodpkg -e {name}", COMMAND_S)
            for node in self._disabled(package):
                self.player.aside("node1", f"cmmodpkg -e -n {node} {name}", COMMAND_S)
            for part in package.get("instances", ()):
                if part["state"] == "halted":
                    self.player.aside("node1", f"cmrunpkg -n {part['name']} {name}", COMMAND_S)
        for problem in status["problems"]:
            text = "; ".join(problem[key] for key in ("text", "remedy", "command"))
            self.player.say(text, 4)
            if choice := CHOICE.search(text):
                best = max(self.nodes, key=lambda name: len(
                    dbjudge.marks(self._path(name, "srv/pg")) & self.client.acknowledged))
                self.player.aside("node1", f"cmattr -p db -n {best} {choice[1]}")
                return
            # He makes no new backup, so he must not dismiss a hole.
            if dbarchive.HOLE not in text:
                self.player.follow("node1", text)
