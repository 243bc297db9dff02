# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster as those see it who look after it: the page in a browser, an SNMP manager, and
Prometheus. A node is halted from the page and comes back; then one loses its power.

Pictures of the page, traps and metrics are in build/vm/see afterwards."""
import os
import re
import shutil
import ssl
import subprocess
import sys
import urllib.request

from demo import demo as demos
from lab import network, sandbox, testbed
import pair
from pair import WEB, check
from prometheus import Prometheus

TOP = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
sys.path += [os.path.join(TOP, "selftests", name) for name in ("page", "snmp")]
from manager import HP, OWN, Manager, names  # noqa: E402  (after sys.path)
from webdriver import Browser  # noqa: E402

PORT = 5303
PATIENCE_S = 90
CLIENT = network.address("data", network.CLIENT_INDEX)
USERS = "".join(f"USER_NAME {name}\n  USER_HOST {CLIENT}\n  USER_ROLE {role}\n"
                for name, role in (("ann", "FULL_ADMIN"), ("prometheus", "MONITOR")))
SNMPD = f"""agentaddress @ADDRESS@
view systemonly included {HP}
view systemonly included {OWN}
trap2sink {CLIENT} public
"""
# They tell of the host of the machines, which may be busy.
OF_THE_HOST = {"TocsinLeaseMarginUsed"}
OPEN_ROW = """const row = [...document.querySelectorAll("#node-list details")]
    .find((one) => one.querySelector(".name").textContent === arguments[0]);
if (row)
    row.open = true;
