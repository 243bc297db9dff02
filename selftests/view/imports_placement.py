# SPDX-License-Identifier: GPL-2.0-or-later
"""cmimport on followers and scores. selftests/differ compares the results with Pacemaker."""
from imports import CARRIED, NOT_POSSIBLE, Import, cib, meta, pairs, primitive
from imports_roles import colocation, master, order, with_primary

THREE = primitive("a") + primitive("b") + primitive("c")


def location(name, node, score="-INFINITY", more=""):
    return f'<rsc_location id="{name}-{node}" rsc="{name}" node="{node}" score="{score}" {more}/>'


def followers():
    """cmimport keeps the bans and orders of a follower from what it follows"""
    for more in (location("b", "n2"), order("c", "start", "b", "start")):
        got = Import(cib(THREE, colocation("b", "a") + more))
        assert got.code == 0 and len(got.values("a", "node_name")) == 3, got.said
        assert not got.values("a", "dependency_name")
        got.says("constraint b-a", CARRIED, "take that one along")
    assert Import(cib(THREE, colocation("b", "a") + location("a", "n2"))).packages() == ["a", "c"]


def scores():
    """cmimport weighs stickiness against the second node, and keeps a primary's disliked node"""
    for second, wanted in (("150", []), ("50", ["automatic"])):
        got = Import(cib(primitive("a", inside=meta(resource_stickiness="100")),
                         location("a", "n1", "200") + location("a", "n2", second)))
        assert got.code == 0 and got.values("a", "failback_policy") == wanted, got.said
    got = Import(cib(master("m"), location("m", "n2", "-50", 'role="Promoted"')))
    assert got.values("m0-primary", "node_name") == ["n1", "n3", "n2"] and not got.held()
    got.says("constraint m-n2", NOT_POSSIBLE, "agent's score")


def other_outcomes():
    """cmimport says where other resources could run than under Pacemaker, and holds no package"""
    only_n1 = location("b", "n2") + location("b", "n3")
    for text, subject, words in (
            (cib(f'<group id="g">{THREE}</group>', only_n1), "resource a, nodes",
             "without node n1"),
            (cib(THREE, colocation("c", "a") + colocation("c", "b", "-INFINITY")),
             "constraint c-b", "also follows a"),
            (cib(THREE, colocation("b", "a") + colocation("c", "a") + only_n1
                 + location("c", "n1")), "constraint c-a", "different nodes"),
            (cib(THREE, colocation("b", "a", "-INFINITY") + only_n1), "constraint b-a",
             "none left for b")):
        got = Import(text)
        got.says(subject, NOT_POSSIBLE, words)
        assert not got.held()


def two_leaders():
    """cmimport ties the two resources of a follower together, unless its location does that"""
    ties = colocation("c", "a") + colocation("c", "b") + with_primary("b", "m")
    sticky = f'<rsc_defaults>{meta(resource_stickiness="100")}</rsc_defaults></configuration>'
    prefers = location("c", "n1", "50")
    for more, steered in ((prefers, True), ("", False), (location("c", "n1", "250"), False),
                          (prefers + location("c", "n2", "INFINITY"), True),
                          (prefers + location("a", "n2", "60"), False),
                          (prefers + colocation("d", "a"), False)):
        text = cib(THREE + primitive("d") + master("m"), ties + more)
        text = text.replace("</configuration>", sticky)
        Import(text).says("added colocation of a with b", CARRIED, "a runs only where b runs")
        pair = Import(text.replace('<node id="3" uname="n3"/>', ""))
        pair.says("constraint c-a", CARRIED)
        assert ("added colocation" not in pair.said) == steered, pair.said


def server_with_parts():
    """cmimport makes one package of a server that follows its address and its file system"""
    ties = colocation("c", "a") + colocation("c", "b") + order("a", "start", "c", "start")
    for more, count in (("", 2), (colocation("c", "d"), 1), (colocation("a", "d"), 1),
                        (location("a", "n2"), 3), (location("b", "n2"), 3),
                        (location("c", "n2"), 3)):
        got = Import(cib(THREE + primitive("d"), ties + more))
        assert (got.code, len(got.packages())) == (0, count), got.said
        assert "Pacemaker may place them apart" in got.said


def quorum_node():
    """cmimport leaves a node in standby out of a clone whose clone-max does not count it"""
    standby = pairs("instance_attributes", {"standby": "on"})
    for most, code, nodes in (("1", 3, 3), ("3", 0, 3), ("2", 0, 2)):
        got = Import(cib(master("m", meta(clone_max=most)), node=standby))
        assert (got.code, len(got.values("m", "node_name"))) == (code, nodes), got.said
    assert got.values("m0-primary", "node_name") == ["n2", "n3"]
    got.says("resource m, option clone-max", CARRIED, "lacks the nodes in standby")


def proxy():
    """cmimport keeps the colocation with a clone, and not an order that contradicts it"""
    got = Import(cib(f'<clone id="c">{primitive("b")}</clone>{primitive("a")}',
                     colocation("a", "c") + order("a", "start", "c", "start")))
    got.says("constraint o", NOT_POSSIBLE, "a clone starts before")
    assert got.values("a", "dependency_name") == got.held() == ["c"]
    assert not got.values("c", "dependency_name")


TESTS = [followers, scores, other_outcomes, two_leaders, server_with_parts, quorum_node, proxy]
