# SPDX-License-Identifier: GPL-2.0-or-later
"""The cluster that cmsnmpd sees in these tests."""
from lab import fake_cmcld


def package(name, status, node, run, **more):
    """A package as the status has it."""
    one = {"name": name, "description": f"{name} for all", "type": "failover",
           "status": status, "state": "running" if status == "up" else status,
           "auto_run": True, "node": node,
           "cause": "administrator", "reason": "administrator", "why": "administrator",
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


class Cmcld(fake_cmcld.Cmcld):
    """It begins with two_nodes(); all watchers hear of each change()."""

    def __init__(self, path):
        self.status = two_nodes()
        super().__init__(path, lambda: self.status)

    def change(self, **lists):
        """Tells nodes and packages; whoever does not take it holds this up."""
        with self.lock:
            self.status.update({key: value for key, value in lists.items() if key != "nodes"})
            self.tell(again=True, **lists)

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
