# SPDX-License-Identifier: GPL-2.0-or-later
"""The rule of purges.py on made-up pasts."""
import book
import ledger
import past
import purges

PLAIN = ("ip_address 192.168.10.80\nservice_name p1-a\nservice_cmd /usr/bin/app service p1-a\n"
         "service_name u1\nservice_unit u1.service\n")
SCRIPT = "external_script /opt/s2\n"
NODES = ["node1", "node2", "node3"]


def _objects(*deeds, p1=(PLAIN,), p2=("running", "node2"), cluster="", nodes=3, rest=99,
             cut="cut all node1 node2 node3", processes=("p1-a", "u1")):
    """node1 has p1, is cut off from 100 s to 105 s, and is reset at 106 s.  p2 has a script.
    deeds: (text, begin), and the end if it differs.  p1: its versions."""
    status = {"nodes": [{"name": name, "status": "up"} for name in NODES[:nodes]], "packages": [
        {"name": "p1", "state": "running", "node": "node1",
         "services": [{"name": "p1-a"}, {"name": "u1"}]},
        {"name": "p2", "state": p2[0], "node": p2[1]}]}
    deeds += (f"fault {cut}", 100, 105), ("fault cut qs", 100, 105), ("down node1", 106)
    known = past.Past(
        NODES, [ledger.Run("node1", "service", name, "", "", 0, first=10, last=102)
                for name in processes],
        [past.Deed(text, times[0], times[-1]) for text, *times in deeds],
        {rest: status} if rest else {},
        {"p1": list(map(book.content, p1)), "p2": [book.content(SCRIPT)]}, 0, 110)
    return bool(purges.objection(known, [book.content(cluster)], "node1", 106))


def test_needless_reset():
    """a node with only commands, units and addresses is not reset for a cut"""
    assert _objects() and _objects(p2=("halted", None)) and _objects(nodes=2)
    assert _objects(cluster="ISOLATION_TIMEOUT 60s") and _objects(("fault none qs", 0, 999))
    assert _objects(("node2# cmviewcl -v", 101), ("node1# cmmovepkg p2", 95))
    assert _objects(("node2# cmvgchange -a e vg_a", 50), ("fault node node2 hold", 50, 999))
    assert _objects(("node1# cmvgchange -a e vg_a", 50), ("down node1", 60))


def test_other_work():
    """a node that may have other work is reset for a cut"""
    for more in (SCRIPT, "vg vg_a", "fs_directory /srv/f1", "unconfined yes", "lab/work/VERSION 1",
                 "service_name a1\nocf_agent ocf:lab:work",
                 "service_name b1\nservice_unit b1.service",
                 "service_name l1\nservice_cmd /bin/su - root -c work"):
        assert not _objects(p1=[PLAIN + more]) and not _objects(p1=[PLAIN + more, PLAIN]), more
    assert not _objects(p2=("running", "node1")) and not _objects(p2=("maintenance", "node2"))
    assert not _objects(processes=("p1-a", "u1", "u2"))
    for text in ("node1# cmvgchange -a r vg_a", "node1# cmmodnet -a -i 192.168.10.70",
                 "node1# systemctl mask u1", "node2# cmhaltpkg --abandon p2", "fault root node1"):
        assert not _objects((text, 50)), text


def test_other_causes():
    """a reset is allowed after more than a plain cut, and where nodes cannot wait"""
    for deed in (("node2# cmmovepkg p2", 97), ("node1# systemctl reboot", 103), ("down node2", 103),
                 ("fault node node1 stop cmcld node1", 101, 999), ("fault cut qs", 50, 999)):
        assert not _objects(deed), deed
    assert not _objects(rest=None) and not _objects(("node2# cmhaltpkg p2", 90), rest=80)
    assert not _objects(cut="cut all node1 node2") and not _objects(cut="cut node1 node2 node3")
    assert not _objects(("fault none qs", 0, 999), nodes=2)
    for cluster in "ISOLATION_TIMEOUT 0", "ISOLATION_TIMEOUT 5s", "FENCE_AGENT fence_rig":
        assert not _objects(cluster=cluster), cluster


TESTS = (test_needless_reset, test_other_work, test_other_causes)
