# SPDX-License-Identifier: GPL-2.0-or-later
"""cmimport on sets, rules, settings without effect, standby and unmanaged resources."""
import os
import random
import re
import subprocess
from xml.etree import ElementTree

from imports import (CARRIED, CLUSTER, NOT_NEEDED, NOT_POSSIBLE, Import, cib, meta, pairs,
                     primitive, run, scratch)
from imports_roles import COMMAND, master, order, with_primary
from mock import TOP

NODES = ("n1", "n2", "n3")


def given(**values):
    return pairs("instance_attributes", {name.replace("_", "-"): at for name, at in values.items()})


def operation(name, more="", inside=""):
    interval = 10 if name == "monitor" else 0
    return f'<operations><op name="{name}" interval="{interval}" {more}>{inside}</op></operations>'


def with_section(text, name, inside):
    return text.replace("</configuration>", f"<{name}>{inside}</{name}></configuration>")


def with_nodes(text, *insides):
    nodes = "".join(f'<node id="{name[1]}" uname="{name}">{inside}</node>'
                    for name, inside in zip(NODES, insides))
    return re.sub("<nodes>.*</nodes>", f"<nodes>{nodes}</nodes>", text)


def of_release(text, feature_set):
    return text.replace("<cib>", f'<cib crm_feature_set="{feature_set}">')


def ban(name, inside, more='score="-INFINITY"'):
    return f'<rsc_location id="l{name}" rsc="{name}"><rule {more}>{inside}</rule></rsc_location>'


def expression(name, test="ne", value="east", more=""):
    return f'<expression attribute="{name}" operation="{test}" value="{value}" {more}/>'


def both(text):
    """The import, and Pacemaker's cold start: its scores, and each start's parameters."""
    program = subprocess.check_output([f"{TOP}/tools/pacemaker"], text=True)[:-1] + "/crm_simulate"
    root = ElementTree.fromstring(text)
    for number, at in enumerate(root.iterfind("configuration/*//*")):
        at.set("id", at.get("id", f"i{number}"))
    with scratch() as top:
        root.attrib = {"validate-with": "pacemaker-3.5", "epoch": "1", "num_updates": "0",
                       "admin_epoch": "0", "have-quorum": "1"}
        ElementTree.ElementTree(root).write(top / "cib")
        said = subprocess.check_output(
            [program, "-Rs", "-x", top / "cib", "-G", top / "graph",
             *(f"--node-up={node}" for node in NODES)], text=True,
            env=dict(os.environ, CIB_shadow_dir=str(top)))
        starts = {at.find("primitive").get("id"): at.find("attributes").attrib for at in
                  ElementTree.parse(top / "graph").iterfind(
                      "*/action_set/rsc_op[@operation='start']")}
    scores = {(name, node): score for name, node, score in
              re.findall(r"(\S+) allocation score on (\S+): (\S+)", said)}
    return Import(of_release(text, next(iter(starts.values()))["crm_feature_set"])), scores, starts


def sets():
    """cmimport takes from random sets and templates the values that Pacemaker takes"""
    rng = random.Random(1)

    def some(kind, name, values):
        return "".join(
            f'<{kind} score="{rng.choice([0, 0, 0, 5])}">' + "".join(
                f'<nvpair name="{name}" value="{rng.choice(values)}"/>'
                for _ in range(rng.randint(1, 2))) + f"</{kind}>" for _ in range(rng.randint(0, 3)))

    def settings():
        return (some("instance_attributes", "fake", [*"abcdefg", "#default"]) +
                some("meta_attributes", "target-role", ["Started", "Started", "Stopped"]))
    text = "".join(
        f'<template id="t{n}" class="ocf" provider="heartbeat" type="Dummy">{settings()}</template>'
        f'<primitive id="r{n}" template="t{n}">{settings()}'
        f'{operation("start", inside=some("meta_attributes", "timeout", range(21, 50)))}'
        "</primitive>" for n in range(60))
    text = with_section(cib(text, properties={"stonith-enabled": "false"}), "op_defaults",
                        meta(timeout="51") + meta(timeout="52"))
    got, _, starts = both(text)
    assert got.code == 0 and got.held(), got.said
    assert set(got.packages()) - set(got.held()) == set(starts)
    for name, start in starts.items():
        assert got.values(name, "ocf_param") == [f"fake={at}" for at in start.get("fake", "")], name
        got.has(name, f"service_start_timeout {start['CRM_meta_timeout'][:-3]}s")
    scored = meta(timeout="21").replace(">", ' score="9">', 1) + meta(timeout="22")
    for feature_set, seconds in (("3.19.0", 22), ("3.19.5", 21)):
        Import(of_release(cib(primitive("a", inside=operation("start", inside=scored))),
                          feature_set)).has("a", f"service_start_timeout {seconds}s")


