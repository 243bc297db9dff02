# SPDX-License-Identifier: GPL-2.0-or-later
"""cmimport on promotable clones, their attributes, and colocations with a finite score."""
import os
import subprocess

from imports import (CARRIED, CLUSTER, INPUTS, NOT_NEEDED, NOT_POSSIBLE, Import, cib, meta, pairs,
                     primitive, run, scratch)

# It stands for each command that attributes.sh gives, and notes its words.
COMMAND = """#!/bin/sh
case "${0##*/} $#" in
"cmattr 2") grep -F "[$2]" "$TOP/given" || true ;;
cmviewcl*) echo "status=$STATUS" ;;
cmdo*) printf 'n1:  epoch="1\\nn2:  epoch="%s\\n' "$EPOCH"; exit "$SILENT" ;;
*) { printf %s "${0##*/}"; printf ' [%s]' "$@"; echo; } >>"$TOP/given" ;;
esac
"""


def master(name, inside=""):
    return f'<master id="{name}">{primitive(name + "0", "Stateful")}{inside}</master>'


def colocation(subject, other, score="INFINITY", more=""):
    return (f'<rsc_colocation id="{subject}-{other}" rsc="{subject}" with-rsc="{other}" '
            f'score="{score}" {more}/>')


def with_primary(subject, other):
    return colocation(subject, other, more='with-rsc-role="Master"')


def order(first, action, then, then_action, more=""):
    return (f'<rsc_order id="o" first="{first}" first-action="{action}" then="{then}" '
            f'then-action="{then_action}" {more}/>')


def replicas():
    """cmimport turns a promotable clone from pcs into replicas and their primary"""
    got = Import(INPUTS / "replicas.xml")
    assert got.code == 0, got.said
    assert got.held() == ["cache-clone", "pgsqld-clone"]
    got.has("pgsqld-clone", "ocf_agent ocf:heartbeat:pgsqlms; ocf_promotable yes; "
            "ocf_param pgdata=/srv/pg; ocf_monitor_interval 15s; ocf_monitor_timeout 20s; "
            "service_start_timeout 90s; service_halt_timeout 2min; service_restart 2")
    assert got["pgsqld-primary"] == [
        "package_name pgsqld-primary", "primary_of pgsqld-clone", "node_name n1", "node_name n2",
        "ip_source no", "ip_subnet 192.168.10.0", "ip_address 192.168.10.82"]
    got.has("read_ip", "dependency_condition pgsqld-clone = UP; dependency_location same_node")
    got.has("read_ip", "dependency_condition pgsqld-primary = UP; "
            "dependency_location different_node")
    got.has("app", "dependency_condition pgsqld-primary = UP; dependency_location any_node; "
            "prefer_with pgsqld-primary")
    got.says("node n2, attribute master-pgsqld", CARRIED, "attributes.sh")
    assert "1001" not in got.said


def script():
    """cmimport's script sets the attributes once, and only then lets the replicas start"""
    with scratch() as top:
        assert not run(top, "cmimport", "-C", CLUSTER, INPUTS / "replicas.xml").returncode
        for name in ("cmattr", "cmviewcl", "cmdo", "cmapplyconf", "cmmodpkg"):
            (top / name).write_text(COMMAND)
            (top / name).chmod(0o755)

        def given(*words, status="down", epoch="1", silent="0"):
            before = (top / "given").read_text()
            done = subprocess.run(
                ["sh", top / "imported/attributes.sh", *words], capture_output=True, text=True,
                env={"PATH": f"{top}:{os.defpath}", "TOP": str(top), "STATUS": status,
                     "EPOCH": epoch, "SILENT": silent}, check=False)
            assert bool(done.returncode) == bool(done.stderr), done
            return done.stderr or (top / "given").read_text()[len(before):].splitlines()

        (top / "given").touch()
        assert "n2 has a newer CIB" in given(epoch="100")
        assert "--unchecked" in given(silent="1")
        assert "tocsin stop pgsqld-clone" in given(status="up")
        assert not (top / "given").read_text()
        assert "auto_run" in (top / "imported/pgsqld-clone.pkg").read_text()
        first = given("--unchecked", silent="1")
        assert first[:4] + first[-2:] == [
            "cmattr [-p] [pgsqld-clone] [-n] [n1] [master-pgsqld=-1000]",
            "cmattr [-p] [pgsqld-clone] [-n] [n1] [site=it's $(here)]",
            "cmattr [-p] [pgsqld-clone] [-n] [n2] [master-pgsqld=1001]",
            "cmattr [-p] [pgsqld-clone] [tocsin-imported=yes]",
            "cmapplyconf [-f] [-P] [-]", "cmmodpkg [-e] [pgsqld-clone] [cache-clone]"], first
        assert "cmattr [-p] [cache-clone] [cache_REPL_INFO=n3]" in first
        released = (top / "imported/pgsqld-clone.pkg").read_text()
        assert "auto_run" not in released
        assert not given(status="up")
        assert (top / "imported/pgsqld-clone.pkg").read_text() == released
        assert run(top, "cmimport", "-f", "-C", CLUSTER, INPUTS / "sap.xml").returncode == 0
        assert not (top / "imported/attributes.sh").exists()


