# SPDX-License-Identifier: GPL-2.0-or-later
"""Prometheus on the lab's client: it scrapes the nodes, with tools/monitoring's alert rules."""
import json
import os
import re
import subprocess
import urllib.request

from lab import qemu, sandbox

TOP = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
RULES = os.path.join(TOP, "tools", "monitoring", "tocsin.rules.yml")
ADDRESS = "127.0.0.1:9090"
# What waits for minutes in the rules waits this long here.
FOR_S = 3
# A scrape may take no longer than its interval, and the nodes are emulated.
CONFIG = """global: {{scrape_interval: 10s, evaluation_interval: 1s}}
rule_files: [{rules}]
scrape_configs:
  - job_name: demo
    scheme: https
    authorization: {{credentials_file: {token}}}
    tls_config: {{ca_file: {ca}}}
    static_configs:
      - targets: {targets}
"""


class Prometheus:
    """targets: host:port of each node"""

    def __init__(self, lab, targets, token, ca):
        top = os.path.join(sandbox.scratch(), "prometheus")
        os.makedirs(top, exist_ok=True)
        paths = {name: os.path.join(top, name) for name in ("token", "rules.yml", "config.yml")}
        with open(RULES, encoding="utf-8") as file:
            rules = re.sub(r"\bfor: \d+m\b", f"for: {FOR_S}s", file.read())
        for name, text in (("token", token), ("rules.yml", rules), ("config.yml", CONFIG.format(
                rules=paths["rules.yml"], token=paths["token"], ca=ca,
                targets=json.dumps(targets)))):
            with open(paths[name], "w", encoding="utf-8") as file:
                file.write(text)
        with open(lab.result_path("prometheus.log"), "w", encoding="utf-8") as log:
            self._process = subprocess.Popen(
                ["prometheus", f"--config.file={paths['config.yml']}",
                 f"--storage.tsdb.path={top}/data", f"--web.listen-address={ADDRESS}"],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                preexec_fn=qemu.die_with_parent)
        lab.at_end(self._end)

    def _end(self):
        self._process.kill()
        self._process.wait()

    @staticmethod
    def _ask(what):
        """None while it starts."""
        try:
            with urllib.request.urlopen(f"http://{ADDRESS}/api/v1/{what}", timeout=10) as answer:
                return json.load(answer)["data"]
        except OSError:
            return None

    def healthy(self):
        """Targets whose last scrape was good."""
        data = self._ask("targets") or {"activeTargets": []}
        return sorted(one["labels"]["instance"] for one in data["activeTargets"]
                      if one["health"] == "up")

    def evaluated(self):
        """When the rules were evaluated last; "": not yet."""
        groups = (self._ask("rules") or {"groups": []})["groups"]
        last = groups[0]["lastEvaluation"] if groups else ""
        return "" if last.startswith("0001-") else last

    def alerts(self, states=("firing",)):
        """{alert's name: its summary}; states: pending, firing"""
        data = self._ask("alerts") or {"alerts": []}
        return {one["labels"]["alertname"]: one["annotations"]["summary"]
                for one in data["alerts"] if one["state"] in states}