return Boolean(row);"""
IP = f"{WEB} {demos.ADDRESS}"
STOPS = [f"IPAddrDown {IP}", f"PkgDown {WEB}"]
STARTS = [f"PkgStart {WEB}", f"IPAddrUp {IP}", f"PkgUp {WEB}"]
# States that last for milliseconds, which cmsnmpd may miss.
PASSING = (f"PkgHalt {WEB}", f"PkgStart {WEB}")


def address(node):
    return network.address("data", node.index)


def certify(path, name, *more):
    """Makes path.key and path.crt."""
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                    "ec_paramgen_curve:P-256", "-nodes", "-days", "365", "-subj", f"/CN={name}",
                    "-keyout", f"{path}.key", "-out", f"{path}.crt", *more],
                   check=True, capture_output=True)


class See(pair.Pair):
    def __init__(self, lab):
        super().__init__(lab)
        self.cluster.text = self.cluster.text.replace("\nNODE_NAME", f"\n{USERS}\nNODE_NAME", 1)
        self.authority = os.path.join(sandbox.scratch(), "authority")
        self.tokens = {}
        self.browser = self.prometheus = self.manager = None

    def prepare(self):
        """What monitoring.rst tells an administrator to do."""
        self.begin()
        certify(self.authority, "lab")
        for user in ("ann", "prometheus"):
            self.tokens[user] = self.first.run(f"cmom token add {user}").out.strip()
        self.second.put(self.first.get("/etc/tocsin/tokens"), "/etc/tocsin/tokens", 0o600)
        for node in self.lab.nodes:
            path = os.path.join(sandbox.scratch(), str(node))
            certify(path, node, "-CA", f"{self.authority}.crt", "-CAkey", f"{self.authority}.key",
                    "-addext", f"subjectAltName=IP:{address(node)}",
                    "-addext", "basicConstraints=critical,CA:FALSE")
            node.put(f"{path}.crt", "/etc/tocsin/cmomd.crt", 0o644)
            node.put(f"{path}.key", "/etc/tocsin/cmomd.key", 0o600)
            node.put(SNMPD.replace("@ADDRESS@", address(node)).encode(),
                     "/etc/snmp/snmpd.conf.d/tocsin.conf")
            node.put(b"", "/etc/tocsin/cmsnmpd.conf")
        # The lab has enabled the units already.
        for command in [node.start("systemctl start snmpd tocsin-cmsnmpd tocsin-cmomd-tls.socket")
                        for node in self.lab.nodes]:
            check(command.wait(PATIENCE_S), f"{command.text} failed")

    # -- Prometheus ------------------------------------------------------

    def metrics(self):
        for node in self.lab.nodes:
            self._scrape(node, "\ntocsin_cmcld_up 1\n")

    def _scrape(self, node, wanted):
        """promtool has nothing to say of what the node answers."""
        request = urllib.request.Request(
            f"https://{address(node)}:{PORT}/metrics",
            headers={"Authorization": f"Bearer {self.tokens['prometheus']}"})
        trusted = ssl.create_default_context(cafile=f"{self.authority}.crt")
        with urllib.request.urlopen(request, timeout=PATIENCE_S, context=trusted) as answer:
            text = answer.read().decode()
        with open(self.lab.result_path(f"{node}.metrics"), "w", encoding="utf-8") as file:
            file.write(text)
        check(wanted in text, f"{node}: no '{wanted.strip()}' in its metrics")
        done = subprocess.run(["promtool", "check", "metrics"], input=text, text=True,
                              capture_output=True, check=False)
        check(not done.returncode, f"{node}: {done.stdout}{done.stderr}")

    def watch(self):
        targets = [f"{address(node)}:{PORT}" for node in self.lab.nodes]
        self.prometheus = Prometheus(self.lab, targets, self.tokens["prometheus"],
                                     f"{self.authority}.crt")
        self.lab.wait("Prometheus to scrape both nodes",
                      lambda: self.prometheus.healthy() == targets, PATIENCE_S)
        self._all_clear()

    def _wait_alert(self, name, summary):
        try:
            self.lab.wait(f"alert {name}", lambda: self.prometheus.alerts().get(name) == summary,
                          PATIENCE_S)
        finally:
            self.lab.note(f"alerts: {self.prometheus.alerts(('pending', 'firing'))}; "
                          f"scraped: {self.prometheus.healthy()}")

    def _all_clear(self):
        """None fires, and none is about to. TocsinPackageMoved stays for a quarter of an hour."""
        before = self.prometheus.evaluated()
        left = {}

        def clear():
            nonlocal left
            is_new = self.prometheus.evaluated() != before
            left = self.prometheus.alerts(("pending", "firing"))
            return is_new and set(left) <= OF_THE_HOST | {"TocsinPackageMoved"}
        try:
            self.lab.wait("all alerts to clear", clear, PATIENCE_S)
        finally:
            self.lab.note(f"alerts: {left}")

    # -- the SNMP manager ------------------------------------------------

    def walk(self):
        mibs = subprocess.run([os.path.join(TOP, "tools", "mibs")], capture_output=True,
                              text=True, check=True).stdout.strip()
        top = self.lab.result_path("snmp")
        shutil.rmtree(top, ignore_errors=True)
        os.makedirs(top)
        self.manager = Manager(top, f"{mibs}:{TOP}/Documentation/mibs", address(self.first),
                               f"{CLIENT}:162")
        self.manager.start_snmptrapd()
        self.lab.at_end(lambda: self.manager.stop("snmptrapd"))
        self.lab.wait("cmsnmpd to see cmcld", lambda: self.manager.get(f"{OWN}.1.1.8.0") == "1",
                      PATIENCE_S)
        self._compare(OWN, {
            "tocsinClusterName.0": "demo", "tocsinClusterStatus.0": "up",
            'tocsinNodeState."node2"': "running", f'tocsinPackageNode."{WEB}"': "node1",
            f'tocsinServiceStatus."{WEB}"."lockhttpd"': "up", "tocsinQuorumStatus.1": "up",
            f'tocsinAddressStatus."{WEB}"."{demos.ADDRESS}"': "up"})
        self._compare(HP, {
            "hpmcClusterName.1": "demo", "hpmcClusterState.1": "up", "hpmcNodeName.2": "node2",
            "hpmcNodeStatus.1": "up", "hpmcNodeRole.2": "member"})

    def _compare(self, root, want):
        tree = self.manager.walk("snmpwalk", root)
        got = {key: tree.get(key, "").strip('"') for key in want}
        check(got == want, f"snmpwalk {root}: {got}")

    def _check_traps(self, count, package, nodes, survivor):
        """Those since the first count. In which order a node goes and its package starts
        elsewhere is open. A new coordinator may repeat and overtake the traps of the old one."""
        needed = {*package, *nodes}.difference(PASSING)
        self.lab.wait(f"the traps {sorted(needed)}",
                      lambda: needed <= set(names(self.manager.traps()[count:])), PATIENCE_S)
        traps = self.manager.traps()[count:]
        for node in self.lab.nodes:
            sent = [trap for trap in traps if trap["reporter"] == str(node)]
            got = names([trap for trap in sent if trap["name"].startswith(("Node", "Reconfig"))])
            allowed = [nodes] if node is survivor else [[], nodes[:1]]
            check(got in allowed, f"{node} has sent {got} instead of one of {allowed}")
            got = names([trap for trap in sent if trap["package"]])
            check(got == [name for name in package if name in got],
                  f"{node} has sent {got} instead of a part of {package}")
            numbers = [int(trap["number"]) for trap in sent]
            wanted = [number + index for index, number in enumerate(numbers[:1] * len(numbers))]
            check(numbers == wanted, f"{node} has numbered its traps {numbers}")
        return traps

    # -- the page --------------------------------------------------------

    def look(self):
        """From another host: user name and token, HTTPS."""
        top = os.path.join(sandbox.scratch(), "browser")
        os.makedirs(top)
        self.browser = Browser(top, [address(node) for node in self.lab.nodes], PATIENCE_S)
        self.lab.at_end(self.browser.close)
        self.browser.screen(1280, 800)
        self._visit(self.second, f"{WEB} is running.")
        self.browser.until_text("#me", "You are ann")
        self._shoot("1-well")

    def _visit(self, node, headline):
        self.browser.open(f"https://ann:{self.tokens['ann']}@{address(node)}:{PORT}/")
        self.browser.until_text("#headline", headline)
        self.browser.until("the history to be asked for",
                           lambda: "not known yet" not in self.browser.text("#fact-last"))

    def _shoot(self, name):
        self.browser.shoot(self.lab.result_path(f"{name}.png"))

    def _act(self, verb, node, foretold):
        """As an operator does it: opens the node's row, presses a button, reads, confirms."""
        page = self.browser
        page.until(f"a row for {node}", lambda: page.run(OPEN_ROW, str(node)))
        page.until(f"a button to {verb} {node}", lambda: page.click(
            f"#node-list details[open] button[data-name={node}][data-verb={verb}]") or True)
        page.until("the consequences", lambda: page.run(
            "return document.getElementById('action-form').dataset.state !== 'asking'"))
        said = page.text("#action-preview")
        self._shoot(f"{verb}-{node}")
        check(foretold in said, f"{verb} {node}: the page foretells '{said}'")
        if page.run("return !document.getElementById('action-confirm').hidden"):
            page.type(str(node))
        page.click("#action-do")
        page.until_text("#action-preview", "Done")
        page.press("Escape")

    def halt(self):
        """What the page has foretold happens, and snmptrapd hears of it."""
        count = len(self.manager.traps())
        self._act("halt", self.first, f"{WEB} would move from node1 to node2")
        self.cluster.wait_owner(WEB, [self.second], self.first)
        self.browser.until_text("#package-list", "on node2")
        traps = self._check_traps(count, [f"PkgHalt {WEB}"] + STOPS + STARTS,
                                  ["NodeHalted node1", "Reconfig"], self.second)
        check(any(re.search("is being halted|was asked to leave", trap["why"]) for trap in traps),
              f"{traps}")

    def bring_back(self):
        self._wait_alert("TocsinNoSecondNode",
                         "One node of cluster demo is left: nothing takes over from it")
        self._wait_alert("TocsinPackageMoved", f"Package {WEB} has moved to node2")
        check("session-lost" not in self.second.run("journalctl -b -u tocsin-cmcld").out,
              f"{self.second} warns of the session with a node that has left")
        self._shoot("2-halted")
        self._act("run", self.first, "the node joins the cluster")
        self.cluster.wait_members(self.lab.nodes)
        self._all_clear()

    def power_off(self):
        """The coordinator itself is lost: the other node tells of it."""
        count = len(self.manager.traps())
        self.second.power_off()
        self.cluster.wait_owner(WEB, [self.first], self.second)
        traps = self._check_traps(count, STOPS + STARTS,
                                  ["NodeFailed node2", "Reconfig"], self.first)
        reasons = {trap["why"] for trap in traps if trap["package"]}
        check(reasons == {"node failed: node2"}, f"{reasons}")
        self._scrape(self.first, '{node="node2",tocsin_node_state="failed"} 1')
        self._wait_alert("TocsinNodeFailed", "Node node2 has failed, and is not back")
        self._visit(self.first, "node2 is down")
        self._shoot("3-lost")


STEPS = (
    # name, method, do the following need it?
    ("two nodes let themselves be seen from another host", See.prepare, True),
    ("promtool finds nothing wrong with their metrics", See.metrics, False),
    ("Prometheus has no alert for a cluster that is well", See.watch, True),
    ("snmpwalk shows both MIBs", See.walk, True),
    ("a browser shows the page", See.look, True),
    ("the page halts a node: its package moves, the traps tell it in order", See.halt, True),
    ("an alert fires until the page has brought the node back", See.bring_back, True),
    ("a node loses its power: traps, metrics, alert and page tell it", See.power_off, False),
)


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, stage=stage,
                     disks={demos.SHARED: demos.SHARED_MB}) as lab:
        see = See(lab)
        for name, method, needed in STEPS:
            steps.run(name, lambda m=method: m(see), needed)
