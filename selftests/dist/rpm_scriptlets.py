# SPDX-License-Identifier: GPL-2.0-or-later
"""rpm installs, upgrades and removes the packages in a container of the lab.

The container is a Debian system with the real systemd, rpm, DKMS and firewalld's offline command.
It cannot load modules: modprobe of tocsin only leaves a note, and cmcld is that of selftests/conf,
which has the module's core in it.
"""
import re
import shutil

import rpm_packages
from builds import TOP, equal, make, true
from lab import container, extra, testbed

TOOLS = ("rpm", "dkms", "firewalld", "linux-headers-amd64")
PREPARE = "systemctl disable firewalld"
STAGE = TOP / "build/packaged/scriptlets"
# The database of rpm does not know Debian's packages.
RPM = "rpm --nodeps"
ENABLED = ["autostart.service", "cmclconfd.path", "cmclconfd.socket", "cmlogd.service",
           "cmomd.socket", "cmsnmpd.service", "qs.service"]
PACKAGE = b"""package_name probe
node_name node1
service_name sleeper
service_cmd "/bin/sleep 10000"
service_probe "/bin/true"
"""
SLOW_S = 900


def stage():
    """Two versions of the packages, and the stand-ins."""
    shutil.rmtree(STAGE, ignore_errors=True)
    for version in ("1", "2"):
        (STAGE / "opt" / version).mkdir(parents=True)
        for path in rpm_packages.build(f"RPM_VERSION={version}").values():
            shutil.copy(path, STAGE / "opt" / version)
    cmcld = TOP / "build/release/test/cmcld-udp"
    make("-C", "userspace", cmcld)
    shutil.copy(cmcld, STAGE / "opt/cmcld")
    for name, text in (
            ("etc/modprobe.d/lab.conf", "install tocsin echo >>/run/module-loads\n"),
            ("etc/systemd/system/tocsin-cmcld.service.d/lab.conf",
             "[Service]\nExecStart=\nExecStart=/opt/cmcld\n")):
        (STAGE / name).parent.mkdir(parents=True)
        (STAGE / name).write_text(text)