def fixed_rules():
    """cmimport finds the same nodes as Pacemaker for random rules on attributes and past dates"""
    rng = random.Random(1)
    asked = (("room", "string", "east West north"), ("cores", "integer", "4 16 9"),
             ("load", "number", "0.5 2 10.25"), ("os", "version", "9.10 9.2.0 10"),
             ("#uname", "string", "n1 N2"), ("#id", "integer", "2"), ("#site-name", "string", "a"))

    def term():
        name, kind, values = rng.choice(asked)
        if rng.random() < 0.1:
            return rng.choice(['<date_expression operation="lt" end="2015-01-01 10:00:00Z"/>',
                               '<date_expression operation="gt" start="2015-01-01"/>'])
        plain = kind in ("integer", "number") and rng.random() < 0.5
        return expression(name, rng.choice("eq ne lt lte gt gte defined not_defined".split()),
                          rng.choice(values.split()), "" if plain else f'type="{kind}"')
    names = [f"r{number}" for number in range(100)]
    rules = "".join(ban(name, "".join(term() for _ in range(rng.randint(1, 2))),
                        f'score="-INFINITY" boolean-op="{rng.choice(["and", "or"])}"')
                    for name in names)
    got, scores, _ = both(with_nodes(
        cib("".join(map(primitive, names)), rules, {"stonith-enabled": "false"}),
        given(room="east") + given(room="west", cores="4", load="0.50", os="9.2", site_name="a"),
        given(room="East", cores="16", load="3", os="9.10"), given(cores="9")))
    for name in names:
        running = name in got.packages() and name not in got.held()
        assert (sorted(got.values(name, "node_name")) if running else []) == [
            node for node in NODES if scores[name, node] != "-INFINITY"], (name, got.said)
    by_cores = cib(primitive("a"), ban("a", expression("#uname"), 'score-attribute="cores"'))
    got = Import(with_nodes(by_cores, given(cores="4"), given(cores="16"), given(cores="9")))
    assert got.code == 0 and got.values("a", "node_name") == ["n2", "n3", "n1"], got.said
    Import(with_nodes(by_cores, given(cores="4"), "", "")).says("constraint la", NOT_POSSIBLE)


def changing_rules():
    """cmimport does not take a rule for fixed if its result can change"""
    def on(name, more=""):
        return cib(primitive("a") + more, ban("a", expression(name)), node=given(**{name: "east"}))
    got = Import(on("room"))
    assert got.code == 0 and got.values("a", "node_name") == ["n1"], got.said
    for text in (on("room").replace("<status/>", f"<status>{given(room='west')}</status>"),
                 on("room").replace('<nvpair name="room"', '<rule/><nvpair name="room"'),
                 on("room").replace('"ne"', '"gt"'), on("m0-state", master("m")), on("standby"),
                 on("room", primitive("b", reader_attribute="room")),
                 cib(primitive("a"), ban("a", expression("room"))),
                 cib(primitive("a"),
                     ban("a", '<date_expression operation="lt" end="2999-01-01"/>'))):
        Import(text).says("constraint la", NOT_POSSIBLE, "auto_run is no")


def without_effect():
    """cmimport writes the same files with and without a setting that changes nothing"""
    def text(own="", clone="", promotable="", **properties):
        return cib(primitive("a", inside=own) + f'<clone id="c">{primitive("b")}{clone}</clone>' +
                   master("m", promotable), properties=properties).replace(
            "<cluster_property_set>", '<cluster_property_set id="cib-bootstrap-options">')

    def files(xml):
        got = Import(xml)
        assert got.code == 0 and not got.held(), got.said
        return [[line for line in got[name] if line != "ocf_monitor_interval 10s"]
                for name in got.packages()]
    plain = files(text())
    for xml in (text(operation("monitor", 'start-delay="10s"', given(depth="0"))),
                text(operation("monitor", 'enabled="false"')),
                text(operation("monitor").replace("</op>", '</op><op name="monitor" '
                                                  'interval="P30S"/>')),
                text(meta(clone_max="1", notify="true", stickyness="5", target_role="Slave")),
                text(given(target_role="Stopped")), text(clone=meta(master_max="2", notify="true")),
                text(promotable=given(master_max="2", notify="true")),
                text(**{"placement-strategy": "balanced", "resource-stickiness": "5"}),
                text(**{"enable-acl": "true", "node-health-strategy": "custom"}),
                with_section(text(), "op_defaults", meta(resource_stickiness="100")),
                with_section(text(), "rsc_defaults", meta(timeout="5"))):
        assert files(xml) == plain, xml
    for xml, subject in (
            (of_release(text(promotable=given(master_max="2")), "3.0.5"), "resource m"),
            (of_release(text(meta(new="1")), "4.0.0"), "resource a, option new"),
            (text(symmetric_cluster="false"), "property symmetric_cluster"),
            (text(operation("monitor", 'start-delay="11s"')),
             "resource a, operation monitor, start-delay"),
            (text(pairs("utilization", {"cpu": "0"}), **{"placement-strategy": "balanced"}),
             "property placement-strategy")):
        Import(xml).says(subject, NOT_POSSIBLE)


