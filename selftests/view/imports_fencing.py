# SPDX-License-Identifier: GPL-2.0-or-later
"""cmimport and fence devices."""
import random
import re

from imports import (CARRIED, CLUSTER, LEFT_OUT, NOT_NEEDED, NOT_POSSIBLE, Import, cib, meta,
                     pairs, primitive, scratch)

PASSWORD = "hunter2"
THIRD = '<node id="3" uname="n3"/>'


def device(name, agent="fence_ipmilan", inside="", **parameters):
    return (f'<primitive id="{name}" class="stonith" type="{agent}">'
            f'{pairs("instance_attributes", parameters)}{inside}</primitive>')


def bmc(number, inside="", **more):
    return device(f"bmc{number}", inside=inside, **{
        "ip": f"10.0.9.{number}", "password": PASSWORD, "pcmk_host_list": f"n{number}", **more})


def strip(name, **more):
    return device(name, "fence_apc", ip=name, pcmk_host_map="n1:1;n2:2;n3:3", **more)


def level(number, index, devices, target='target="n1"'):
    return f'<fencing-level id="l{number}" index="{index}" devices="{devices}" {target}/>'


def ban(resource, node):
    return (f'<rsc_location id="{resource}-{node}" rsc="{resource}" node="{node}" '
            'score="-INFINITY"/>')


def imported(resources, constraints="", properties=None, levels="", node="", cluster=CLUSTER):
    """cluster=None: a draft for two nodes."""
    text = cib(resources, constraints, properties, node).replace(
        "</configuration>", f"<fencing-topology>{levels}</fencing-topology></configuration>")
    got = Import(text if cluster else text.replace(THIRD, ""), cluster=cluster)
    assert PASSWORD not in got.said, got.said
    return got


def devices(got):
    """For each node that has any, its devices as "AGENT PARAMETER..."."""
    found, node = {}, None
    for line in got.files["cluster.ascii"]:
        keyword, _, value = line.partition(" ")
        if keyword == "NODE_NAME":
            node = value
        elif keyword == "FENCE_AGENT":
            found.setdefault(node, []).append(value)
        elif keyword == "FENCE_PARAM":
            found[node][-1] += " " + value
    return found


def settings(got):
    return [line for line in got.files["cluster.ascii"]
            if line.startswith(("FENCE_POWER_ON", "FENCE_TIMEOUT"))]


def drills(got):
    """Where the report says to run a drill, and for which node."""
    return re.findall(r"^  (\w+)# tocsin drill --fence (\w+)$", got.said, re.M)


def vouched(got):
    """Where the report says to vouch for a silent node, and for which."""
    return re.findall(r"^  (\w+)# tocsin start --cluster -f --powered-off (\w+)$", got.said, re.M)


def two_nodes():
    """cmimport carries two nodes with or without fence devices, and says what needs a person"""
    got = imported(bmc(1, delay="15") + bmc(2, pcmk_delay_max="5"),
                   properties={"priority-fencing-delay": "15"}, cluster=None)
    assert devices(got) == {f"n{n}": [f"fence_ipmilan ip=10.0.9.{n} password={PASSWORD}"]
                            for n in (1, 2)}
    assert "QS_HOST" not in str(got.files) and not settings(got) and not vouched(got)
    got.says("quorum of two nodes", CARRIED, "tocsin drill --fence")
    got.says("the nodes' networks", NOT_POSSIBLE, "-n n1 -n n2 -C")
    for subject in ("resource bmc1, parameter delay", "resource bmc2, parameter pcmk_delay_max",
                    "property priority-fencing-delay"):
        got.says(subject, NOT_NEEDED, "waits by itself")
    got.says("resource bmc1, parameter delay", NOT_NEEDED, "by the drill")
    assert "FENCE_POLICY required" in got.said
    assert drills(got) == [("n2", "n1"), ("n1", "n2")]
    assert drills(imported(bmc(3))) == [("n1", "n3")] and not drills(imported(""))
    with scratch() as top:
        (top / "nodes").write_text("CLUSTER_NAME two\n" + "".join(
            f"NODE_NAME n{n}\nNETWORK_INTERFACE eth0\nHEARTBEAT_IP 10.1.0.{n}/24\n"
            for n in (1, 2)))
        for resources, properties, bare in (
                (bmc(1) + bmc(2), {}, []), (bmc(1), {}, [("n1", "n2")]),
                (bmc(1) + bmc(2, meta(target_role="Stopped")), {}, [("n1", "n2")]),
                (bmc(1) + bmc(2), {"stonith-enabled": "false"}, [("n2", "n1"), ("n1", "n2")]),
                ("", {}, [("n2", "n1"), ("n1", "n2")])):
            text = cib(resources + primitive("a"), "", properties).replace(THIRD, "")
            got = Import(text, cluster=top / "nodes")
            assert got.code == 0 and "QS_HOST" not in str(got.files), got.said
            assert vouched(got) == bare and len(devices(got)) == 2 - len(bare), got.said
            got.says("quorum of two nodes", CARRIED, "needs a person" if bare else "break the tie")
        assert not vouched(Import(text, "-q", "qs", cluster=top / "nodes"))
    assert not vouched(imported(""))


