# SPDX-License-Identifier: GPL-2.0-or-later
"""cmimport.  pacemaker/make-inputs has written the CIBs there with pcs and crmsh."""
import contextlib
import os
import pathlib
import re
import subprocess
import tempfile
from xml.etree import ElementTree
from xml.sax.saxutils import quoteattr

from mock import HERE, PROGRAM, TOP

INPUTS = pathlib.Path(HERE, "pacemaker")
CLUSTER = pathlib.Path(TOP, "Documentation/examples/cluster.ascii")
CARRIED, NOT_NEEDED, NOT_POSSIBLE = "carried over", "not needed", "not possible"
LEFT_OUT = "left out"
RESOURCES = ("primitive", "group", "clone", "master", "bundle")


@contextlib.contextmanager
def scratch():
    with tempfile.TemporaryDirectory() as name:
        yield pathlib.Path(name)


def run(top, *words, given=None):
    return subprocess.run([PROGRAM, *map(str, words)], cwd=top, input=given, capture_output=True,
                          timeout=120, env=dict(os.environ, TOCSIN_ETC=str(top)), check=False)


class Import:
    """Has cmcheckconf check the files, and finds each part of the CIB in the report.

    files: for each, its lines without comments.  report: subject -> (verdict, reason)."""

    def __init__(self, xml, *more, cluster=CLUSTER):
        xml = xml.read_bytes() if isinstance(xml, pathlib.Path) else xml
        with scratch() as top:
            done = run(top, "cmimport", *(("-C", cluster) if cluster else ()), "-", *more,
                       given=xml.encode() if isinstance(xml, str) else xml)
            assert done.returncode in (0, 3) and not done.stderr, done
            self.code, self.said = done.returncode, done.stdout.decode()
            checked = run(top / "imported", "cmcheckconf", "--files-only", "-C", "cluster.ascii",
                          "-p", "packages.list")
            assert not checked.returncode, checked.stderr
            assert os.listdir(top) == ["imported"]
            self.files = {}
            for path in (top / "imported").iterdir():
                assert path.stat().st_mode & 0o777 == 0o600, path
                self.files[path.name] = [re.sub(" +", " ", line.strip(), 1)
                                         for line in path.read_text().split("\n")
                                         if line and line[0] != "#"]
        self.report = {subject: (verdict, reason) for verdict, subject, reason in re.findall(
            r"^(carried over|not needed|left out|not possible) +(.*?): (.*)$", self.said, re.M)}
        assert (self.code == 3) == (NOT_POSSIBLE in (row[0] for row in self.report.values()))
        self._all_listed(ElementTree.fromstring(xml).find("configuration"))

    def _all_listed(self, configuration):
        wanted = [f"resource {at.get('id')}" for at in configuration.iterfind("resources//*")
                  if at.tag in RESOURCES]
        wanted += [f"constraint {at.get('id')}" for at in configuration.iterfind("constraints/*")]
        wanted += [f"property {at.get('name')}"
                   for at in configuration.iterfind("crm_config//nvpair")]
        missing = [name for name in wanted if name.isprintable() and name not in self.report]
        assert not missing, (missing, self.said)

    def __getitem__(self, package):
        return self.files[f"{package}.pkg"]

    def packages(self):
        return sorted(name[:-4] for name in self.files["packages.list"])

    def values(self, package, keyword):
        return [line.split(" ", 1)[1] for line in self[package] if line.startswith(keyword + " ")]

    def has(self, package, lines):
        """These lines, with ; between them, follow each other."""
        assert f"; {lines}; " in f"; {'; '.join(self[package])}; ", (lines, self[package])

    def says(self, subject, verdict, words=""):
        found = self.report.get(subject, ("", ""))
        assert found[0] == verdict and words in found[1], (subject, found, self.said)

    def held(self):
        return [name for name in self.packages() if "auto_run no" in self[name]]


def pairs(kind, values):
    rows = "".join(f"<nvpair name={quoteattr(name)} value={quoteattr(value)}/>"
                   for name, value in values.items())
    return f"<{kind}>{rows}</{kind}>"


def meta(**values):
    return pairs("meta_attributes", {name.replace("_", "-"): at for name, at in values.items()})


def primitive(name, agent="Dummy", inside="", **parameters):
    return (f'<primitive id={quoteattr(name)} class="ocf" provider="heartbeat" type="{agent}">'
            f'{pairs("instance_attributes", parameters)}{inside}</primitive>')


