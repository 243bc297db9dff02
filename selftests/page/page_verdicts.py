# SPDX-License-Identifier: GPL-2.0-or-later
"""One verdict: cmviewcl, the page, SNMP and the alert rules, all on the same made-up cluster."""
import json
import os
import re
import shutil
import subprocess
import sys

from combined_cases import COMBINED
from package_cases import CASES, SURVIVAL
from stage import Skip
from world import CMOMD, OUT, TOP, free_port

sys.path.append(os.path.join(TOP, "selftests", "snmp"))
from manager import OWN, Manager, until  # noqa: E402  (after sys.path)

SBIN = os.path.dirname(CMOMD)
SEVERITIES = ("ok", "notice", "warning", "critical")      # as TOCSIN-MIB numbers them, from 1
OF_SUMMARY = {"ok": "ok", "degraded": "warning"}          # as Checkmk reads it; else critical
OF_LEVEL = {"bad": "critical", "warn": "warning", "busy": "notice", "off": "notice", "good": "ok"}
ON_THE_PAGE = """return [document.getElementById("top").dataset.level,
    [...document.querySelectorAll("#problems li")].map((row) =>
        [row.dataset.problem, row.className.replace("level-", "")])]"""
PICTURES = ("cluster_halted", "cmsrvassistd_down", "interface_down", "package_down", "last_node")


def page_of_the_table():
    return subprocess.run([CMOMD, "--problems"], check=True, capture_output=True, text=True).stdout


def alarm(severity):
    """Where there is one word for the whole, a notice is as good as nothing."""
    return "ok" if severity == "notice" else severity


# ---- cmviewcl ----

def cmviewcl(world, *options):
    return subprocess.run([f"{SBIN}/tocsin", "cmviewcl", "-v", *options], check=True, text=True,
                          capture_output=True, env={**os.environ, "TOCSIN_RUN": world.directory,
                                                    "TOCSIN_ETC": world.directory}).stdout


def check_cmviewcl(world, severity):
    """Returns identifier and severity of each problem."""
    problems = json.loads(cmviewcl(world, "-f", "json"))["problems"]
    listed = [(one["id"], one["severity"]) for one in problems]
    column = dict(re.findall(r"^``(\w+)`` .*?:Takeover: (\w+)", page_of_the_table(), re.M | re.S))
    assert all(one["takeover"] == column[one["id"]] for one in problems), problems
    table = re.findall(r"Severity: (\w+) \((\w+)\)", cmviewcl(world))
    assert sorted((name, word) for word, name in table) == sorted(listed), f"table: {table}"
    lines = dict(line.split("=", 1) for line in cmviewcl(world, "-f", "line").splitlines())
    assert [(lines[f"problem:{n}|id"], lines[f"problem:{n}|severity"])
            for n in range(1, len(listed) + 1)] == listed, "lines"
    keys = ["summary"] + [f"{one['kind']}:{one['object']}|summary" for one in problems[:1]
                          if one["kind"] != "cluster"]
    for key in keys:
        assert OF_SUMMARY.get(lines[key], "critical") == alarm(severity), f"{key}={lines[key]}"
    assert not [one for one in problems if re.search("[{}]|  ", " ".join(
        filter(None, (one["text"], one["remedy"], one["command"]))))], "a name is missing"
    return listed


# ---- the page ----

def check_page(stage, severity, listed):
    seen = None

    def agrees():
        nonlocal seen
        top, rows = stage.browser.run(ON_THE_PAGE)
        seen = alarm(OF_LEVEL.get(top)), [(name, OF_LEVEL[level]) for name, level in rows]
        return seen == (alarm(severity), listed)
    stage.browser.open(f"http://{stage.world.relay.address}/")
    try:
        stage.browser.until("the verdict", agrees)
    except AssertionError:
        raise AssertionError(f"the page shows {seen}") from None


# ---- SNMP ----

class Snmp(Manager):
    """snmpd and cmsnmpd beside the made-up daemons. A context."""

    def __init__(self, top):
        super().__init__(top, "", f"127.0.0.1:{free_port()}", "")
        self.write("snmpd.conf", f"master agentx\nagentXSocket {top}/agentx\n"
                   f"agentaddress udp:{self.agent}\nrocommunity public 127.0.0.1\n")
        self.write("cmsnmpd.conf", f"AGENTX_SOCKET={top}/agentx\nSNMPD_RETRY_S=1\nTRAPS=none\n")

    def __enter__(self):
        self._start("snmpd", "snmpd", "-f", "-Lo", "-C", "-c", self.path("snmpd.conf"),
                    "-I", "snmp_mib,sysORTable,vacm_conf,vacm_context,vacm_vars", MIBS="")
        self._start("cmsnmpd", f"{SBIN}/cmsnmpd", "--etc", self.top, "--run", self.top)
        return self

    def __exit__(self, *_):
        for name in list(self.process):
            self.stop(name)

    def verdict(self):
        """The worst severity, and identifier and severity of each row."""
        values = dict(line.split(" ", 1) for line in self.ask(
            "snmpbulkwalk", "-m", "", "-Oqn", f"{OWN}.1.11") if " " in line)
        words = dict(zip("1234", SEVERITIES))
        rows = [(text.strip('"'), words.get(values.get(key.replace(".11.1.2.", ".11.1.3."))))
                for key, text in values.items() if key.startswith(f"{OWN}.1.11.1.2.")]
        return words.get(self.get(f"{OWN}.1.1.11.0")), rows