def plugs():
    """cmimport names each node's machine to a fence agent as Pacemaker does"""
    for agent, given, wanted in (
            ("fence_virsh", {}, ["plug=n1", "plug=n2", "plug=n3"]),
            ("fence_xvm", {"pcmk_host_list": "N1,n3"}, ["port=n1", None, "port=n3"]),
            ("fence_apc", {"pcmk_host_map": r"n1:1,2; n2=a\:b;other:3", "port": "dynamic"},
             ["plug=1 plug=2", "plug=a:b", None]),
            ("fence_apc", {"port": "1,2", "ip": "a", "pcmk_host_list": "n1"},
             ["ip=a port=1 port=2", None, None]),
            ("fence_apc", {"plug_separator": "+", "pcmk_host_map": "n1:1+2"},
             ["plug_separator=+ plug=1 plug=2", None, None]),
            ("fence_aws", {"pcmk_host_map": "n1:i-1", "pcmk_host_list": "n2"},
             ["plug=i-1", "plug=n2", None]),
            ("fence_aws", {"pcmk_host_map": "n1:i-1", "pcmk_host_check": "none"},
             ["plug=i-1", "plug=n2", "plug=n3"]),
            ("fence_apc", {"port": "7", "pcmk_host_list": "n2"}, [None, "port=7", None]),
            ("fence_ilo4", {"pcmk_host_argument": "ip", "pcmk_host_map": "n1:a;n2:b"},
             ["ip=a", "ip=b", None]),
            ("fence_ilo4", {"port_as_ip": "1", "pcmk_host_map": "n1:a"},
             ["port_as_ip=1 plug=a", None, None]),
            ("fence_own", {"pcmk_host_argument": "none", "pcmk_host_list": "n1", "a": "b"},
             ["a=b", None, None])):
        one = device("d", agent, **given)
        for resources in (one, f'<clone id="c">{one}</clone>'):
            got = imported(resources)
            assert got.code == 0 and not got.packages(), got.said
            assert devices(got) == {f"n{i + 1}": [f"{agent} {words}"]
                                    for i, words in enumerate(wanted) if words}, (given, got.files)


def one_machine():
    """cmimport gives the device of one machine to one node, and guesses none"""
    unlisted = device("a", ip="a") + device("b", ip="b")
    bans = ban("a", "n1") + ban("b", "n2")
    assert devices(imported(unlisted, bans, cluster=None)) == {
        "n1": ["fence_ipmilan ip=a"], "n2": ["fence_ipmilan ip=b"]}
    assert devices(imported(unlisted, levels=level(1, 1, "b"))) == {"n1": ["fence_ipmilan ip=b"]}
    for got in (imported(unlisted, bans), imported(device("a", ip="a", pcmk_host_list="n1 n2")),
                imported(device("a", "fence_apc", plug="1"))):
        got.says("resource a", LEFT_OUT, "pcmk_host_list")
        assert not devices(got)
    for got in (imported(bmc(1), ban("bmc1", "n2") + ban("bmc1", "n3")),
                imported(bmc(1), properties={"symmetric-cluster": "false"})):
        got.says("resource bmc1", NOT_NEEDED, "no node can switch")
        assert not devices(got)
    imported(bmc(1), ban("bmc1", "n2")).says("resource bmc1", CARRIED, "each must reach it")
    imported(bmc(1) + bmc(2, ip="10.0.9.1")).says("resource bmc2", LEFT_OUT, "same machine")


