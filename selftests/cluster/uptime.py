# SPDX-License-Identifier: GPL-2.0-or-later
"""The judge of the sweep: a client is served, and the list of problems tells the truth."""
import json
import re
import socket
import time

from lab import network

from world import Finding

SERVICE = ("192.168.10.81", 7001)
# Outside of the nodes' subnets, so that they need their default route.
CLIENT = "198.51.100.1"
BOUND_S = 60
ARBITER = "quorum_server|lock_lun"
# No single fault may cause these, so they do not excuse a missing takeover.
INEXCUSABLE = re.compile("cluster_|package_|auto_run_disabled")
# A busy host can cause these.
NOISE = {"timer_late", "lock_lun_slow"}


def server():
    """The node that answers the client, or None."""
    try:
        with socket.create_connection(SERVICE, 1, (CLIENT, 0)) as connection:
            return connection.recv(20).decode().strip() or None
    except OSError:
        return None


class Uptime:
    def __init__(self, player):
        self.player, self.world = player, player.world
        self.owner = None

    def _problems(self, suspect=None):
        """Those that a member lists; rather one without the fault."""
        for name in sorted(self.world.on(), key=lambda name: name == suspect):
            if self.world.status(name) and (text := self.world.ask(name, "cmviewcl -v -f json")):
                return [problem for problem in json.loads(text)["problems"]
                        if problem["severity"] != "notice" and problem["id"] not in NOISE]
        return []

    def _unserved(self):
        database = self.player.database
        self.owner = database.client.server() if database else server()
        return not self.owner and Finding("not served", "the client gets no answer")

    def _until(self, objection, suspect=None, seconds=BOUND_S):
        try:
            self.player.until(objection, seconds)
        except Finding:
            for problem in self._problems(suspect):
                self.player.say(f"{problem['id']}: {problem['text']}", 8)
            raise

    def step_client(self):
        network.batch([f"address replace {CLIENT}/32 dev lo", "neighbour flush dev data"])
        if self.player.database:
            self.player.database.client.source = CLIENT
            self.player.database.client.renew()

    def step_sound(self):
        self.step_client()
        self._until(lambda: self._unserved() or self._listed())

    def _listed(self):
        return next((Finding("expectation", problem["text"]) for problem in self._problems()), None)

    def step_unlisted(self):
        self._until(lambda: self._listed() if self.world.members() else
                    Finding("expectation", "no node is a member"))

    def step_served(self, seconds="0"):
        """The service must last, because the cluster may react late."""
        if self.player.database:
            self.player.database.client.renew()
        since = time.monotonic()

        def objection():
            nonlocal since
            before = self.owner
            if (found := self._unserved()) or self.owner != before:
                since = time.monotonic()
            return found or (time.monotonic() < since + float(seconds) and
                             Finding("not served", "the answers come late, or do not last"))
        self._until(objection, seconds=BOUND_S + float(seconds))
        self.player.say(f"by {self.owner}", 8)

    def step_listed(self, name):
        def objection():
            time.sleep(1)
            for problem in self._problems(name):
                if re.search(ARBITER if name == "arbiter" else name, " ".join(
                        [problem["id"], problem["text"], problem["node"],
                         *problem.get("nodes", ())])):
                    return self.player.say(f"{problem['id']}: {problem['text']}", 8)
            return Finding("not listed", f"no problem names {name}")
        self._until(objection, name)

    def step_alone(self, name):
        self.player.judge.always()
        for _, node in self.player.downs.panics:
            if node != name:
                raise Finding("node down", f"{node} was reset for a fault of {name}")

    def _reforming(self):
        """While the nodes agree on a new view, none of them counts as a member.  An isolated
        node keeps its last view, and takes no part."""
        states = {node["state"] for status in self.world.members().values()
                  if not (status.get("isolation") or {}).get("isolated")
                  for node in status["nodes"]}
        return (not states or "reforming" in states) and Finding(
            "expectation", "the cluster does not finish re-forming")

    def step_takeover(self, suspect):
        # Until a silent member is excluded, the owner's loss would be a second fault at once.
        self._until(self._reforming, suspect)
        self.step_served()
        problems = [one for one in self._problems(suspect) if not INEXCUSABLE.match(one["id"])]
        unfit = {node for problem in problems if problem["takeover"] == "unfit"
                 for node in (problem["node"], problem["part"], *problem.get("nodes", ()))}
        if ({"none", "tie", "stalled"} & {problem["takeover"] for problem in problems} or
                set(self.world.on()) - {self.owner} <= unfit):
            self.player.say("the list says that there would be none", 8)
            return
        self.player.faults.step_power("off", self.owner)
        self._until(lambda: self._unserved() and Finding(
            "no takeover", "the package stays down, and the list had not said so"), suspect)
