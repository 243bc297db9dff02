# SPDX-License-Identifier: GPL-2.0-or-later
"""From three plain Debian machines to a cluster, with the command lines of getting-started.rst.

Compiling takes an emulated machine many minutes.  So apt installs tocsin-dkms and the newer
kernels in a chroot of the machine's disk, while it is off; everything else runs in the machines.
"""
import glob
import os
import re
import shutil
import subprocess

from lab import cluster, network, plain, plain_image, testbed
from pair import check

TOP = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
SLOW_S = 600
SHELL = "cd /root; export DEBIAN_FRONTEND=noninteractive; "
DAEMONS = "pidof cmcld && pidof cmsrvassistd"


def prepare():
    plain_image.ensure()
    subprocess.run(["make", "-s", "-C", TOP, "deb"], stdout=subprocess.DEVNULL, check=True)


def command_lines(title):
    """(prompt, command) of a section of getting-started.rst."""
    with open(os.path.join(TOP, "Documentation/admin-guide/getting-started.rst"),
              encoding="utf-8") as file:
        parts = re.split(r"^(.+)\n-{3,}\n", file.read(), flags=re.M)
    lines = re.findall(r"^    (all|n\d)# (.+)$", parts[parts.index(title) + 1], re.M)
    check(lines, f"no command lines in section {title}")
    return lines