def levels():
    """cmimport turns levels into a first and a second device"""
    resources = (strip("left") + strip("right") + bmc(1) + device("kdump", "fence_kdump") +
                 device("ping", "fence_heuristics_ping"))
    board = f"fence_ipmilan ip=10.0.9.1 password={PASSWORD}"
    got = imported(resources, levels=level(4, 4, "right") + level(3, 3, "left") +
                   level(2, 2, "ping,bmc1") + level(1, 1, "kdump"))
    assert devices(got)["n1"] == [board, "fence_apc ip=left plug=1"]
    assert devices(got)["n2"] == ["fence_apc ip=left plug=2", "fence_apc ip=right plug=2"]
    got.says("fencing-level l1", NOT_NEEDED, "power")
    got.says("fencing-level l2", CARRIED)
    got.says("fencing-level l4", LEFT_OUT, "two devices")
    got = imported(strip("left") + strip("right"), node=pairs("instance_attributes", {"rack": "1"}),
                   levels=level(1, 1, "left", 'target-attribute="rack" target-value="1"') +
                   level(2, 1, "right", 'target-pattern="n[23]"') +
                   level(3, 1, "left", 'target="n3"'))
    assert devices(got) == {"n1": ["fence_apc ip=left plug=1"], "n2": ["fence_apc ip=right plug=2"],
                            "n3": ["fence_apc ip=left plug=3"]}
    got = imported(strip("a") + strip("b") + strip("c"))
    got.says("resource c, for node n2", LEFT_OUT, "two devices")


def two_strips():
    """cmimport makes one device of a level with several outlets, and never uses a part of them"""
    resources = strip("left", username="u") + strip("right", username="u") + bmc(1)
    board = f"fence_ipmilan ip=10.0.9.1 password={PASSWORD}"
    for both in (level(2, 2, "left,right"), level(2, 2, "left") + level(3, 2, "right"),
                 level(2, 2, "left,right,left") + level(3, 3, "left,right")):
        got = imported(resources, levels=level(1, 1, "bmc1") + both)
        assert got.code == 0 and devices(got) == {
            "n1": [board, "fence_apc username=u plug=1 ip=left ip=right"]}, got.files
        got.says("fencing-level l2", CARRIED, "several outlets")
        got.says("resource left", CARRIED, "of n1")
        got.says("resource left, for node n2", LEFT_OUT, "may not cut the power by itself")
    fixed = "".join(device(name, "fence_apc", ip=name, port=port) for name, port in
                    (("a", "3"), ("b", "4,5")))
    assert devices(imported(fixed, levels=level(1, 1, "a,b"))) == {
        "n1": ["fence_apc ip=a port=3 ip=b port=4 ip=b port=5"]}
    many = [strip(name, **{f"p{i}": name for i in range(8)}) for name in ("left", "right")]
    for others, words in (
            (strip("left"), "not in the CIB"),
            (strip("left") + strip("right", username="u"), "same parameters"),
            (strip("left", username="u") + strip("right"), "same parameters"),
            (strip("left") + strip("right").replace("fence_apc", "fence_wti"), "same agent"),
            (strip("left") + strip("right", password="lrm://"), "right is not carried over"),
            ("".join(many), "16")):
        got = imported(bmc(1) + others, levels=level(1, 1, "bmc1") + level(2, 2, "left,right"))
        assert devices(got) == {"n1": [board]}, got.files
        got.says("fencing-level l2", LEFT_OUT, words)
        got.says("resource left", LEFT_OUT, "may not cut the power by itself")


def actions_and_timeouts():
    """cmimport carries the action off and the timeouts of fence devices over"""
    for given, properties, wanted in (
            ({"action": "reboot"}, {"stonith-action": "reboot"}, []),
            ({"action": "off"}, {}, ["FENCE_POWER_ON no"]),
            ({"pcmk_reboot_action": "off"}, {}, ["FENCE_POWER_ON no"]),
            ({}, {"stonith-action": "poweroff"}, ["FENCE_POWER_ON no"]),
            ({"pcmk_off_action": "reboot"}, {"fencing-action": "off"}, []),
            ({}, {"stonith-timeout": "2min"}, ["FENCE_TIMEOUT 120s"]),
            ({"pcmk_reboot_timeout": "480"}, {"stonith-timeout": "600"}, ["FENCE_TIMEOUT 480s"]),
            ({"pcmk_off_timeout": "1h"}, {}, ["FENCE_TIMEOUT 900s"])):
        got = imported(bmc(1, **given), properties=properties)
        assert got.code == 0 and settings(got) == wanted, (given, got.said)
        assert devices(got) == {"n1": [f"fence_ipmilan ip=10.0.9.1 password={PASSWORD}"]}
    assert not settings(imported("", properties={"stonith-action": "off", "stonith-timeout": "9"}))


def own_devices():
    """cmimport keeps the fence devices of the file that -C names"""
    with scratch() as top:
        lines = ["FENCE_TIMEOUT 10s"]
        for line in CLUSTER.read_text().splitlines():
            lines += [line] + ["FENCE_AGENT fence_own"] * (line.split()[:2] == ["NODE_NAME", "n1"])
        (top / "nodes").write_text("\n".join(lines))
        got = imported(bmc(1) + bmc(2, pcmk_reboot_timeout="50"), cluster=top / "nodes")
    assert devices(got)["n1"] == ["fence_own"] and len(devices(got)["n2"]) == 1
    assert settings(got) == ["FENCE_TIMEOUT 50s"]
    got.says("resource bmc1", NOT_NEEDED, "-C")


