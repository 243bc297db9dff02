# SPDX-License-Identifier: GPL-2.0-or-later
"""Plays the daemons that cmomd asks, with a cluster of the test's making."""
import errno
import json
import os
import threading
import time

from lab.fake_cmcld import Cmcld, Refused, Server

CHANGES = ("runpkg", "haltpkg", "movepkg", "modpkg", "leave", "standby", "resume", "haltcl")


def node(number, **more):
    """As in cmcld's status; up, with two paths."""
    paths = [{"peer": f"n{number}", "path": i, "local": f"192.0.2.{16 * i + 1}",
              "remote": f"192.0.2.{16 * i + number}", "state": "up",
              "rtt_ns": 140000 + 9000 * i + number * 1000, "last_heard_ns": 12000000, "lost": 0}
             for i in (0, 1)] if number > 1 else []
    interfaces = [{"name": f"eth{i}", "address": f"192.0.2.{16 * i + number}", "status": "up",
                   "heartbeat": True} for i in (0, 1)]
    return {"name": f"n{number}", "id": number, "status": "up", "state": "running",
            "incarnation": "00000000000000ff", "connected": True, "safe_waiting": False,
            "version": "0.4", "interfaces": interfaces, "paths": paths, **more}


def package(name, where="n1", nodes=("n1", "n2", "n3"), **more):
    """As in cmcld's status; it runs on @where."""
    status = "up" if where else "down"
    out = {"name": name, "description": "", "type": "failover", "status": status,
           "state": "running" if where else "halted", "failover_policy": "configured_node",
           "failback_policy": "manual", "auto_run": True, "node": where,
           "cause": "cluster_start", "reason": "cluster started", "why": "cluster started",
           "run": 1,
           "last_halt_failed": None, "storage": [], "addresses": [
               {"subnet": "192.0.2.0", "address": "192.0.2.200", "status": status}],
           "services": [{"name": name[:20] + "-srv", "status": status, "max_restarts": 3,
                         "restarts": 0}]}
    out.update(more)
    if out["state"] == "running":
        out.setdefault("failover", "ready")
    out["nodes"] = [{"name": n, "order": i, "switching": True, "current": n == out["node"]}
                    for i, n in enumerate(nodes)]
    return out


def event(ago_s, what, by="n1", **fields):
    """One of the journal, @ago_s before now."""
    us = int((time.time() - ago_s) * 1e6)
    return {"time_us": us, "what": what, "node": by, "t_ns": us * 1000, "boot": by + "-boot",
            "text": f"tocsin-event: {what}", "fields": {k: str(v) for k, v in fields.items()}}


def incident(name, headline, ago_s, length_s, *packages, planned=False):
    """One of the record. Without a length it has not ended."""
    begin, length = int((time.time() - ago_s) * 1e6), length_s and int(length_s * 1e6)
    end = length and begin + length
    return {"id": name, "headline": headline, "planned": planned, "begin_us": begin,
            "end_us": end, "packages": [
                {"name": one, "instance": None, "down_us": begin, "up_us": end,
                 "outage_us": length} for one in packages]}


def power_off(ago_s):
    """n3, which ran mail, lost its power; n1 has taken over. Returns events, as written."""
    out = []

    def all_write(after_s, what, **fields):
        out.extend(event(ago_s - after_s, what, n, **fields) for n in ("n1", "n2"))

    def mail(after_s, run, state, owner, why):
        all_write(after_s, "package-state", package="mail", run=run, state=state, owner=owner)
        all_write(after_s, "package-why", package="mail", run=run, state=state, owner=owner,
                  reason=5, auto_run=1, text=why)

    all_write(-60, "view-installed", epoch=12, hash="12", coordinator="n1", members="n1,n2,n3")
    mail(-59, 1, "running", "n3", "cluster started")
    all_write(4, "peer-silent", peer="n3", incarnation="a3", age_ns=4000000000)
    all_write(4.04, "view-installed", epoch=13, hash="13", coordinator="n1", members="n1,n2")
    all_write(4.041, "excluded", epoch=13, peer="n3", incarnation="a3", clean=0, wait_ns=450000000)
    all_write(4.49, "node-safe", peer="n3", incarnation="a3")
    mail(4.5, 2, "starting", "n1", "node failed: n3")
    out.append(event(ago_s - 4.501, "package-placed", "n1", package="mail", run=2, owner="n1",
                     policy="configured_node", passed="n3:down"))
    out.append(event(ago_s - 4.502, "package-start", "n1", package="mail", run=2))
    out.append(event(ago_s - 5.3, "step", "n1", package="mail", run=2, type="external", way="up",
                     took_ms=790, value="/opt/mail.sh"))
    out.append(event(ago_s - 5.31, "package-started", "n1", package="mail", run=2, outcome=0,
                     clean=1))
    mail(5.32, 2, "running", "n1", "node failed: n3")
    return out