def cib(resources, constraints="", properties=None, node=""):
    return (f'<cib><configuration><crm_config>{pairs("cluster_property_set", properties or {})}'
            f'</crm_config><nodes><node id="1" uname="n1">{node}</node><node id="2" uname="n2"/>'
            f'<node id="3" uname="n3"/></nodes><resources>{resources}</resources>'
            f"<constraints>{constraints}</constraints></configuration><status/></cib>")


def routed_draft():
    """cmimport's draft widens a subnet only as far as is likely, and else takes it to be routed"""
    for rings, length in ((["10.0.{}.1"], 22), (["10.{}.0.1"], 24),
                          (["10.0.{}0.1", "10.0.{}1.1"], 24), (["fd00:{}::1"], 64)):
        nodes = "".join(f"node {{\nname: n{n}\n" + "".join(
            f"ring{i}_addr: {ring.format(n)}\n" for i, ring in enumerate(rings)) + "}\n"
            for n in (1, 2, 3))
        with scratch() as top:
            (top / "corosync.conf").write_text(f"totem {{\n}}\nnodelist {{\n{nodes}}}\n")
            got = Import(cib(primitive("a")), top / "corosync.conf", cluster=None)
        assert [line for line in got.files["cluster.ascii"] if "HEARTBEAT_IP" in line] == [
            f"HEARTBEAT_IP {ring.format(n)}/{length}" for n in (1, 2, 3) for ring in rings]


def shop():
    """cmimport carries over groups, clones, constraints, defaults and capacities from pcs"""
    given = (INPUTS / "shop.xml", INPUTS / "corosync.conf")
    Import(*given).says("corosync.conf line 13, nodelist.node.ring0_addr", NOT_POSSIBLE)
    with scratch() as top:
        (top / "nodes").write_text(CLUSTER.read_text().replace("STATIONARY_IP", "HEARTBEAT_IP"))
        got = Import(*given, cluster=top / "nodes")
    assert got.code == 0, got.said
    assert got.packages() == ["batch", "cache-clone", "db", "nginx", "report"]
    assert got.held() == ["report"] and "secret" not in got.said
    got.has("db", "package_name db; node_name n2; node_name n1; priority 1; failure_timeout 10min")
    got.has("db", "weight_name memory; weight_value 48")
    got.has("db", "vg vg_db; fs_name /dev/vg_db/data; fs_directory /srv/db; fs_type xfs; "
            'fs_mount_opt -o noatime; ip_subnet 192.168.10.0; ip_address 192.168.10.81; '
            "service_name mysql; ocf_agent ocf:heartbeat:mysql; ocf_param datadir=/srv/db; "
            "ocf_param test_passwd=db-secret; ocf_monitor_interval 20s; ocf_monitor_timeout 1min; "
            "ocf_check_level 10; service_start_timeout 2min; service_halt_timeout 2min; "
            "service_restart 2")
    got.has("db", "dependency_condition batch = DOWN; dependency_location same_node")
    got.has("nginx", "node_name n3; node_name n1; node_name n2; failback_policy automatic")
    got.has("nginx", "dependency_condition cache-clone = UP; dependency_location same_node")
    got.has("nginx", "dependency_condition db = UP; dependency_location any_node")
    got.has("nginx", "ip_address 192.168.10.80; service_name nginx; service_unit nginx.service; "
            "service_start_timeout 45s")
    got.has("cache-clone", "package_type multi_node")
    got.has("report", "dependency_condition db = UP; dependency_location same_node")
    cluster = got.files["cluster.ascii"]
    assert [line for line in cluster if line.startswith(("MEMBER", "CAPACITY_VALUE"))] == [
        "MEMBER_TIMEOUT 6000ms", "CAPACITY_VALUE 64", "CAPACITY_VALUE 128", "CAPACITY_VALUE 0"]
    got.says("resource fence", CARRIED, "FENCE_AGENT fence_ipmilan of n1")
    assert "FENCE_PARAM password=fence-secret" in cluster


def drafts():
    """cmimport without -C writes a draft that passes, and says how to get the real networks"""
    got = Import(INPUTS / "shop.xml", INPUTS / "corosync.conf", cluster=None)
    assert [name for name, row in got.report.items() if row[0] == NOT_POSSIBLE] == [
        "the nodes' networks"]
    got.says("the nodes' networks", NOT_POSSIBLE, "cmquerycl -c shop -n n1 -n n2 -n n3 -C")
    assert "HEARTBEAT_IP 192.168.11.3/24" in got.files["cluster.ascii"]
    Import(INPUTS / "lab.xml", cluster=None).says("quorum of two nodes", CARRIED, "a person")
    assert "QS_HOST qs" in Import(INPUTS / "lab.xml", "-q", "qs", cluster=None).files[
        "cluster.ascii"]
    with scratch() as top:
        (top / "c").write_bytes(b"\xef\xbb\xbftotem {\r\n token: 999999\r\n}\r\nquorum {\r\n"
                                b"device {\r\nnet {\r\nhost: third\r\n}\r\n}\r\n}\r\n")
        got = Import(INPUTS / "lab.xml", top / "c", cluster=None)
    assert "QS_HOST third" in got.files["cluster.ascii"]
    got.says("corosync.conf, totem.token", NOT_POSSIBLE, "MEMBER_TIMEOUT")