def refused():
    """cmimport leaves out agents and parameters that Tocsin refuses, and says what replaces them"""
    for one, verdict, words in (
            (device("bmc1", "fence_scsi"), NOT_NEEDED, "remove its keys"),
            (device("bmc1", "fence_sbd", devices="/dev/sdb,/dev/sdc"), NOT_NEEDED, "-L /dev/sdb;"),
            (device("bmc1", "external/sbd"), NOT_NEEDED, "-L DEVICE"),
            (device("bmc1", "external/libvirt", hostlist="n1"), LEFT_OUT, "fence_virsh"),
            (device("bmc1", "external/mine"), LEFT_OUT, "cluster-glue"),
            (device("bmc1", "rcd_serial"), LEFT_OUT, "add an agent of the package fence-agents"),
            (device("bmc1", "fence_a b", pcmk_host_list="n1"), LEFT_OUT, "FENCE_AGENT"),
            (bmc(1, network_fencing="on"), LEFT_OUT, "keeps its power"),
            (bmc(1, pcmk_reboot_action="diag"), LEFT_OUT, "neither reboot nor off"),
            (bmc(1, meta(provides="unfencing")), LEFT_OUT, "unfencing"),
            (bmc(1, password="lrm://"), LEFT_OUT, "cibsecret"),
            (bmc(1, password=PASSWORD + "\naction=on"), LEFT_OUT, "line break"),
            (bmc(1, password=PASSWORD * 200), LEFT_OUT, "1023 bytes"),
            (bmc(1, **{f"p{i}": PASSWORD for i in range(15)}), LEFT_OUT, "16")):
        got = imported(one)
        got.says("resource bmc1", verdict, words)
        assert not devices(got)
    got = imported(bmc(1, missing_as_off="true", password=f'{PASSWORD} # "x" y=z'))
    got.says("resource bmc1, parameter missing_as_off", LEFT_OUT, "misspelt")
    assert devices(got) == {
        "n1": [f'fence_ipmilan ip=10.0.9.1 "password={PASSWORD} # \\"x\\" y=z"']}
    got = imported(device("sbd", "external/sbd", sbd_device="/dev/disk/by-id/a-1"), cluster=None)
    got.says("quorum of two nodes", LEFT_OUT, "cmquerycl -L /dev/disk/by-id/a-1 ")
    got.says("the nodes' networks", NOT_POSSIBLE, "-L /dev/disk/by-id/a-1 -C")


def ipmi_plugin():
    """cmimport turns external/ipmi into fence_ipmilan, where that does the same"""
    def plugin(**more):
        return imported(device("d", "external/ipmi", hostname="n2", ipaddr="a", userid="u",
                               passwd=PASSWORD, **more))
    plain = f"fence_ipmilan ip=a username=u password={PASSWORD}"
    assert devices(plugin(interface="lan", passwd_method="env")) == {"n2": [plain]}
    assert devices(plugin(interface="lanplus", priv="OPERATOR")) == {
        "n2": [plain + " privlvl=OPERATOR lanplus=1"]}
    for more in ({"passwd_method": "file"}, {"interface": "open"}):
        got = plugin(**more)
        got.says("resource d", LEFT_OUT, "fence_ipmilan")
        assert not devices(got)


def random_levels():
    """whatever the levels are, a node with levels gets its first two, each with all outlets"""
    names = ("a", "b", "c", "d")
    for seed in range(15):
        rng = random.Random(seed)
        table = {(node, index): rng.sample(names, rng.randint(1, 2))
                 for node in ("n1", "n2") for index in rng.sample(range(1, 10), rng.randint(1, 4))}
        got = imported("".join(map(strip, names)), levels="".join(
            level(number, index, ",".join(members), f'target="{node}"')
            for number, ((node, index), members) in enumerate(table.items())))
        for node in ("n1", "n2"):
            whole = dict.fromkeys(
                f"fence_apc ip={members[0]} plug={node[1]}" if len(members) == 1 else
                f"fence_apc plug={node[1]} ip={members[0]} ip={members[1]}"
                for (target, _), members in sorted(table.items()) if target == node)
            assert devices(got)[node] == list(whole)[:2], (seed, got.said)


TESTS = [two_nodes, plugs, one_machine, levels, two_strips, actions_and_timeouts, own_devices,
         refused, ipmi_plugin, random_levels]
