# SPDX-License-Identifier: GPL-2.0-or-later
"""Tests of cmquerycl, and of cmdeploycl's arguments; selftests/vm/install.py deploys."""
import contextlib
import json
import os

from confnet import PORT

NODES = ("-k", "-n", "n1=10.1.0.1", "-n", "n2=10.1.0.2", "-n", "n3=10.1.0.3")


def ip(space, *lines):
    for line in lines:
        space.run("ip", *line.split())


class Queries:
    def _plug(self, undo, node, name, bridge, *addresses):
        port = node.name + name
        ip(self.net.switch,
           f"link add {port} up type veth peer name {name} netns {node.space.holder.pid}")
        undo.callback(ip, self.net.switch, f"link del {port}")
        if bridge:
            ip(self.net.switch, f"link set {port} master {bridge}")
        ip(node.space, f"link set {name} up",
           *(f"address add {address} dev {name}" for address in addresses))

    def _query(self, *options):
        """The report, its subnets by name, and the file, which cmcheckconf accepts."""
        path = self.file("queried.ascii", "")
        out = self.good(self.n1, "cmquerycl", *NODES, "--pause", "0", "-f", "json", "-C", path,
                        *options)
        self.good(self.n1, "cmcheckconf", "-C", path)
        report = json.loads(out[out.index("{"):])
        return report, {subnet["name"]: subnet for subnet in report["subnets"]}, path

    def test_query_untidy_networks(self):
        """cmquerycl finds standbys and a wrong cable, and its file is applied unedited"""
        with contextlib.ExitStack() as undo:
            for node in self.net.nodes:
                i = node.number
                undo.callback(ip, node.space, "neighbour flush all")
                self._plug(undo, node, "wrong", "br2" if i == 3 else "br1", f"10.3.0.{i}/24")
                self._plug(undo, node, "six", "br2", f"fd00:6::{i}/64 nodad")
                self._plug(undo, node, "odd", None, "172.17.0.1/16", f"10.9.0.{i}/32",
                           f"10.4.0.{i}/{16 if i == 1 else 24}")
            self._plug(undo, self.n1, "spare", "br2")
            self._plug(undo, self.n1, "lonely", None)
            self._plug(undo, self.n1, "port", "br1")
            ip(self.n1.space, "link add own type bridge", "link set port master own")
            undo.callback(ip, self.n1.space, "link del own")
            report, subnets, path = self._query()
            assert {name: subnet["use"] for name, subnet in subnets.items()} == {
                "10.1.0.0/24": "heartbeat", "10.2.0.0/24": "heartbeat", "fd00:6::/64": "heartbeat",
                "10.3.0.0/24": "stationary", "10.4.0.0/24": "stationary",
                "10.4.0.0/16": "none", "172.17.0.0/16": "none"}, subnets
            assert "n1 (wrong) does not reach n3 (wrong)" in subnets["10.3.0.0/24"]["why"]
            links = {link["name"]: link for link in report["nodes"][0]["interfaces"]}
            uses = [links[name]["use"] for name in ("spare", "lonely", "port")]
            assert uses == ["standby", "none", "none"], links
            assert links["spare"]["standby_for"] == "10.2.0.0/24", links
            assert links["port"]["port_of"] == "own", links
            with open(path, encoding="utf-8") as file:
                slower = "\nHEARTBEAT_INTERVAL      250ms\n" in file.read()
            assert slower == report["nodes"][0]["virtual"], report["nodes"][0]
            self.good(self.n1, "cmapplyconf", "-f", "-C", path)
            out = self.good(self.n2, "cmquerycl", "-k", "-w", "none", "-f", "line")
            assert "node:n3|interface:eth1|ip_address:10.2.0.3|use=heartbeat\n" in out, out
            assert "subnet:10.2.0.0/24|probed=false\n" in out, out

    def test_query_full(self):
        """cmquerycl -w full finds a blocked subnet, and -q a quorum server that is down"""
        rule = f"to 10.2.0.3 ipproto tcp dport {PORT} prohibit"
        ip(self.n2.space, f"rule add {rule}")
        ip(self.net.switch, "address add 10.1.0.100/24 dev br1")
        try:
            report, subnets, _ = self._query("-w", "full", "-q", "10.1.0.100")
        finally:
            ip(self.n2.space, f"rule del {rule}")
            ip(self.net.switch, "address del 10.1.0.100/24 dev br1")
        assert subnets["10.1.0.0/24"]["use"] == "heartbeat", subnets
        assert "n2 (eth1) does not reach n3" in subnets["10.2.0.0/24"]["why"], subnets
        assert report["quorum_server"]["status"] == "down", report

    def _fence_lines(self, *options):
        path = self.file("queried.ascii", "")
        out = self.good(self.n1, "cmquerycl", "-w", "none", "-f", "json", "-C", path, *options)
        assert "hunter2" not in out, out
        with open(path, encoding="utf-8") as file:
            lines = [" ".join(line.split()) for line in file]
        return path, [line for line in lines if line.startswith("FENCE_")], out

    def test_query_fence_devices(self):
        """cmquerycl writes fence devices into a private file, and keeps the installed ones"""
        secret = self.file("secret", "# all\r\nplug=0  # first\r\n\r\n"
                           "password='hunter2 #\"a b=c' # new\r\n")
        common = ("-k", "--fence-agent", "/bin/true", "--fence-file", secret)
        password = 'FENCE_PARAM "password=hunter2 #\\"a b=c"'
        first = ["FENCE_AGENT /bin/true", "FENCE_PARAM plug=0", password]
        second = ["FENCE_AGENT /bin/true", "FENCE_PARAM plug=2", password]
        path, lines, _ = self._fence_lines(*common, *NODES[1:5], "--fence-param", "plug=2")
        assert lines == first + second, lines
        assert os.stat(path).st_mode & 0o777 == 0o600
        settings = ["FENCE_POLICY ties", "FENCE_POWER_ON no", "FENCE_TIMEOUT 45s"]
        second.append("FENCE_AGENT /bin/false")
        with open(path, encoding="utf-8") as file:
            head, _, tail = file.read().rpartition(password.split(" ", 1)[1])
        text = "\n".join([head + password.split(" ", 1)[1], second[-1], tail, *settings])
        self.good(self.n1, "cmapplyconf", "-f", "-C", self.file("edited.ascii", text))
        assert self._fence_lines("-k")[1] == settings + first + second
        _, lines, out = self._fence_lines(*common, *NODES[1:], "--fence-param", "plug=3")
        assert lines == settings + first + second + [first[0], "FENCE_PARAM plug=3", password]
        assert "n1 keeps its installed" in out, out
        _, lines, _ = self._fence_lines(*NODES[:5], "--fence-agent", "fence_x",
                                        "--fence-param", "passwd=hunter2")
        assert lines == settings + first + ["FENCE_AGENT fence_x", "FENCE_PARAM passwd=hunter2",
                                            second[-1]], lines

    def test_query_without_fence_devices(self):
        """cmquerycl shows the keywords of fence devices as comments, and two nodes need none"""
        path, lines, _ = self._fence_lines(*NODES[:5])
        with open(path, encoding="utf-8") as file:
            text = file.read()
        assert not lines and all(f"\n# FENCE_{word} " in text
                                 for word in ("AGENT", "POLICY", "POWER_ON", "TIMEOUT")), text
        self.good(self.n1, "cmcheckconf", "-C", path)
        assert not self._fence_lines(*NODES[:5], "--no-tie-breaker")[1]

    def test_query_fence_refusals(self):
        """cmquerycl and cmdeploycl refuse bad fence options, and quote no password"""
        agent, here = ("--fence-agent", "fence_x"), ("-n", os.uname().nodename.split(".")[0])
        for command in ("cmquerycl", "cmdeploycl"):
            for argv, words in (
                    (["--fence-agent", "a b"], "absolute path"), (agent * 2, "twice"),
                    (["--fence-agent", "fence_sbd"], "CLUSTER_LOCK_LUN"),
                    (["--fence-param", "hunter2"], "NAME=VALUE"),
                    (["--fence-file", self.file("empty", "# a=b\n")], "no line NAME=VALUE"),
                    (["--fence-param", "a=hunter2\naction=on"], "control character"),
                    (["--fence-param", "delay=5"], "waits by itself"),
                    ([f"--fence-param=p{i}=1" for i in range(17)], "up to 16"),
                    (["--fence-file", self.file("bad", "a=1\nhunter2\n")], "bad:2: NAME=VALUE"),
                    (["--fence-file", self.file("two", "a=hunter2\na=2\n")], "twice"),
                    (["--fence-file", self.net.dir + "/no-fence-file"], "No such file"),
                    ([*here, "--fence-param", "a=1"], "no --fence-agent"),
                    (["--fence-param", "a=1", *here], "need --fence-agent"),
                    ([*agent, *here, "-n", "other=10.1.0.2"], "the same machine")):
                code, out = self.n1.command(command, *argv)
                assert code == 2 and words in out and "hunter2" not in out, (command, argv, out)

    def test_query_refusals(self):
        """cmquerycl and cmdeploycl name bad arguments, and cmquerycl a wrong or silent node"""
        for command in ("cmquerycl", "cmdeploycl"):
            for argv, words in (
                    (["-n-v"], "a node's name"), (["-n", "a;b"], "a node's name"),
                    (["-n", "x" * 5000], "a node's name"), (["-na", "-nA"], "twice"),
                    (["-n", "a=b"], "not an IP address"), (["-q", "a b"], "not a host name"),
                    (["-c", "a'b"], "are allowed"), (["-w", "all"], "none, local and full"),
                    ([f"-nn{i}" for i in range(65)], "up to 64 nodes")):
                code, out = self.n1.command(command, *argv)
                assert code == 2 and words in out, (command, argv, out)
        self.bad(self.n1, ["is called n3"], "cmquerycl", "-k", "-n", "n2=10.1.0.3")
        self.n3.stop()
        self.bad(self.n1, ["node n3:"], "cmquerycl", *NODES)
