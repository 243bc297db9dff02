# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster in the lab whose nodes, timing, networks and key are changed."""
from demo import demo as demos
from lab import cluster, network, testbed
from pair import WEB, check

ETC = "/etc/tocsin"
SPARE = "spare"
# It comes first, so that its deletion gives the other package a new number.
PACKAGES = {
    "spare.pkg": f"package_name {SPARE}\nservice_name idle\nservice_cmd /bin/sleep infinity\n",
    "web.pkg": demos.read("web.pkg"),
}


def make_lab(results, stage, nodes):
    return testbed.Lab(results, nodes=nodes, stage=stage, disks={demos.SHARED: demos.SHARED_MB},
                       config=testbed.Config(cpus=1, memory_mb=512, kdump=False))


class Changing:
    """The attributes describe the cluster file. The last machine is not in it at first."""

    def __init__(self, lab):
        self.lab = lab
        self.first = lab.nodes[0]
        self.nodes = lab.nodes[:-1]
        self.timeout_ms, self.interval_ms, self.qs_port = 6000, 200, 1238
        self.safety_ms, self.margin_ms = 20000, 100
        self.heartbeats = ("hb0", "hb1")
        self.cluster = cluster.Cluster(lab, self.text(), PACKAGES)

    def text(self):
        lines = ["CLUSTER_NAME demo", f"MEMBER_TIMEOUT {self.timeout_ms}ms",
                 f"HEARTBEAT_INTERVAL {self.interval_ms}ms", f"SAFETY_TIMEOUT {self.safety_ms}ms",
                 f"TOC_MARGIN {self.margin_ms}ms", "ISOLATION_TIMEOUT 0",
                 f"QS_HOST {network.address('data', testbed.QS_INDEX)}", f"QS_PORT {self.qs_port}"]
        for node in self.nodes:
            lines.append(f"NODE_NAME {node}")
            for number, net in enumerate(network.NETWORKS):
                keyword = "HEARTBEAT_IP" if net in self.heartbeats else "STATIONARY_IP"
                lines += [f"NETWORK_INTERFACE eth{number}",
                          f"{keyword} {network.address(net, node.index)}/24"]
        return "\n".join(lines) + "\n"

    def form(self):
        self.lab.start()
        self.cluster.configure()
        self.first.run("cmruncl", timeout=180, check=False)
        self.cluster.wait_members(self.nodes)
        self.cluster.wait_owner(WEB, self.nodes)

    def applying(self):
        """Writes the cluster file, and returns the command that applies it."""
        self.first.put(self.text().encode(), "/root/changed.ascii")
        return "cmapplyconf -f -C /root/changed.ascii"

    def do(self, command, code=0, words=""):
        done = self.first.run(f"{command} 2>&1", timeout=180, check=False)
        self.lab.note(f"{command}: {done.code}: {done.out}")
        check(done.code == code and words in done.out, f"{command}: {done.code}: {done.out}")
        return done.out

    def generation(self, members):
        """The generation that all these have on disk and in use; else None."""
        files = {n.run(f"cd {ETC}; test -e cmclconfig.staged || sha256sum cmclconfig").out
                 for n in members}
        used = {(self.cluster.status(n) or {}).get("cluster", {}).get("generation")
                for n in members}
        return used.pop() if len(files) == len(used) == 1 and "" not in files else None

    def finish_key(self):
        """The quorum server gets its new key, and the old one goes."""
        server = self.lab[testbed.QS]
        self.do("cmkeygen -r", 1, "qs -key")
        key = self.first.run("qs -key").out
        server.put(f"demo {key}".encode(), f"{ETC}/qs_authfile", 0o600)
        server.run("systemctl reload tocsin-qs")
        self.do("cmkeygen -r", 0, "no longer accepted")
        files = {n.run(f"sha256sum {ETC}/key*").out for n in self.nodes}
        check(len(files) == 1 and files.pop().count("\n") == 1, "the nodes' keys differ")
        self.wait_quorum_server()

    def wait_quorum_server(self):
        def is_up(node):
            server = self.cluster.status(node)["cluster"]["quorum_server"]
            return server["status"] == "up" and server["address"].endswith(f":{self.qs_port}")
        for node in self.nodes:
            self.lab.wait(f"the quorum server, seen from {node}", lambda n=node: is_up(n), 60)
