# SPDX-License-Identifier: GPL-2.0-or-later
"""Plays cmcld's part in "watch" and "status" (local-sockets.rst)."""
import json
import os
import socket
import struct
import threading


def package(name, status, node, run, **more):
    """A package as the status has it."""
    one = {"name": name, "description": f"{name} for all", "type": "failover",
           "status": status, "state": "running" if status == "up" else status,
           "auto_run": True, "node": node, "reason": "administrator", "why": "administrator",
           "run": run, "last_halt_failed": None,
           "services": [{"name": f"{name}-srv", "status": "up" if status == "up" else "down",
                         "max_restarts": "unlimited", "restarts": 0, "failed": False}],
           "addresses": [{"subnet": "10.0.0.0", "address": f"10.0.0.{100 + len(name)}",
                          "status": "up" if node else "down"}],
           "nodes": [{"name": n, "order": i, "switching": True, "current": n == node}
                     for i, n in enumerate(("n1", "n2"))]}
    one.update(more)
    return one


def two_nodes():
    """The status of a healthy cluster, at the coordinator n1."""
    nodes = [{"name": name, "id": number, "status": "up", "state": "running",
              "interfaces": [{"name": "eth0", "address": f"10.0.0.{number}", "status": "up",
                              "heartbeat": True}], "paths": []}
             for number, name in enumerate(("n1", "n2"), 1)]
    return {"self": "n1", "t_ns": 1, "nodes": nodes,
            "cluster": {"name": "prod", "status": "up", "phase": "member", "generation": 4,
                        "epoch": 7, "coordinator": "n1", "installed_ns": 1,
                        "quorum_server": {"name": "qs1", "status": "up", "state": "running",
                                          "address": "10.0.0.9", "why": "", "arbiter": True}},
            "packages": [package("web", "up", "n2", 5), package("mail", "up", "n1", 2)],
            "holds": [{"kind": "vg", "id": "Ab-1", "name": "vgweb", "node": "n2",
                       "for": "package web", "state": "held"}]}


class Cmcld:
    """A server with one state; all watchers hear of each change()."""

    def __init__(self, path):
        self.path = path
        self.status = two_nodes()
        self.lock = threading.Lock()
        self.watchers = []
        self.asked = 0
        self.connections = []
        self.listener = None

    def start(self):
        self.listener = socket.socket(socket.AF_UNIX)
        self.listener.bind(self.path)
        self.listener.listen()
        threading.Thread(target=self._accept, args=(self.listener,), daemon=True).start()

    def stop(self):
        """As if it had ended."""
        os.unlink(self.path)
        for one in [self.listener] + self.connections:
            try:
                one.shutdown(socket.SHUT_RDWR)
            except OSError:
                pass    # its client was faster
            one.close()
        self.connections = []
        self.watchers = []

    def change(self, **lists):
        """Tells nodes and packages; whoever does not take it holds this up."""
        with self.lock:
            self.status.update({key: value for key, value in lists.items() if key != "nodes"})
            for watcher in self.watchers:
                _send(watcher, {"progress": lists})

    def package(self, name, *args, **more):
        """Tells that one package has changed."""
        self.change(packages=[package(name, *args, **more) if one["name"] == name else one
                              for one in self.status["packages"]])

    def nodes(self, **states):
        """Tells states of nodes; the status has them, too."""
        for node in self.status["nodes"]:
            node["state"] = states.get(node["name"], node["state"])
            node["status"] = "up" if node["state"] == "running" else "down"
        return [{key: node[key] for key in ("name", "status", "state")}
                for node in self.status["nodes"]]

    def _accept(self, listener):
        while True:
            try:
                client, _ = listener.accept()
            except OSError:
                return
            self.connections.append(client)
            threading.Thread(target=self._serve, args=(client,), daemon=True).start()

    def _serve(self, client):
        try:
            request = json.loads(_receive(client))
            if request["op"] == "status":
                self.asked += 1
                _send(client, {"result": self.status})
            elif request["op"] == "watch":
                with self.lock:
                    news = {key: self.status[key] for key in ("packages", "holds")}
                    news["nodes"] = self.nodes()
                    _send(client, {"progress": news})
                    self.watchers.append(client)
            else:
                _send(client, {"error": "fake: no such request", "code": 22})
        except OSError:
            pass    # the client or this server has ended


def _send(client, answer):
    text = json.dumps(answer).encode()
    client.sendall(struct.pack(">I", len(text)) + text)


def _receive(client):
    size = struct.unpack(">I", client.recv(4, socket.MSG_WAITALL))[0]
    return client.recv(size, socket.MSG_WAITALL)
