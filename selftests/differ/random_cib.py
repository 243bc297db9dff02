# SPDX-License-Identifier: GPL-2.0-or-later
"""Seeded random configurations of Pacemaker. Nothing here knows what cmimport can carry."""
import random
from xml.etree.ElementTree import Element, SubElement

ALWAYS, NEVER = "INFINITY", "-INFINITY"


class RandomCib:
    """Finite scores are multiples of 50, so that a few points can break ties and nothing else."""

    def __init__(self, seed):
        self.rng = rng = random.Random(seed)
        self.ids = 0
        self.root = Element("cib", {"validate-with": "pacemaker-3.9", "epoch": "1",
                                    "num_updates": "0", "admin_epoch": "0"})
        top = SubElement(self.root, "configuration")
        properties, nodes, self.resources, self.constraints = (
            SubElement(top, tag) for tag in ("crm_config", "nodes", "resources", "constraints"))
        self.nodes = [f"n{at + 1}" for at in range(rng.choice([2, 2, 3, 3, 4]))]
        for name in self.nodes:
            self.add(nodes, "node", id=name[1:], uname=name)
        self.promotable = set()
        for number in range(rng.randint(2, 5)):
            self.resource(f"r{number}")
        if self.chance(15):
            self.pairs(properties, "cluster_property_set", symmetric_cluster="false")
            self.opt_in()
        if self.chance(50):
            self.pairs(SubElement(top, "rsc_defaults"), resource_stickiness=self.stickiness())
        for _ in range(rng.randint(0, 4)):
            self.location()
        for _ in range(rng.randint(1, len(self.resources))):
            rng.choice([self.colocation] * 3 + [self.order, self.stack] * 2 + [self.sets])()
        self.agent_score = rng.choice([10, 1000, 10000])
        if self.chance(15):
            self.attribute_rule(nodes)
        if self.chance(10):
            self.pairs(rng.choice(nodes), "instance_attributes", standby="on")
        if self.chance(5):
            self.pairs(rng.choice(self.resources),
                       **rng.choice([{"is_managed": "false"}, {"maintenance": "true"}]))
        for _ in range(rng.choice([0, 0, 1, 2])):
            self.order(kind="Optional")

    def chance(self, percent):
        return self.rng.randrange(100) < percent

    def stickiness(self):
        return self.rng.choice(["50", "100", "100", "1000", ALWAYS])

    def add(self, parent, tag, **given):
        self.ids += 1
        return SubElement(parent, tag, {"id": f"i{self.ids}"} | {
            key.replace("_", "-"): value for key, value in given.items() if value})

    def pairs(self, parent, tag="meta_attributes", **given):
        added = self.add(parent, tag)
        for name, value in given.items():
            self.add(added, "nvpair", name=name.replace("_", "-"), value=value)

    def primitive(self, parent, name, agent="Dummy"):
        return self.add(parent, "primitive", id=name, provider="pacemaker", type=agent,
                        **{"class": "ocf"})

    def resource(self, name):
        kind = self.rng.choice(["primitive"] * 5 + ["group"] * 2 + ["clone", "promotable"])
        if kind == "primitive":
            added = self.primitive(self.resources, name)
        elif kind == "group":
            added = self.add(self.resources, "group", id=name)
            for letter in "abc"[:self.rng.randint(1, 3)]:
                self.primitive(added, name + letter)
        else:
            added = self.add(self.resources, "clone", id=name)
            self.primitive(added, name + "a", "Dummy" if kind == "clone" else "Stateful")
            self.pairs(added, interleave=self.rng.choice(["true", "false"]))
        if kind == "promotable":
            self.pairs(added, promotable="true")
            self.promotable.add(name)
        if self.chance(20):
            self.pairs(added, resource_stickiness=self.stickiness())
        if self.chance(10):
            self.pairs(added, priority=str(self.rng.randint(1, 3)))
        if self.chance(8):
            for role in self.rng.sample(["Started", "Stopped"], self.rng.randint(1, 2)):
                self.pairs(added, target_role=role)

    def some(self, count):
        """Mostly a later resource follows an earlier one, but cycles occur."""
        names = [self.rng.choice(at.findall("primitive")).get("id")
                 if at.tag == "group" and self.chance(20) else at.get("id")
                 for at in self.rng.sample(list(self.resources), min(count, len(self.resources)))]
        return sorted(names) if self.chance(85) else names

    def role(self, name):
        return "Promoted" if name in self.promotable and self.chance(70) else None

    def opt_in(self):
        for resource in self.resources:
            for node in self.nodes:
                if self.chance(85):
                    self.add(self.constraints, "rsc_location", rsc=resource.get("id"), node=node,
                             score=self.rng.choice(["0", "0", "50", "200"]))

    def location(self):
        name, node = self.some(1)[0], self.rng.choice(self.nodes)
        score = self.rng.choice([NEVER, NEVER, NEVER, "-50", "50", "100", "150", "200", ALWAYS])
        if self.chance(75):
            self.add(self.constraints, "rsc_location", rsc=name, node=node, score=score,
                     role=self.role(name))
            return
        rule = self.add(self.add(self.constraints, "rsc_location", rsc=name), "rule", score=score,
                        role=self.role(name))
        self.add(rule, "expression", attribute="#uname", value=node,
                 operation=self.rng.choice(["eq", "ne"]))

    def attribute_rule(self, nodes):
        for node in nodes:
            if self.chance(85):
                self.pairs(node, "instance_attributes", room=self.rng.choice(["1", "2", "10"]))
        rule = self.add(self.add(self.constraints, "rsc_location", rsc=self.some(1)[0]), "rule",
                        score=self.rng.choice([NEVER, "100"]))
        operation = self.rng.choice(["eq", "ne", "lt", "gte", "not_defined"])
        self.add(rule, "expression", attribute="room", operation=operation,
                 value=operation != "not_defined" and "2")

    def pair(self):
        return [(name, self.role(name)) for name in self.some(2)]

    def colocation(self, pair=None):
        (other, other_role), (name, role) = pair or self.pair()
        score = ALWAYS if pair else self.rng.choice([ALWAYS] * 3 + [NEVER] * 2 + ["500", "-500"])
        self.add(self.constraints, "rsc_colocation", rsc=name, rsc_role=role, with_rsc=other,
                 with_rsc_role=other_role, score=score, influence=self.chance(5) and "false")

    def order(self, pair=None, kind=None):
        (first, first_role), (then, role) = pair or self.pair()
        self.add(self.constraints, "rsc_order", first=first, then=then,
                 first_action="promote" if first_role else "start",
                 then_action="promote" if role else "start",
                 kind=kind or self.chance(10) and "Optional",
                 symmetrical=self.chance(10) and "false")

    def stack(self):
        pair = self.pair()
        self.colocation(pair)
        self.order(pair)

    def sets(self):
        score = self.rng.choice([None, None, ALWAYS, ALWAYS, NEVER])
        added = self.add(self.constraints, "rsc_colocation" if score else "rsc_order", score=score)
        names = self.some(3)
        cut = self.rng.choice([0, 0, 1, 2])
        for part in filter(None, (names[:cut], names[cut:])):
            inner = self.add(added, "resource_set", sequential=self.chance(25) and "false")
            for name in part:
                self.add(inner, "resource_ref", id=name)
