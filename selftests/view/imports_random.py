# SPDX-License-Identifier: GPL-2.0-or-later
"""cmimport on random CIBs: what Pacemaker forbids, no package that starts by itself may do."""
import random
import re

from imports import Import, cib, meta, primitive

SEEDS = range(40)
ROLE = ":Promoted"
STARTS = ("promote", "start")
SCORES = {"with": "INFINITY", "apart": "-INFINITY", "near": "50", "far": "-50"}


def resources(rng):
    """Their text, and the primitives of each id."""
    text, members = "", {}
    for number in range(rng.randint(2, 7)):
        kind = rng.choice(["", "", "", "group", "group", "clone", "master"])
        names = [f"p{number}{part}" for part in "abc"[:rng.randint(1, 3) if kind == "group" else 1]]
        inside = "".join(primitive(name, rng.choice(["Dummy"] * 12 + ["galera"]), rng.choice(
            [""] * 6 + [meta(priority=str(rng.randint(-2, 2))), meta(critical="false"),
                        meta(target_role="Stopped")])) for name in names)
        members.update({name: [name] for name in names})
        if kind:
            members[f"o{number}"] = names
        if kind == "master":
            members[f"o{number}{ROLE}"] = [names[0] + ROLE]
        text += f'<{kind} id="o{number}">{inside}</{kind}>' if kind else inside
    return text, members


def constraint(number, kind, subject, other):
    def side(key, name, role_key, promoted="Promoted", plain="Started"):
        return (f'{key}="{name.removesuffix(ROLE)}" '
                f'{role_key}="{promoted if name.endswith(ROLE) else plain}"')
    if kind == "ban":
        return (f'<rsc_location id="c{number}" {side("rsc", subject, "role")} node="{other}" '
                'score="-INFINITY"/>')
    if kind == "after":
        return (f'<rsc_order id="c{number}" {side("first", other, "first-action", *STARTS)} '
                f'{side("then", subject, "then-action", *STARTS)}/>')
    return (f'<rsc_colocation id="c{number}" {side("rsc", subject, "rsc-role")} '
            f'{side("with-rsc", other, "with-rsc-role")} score="{SCORES[kind]}"/>')


def holds(got, home, kind, subject, other):
    """Of two primitives, or of a primitive and a node."""
    own = home.get(subject)
    if not own or own in got.held() or kind in ("near", "far"):
        return True
    if kind == "ban":
        return other not in got.values(own, "node_name")
    if other not in home:
        return kind == "apart"
    if home[other] == own:
        order = [name for name in home if home[name] == own and name.endswith(ROLE)]
        order += got.values(own, "service_name")
        return kind == "with" or kind == "after" and order.index(other) < order.index(subject)

    def ties(package, to):
        if to in got.values(package, "primary_of"):
            return [("UP", "same_node")]
        text = "; ".join(got[package])
        return re.findall(rf"condition \"?{to} = (\w+)\"?; dependency_location (\w+)", text)
    found = ties(own, home[other])
    if kind == "apart":
        return bool({("DOWN", "same_node"), ("UP", "different_node")} & set(found)) or \
            ("UP", "different_node") in ties(home[other], own)
    return ("UP", "same_node") in found or kind == "after" and "UP" in dict(found)


def constraints_hold():
    """cmimport keeps every mandatory constraint of random CIBs, or keeps the package down"""
    running = 0
    for seed in SEEDS:
        rng = random.Random(seed)
        text, members = resources(rng)
        rules = []
        for _ in range(rng.randint(1, 6)):
            kind = rng.choice(["ban", "with", "with", "after", "after", "apart", "near", "far"])
            subject, other = rng.sample(sorted(members), 2)
            if subject.removesuffix(ROLE) != other.removesuffix(ROLE):
                node = f"n{rng.randint(1, 3)}"
                rules.append((kind, subject, node if kind == "ban" else other))
        text = cib(text, "".join(constraint(number, *rule) for number, rule in enumerate(rules)))
        got = Import(text)
        home = {name: package for package in got.packages()
                for name in got.values(package, "service_name")}
        home |= {got.values(replicas, "service_name")[0] + ROLE: package
                 for package in got.packages() for replicas in got.values(package, "primary_of")}
        rules += [("after", later, first) for names in members.values()
                  for first, later in zip(names, names[1:])]
        for kind, subject, other in rules:
            for one in members[subject]:
                for two in members.get(other, [other]):
                    assert holds(got, home, kind, one, two), (seed, kind, one, two, text, got.said)
        running += len(got.packages()) - len(got.held())
    assert running > len(SEEDS), running


TESTS = [constraints_hold]