class Steps:
    def __init__(self, lab):
        self.lab, self.node = lab, lab.nodes[0]

    def run(self, command, check=True):
        return self.node.run(f"exec 2>&1; {command}", SLOW_S, check=check).out

    def rpm(self, words):
        """rpm only warns when a scriptlet after the installation fails."""
        said = self.run(f"{RPM} {words}")
        true("scriptlet failed" not in said, said)
        return said

    def enabled(self):
        return sorted(self.run("find /etc/systemd/system -type l -name 'tocsin-*' -printf '%f '")
                      .replace("tocsin-", "").split())

    def daemons(self):
        return self.run("pidof cmcld cmsrvassistd cmlogd cmlvmd cmtaped sleep")

    def modules(self):
        return self.node.run("dkms status").out

    def check_module(self, version):
        said = self.modules()
        true(re.fullmatch(rf"(tocsin/{version}, .*: installed\n)+", said), said)
        self.run("modinfo /lib/modules/*/updates/dkms/tocsin.ko*")

    def wait_running(self):
        self.lab.wait("the package", lambda: "probe|status=up" in self.run(
            "cmviewcl -v -f line", check=False), 60)

    def quorum_server(self):
        """tocsin-qs alone serves as a quorum server, and goes without a trace"""
        self.rpm("-i /opt/1/tocsin-qs-*")
        equal(self.enabled(), ["qs.service"])
        self.run("cd /etc/tocsin && umask 77 && printf 'c %064d\\n' 1 >qs_authfile && "
                 "systemctl start tocsin-qs")
        before = self.run("pidof qs")
        self.rpm("-U /opt/2/tocsin-qs-*")
        true(self.run("pidof qs") != before, "the upgrade left the old server running")
        self.run("rm /etc/tocsin/qs_authfile")
        self.rpm("-e tocsin-qs")
        equal((self.enabled(), self.run("pidof qs; ls -d /usr/libexec/tocsin 2>&-; :")), ([], ""))

    def install(self):
        """the installation builds the module, enables the units and starts the sockets"""
        self.rpm("-i /opt/1/*")
        self.check_module(1)
        equal(self.enabled(), ENABLED)
        self.run("systemctl is-active tocsin-cmclconfd.socket && "
                 "systemctl is-active tocsin-cmomd.socket && test -e /run/module-loads && "
                 "! systemctl is-active tocsin-cmomd-tls.socket && ! pidof cmcld")

    def firewall(self):
        """firewalld reads the services"""
        for name, ports in (("tocsin", "5300/udp 5300/tcp 5302/tcp"), ("tocsin-qs", "1238/tcp"),
                            ("tocsin-web", "5303/tcp")):
            equal(self.run(f"firewall-offline-cmd --service={name} --get-ports").strip(), ports)

    def cluster(self):
        """a cluster runs a package with the programs in /usr/libexec"""
        self.node.put(PACKAGE, "/root/probe.pkg")
        self.run("cd /root && cmkeygen && cmquerycl -n node1 -C cluster.ascii && "
                 "cmapplyconf -f -C cluster.ascii -P probe.pkg && cmruncl")
        self.wait_running()
        self.run("ls -l /proc/[0-9]*/exe | grep -q /usr/libexec/tocsin/cmservice")
        self.run("cmmakepkg -m tkit/apache/apache && test -x /etc/tocsin/scripts/tkit/nfs/*.sh")
        equal(self.run(". /etc/cmcluster.conf && test -x $SGLBIN/cmcld && $SGSBIN/cmversion"),
              "A.11.20.00\n")

    def refusal(self):
        """a member refuses the removal"""
        before = self.daemons()
        said = self.run(f"! {RPM} -e tocsin tocsin-dkms tocsin-qs")
        true("tocsin stop -f" in said, said)
        self.run("rpm -V --nodeps tocsin tocsin-dkms tocsin-qs")
        self.check_module(1)
        equal((self.daemons(), self.enabled()), (before, ENABLED))

    def upgrade(self):
        """an upgrade leaves a member's daemons alone, and its advice changes to the new version"""
        self.run("systemctl disable --now tocsin-cmomd.socket && rm /run/module-loads")
        before = self.daemons()
        said = self.rpm("-U /opt/2/*")
        equal(self.daemons(), before)
        self.check_module(2)
        self.run("test ! -e /run/module-loads && test ! -e /usr/src/tocsin-1 && "
                 "! systemctl is-active tocsin-cmomd.socket")
        equal(self.enabled(), [name for name in ENABLED if name != "cmomd.socket"])
        # The only node has no cluster to join.
        advice = re.search(r"^ +(tocsin stop .* && )tocsin start \S+$", said, re.M)
        self.run(advice.group(1) + "cmruncl")
        self.wait_running()
        programs = self.run("ls -l /proc/[0-9]*/exe | grep tocsin")
        true("deleted" not in programs, programs)

    def removal(self):
        """the removal stops the daemons and keeps the configuration"""
        self.run("cmhaltnode -f")
        self.run("install -D /dev/null /etc/libvirt/hooks/qemu.d/tocsin")
        self.rpm("-e " + " ".join(rpm_packages.NAMES))
        equal((self.enabled(), self.modules()), ([], ""))
        equal(self.run("ls -l /proc/[0-9]*/exe 2>&- | grep tocsin; "
                       "systemctl list-units --state=active --no-legend 'tocsin-*.socket'; "
                       "find /usr /etc/libvirt -name '*tocsin*'"), "")
        self.run("test -s /etc/tocsin/key && test -s /etc/tocsin/cmclconfig")


def test(tap):
    failed = tap.failed
    with tap.case("scriptlets: two versions of the packages are built"):
        stage()
        extra.fetch(TOOLS)
    if tap.failed > failed:
        return
    testbed.enter()
    with testbed.Lab(TOP / "build/dist", nodes=1, quorum=False,
                     config=testbed.Config(kdump=False), machine=container.Container) as lab:
        lab.nodes[0].stage = lab.add_stage(str(STAGE), "rpm", extra.install(TOOLS, PREPARE))
        lab.start()
        steps = Steps(lab)
        for step in (steps.quorum_server, steps.install, steps.firewall, steps.cluster,
                     steps.refusal, steps.upgrade, steps.removal):
            with tap.case(f"scriptlets: {step.__doc__}"):
                step()