def beyond():
    """cmimport leaves out what Tocsin cannot do and all that needs it, and says why"""
    got = Import(INPUTS / "beyond.xml")
    assert got.packages() == ["gateway", "geo", "vm"]
    assert got.held() == ["geo"]
    for subject, words in (("resource pg-clone", "one primary"), ("resource pg", ""),
                           ("resource pg_ip", "needs pg-primary"), ("resource app", "needs pg_ip"),
                           ("resource dlm", "corosync"), ("resource shared", "corosync"),
                           ("resource box", "bundle"),
                           ("resource vm, option allow-migrate", "live migration"),
                           ("constraint ticket-site-geo", "two sites"),
                           ("alert mail", "ALERT_COMMAND"), ("acl_role readers", "USER_NAME")):
        got.says(subject, NOT_POSSIBLE, words)


def old():
    """cmimport reads the spelling of Pacemaker 1.1 from crmsh: ms, templates, sets, opt-in"""
    got = Import(INPUTS / "old.xml")
    assert got.packages() == ["disk-primary", "ms_disk", "nfs"] and not got.held()
    got.has("ms_disk", "ocf_agent ocf:linbit:drbd; ocf_promotable yes; "
            "ocf_param drbd_resource=r0; ocf_monitor_interval 29s")
    got.has("disk-primary", "primary_of ms_disk; node_name n2; recovery_policy manual; "
            "fs_name /dev/drbd0")
    got.says("resource disk", CARRIED, "crm-fence-peer.sh")
    got.says("constraint drbd-fence-by-handler-r0-ms_disk", CARRIED, "a disk is stale")
    got.says("resource nfs_ip", CARRIED, "it starts after nfsd")
    got.has("nfs", "package_name nfs; node_name n1; node_name n2; failback_policy automatic; "
            "recovery_policy manual; vg vg_nfs; fs_name /dev/vg_nfs/a")
    assert got.values("nfs", "service_name") == ["nfsd", "nfs_ip", "w2", "w1"]
    got.has("nfs", "ocf_param binfile=/opt/w1; ocf_param user=nobody; ocf_monitor_interval 30s; "
            "ocf_monitor_timeout 90s")


def on_fail(action):
    return f'<operations><op name="monitor" interval="PT1M" on-fail="{action}"/></operations>'


def restrictions():
    """cmimport gives auto_run no to a package that has lost a restriction"""
    two = primitive("a") + primitive("b")
    clone = f'<clone id="c">{primitive("a")}%s</clone>{primitive("b")}'
    order = '<rsc_order id="{}" first="{}" then="{}"/>'.format
    for text, held in (
            (cib(primitive("a", inside=on_fail("block")) + primitive("b")), "a"),
            (cib(primitive("a", passwd="lrm://") + primitive("b")), "a"),
            (cib(two, node=pairs("instance_attributes", {"maintenance": "on"})), "a b"),
            (cib(clone % meta(clone_max="2")), "c"),
            (cib(clone % meta(clone_max="3")), ""),
            (cib(clone % "", order("o", "b", "c")), ""),
            (cib(clone % "", '<rsc_colocation id="x" rsc="b" with-rsc="c" score="-INFINITY"/>'),
             "b"),
            (cib(two, '<rsc_colocation id="x" rsc="a" with-rsc="b" score="INFINITY" '
                      'node-attribute="site"/>'), "a"),
            (cib(two, '<rsc_order id="o" first="a" first-action="stop" then="b" '
                      'then-action="start"/>'), "b"),
            (cib(two, order("o", "a", "b") + order("p", "b", "a")), "b"),
            (cib(two, '<rsc_location id="l" rsc-pattern="(a{99}){99}" node="n1" score="-1"/>'),
             "a b"),
            (cib(two, '<rsc_new id="n" rsc="a"/>'), "a b"),
            (cib(f'<group id="g">{primitive("a")}{primitive("b", "galera")}</group>'), "g")):
        got = Import(text)
        assert got.held() == held.split() and got.code == (3 if held else 0), (text, got.said)
        assert all(f"Package {name} has auto_run no" in got.said for name in held.split())


