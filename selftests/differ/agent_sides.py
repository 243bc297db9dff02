# SPDX-License-Identifier: GPL-2.0-or-later
"""The same cluster for Pacemaker's tools, as a file, and for Tocsin's, behind a mock of cmcld.

The caller is the resource db on n1.  n2 is a member, and n3 is lost.  A state is a dictionary of
attributes by (section, node, name).  Each side returns the exit code, the output and the state."""
import json
import shutil
import subprocess
from xml.etree import ElementTree
from xml.etree.ElementTree import SubElement

from lab.fake_cmcld import Server

NODES = {"n1": 1, "n2": 2, "n3": 3}
MEMBERS = ("n1", "n2")
CALLER = {"OCF_RESOURCE_INSTANCE": "db", "OCF_RESOURCE_PROVIDER": "heartbeat",
          "OCF_RESOURCE_TYPE": "Stateful", "OCF_RESKEY_CRM_meta_on_node": "n1",
          "OCF_RESKEY_CRM_meta_notify": "true"}
AGENT = 'id="db" class="ocf" provider="heartbeat" type="Stateful"'
PRIMITIVE = f"""<primitive {AGENT}><meta_attributes id="m">
    <nvpair id="notify" name="notify" value="true"/></meta_attributes></primitive>"""
CLONE = f"""<clone id="clone"><meta_attributes id="c">
    <nvpair id="p" name="promotable" value="true"/>
    <nvpair id="n" name="clone-max" value="2"/></meta_attributes>{PRIMITIVE}</clone>"""
CIB = """<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0"
    admin_epoch="0" have-quorum="1" dc-uuid="1"><configuration><crm_config/><nodes/>
    <resources>{}</resources><constraints/></configuration><status/></cib>"""
HISTORY = f"""<lrm><lrm_resources><lrm_resource {AGENT}><lrm_rsc_op id="db_last_0" operation="{{}}"
    call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:{'x' * 36}"/>
    </lrm_resource></lrm_resources></lrm>"""
# The parent of a section's sets, and their tag.
PLACES = {"crm_config": (".//crm_config", "cluster_property_set"),
          "nodes": (".//node[@uname='{}']", "instance_attributes"),
          "status": (".//node_state[@uname='{}']/transient_attributes", "instance_attributes"),
          "utilization": (".//primitive", "utilization")}


def execute(tools, call, **variables):
    done = subprocess.run([tools / call[0], *call[1:]], text=True, capture_output=True, timeout=120,
                          env={"PATH": f"{tools}:/usr/bin:/bin", **CALLER, **variables},
                          check=False)
    return done.returncode, done.stdout


def cib_make(state, replica, set_name):
    cib = ElementTree.fromstring(CIB.format(CLONE if replica else PRIMITIVE))
    actions = {"n1": "promote", "n2": "start"} if replica else {"n1": "start"}
    for node, number in NODES.items():
        SubElement(cib.find(".//nodes"), "node", id=str(number), uname=node)
        if node in MEMBERS:
            status = SubElement(cib.find("status"), "node_state", id=str(number), uname=node,
                                in_ccm="true", crmd="online", join="member", expected="member")
            SubElement(status, "transient_attributes", id=str(number))
            if node in actions:
                status.append(ElementTree.fromstring(HISTORY.format(actions[node])))
    for (section, node, name), value in state.items():
        path, tag = PLACES[section]
        parent = cib.find(path.format(node))
        if parent.find(tag) is None:
            SubElement(parent, tag, id=set_name if section == "crm_config" else
                       f"{section}-{NODES.get(node)}")
        SubElement(parent.find(tag), "nvpair", id=f"{section}-{node}-{name}",
                   name=name, value=value)
    return cib


def pacemaker(tools, file, call, state, replica):
    set_name = call[call.index("-s") + 1] if "-s" in call else "cib-bootstrap-options"
    file.write_bytes(ElementTree.tostring(cib_make(state, replica, set_name)))
    code, output = execute(tools, call, CIB_file=file)
    cib = ElementTree.parse(file)
    after = {(section, node, pair.get("name")): pair.get("value")
             for section, (path, tag) in PLACES.items()
             for node in (NODES if "{}" in path else [None])
             for pair in cib.findall(f"{path.format(node)}/{tag}/nvpair")}
    for ban in cib.findall(".//rsc_location[@score='-INFINITY']"):
        after["status", ban.get("node"), "tocsin-banned"] = "yes"
    return code, output, after


class Tocsin:
    def __init__(self, tools, top):
        self.tools, self.top, self.table = tools, top, {}
        Server(str(top / "cmcld.sock"), self.answer)

    def answer(self, op, args, _):
        if op == "setattribute":
            node = args.get("node")
            section = "status" if args["transient"] else "nodes" if node else "crm_config"
            self.table[section, node, args["name"]] = args.get("value")
            return {"written": True}
        if op == "status":
            return {"self": "n1", "packages": [{"name": "p", "node": "n1", "status": "up"}],
                    "nodes": [{"name": node, "id": number,
                               "status": "up" if node in MEMBERS else "down"}
                              for node, number in NODES.items()]}
        roles = {("status", "n1", "tocsin-role"): "primary 1",
                 ("status", "n2", "tocsin-role"): "replica 1"}
        return {"open": True, "self": "n1",
                "instances": [{"node": node, "id": number, "member": node in MEMBERS, "run": 1,
                               "state": "running"} for node, number in NODES.items()],
                "attributes": [{"node": node, "name": name, "value": value,
                                "transient": section == "status"}
                               for (section, node, name), value in (self.table | roles).items()]}

    def run(self, call, state, replica):
        local = {"utilization:db:key": ("utilization", None, "key")}
        if not replica:
            local |= {name: ("status", "n1", name) for name in ("key", "master-db")}
        file = self.top / "agents/attributes"
        shutil.rmtree(file.parent, ignore_errors=True)
        file.parent.mkdir()
        self.table = dict(state)
        file.write_text(json.dumps({name: self.table.pop(key) for name, key in local.items()
                                    if key in state}))
        code, output = execute(self.tools, call, SG_NODE="n1", SG_PACKAGE="p", SG_SERVICE_NAME="db",
                               TOCSIN_SOCKET=self.top / "cmcld.sock",
                               OCF_RESKEY_CRM_meta_promotable=str(replica).lower())
        self.table |= {local[name]: value for name, value in json.loads(file.read_text()).items()}
        return code, output, {key: value for key, value in self.table.items() if value}

    def has_listed(self):
        return any(self.top.glob("agents/unsupported/*"))