def failures():
    """cmimport carries on-fail of stop and demote and start-failure-is-fatal, and says how"""
    for name, action, verdict, words in (("stop", "fence", CARRIED, "recovery_policy automatic"),
                                         ("stop", "standby", CARRIED, "not reset"),
                                         ("demote", "block", CARRIED, "followed by a stop"),
                                         ("demote", "fence", CARRIED, "followed by a stop"),
                                         ("stop", "ignore", NOT_POSSIBLE, "ignores no failure")):
        agent = primitive("a", "Stateful", operation(name, f'on-fail="{action}"'))
        got = Import(cib(f'<master id="m">{agent}</master>'))
        got.says(f"resource a, operation {name}, on-fail", verdict, words)
        assert not got.held()
        assert got.values("m", "recovery_policy") == ["manual"] * (
            name == "stop" and action != "fence")
    got = Import(cib(primitive("a"), properties={"start-failure-is-fatal": "false"}))
    assert got.code == 0 and not got.values("a", "service_restart_timeout")
    got = Import(cib(primitive("a", inside=operation("monitor", 'on-fail="fence"')),
                     properties={"stonith-enabled": "false"}))
    assert got.held() == ["a"] and not got.values("a", "service_fail_fast_enabled")
    assert got.values("a", "recovery_policy") == ["manual"]


def pgsql():
    """cmimport carries the usual set-up of the agent pgsql whole, with all its on-fail"""
    def operations(**actions):
        return "".join(operation(name, f'on-fail="{action}"') for name, action in
                       actions.items()).replace("</operations><operations>", "")
    agent = primitive("pg", "pgsql", operations(start="restart", promote="restart", demote="stop",
                                                stop="block"), rep_mode="sync")
    address = primitive("ip", "IPaddr2", operations(start="stop", stop="ignore"),
                        ip="192.168.10.80")
    got = Import(cib(
        f'<master id="m">{agent}{meta(notify="true")}</master><group id="g">{address}</group>',
        with_primary("g", "m") + order("m", "promote", "g", "start", 'symmetrical="false"') +
        order("m", "demote", "g", "stop", 'symmetrical="false" score="0"').replace('"o"', '"p"')))
    assert got.code == 0 and not got.held(), got.said
    got.says("resource ip, operation start, on-fail", NOT_NEEDED, "another node")


def unmanaged():
    """cmimport starts nothing that is unmanaged, and asks for maintenance mode"""
    two = primitive("a", inside="%s") + primitive("b")
    for text, held, maintained in (
            (cib(two % meta(is_managed="false")), "a", "a"),
            (cib(two % meta(maintenance="true")), "a", "a"),
            (cib(two % meta(is_managed="true"), properties={"maintenance-mode": "1"}), "a b",
             "a b"),
            (with_section(cib(two % meta(is_managed="true")), "rsc_defaults",
                          meta(is_managed="false")), "b", "b"),
            (cib(master("m", meta(is_managed="false"))), "m m0-primary", "m0-primary")):
        got = Import(text)
        assert got.code == 0 and got.held() == held.split() and "by hand" in got.said, got.said
        assert [line.split()[-1] for line in got.files["attributes.sh"]
                if "cmmodpkg -m on" in line] == maintained.split()
    Import(cib(f'<group id="g">{two % meta(is_managed="false")}</group>')).says(
        "resource b, start", NOT_POSSIBLE, "unmanaged")


def standby():
    """cmimport's script starts no package before the standby is set, and sets it only once"""
    Import(cib("", node=given(standby="off"))).says("node n1, attribute standby", NOT_NEEDED)
    text = cib(primitive("a") + primitive("b", inside=meta(target_role="Stopped")),
               node=given(standby="on"))
    assert Import(text).held() == ["a", "b"]
    with scratch() as top:
        assert not run(top, "cmimport", "-C", CLUSTER, "-", given=text.encode()).returncode

        def script(cmhaltnode):
            (top / "given").write_text("")
            for name in ("cmhaltnode", "cmapplyconf", "cmmodpkg"):
                (top / name).write_text(cmhaltnode if name == "cmhaltnode" else COMMAND)
                (top / name).chmod(0o755)
            code = subprocess.call(["sh", top / "imported/attributes.sh"],
                                   env={"PATH": f"{top}:{os.defpath}", "TOP": str(top)})
            return code, (top / "given").read_text().splitlines()
        assert script("#!/bin/sh\nexit 1") == (1, [])
        assert script(COMMAND) == (0, ["cmhaltnode [--standby] [n1]", "cmapplyconf [-f] [-P] [-]",
                                       "cmmodpkg [-e] [a]"])
        assert script(COMMAND) == (0, [])


TESTS = [sets, fixed_rules, changing_rules, without_effect, failures, pgsql, unmanaged, standby]
