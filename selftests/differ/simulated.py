# SPDX-License-Identifier: GPL-2.0-or-later
"""What crm_simulate makes of a configuration.

A placement is a frozenset of (primitive, node). A primary is there twice, once with PROMOTED."""
import copy
import subprocess
from xml.etree import ElementTree
from xml.etree.ElementTree import SubElement

PROMOTED = ":Promoted"
NO_PARAMETERS = "f2317cad3d54cec5d7d7aa7d0bf35cf8"
LOST = {"in_ccm": "false", "crmd": "offline", "join": "down"}
TRANSITIONS = 5


def pair_add(parent, tag, key, name, value):
    SubElement(SubElement(parent, tag, id=key), "nvpair", id=f"{key}-v", name=name, value=value)


class Pacemaker:
    def __init__(self, tools, top, root, agent_score):
        self.tools, self.file, self.agent_score = tools, top / "simulated.xml", agent_score
        self.root, self.known = copy.deepcopy(root), {}
        self.root.attrib |= {"have-quorum": "1", "crm_feature_set": "3.16.1"}
        SubElement(self.root.find(".//resources"), "primitive", {"class": "stonith"}, id="fence",
                   type="fence_dummy")

    def _node_add(self, status, node, placement, broken):
        uname = node.get("uname")
        state = SubElement(status, "node_state", node.attrib, in_ccm="true", crmd="online",
                           join="member", expected="member")
        attributes = SubElement(state, "transient_attributes", id=uname)
        history = SubElement(SubElement(state, "lrm", id=uname), "lrm_resources")
        for primitive in self.root.iter("primitive"):
            name = primitive.get("id")
            action, code, wanted = (
                ("start", 1, 0) if (name, uname) == broken else
                ("promote", 0, 0) if (name + PROMOTED, uname) in placement else
                ("start", 0, 0) if (name, uname) in placement else ("monitor", 7, 7))
            key = f"1:1:{wanted}:{'x' * 36}"
            SubElement(SubElement(history, "lrm_resource", primitive.attrib), "lrm_rsc_op", {
                "id": f"{name}_last_0", "operation_key": f"{name}_{action}_0", "operation": action,
                "call-id": "1", "rc-code": str(code), "op-status": "0", "interval": "0",
                "transition-key": key, "transition-magic": f"0:{code};{key}",
                "op-digest": NO_PARAMETERS, "crm_feature_set": "3.16.1"})
            if code != wanted:
                pair_add(attributes, "instance_attributes", "failed", f"fail-count-{name}#start_0",
                         "INFINITY")
            elif primitive.get("type") == "Stateful":
                pair_add(attributes, "instance_attributes", f"{name}-{uname}", f"master-{name}",
                         str(self.agent_score))

    def _transition(self, placement, up, broken, scores):
        root = copy.deepcopy(self.root)
        status = SubElement(root, "status")
        for node in root.find(".//nodes"):
            if node.get("uname") in up:
                self._node_add(status, node, placement, broken)
            elif any(at[1] == node.get("uname") for at in placement):
                self._node_add(status, node, placement, broken)
                status[-1].attrib |= LOST
            else:
                SubElement(status, "node_state", node.attrib | LOST, expected="down")
        for number, (name, node, score) in enumerate(scores):
            added = SubElement(root.find(".//constraints"), "rsc_location", id=f"more{number}",
                               rsc=name.removesuffix(PROMOTED), node=node, score=score)
            if name.endswith(PROMOTED):
                added.set("role", "Promoted")
        self.file.write_bytes(ElementTree.tostring(root))
        done = subprocess.run([f"{self.tools}/crm_simulate", "-S", "--output-as=xml", "-x",
                               self.file], capture_output=True, timeout=120, check=False,
                              env={"CIB_shadow_dir": str(self.file.parent)})
        result = ElementTree.fromstring(done.stdout).find("revised_cluster_status")
        assert result is not None, done
        # The schema has been checked once, which takes most of the time.
        self.root.set("validate-with", "none")
        return frozenset((at.get("id").split(":")[0] + role, node.get("name"))
                         for at in result.iter("resource") if at.get("id") != "fence"
                         for node in at.iter("node")
                         for role in ("", PROMOTED * (at.get("role") in ("Promoted", "Master"))))

    def settle(self, placement, up, broken=None, scores=()):
        """broken: an instance that cannot start. scores: more locations, (id, node, score)."""
        for _ in range(TRANSITIONS):
            key = (placement, tuple(up), broken, tuple(scores))
            if key not in self.known:
                self.known[key] = self._transition(*key)
            placement = self.known[key]
        return placement