def storage():
    """cmimport keeps the order that storage needs, and never clones or shares a local disk"""
    def disk(name, device="/dev/sdb", fstype="ext4"):
        return primitive(name, "Filesystem", device=device, directory=f"/{name}", fstype=fstype)
    address = primitive("ip", "IPaddr2", ip="192.168.10.80", nic="eth0")
    got = Import(cib(f'<group id="g">{address}{disk("f", "UUID=1-2")}{disk("n", "s:/x", "nfs")}'
                     f'{primitive("a")}</group><clone id="c">{disk("shared")}</clone>'
                     + disk("one", "/dev/sdc") + disk("two", "/dev/sdd").replace("/two", "/one")
                     + primitive("far", "IPaddr2", ip="192.168.10.81", nic="eth2")))
    got.has("g", "fs_name /dev/disk/by-uuid/1-2")
    got.says("resource f", CARRIED, "before the addresses")
    got.says("resource n", CARRIED, "it starts after ip")
    assert got.values("g", "service_restart") == ["none", "unlimited"]
    got.says("resource shared", NOT_POSSIBLE, "only one node")
    got.says("resource two", NOT_POSSIBLE, "package one has it already")
    assert got.values("g", "service_restart_timeout") == ["40s"]
    got.has("far", "ocf_param nic=eth2")
    deep = ('<operations><op id="o" name="monitor" interval="20"><instance_attributes id="s">'
            '<nvpair id="v" name="OCF_CHECK_LEVEL" value="20"/></instance_attributes></op>'
            "</operations></primitive>")
    Import(cib(disk("f").replace("</primitive>", deep))).says(
        "resource f, operation monitor, OCF_CHECK_LEVEL", NOT_POSSIBLE, "own checks")
    Import(cib(primitive("a", inside=on_fail("fence")))).has(
        "a", "ocf_monitor_interval 1min; service_restart none; service_fail_fast_enabled yes")


def only_once():
    """cmimport neither clones what can exist only once, nor puts it into two packages"""
    for agent, given in (("IPaddr2", {"ip": "192.168.10.83"}), ("IPaddr", {"ip": "192.168.10.83"}),
                         ("IPv6addr", {"ipv6addr": "fd00::83"}), ("ZFS", {"pool": "p"}),
                         ("awsvip", {"secondary_private_ip": "192.168.10.83"}),
                         ("VirtualDomain", {"config": "/vm.xml"})):
        one = primitive("a", agent, **given)
        for inside in (one, f'<group id="g">{one}{primitive("b")}</group>'):
            got = Import(cib(f'<clone id="c">{inside}</clone>'))
            got.says("resource a", NOT_POSSIBLE, "only one node")
            assert not got.packages()
        got = Import(cib(one + primitive("b", agent, more="1", **given)))
        got.says("resource b", NOT_POSSIBLE, "package a has it already")


def hostile_text():
    """text of the CIB stays text in cmimport's files and in its report"""
    value = "x\" # 'y' $(touch z) `id` \\ &#38; & <ü>\\"
    names = ("../../evil", "a/b", "A_B", "-rf", "l" * 60, "l" * 61, "x\nservice_cmd /bin/sh\x9b")
    got = Import(cib("".join(map(primitive, names)) + primitive("v", p=value, q="'quoted'", r="")
                     + primitive("broken", p="1\nservice_cmd /bin/sh")
                     + primitive("long", passwd="hunter2" * 100)
                     + primitive("odd", **{"a=b": "c"})))
    assert got.packages() == ["A_B-2", "a_b", "l" * 37 + "-2", "l" * 39, "r-rf", "r.._.._evil", "v",
                              "x_service_cmd__bin_sh"], got.packages()
    quoted = value.replace("\\", "\\\\").replace('"', '\\"')
    assert got.values("v", "ocf_param") == [f'"p={quoted}"', "\"q='quoted'\"", "r="], got["v"]
    got.says("resource broken", NOT_POSSIBLE, "line break")
    got.says("resource long", NOT_POSSIBLE, "511 bytes")
    got.says("resource odd", NOT_POSSIBLE)
    assert not any(got.values(name, "service_cmd") for name in got.packages())
    assert "hunter2" not in got.said and got.said.replace("\n", "").isprintable()