def check_snmp(snmp, cluster, severity, listed):
    def agrees():
        cluster.tell(again=True)
        return snmp.verdict() == (severity, listed)
    try:
        until(agrees, "the verdict")
    except AssertionError:
        raise AssertionError(f"SNMP shows {snmp.verdict()}") from None


# ---- alerts ----

def scrape(stage):
    """The metrics of n1, and of each node that knows something of its own, as constant series."""
    series = []
    for name in ["n1"] + [name for name, own in stage.cluster.own.items() if own]:
        stage.cluster.speaker = name
        for line in stage.world.get("/metrics").splitlines():
            if found := re.fullmatch(r"(\w+)(?:\{(.*)\})? (\S+)", line):
                series.append({"series": f'{found[1]}{{job="demo",instance="{name}",'
                               f'{found[2] or ""}}}', "values": f"{float(found[3]):f}+0x15"})
    stage.cluster.speaker = "n1"
    return series


def alert_test(name, series, listed):
    """For promtool: alerts fire with exactly the severities of the list."""
    wanted = {severity for _, severity in listed if severity != "notice"}
    # A start that lasts for five minutes is an outage: tocsin.rules.test.yml.
    when = "4m" if name == "package_changing" else "15m"
    return {"name": name, "interval": "1m", "input_series": series, "promql_expr_test": [{
        "expr": 'group by (severity) (ALERTS{alertstate="firing"})', "eval_time": when,
        "exp_samples": [{"labels": f'{{severity="{one}"}}', "value": 1} for one in wanted]}]}


def check_alerts(tests):
    path = os.path.join(OUT, "verdicts.rules.test.yml")
    with open(path, "w", encoding="utf-8") as file:
        json.dump({"rule_files": [f"{TOP}/tools/monitoring/tocsin.rules.yml"],
                   "evaluation_interval": "1m", "tests": tests}, file)
    done = subprocess.run(["promtool", "test", "rules", path], text=True, check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    assert not done.returncode, done.stdout


# ---- the tests ----

def check_case(stage, snmp, name, severity):
    """Returns the test of its alerts."""
    cluster = stage.cluster
    stage.reset()
    cluster.own = {"n2": {}, "n3": {}}
    CASES.get(name, lambda _: None)(cluster)
    cluster.renew()
    listed = check_cmviewcl(stage.world, severity)
    worst = {one for one, word in listed if SEVERITIES.index(word) >= SEVERITIES.index(severity)}
    assert worst == {name} - {"healthy"}, f"cmviewcl lists {listed}"
    assert name == "healthy" or (name, severity) in listed, f"cmviewcl lists {listed}"
    check_page(stage, severity, listed)
    stage.browser.until_text("#fact-survival", SURVIVAL[name])
    if name in PICTURES:
        stage.browser.shoot(os.path.join(OUT, f"problem-{name}.png"))
    check_snmp(snmp, cluster, severity, listed)
    return alert_test(name, scrape(stage), listed)


def verdicts(stage):
    """every problem has the same severity in cmviewcl, the page, SNMP and the alert rules"""
    table = dict(re.findall(r"^``(\w+)`` \((\w+)\)$", page_of_the_table(), re.M))
    assert set(table) == set(CASES), f"problem_cases.py differs: {set(table) ^ set(CASES)}"
    for program in ("snmpd", "snmpbulkwalk", "promtool"):
        if not shutil.which(program):
            raise Skip(f"{program} is missing: run tools/setup")
    subprocess.run(["make", "-s", "-C", f"{TOP}/userspace", f"{SBIN}/tocsin", f"{SBIN}/cmsnmpd"],
                   check=True, stdout=subprocess.DEVNULL)
    tests = []
    with Snmp(stage.world.directory) as snmp:
        for name, severity in {"healthy": "ok", **table}.items():
            try:
                tests.append(check_case(stage, snmp, name, severity))
            except AssertionError as error:
                raise AssertionError(f"{name} ({severity}): {error}") from None
    check_alerts(tests)


def survival(stage):
    """whether one more node may fail follows from the problems, also where several meet"""
    for prepare, answer in COMBINED.items():
        stage.reset()
        stage.cluster.own = {"n2": {}, "n3": {}}
        prepare(stage.cluster)
        stage.cluster.renew()
        stage.open()
        try:
            stage.browser.until_text("#fact-survival", answer)
        except AssertionError as error:
            raise AssertionError(f"{prepare.__name__}: {error}") from None


def reference(_stage):
    """problems.rst is what cmomd --problems prints"""
    with open(f"{TOP}/Documentation/reference/problems.rst", encoding="utf-8") as file:
        assert file.read() == page_of_the_table(), \
            "run build/release/sbin/cmomd --problems >Documentation/reference/problems.rst"


TESTS = [verdicts, survival, reference]
