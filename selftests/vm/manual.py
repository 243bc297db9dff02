# SPDX-License-Identifier: GPL-2.0-or-later
"""What administrators do by hand with a package that has a volume group, on two nodes."""
from demo import demo as demos
from lab import cluster, storage, testbed
from pair import check

APP = "app"
PACKAGE = f"""package_name {APP}
vg vg_app
ip_subnet 192.168.10.0
ip_address {demos.ADDRESS}
service_name sleeper
  service_cmd "/bin/sleep 86400"
generic_resource_name san
  generic_resource_evaluation_type before_package_start
generic_resource_name free_gb
  generic_resource_up_criteria ">= 10"
"""
SERVICE = "-xf '/bin/sleep 86400'"
PATIENCE_S = 180


def says(node, command, *words, code=0):
    done = node.run(command, timeout=PATIENCE_S, check=False)
    said = " ".join((done.out + done.err).split())
    check(done.code == code and all(word in said for word in words),
          f"{node}: {command}: status {done.code}\n{done.out}{done.err}")


def service(node):
    return node.run(f"pgrep {SERVICE}", check=False).out


class Manual:
    def __init__(self, lab):
        self.lab = lab
        self.first, self.second = lab.nodes
        self.cluster = cluster.Cluster(lab, demos.cluster_file(lab), {})

    def _runs_on(self, node):
        self.lab.wait(f"{APP} on {node}", lambda: self.cluster.owner(APP, [node]) is node,
                      PATIENCE_S, every=1)

    def form(self):
        self.lab.start()
        store = storage.Storage(self.lab)
        store.disk(APP, 32)
        store.connect(self.lab.nodes)
        self.cluster.configure()
        self.cluster.start()
        self.first.put(PACKAGE.encode(), "/root/app.pkg")
        says(self.first, f"vgcreate -q vg_app {store.device(self.first, APP)} && lvcreate -qq -y "
             "-l 1 vg_app && cmvgchange -c y vg_app && cmapplyconf -f -P /root/app.pkg")

    def resources(self):
        says(self.first, "cmviewcl", "san is unknown on node1")
        check(not service(self.first), "it runs without its resource")
        says(self.first, "cmsetresource -r san -s up")
        self._runs_on(self.first)
        says(self.second, "cmsetresource -r san -s up; cmviewcl -v -f line >/tmp/state")
        says(self.first, "cmsetresource -r free_gb 9")
        self._runs_on(self.second)
        says(self.second, f"cmgetresource -r free_gb -n node1 -p {APP}", "down")
        says(self.first, "cmsetresource -r free_gb -s up", "takes a number", code=1)
        says(self.first, "cmsetresource -r free_gb 10; cmgetresource -r free_gb", "10")

    def what_if(self):
        says(self.second, "cmeval -n node1 /tmp/state", f"{APP} move node1 node2")

    def examine(self):
        self.second.run("sysctl kernel.panic_on_oops=0; ip link set eth0 mtu 1400; echo 'local { "
                        "extra_system_ids = [\"x\"] }' >>/etc/lvm/lvm.conf")
        says(self.first, "cmcheckconf -v", "node2: warning: kernel.panic_on_oops is 0",
             "MTU 1400", "node2: warning: LVM's local/extra_system_ids", "allows: MEMBER_TIMEOUT")

    def detach_node(self):
        pid = service(self.second)
        says(self.first, "cmhaltnode -d node2")
        says(self.first, f"cmrunpkg {APP}", "detached", code=1)
        says(self.first, "cmvgchange -a e vg_app", "node2", code=1)
        says(self.second, "systemctl stop tocsin-cmcld && rmmod tocsin && systemctl restart "
             "tocsin-cmsrvassistd && cmrunnode")
        self._runs_on(self.second)
        check(pid and service(self.second) == pid, "the service did not run on")
        self.lab.wait("the hold", lambda: self.cluster.status(self.first)["holds"][0]["state"] ==
                      "held", PATIENCE_S, every=1)

    def detach_cluster(self):
        """The cluster forms anew, and its first choice for the package would be node1."""
        pid = service(self.second)
        says(self.first, "cmhaltcl -d")
        says(self.first, "echo log_level 1 >>/root/app.pkg; cmapplyconf -f -P /root/app.pkg",
             "detached", code=1)
        says(self.first, "cmruncl && cmsetresource -r san -s up")
        self._runs_on(self.second)
        check(pid and service(self.second) == pid, "the service did not run on")

    def maintenance(self):
        says(self.second, f"cmmodpkg -m on {APP} && pkill {SERVICE} && cmviewcl", "maintenance")
        says(self.first, f"cmmodpkg -m off {APP}")
        self.lab.wait("the service", lambda: service(self.second), PATIENCE_S, every=1)
        says(self.first, f"cmmodpkg -m on {APP} && cmhaltpkg {APP} && "
             f"cmrunpkg -m sg/filesystem {APP} && ls /dev/vg_app")
        check(not service(self.first) and demos.ADDRESS not in self.first.run("ip a").out,
              "the start went too far")
        says(self.first, f"cmmodpkg -m off {APP}", "started partially", code=1)


STEPS = (
    ("two nodes have a package with a volume group", Manual.form),
    ("generic resources start and move it", Manual.resources),
    ("cmeval answers from a saved state", Manual.what_if),
    ("it runs on while its node reloads module and daemons", Manual.detach_node),
    ("it runs on while the cluster is halted and formed anew", Manual.detach_cluster),
    ("maintenance mode, and a partial start", Manual.maintenance),
    ("cmcheckconf finds harmful settings", Manual.examine),
)


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, stage=stage,
                     config=testbed.Config(cpus=1, kdump=False)) as lab:
        manual = Manual(lab)
        for name, method in STEPS:
            steps.run(name, lambda m=method: m(manual), method is Manual.form)