def saved_files():
    """cmimport reads a CIB in the ways that editors save it"""
    text = (INPUTS / "beyond.xml").read_text()
    plain = Import(text).files
    for saved in (text.replace("\n", "\r\n").encode("utf-8-sig"), text.encode("utf-16"),
                  f'<?xml version="1.0" encoding="ISO-8859-1"?><!--é-->{text}'.encode("latin-1")):
        assert Import(saved).files == plain


def refusals():
    """cmimport refuses entities, other files and input past its limits, and writes nothing"""
    many = "".join(f' a{number}=""' for number in range(100000))
    refs = "".join(f'<resource_ref id="r{number}"/>' for number in range(200))
    with scratch() as top:
        (top / "private").write_text("hunter2")
        for text, words in (
                (f'<!DOCTYPE cib [<!ENTITY e SYSTEM "{top}/private">]><cib>&e;</cib>', "DOCTYPE"),
                (f'<!DOCTYPE cib SYSTEM "{top}/private"><cib/>', "DOCTYPE"),
                ("<cib>&e;</cib>", "not the XML"), ("", "empty"), ("<html/>", "no <configuration>"),
                ("primitive a Dummy params passwd=hunter2\n", "run cibadmin -Q >cib.xml"),
                ("Cluster Name: shop\nCorosync Nodes:\n n1 n2\n", "not the text of pcs config"),
                (cib("")[:-30], "line 1"), ("<a>" * 33, "deeper than 32"),
                ("<cib><status>" + "<a>" * 40, "deeper than 32"),
                (f"<cib{many}/>", "longer than 128 KiB"), (" " * ((32 << 20) + 1), "32 MiB"),
                ("<cib>" + "<a/>" * 100000, "100000 elements"),
                (cib(primitive("a") * 2), "that of another"),
                (cib(primitive("a", inside='<meta_attributes id-ref="x"/>')), "with the id x"),
                (cib("").replace("n2", "n 2"), "host name"),
                (cib("".join(primitive(f"r{number}") for number in range(200)),
                     f'<rsc_colocation id="c" score="-1"><resource_set>{refs}</resource_set>'
                     "</rsc_colocation>"), "10000 pairs")):
            done = run(top, "cmimport", "-", given=text.encode())
            said = (done.stdout + done.stderr).decode()
            assert done.returncode == 1 and words in said, (text[:200], said)
            assert "hunter2" not in said and said.count("\n") == 1, said
        done = run(top, "cmimport", INPUTS / "lab.xml", INPUTS / "lab.xml")
        assert done.returncode == 1 and b"lab.xml: line 1: expected" in done.stderr, done
        assert run(top, "cmimport").returncode == 2
        assert os.listdir(top) == ["private"]


def existing_files():
    """cmimport replaces files only with -f, never through a link, and with -t writes none"""
    with scratch() as top:
        def code(*words):
            return run(top, "cmimport", *words, "-o", ".", INPUTS / "lab.xml").returncode
        assert code("-t") == 3 and not os.listdir(top)
        (top / "p1.pkg").write_text("mine")
        assert code() == 1 and os.listdir(top) == ["p1.pkg"]
        assert (top / "p1.pkg").read_text() == "mine"
        assert code("-f") == 3 and (top / "p1.pkg").stat().st_mode & 0o777 == 0o600
        assert sorted(os.listdir(top)) == ["cluster.ascii", "p1.pkg", "packages.list", "report.txt"]
        (top / "p1.pkg").unlink()
        (top / "p1.pkg").symlink_to("elsewhere")
        assert code("-f") == 1 and not (top / "elsewhere").exists()


def sources():
    """cmimport turns IPsrcaddr into ip_source, where that covers the package's services"""
    def imported(source, *more):
        members = (primitive("ip", "IPaddr2", ip="192.168.10.80") +
                   primitive("source", "IPsrcaddr", ipaddress=source, cidr_netmask="24"))
        result = Import(cib(f'<group id="g">{members}{"".join(more)}</group>'))
        return result.values("g", "ip_source"), result.values("g", "service_name")
    server = primitive("server", "Dummy")
    assert imported("192.168.10.80", server) == (["yes"], ["server"])
    assert imported("192.168.10.81", server) == (["no"], ["source", "server"])
    assert imported("192.168.10.80") == (["no"], ["source"])


def libraries():
    """no program but cmimport links libxml2"""
    assert [path.name for path in pathlib.Path(PROGRAM).parent.iterdir()
            if path.is_file() and b"libxml2" in
            subprocess.check_output(["readelf", "--dynamic", path])] == ["cmimport"]


TESTS = [shop, drafts, beyond, old, restrictions, storage, hostile_text, saved_files, refusals,
         only_once, existing_files, sources, libraries, routed_draft]
