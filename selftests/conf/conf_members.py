# SPDX-License-Identifier: GPL-2.0-or-later
"""A running cluster in the namespaces of confnet: cmclds with udp_module.c, and a quorum server."""
import json
import os
import pathlib
import subprocess
import tempfile

from confnet import BOUND, SBIN, TOP, wait_for

CMCLD = os.path.join(os.path.dirname(SBIN), "test", "cmcld-udp")
QS = "10.1.0.250"
# RestartForceExitStatus of its unit: cmcld has fetched a newer configuration, for example.
EXIT_RESTART = 75
# cmcld has fixed places in these two.
PRIVATE = ["unshare", "-m", "sh", "-c",
           'mount -t tmpfs none /run && mount -t tmpfs none /var/lib && exec "$@"', "sh"]


class Members:
    """nodes, timeout_s, paths and port describe the cluster file."""

    def __init__(self, suite):
        self.suite, self.net = suite, suite.net
        self.nodes, self.timeout_s, self.paths, self.port = list(self.net.nodes), 3, (1, 2), 1238
        self.dir = pathlib.Path(tempfile.mkdtemp(dir=self.net.dir))
        self.processes = {}

    def __enter__(self):
        subprocess.run(["make", "-s", "-C", os.path.join(TOP, "userspace"), CMCLD], check=True)
        self.net.switch.run("ip", "address", "add", f"{QS}/24", "dev", "br1")
        (self.dir / "options").write_text("AUTOSTART_CMCLD=1\n")
        return self

    def __exit__(self, failed, *_):
        for name in list(self.processes):
            self.kill(name)
        for node in self.net.nodes:
            pathlib.Path(node.run_dir, "cmcld.sock").unlink(missing_ok=True)
        self.net.switch.run("ip", "address", "del", f"{QS}/24", "dev", "br1")
        for log in sorted(self.dir.glob("*.log")) if failed else ():
            for line in log.read_text().splitlines()[-25:]:
                print(f"# {log.stem}: {line}")

    def _spawn(self, name, argv):
        with open(self.dir / f"{name}.log", "ab") as log:
            self.processes[name] = subprocess.Popen(argv, stdout=log, stderr=log)

    def kill(self, name):
        process = self.processes.pop(name, None)
        if process:
            process.kill()
            process.wait()

    def serve(self):
        """Starts the quorum server of this port anew, with the present key."""
        program, name = os.path.join(SBIN, "qs"), f"qs{self.port}"
        key = subprocess.check_output([program, "-key", self.nodes[0].path("key")], text=True)
        (self.dir / "auth").write_text(f"demo {key}")
        (self.dir / name).mkdir(exist_ok=True)
        self.kill(name)
        self._spawn(name, self.net.switch.command(*BOUND, program, "-c", self.dir / "auth", "-d",
                                                  self.dir / name, "-p", str(self.port)))
        wait_for(name, lambda: b"LISTEN" in subprocess.check_output(
            self.net.switch.command("ss", "-ltn", f"sport = :{self.port}")))

    def start(self, node, *environment, label=None):
        wait_for(f"{node.name} settled", lambda: not node.has("cmclconfig.staged"))
        self._spawn(label or node.name, node.space.command(
            *BOUND, *PRIVATE, "env", *environment, CMCLD, "--conf", node.path("cmclconfig"),
            "--key", node.path("key"), "--options", self.dir / "options", "--node", node.name,
            "--disk", node.disk, "--ring", "-",
            "--socket", os.path.join(node.run_dir, "cmcld.sock")))

    def applying(self):
        text = f"CLUSTER_NAME demo\nMEMBER_TIMEOUT {self.timeout_s}s\n"
        text += f"QS_HOST {QS}\nQS_PORT {self.port}\n" if self.port else ""
        for node in self.nodes:
            text += f"NODE_NAME {node.name}\n"
            for path in (1, 2):
                kind = "HEARTBEAT_IP" if path in self.paths else "STATIONARY_IP"
                text += f"NETWORK_INTERFACE eth{path - 1}\n{kind} 10.{path}.0.{node.number}/24\n"
        return "cmapplyconf", "-f", "-C", self.suite.file("cluster.ascii", text)

    def apply(self):
        return self.suite.good(self.nodes[0], *self.applying())

    def form(self):
        self.apply()
        self.serve()
        for node in self.nodes:
            self.start(node)
        self.together()

    def status(self, node):
        assert self.processes[node.name].poll() is None, f"the cmcld of {node.name} has ended"
        code, out = node.command("cmviewcl", "-f", "json")
        status = json.loads(out) if not code and out.startswith("{") else {}
        return status if status.get("self") == node.name else None

    def together(self, nodes=None):
        """These nodes are the members, and all use the one generation that they have on disk."""
        nodes = nodes or self.nodes

        def agrees(node):
            for other in nodes:
                if self.processes[other.name].poll() == EXIT_RESTART:
                    self._spawn(other.name, self.processes[other.name].args)
            status = self.status(node)
            return (status and not node.has("cmclconfig.staged") and
                    {n["name"] for n in status["nodes"] if n["status"] == "up"} ==
                    {n.name for n in nodes} and "member" in status["cluster"]["phase"] and
                    status["cluster"]["generation"] ==
                    self.suite.ask(node, "ping", {})["result"]["generation"])
        for node in nodes:
            wait_for(f"{node.name} with the others", lambda n=node: agrees(n), 60, 0.3)
        assert len({node.digest() for node in nodes}) == 1, "the generations differ"