class Install:
    def __init__(self, lab):
        self.lab = lab
        self.n1, self.n2, self.n3 = (plain.Machine(lab, f"n{i}", i) for i in (1, 2, 3))
        self.cluster = cluster.Cluster(lab, "", {})
        self.debs = sorted(glob.glob(os.path.join(TOP, "build", "deb", "*.deb")))

    def _type(self, nodes, command, code=0):
        """Runs a command on these nodes at once, answering yes; lab.log gets the output."""
        said = ""
        for node, started in [(node, node.start(SHELL + command, b"y\n")) for node in nodes]:
            done = started.wait(SLOW_S)
            self.lab.note(f"{node}# {command}\n{done.out}{done.err}")
            check(done.code == code, f"{node}# {command}: {done.code}\n{done.out}{done.err}")
            said += done.out + done.err
        return said

    def _follow(self, title):
        return "".join(self._type(self.lab.nodes if prompt == "all" else [self.lab[prompt]], line)
                       for prompt, line in command_lines(title))

    def _chroot(self, root, script):
        said = plain.chroot(root, script)
        self.lab.note(f"chroot# {script}\n{said}")
        return said

    def _served_by(self, node):
        ask = "timeout 10 busybox wget -qO- http://192.168.10.80/where.txt"
        self.lab.wait(f"a page from {node}",
                      lambda: f"on {node}," in self.n3.run(ask, check=False).out, 180, every=2)

    def lintian(self):
        names = {os.path.basename(path).split("_")[0] for path in self.debs}
        check(names == {"tocsin", "tocsin-dkms", "tocsin-doc", "tocsin-qs", "tocsin-snmp"}, names)
        done = subprocess.run(["lintian", "--fail-on", "error,warning", *self.debs],
                              capture_output=True, text=True, check=False)
        check(done.returncode == 0, done.stdout + done.stderr)

    def disks(self):
        """Only n1 knows the other machines' names.  n3 is the quorum server at the end."""
        template = self.lab.result_path("template.img")
        plain.make_template(template)
        with plain.mounted(template) as root:
            for path in self.debs:
                shutil.copy(path, root / "root")
            said = self._chroot(root, "apt-get install -y /root/tocsin-dkms_*.deb; dkms status")
        check(re.search(r"^tocsin/\S+ 6\.1\..*: installed$", said, re.M), said)
        hosts = f"{network.address('data', 2)} n2\n{network.address('data', 3)} n3 qshost"
        for node in self.lab.nodes:
            node.clone(template, hosts if node is self.n1 else "")
        os.unlink(template)

    def install(self):
        self.lab.start(SLOW_S)
        self._follow("Install")
        self._type(self.lab.nodes, "test -c /dev/tocsin && test -S /run/tocsin/cmclconfd.sock")
        for node in self.lab.nodes:
            check(not node.failed_units(), f"{node}: failed units {node.failed_units()}")

    def refused(self):
        self.n2.run("cmkeygen")
        said = self._type([self.n1], "cmdeploycl -n n1 -n n2 -n n4=192.168.10.3 "
                          "-n n5=192.168.10.254", code=1)
        self.n2.run("rm /etc/tocsin/key")
        for words in ("n2: it has another key", "n4: its host name is n3", "ssh-copy-id"):
            check(words in said, said)
        self._type(self.lab.nodes, "test ! -e /etc/tocsin/key -a ! -e /etc/tocsin/tocsin.conf")

    def deploy(self):
        said = self._follow("Deploy")
        self.cluster.wait_members(self.lab.nodes)
        self.n3.run("grep -x '192.168.10.1 n1' /etc/hosts")
        self._keys_are_secret(said)

    def _keys_are_secret(self, said):
        keys = re.findall(r"[0-9a-f]{64}", self.n1.run("cat /etc/tocsin/key; qs -key").out)
        said += "".join(line for node in self.lab.nodes for _, line in node.journal.lines(0))
        check(len(keys) == 2 and "sshd" in said, "no keys, or no journal to search")
        check(not any(key in said for key in keys), "a key is in the output or in a journal")

    def package(self):
        self._follow("A first package")
        self._served_by(self.n1)
        self._follow("Move it")
        self._served_by(self.n2)

    def upgrade(self):
        """A reinstallation runs the maintainer scripts as an upgrade does."""
        before = self.n2.run(DAEMONS).out
        said = self._type([self.n2], "apt remove tocsin-dkms", code=100)
        check("cmhaltnode -f" in said, said)
        said = self._type([self.n2], "dpkg -i tocsin_*.deb && test -e $(modinfo -n tocsin)")
        check(self.n2.run(DAEMONS).out == before, "a daemon was restarted")
        self._served_by(self.n2)
        self._type([self.n2], re.search(r"^ +(cmhaltnode .*)$", said, re.M).group(1))
        self.cluster.wait_members(self.lab.nodes)
        programs = self.n2.run("ls -l /proc/[0-9]*/exe | grep tocsin").out
        check("deleted" not in programs, programs)

    def new_kernel(self):
        self.n2.shutdown(SLOW_S)
        self._add_kernels()
        self.n2.power_on()
        self._member_again()

    def _add_kernels(self):
        with plain.mounted(self.n2.root_disk) as root:
            said = self._chroot(root, "apt-get install -y --no-install-recommends /mnt/*.deb"
                                + plain.KEEP_KDUMP_INITRD + "dkms status")
        built = re.findall(r"^tocsin/\S+ (6\.\d+)\.\S+?(-rt)?-amd64, .*: installed$", said, re.M)
        check(sorted(built) == [("6.1", ""), ("6.12", ""), ("6.12", "-rt")], said)

    def _member_again(self):
        self.n2.wait_ready(SLOW_S)
        self.cluster.wait_members(self.lab.nodes, SLOW_S)
        # Not -u: the journal does not know the unit of a process that has already ended.
        said = self._type([self.n2], "uname -r; journalctl -b -t systemd-modules-load; cmviewcl")
        check(said.startswith("6.12.") and "Inserted module 'tocsin'" in said, said)

    def toc(self):
        boot = self.n2.boot()
        *before, (victim, deed) = command_lines("Fail a node")
        for prompt, line in before:
            self._type([self.lab[prompt]], line)
        self._served_by(self.n2)
        self.lab[victim].start(deed)
        self._served_by(self.cluster.wait_owner("web", [self.n1], other_than=self.n2))
        self.n2.wait_boot(after=boot, timeout=SLOW_S)
        self._member_again()
        self._follow("After a reset")
        said = self.n2.run("cmcrash /var/crash/*/dump.*", SLOW_S).out
        check("exited without disarming" in said, said)

    def purge(self):
        self._type([self.n1], "cmhaltcl -f")
        self._type(self.lab.nodes, "dpkg -r tocsin-snmp tocsin && test -e /etc/tocsin/cmclconfig")
        self._type(self.lab.nodes, "dpkg -P tocsin-snmp tocsin")
        left = self._type([self.n3], "find /etc /var/lib/tocsin* /var/log /run/tocsin* "
                          "-path '*tocsin*' ! -type d ! -name 'tocsin-qs*' 2>/dev/null; "
                          "ls /sys/module | grep tocsin; pgrep -l '^cm'; true")
        check(left.split() == ["/etc/tocsin/web.sh"], left)

    def two_nodes(self):
        self._type([self.n1, self.n2], "dpkg -i tocsin_*.deb")
        self._keys_are_secret(self._follow("Two nodes"))
        self.cluster.wait_members([self.n1, self.n2])
        boot = self.n1.boot()
        self.n2.power_off()
        self.cluster.wait_members([self.n1])
        check(self.n1.boot() == boot, "n1 went down too")


STEPS = (
    ("lintian has no error and no warning for the five packages", Install.lintian, False),
    ("DKMS builds the module for Debian's kernel (chroot)", Install.disks, True),
    ("apt installs the packages on three plain machines", Install.install, True),
    ("cmdeploycl names each host that is not ready, and changes nothing", Install.refused, False),
    ("cmdeploycl makes a running cluster and shows no key", Install.deploy, True),
    ("the example package runs and moves", Install.package, True),
    ("a member refuses removal, and an upgrade leaves its daemons alone", Install.upgrade, False),
    ("a node gets a newer kernel (chroot), boots it and is a member", Install.new_kernel, True),
    ("its TOC leaves a dump by kdump-tools that cmcrash explains", Install.toc, False),
    ("removal keeps the configuration, purge only the user's files", Install.purge, True),
    ("cmdeploycl sets up a quorum server, which breaks a tie", Install.two_nodes, False),
)


def run(steps, results, _stage):
    try:
        with testbed.Lab(results, nodes=0, quorum=False) as lab:
            play = Install(lab)
            for name, method, needed in STEPS:
                steps.run(name, lambda m=method: m(play), needed)
    finally:
        for disk in glob.glob(os.path.join(results, "*.img")):
            os.unlink(disk)