class Cluster:
    """Three nodes, three packages, until a test changes that."""

    def __init__(self, directory):
        self.requests = []      # what was to change something: (op, args)
        self.effects = []
        self.free = threading.Event()   # what was asked for may end
        self.cmcld = Cmcld(os.path.join(directory, "cmcld.sock"), self._status, self._cmcld)
        self.start, self.stop, self.tell = self.cmcld.start, self.cmcld.stop, self.cmcld.tell
        self.epoch = 0
        self.reset()
        self.others = [Server(os.path.join(directory, "cmclconfd.sock"), self._cmclconfd),
                       Server(os.path.join(directory, "cmlvmd.sock"), self._cmlvmd),
                       Server(os.path.join(directory, "cmtaped.sock"), self._cmtaped)]
        self.start()

    def reset(self):
        self.cluster = {"name": "demo", "status": "up", "phase": "member", "generation": 7,
                        "coordinator": "n1", "quorum_server": {
                            "name": "qs1", "status": "up", "state": "running",
                            "address": "192.0.2.99", "version": "1", "why": "", "arbiter": True}}
        self.nodes = [node(i) for i in (1, 2, 3)]
        self.packages = [package("web"), package("db", "n2"), package("mail", "n3")]
        self.events = [event(86000, "package-why", package="web", run=1, state="running",
                             owner="n1", reason=1, auto_run=1, text="cluster started")]
        self.groups = [{"name": "vg-data", "uuid": "u1", "aware": True, "active": True,
                        "mode": "exclusive", "holder": "n1", "for": "package db",
                        "reservation": "held", "devices": ["/dev/sdb"], "missing": 0, "lvs": []}]
        self.refused = None     # a package with which nothing can be done
        self.own = {}           # other nodes whose cmcld answers: what their status has instead
        self.standby = {}       # by node and package, what its cmclconfd has found
        self.speaker = "n1"     # whose status the local cmcld gives
        self.halted = False     # every node says that its cmcld does not run
        self.was_down = {}      # what "standby" says of a total outage
        self.rolling = {}       # and of cmdo --rolling
        self.calls = []         # and of unsupported calls of agents
        self.guests = []        # and of the problems of guests
        self.upkeep = {}        # by node, what it reports of its kernel and its certificate
        self.waits = {}         # by node, the automatic moves that wait for its files
        self.incidents, self.downtime = [], []
        self.history = []
        self.output = {}        # by node; the others cannot read their log
        self.drills = {}
        self.cases = []         # the stories that were asked for: (incident, package)
        self.requests.clear()
        self.free.set()
        self.renew()

    def renew(self):
        """A new view: what cmomd and cmsnmpd have kept of the other nodes is void."""
        self.epoch += 1
        self.tell()

    # ---- cmcld ----

    def _status(self, name=None):
        name = name or self.speaker
        # Unlike deepcopy(), dumps() is not interrupted by the thread that changes the cluster.
        return json.loads(json.dumps({
            "cluster": dict(self.cluster, epoch=self.epoch), "self": name,
            "t_ns": 1000, "change": 5, "armed": True,
            "watchdog_s": 0, "cmsrvassistd": True, "late_max_ns": 250000, "dropped": 0,
            "heartbeat": {"sent": 100, "received": 99}, "nodes": self.nodes,
            "packages": self.packages, "holds": [], **self.own.get(name, {})}))

    def _cmcld(self, op, args, _progress):
        if op == "preview":
            if self.refused and args["args"].get("package") == self.refused:
                raise Refused("no node can take the package now", errno.EBUSY)
            return {"preview": True, "effects": self.effects,
                    "message": "; ".join(e["text"] for e in self.effects)}
        if op not in CHANGES:
            raise Refused("no such operation", errno.EOPNOTSUPP)
        self.requests.append((op, args))
        self.free.wait()
        for effect in self.effects:
            if effect["action"] in ("start", "move"):
                self.packages = [package(one["name"], effect["to"], run=one["run"] + 1)
                                 if one["name"] == effect["package"] else one
                                 for one in self.packages]
        return {"message": f"{args.get('package', 'it')} is done"}

    # ---- the others ----

    def _cmclconfd(self, op, args, _progress):
        if self.halted and args.get("op", op) == "ping":
            return {"cmcld": False, "detached": None}
        if self.standby.get(args.get("node", self.speaker)) is False:
            raise Refused("it does not answer", errno.EHOSTDOWN)
        if args.get("op", op) == "standby":
            if self.standby.get(args.get("node"), {}) is None:
                raise Refused("it does not answer", errno.EHOSTDOWN)
            return {"complete": True, "installed": "0.4", **self.was_down, "rolling": self.rolling,
                    "unsupported_calls": self.calls, "guest_problems": self.guests,
                    **self.upkeep.get(args.get("node", self.speaker), {}),
                    "waits": self.waits.get(args.get("node", self.speaker), {}),
                    "packages": self.standby.get(args.get("node", self.speaker), {})}
        if op == "drills":
            return {"drills": self.drills}
        if op == "history-list":
            return {"history": self.history}
        if op == "incidents":
            return self._incidents(args)
        if op != "node-call":
            raise Refused("no such operation", errno.EOPNOTSUPP)
        if args["node"] != "n1" and not self._is_up(args["node"]):
            raise Refused(f"{args['node']} does not answer", errno.EHOSTDOWN)
        if args["op"] == "events":
            return {"events": [e for e in self.events if e["node"] == args["node"]]}
        if args["op"] == "output":
            return self._output(args["node"], args["args"])
        if args["op"] == "cmlvmd":
            return self._cmlvmd("status", {}, None)
        if args["op"] == "cmtaped":
            return self._cmtaped("status", {}, None)
        if args["op"] == "cmcld" and args["node"] in self.own and not self.halted:
            return self._status(args["node"])
        raise Refused(f"cmcld does not run on {args['node']}", errno.ECONNREFUSED)

    def _output(self, node, args):
        if node not in self.output:
            raise Refused("its log cannot be read", errno.EIO)
        return {"events": [one for one in self.output[node] if args["events"] or "what" not in one]}

    def _incidents(self, args):
        """It has no cases, so cmomd makes its stories of the events."""
        if args.get("case"):
            self.cases.append((args.get("incident"), args.get("package")))
            return {"recorded": False}
        since_us = int(args["since"] * 1e6)
        return {"since_us": since_us, "until_us": int(time.time() * 1e6), "missing": [],
                "incidents": [one for one in self.incidents
                              if one["end_us"] is None or one["end_us"] >= since_us],
                "downtime": self.downtime}

    def _is_up(self, name):
        return any(n["name"] == name and n["status"] == "up" for n in self.nodes)

    def _cmlvmd(self, _op, _args, _progress):
        return {"vgs": self.groups, "disks": [], "hanging": 0,
                "unshared": [{"name": group["name"], "note": group["note"]}
                             for group in self.groups if group["reservation"] == "unshared"]}

    def _cmtaped(self, _op, _args, _progress):
        return {"drives": [{"name": "lto1", "serial": "S1", "type": "drive", "device": "/dev/nst0",
                            "product": "ULT3580", "holder": None, "for": None, "claimed": False,
                            "reservation": "none", "note": ""}], "cmcld": True}