def attributes():
    """cmimport gives an attribute to its agent, under the service's name, or holds the replicas"""
    long = "d" * 45

    def node(**values):
        return pairs("instance_attributes", values)
    got = Import(cib(master("a") + master(long), node=node(**{f"master-{long}0": "5"})))
    assert got.held() == [long[:39]]
    assert f"cmattr -p {long[:39]} -n n1 'master-{long[:39]}=5'" in got.files["attributes.sh"]
    for value in ("x" * 200, "1\nreboot"):
        got = Import(cib(master("a"), node=node(**{"a0-data-status": value, "master-a0": "1"})))
        got.says("node n1, attribute a0-data-status", NOT_POSSIBLE, "auto_run is no")
        assert "release a" not in got.files["attributes.sh"]
    got = Import(cib(master("a")).replace('"n2"', '"n2.example.com"'))
    got.says("resource a, node n2.example.com", NOT_POSSIBLE, "auto_run is no")
    assert "attributes.sh" not in got.files


def roles():
    """cmimport keeps what a role needs, or keeps the package down"""
    one = master("m") + primitive("a")
    got = Import(cib(one + master("n"), with_primary("a", "m") + with_primary("a", "n")))
    got.has("a", "priority 1; "
            "dependency_name m0-primary; dependency_condition m0-primary = UP; "
            "dependency_location same_node; dependency_name n0-primary")
    assert got.code == 0, got.said
    got = Import(cib(one, colocation("m", "a", more='rsc-role="Master"')
                     + order("a", "start", "m", "promote")))
    got.has("m0-primary", "priority 1; dependency_name a")
    for text, held in (
            (cib(master("m", meta(target_role="Slave"))), "m0-primary"),
            (cib(one, with_primary("a", "m") + order("a", "start", "m", "promote")), "m0-primary"),
            (cib(one, with_primary("a", "m")
                 + order("m", "demote", "a", "stop", 'symmetrical="false"')), "m0-primary"),
            (cib(one, with_primary("a", "m")
                 + order("a", "stop", "m", "demote", 'symmetrical="false"')), ""),
            (cib(one, colocation("a", "m", "-INFINITY", 'with-rsc-role="Slave"')), "a"),
            (cib(one + primitive("b"), with_primary("a", "b")), "a")):
        got = Import(text)
        assert got.held() == held.split(), (text, got.said)
    for text, words in ((master("m", meta(master_max="2")), "one primary"),
                        (f'<master id="m"><group id="g">{primitive("a")}{primitive("b")}</group>'
                         "</master>", "this is a group"), (primitive("m", "pgsqlms"), "clone")):
        got = Import(cib(text))
        got.says("resource m", NOT_POSSIBLE, words)
        assert not got.packages()


def sap():
    """cmimport carries SAP's ASCS and ERS from crmsh over as preferences"""
    got = Import(INPUTS / "sap.xml")
    assert got.code == 0 and not got.held(), got.said
    got.has("ascs", "prefer_with ers")
    got.has("ers", "prefer_away_from ascs")
    got.says("constraint ascs_first", CARRIED, "only once that one runs")
    other = (INPUTS / "sap.xml").read_text().replace("runs_ers_HA1", "runs_ers_HA2")
    Import(other).says("constraint to_ers", NOT_POSSIBLE, "attribute")


def preferences():
    """cmimport weighs a finite colocation against failback, stickiness and dependencies"""
    two = primitive("a") + primitive("b")
    home = '<rsc_location id="l" rsc="a" node="n2" score="100"/>'
    for text, verdict, words, lines in (
            (cib(two, colocation("a", "b", "-200") + home), CARRIED, "rules out automatic failback",
             ["prefer_away_from b"]),
            (cib(two, colocation("a", "b", "-50") + home), NOT_POSSIBLE, "count more",
             ["failback_policy automatic"]),
            (cib(primitive("a", inside=meta(resource_stickiness="9")) + primitive("b"),
                 colocation("a", "b", "-5")), CARRIED, "also moves away", ["prefer_away_from b"]),
            (cib(two, colocation("a", "b", "5")), CARRIED, "does not follow", ["prefer_with b"]),
            (cib(two, colocation("a", "b", "5") + colocation("b", "a", "-INFINITY")), NOT_NEEDED,
             "a dependency decides", []),
            (cib(f'<clone id="a">{primitive("c")}</clone>{primitive("b")}',
                 colocation("a", "b", "-5")), NOT_POSSIBLE, "multi-node", [])):
        got = Import(text)
        got.says("constraint a-b", verdict, words)
        assert [line for line in got["a"] if line.startswith(("prefer", "failback"))] == lines
        assert not got.held()


def optional_orders():
    """cmimport carries an optional order over as start_after, unless it closes a cycle"""
    two = primitive("a") + primitive("b")
    optional = order("b", "start", "a", "start", 'kind="Optional"')
    opposite = '<rsc_order id="p" first="a" then="b"/>'
    for constraints, verdict, words, lines in (
            (optional, CARRIED, "start_after b", ["start_after b"]),
            (order("a", "stop", "b", "stop", 'score="0"'), CARRIED, "start_after b",
             ["start_after b"]),
            (optional + '<rsc_order id="p" first="b" then="a"/>', CARRIED, "depends on b", []),
            (optional + opposite, NOT_POSSIBLE, "opposite order", []),
            (order("b", "start", "a", "start", 'kind="Serialize"'), NOT_POSSIBLE, "turns", [])):
        got = Import(cib(two, constraints))
        got.says("constraint o", verdict, words)
        assert [line for line in got["a"] if line.startswith("start_after")] == lines
        assert not got.held()


TESTS = [replicas, script, attributes, roles, sap, preferences, optional_orders]
