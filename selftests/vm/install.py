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

from lab import cluster, extra, image, network, plain, plain_image, testbed
from pair import check

TOP = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
SLOW_S = 1200
SHELL = "cd /root; export DEBIAN_FRONTEND=noninteractive; "
DAEMONS = "pidof cmcld && pidof cmsrvassistd"
# The machines' own kernel, and those that a node gets later: its next boot takes the last.
KERNELS = {"bookworm": (r"6\.1\.", r"6\.12\.\S*-rt-", r"6\.12\.\S*deb12-amd64"),
           "trixie": (r"6\.12\.", r"(?!6\.12\.)\d")}[image.SUITE]
# Dependencies that apt would fetch; the machines have no mirror.
FROM_MIRROR = ("libxml2",)
# A unit that uses one of cmcld's libraries.
LIBRARY = "/usr/lib/x86_64-linux-gnu/libsystemd.so.0"
UNIT = f"[Service]\nEnvironment=LD_PRELOAD={LIBRARY}\nExecStart=/bin/sleep infinity\n".encode()
UNIT_PACKAGE = b"package_name app\nnode_name n2\nservice_name app\nservice_unit app.service\n"


def prepare():
    plain_image.ensure()
    extra.for_plain(FROM_MIRROR)
    subprocess.run(["make", "-s", "-C", TOP, "deb"], stdout=subprocess.DEVNULL, check=True)


def command_lines(title, page="getting-started.rst"):
    """(prompt, command) of a section of the manual."""
    with open(os.path.join(TOP, "Documentation/admin-guide", page), encoding="utf-8") as file:
        parts = re.split(r"^(.+)\n[-~]{3,}\n", file.read(), flags=re.M)
    lines = re.findall(r"^    (all|n\d|qshost)[#$] (.+)$", parts[parts.index(title) + 1], re.M)
    check(lines, f"no command lines in section {title}")
    return lines


def is_built(kernel, dkms_status):
    return re.search(rf"^tocsin/\S+ {kernel}.*: installed$", dkms_status, re.M)


class Install:
    MACHINE, NAMES = plain.Machine, ("n1", "n2", "n3")

    def __init__(self, lab):
        self.lab = lab
        self.n1, self.n2, self.n3 = (self.MACHINE(lab, name, index)
                                     for index, name in enumerate(self.NAMES, 1))
        self.cluster = cluster.Cluster(lab, "", {})
        self.debs = sorted(glob.glob(os.path.join(TOP, "build", "deb", "*.deb")))

    @property
    def nodes(self):
        return self.lab.nodes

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
        return "".join(self._type(self.nodes if prompt == "all" else [self.lab[prompt]], line)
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
            shutil.copytree(extra.for_plain(FROM_MIRROR), root / "srv", dirs_exist_ok=True)
            said = self._chroot(root, "apt-get install -y /srv/*.deb /root/tocsin-dkms_*.deb; "
                                "dkms status")
        check(is_built(KERNELS[0], said), said)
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
        check(said.count(":5303/ (certificate made") == 3 and "token: " in said, said)
        said = self._type([self.n1], "cmcheckconf; kdump-config show")
        check("crash kernel" not in said and "hung_task_panic=1" in said, said)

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
        check("tocsin stop -f" in said, said)
        said = self._type([self.n2], "dpkg -i tocsin_*.deb && test -e $(modinfo -n tocsin)")
        check(self.n2.run(DAEMONS).out == before, "a daemon was restarted")
        self._served_by(self.n2)
        self._type([self.n2], re.search(r"^ +(tocsin stop .*)$", said, re.M).group(1))
        self.cluster.wait_members(self.lab.nodes)
        programs = self.n2.run("ls -l /proc/[0-9]*/exe | grep tocsin").out
        check("deleted" not in programs, programs)

    def library_update(self):
        """needrestart runs as it does after each apt command on Ubuntu."""
        for name in ("app", "other"):
            self.n2.put(UNIT, f"/etc/systemd/system/{name}.service")
        self.n2.put(UNIT_PACKAGE, "/root/app.pkg")
        self._type([self.n2], "systemctl start other && cmapplyconf -P app.pkg")
        self.cluster.wait_owner("app")
        ours = DAEMONS + " && systemctl show -P MainPID app"
        other = "systemctl show -P MainPID other"
        before = self.n2.run(ours).out, self.n2.run(other).out
        self._type([self.n2], f"f=$(readlink -f {LIBRARY}) && cp -p $f $f.new && mv $f.new $f && "
                   "needrestart -l -r a")
        check(self.n2.run(other).out != before[1], "needrestart has restarted nothing")
        check(self.n2.run(ours).out == before[0], "needrestart has restarted the cluster")
        said = self._type([self.n1], "cmcheckconf")
        found = re.search(r"replaced files.*: (.*)\n.*\n.*, run (.*)", said)
        check(found and {"cmcld", "sleep"} <= set(found[1].split(", ")), said)
        self._type([self.n2], found[2])
        self.cluster.wait_members(self.lab.nodes)
        said = self._type([self.n1], "cmcheckconf; cmhaltpkg app; cmdeleteconf -f -p app")
        check("replaced files" not in said, said)

    def new_kernel(self):
        self.n2.shutdown(SLOW_S)
        self._add_kernels()
        self.n2.power_on()
        self._member_again()

    def _add_kernels(self):
        with plain.mounted(self.n2.root_disk) as root:
            said = self._chroot(root, "apt-get install -y --no-install-recommends /mnt/*.deb"
                                + plain.KEEP_KDUMP_INITRD + "dkms status")
        check(all(is_built(kernel, said) for kernel in KERNELS), said)

    def _member_again(self):
        self.n2.wait_ready(SLOW_S)
        self.cluster.wait_members(self.lab.nodes, SLOW_S)
        # Not -u: the journal does not know the unit of a process that has already ended.
        said = self._type([self.n2], "uname -r; journalctl -b -t systemd-modules-load; cmviewcl")
        check(re.match(KERNELS[-1], said) and "Inserted module 'tocsin'" in said, said)

    def toc(self):
        """The crash kernel may hang on these machines; the manual says what to do then."""
        mark = self.n2.console.mark()
        self._fail_node()
        if not self.n2.run("ls /var/crash/*/dump.*", check=False):
            check(self._console_has("hung_task: blocked tasks", mark), self.n2.console.tail(40))
            for _, line in command_lines("If the crash kernel hangs", "installation.rst")[1:]:
                self._type([self.n2], line)
            self._fail_node()
        self._follow("Ask why")
        said = self.n2.run("cmcrash /var/crash/*/dump.*", SLOW_S).out
        check("exited without disarming" in said, said)

    def _console_has(self, words, mark):
        return any(words in line for _, line in self.n2.console.lines(mark))

    def hung_crash_kernel(self):
        boot, mark = self.n2.boot(), self.n2.console.mark()
        dumps = self.n2.run("ls /var/crash; sync").out
        self.n2.start("pkill -KILL -x cmcld")
        self.lab.wait("the reset", lambda: self._console_has("Kernel panic", mark), SLOW_S)
        self.n2.stall_disk(True)
        self.lab.wait("the crash kernel to give up",
                      lambda: self._console_has("Rebooting in", mark), SLOW_S, every=1)
        self.n2.stall_disk(False)
        self.n2.wait_boot(after=boot, timeout=SLOW_S)
        self._member_again()
        check(self.n2.run("ls /var/crash").out == dumps, "the crash kernel has used the disk")

    def _fail_node(self):
        boot = self.n2.boot()
        *before, (victim, deed) = command_lines("Fail a node")
        for prompt, line in before:
            self._type([self.lab[prompt]], line)
        self._served_by(self.n2)
        self.lab[victim].start(deed)
        self._served_by(self.cluster.wait_owner("web", [self.n1], other_than=self.n2))
        self.n2.wait_boot(after=boot, timeout=SLOW_S)
        self._member_again()

    def purge(self):
        self._type([self.n1], "cmhaltcl -f")
        hook = "/etc/libvirt/hooks/qemu.d/tocsin"
        self._type([self.n3], f"install -D /dev/null {hook}")
        self._type(self.lab.nodes, "dpkg -r tocsin-snmp tocsin && test -e /etc/tocsin/cmclconfig")
        self._type([self.n3], f"test ! -e {hook}")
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
    ("a library update restarts nothing of the cluster, and cmcheckconf names what needs it",
     Install.library_update, False),
    ("a node gets a newer kernel (chroot), boots it and is a member", Install.new_kernel, True),
    ("its TOC leaves a dump by kdump-tools that cmcrash explains", Install.toc, False),
    ("a crash kernel that hangs reboots, and the node joins again", Install.hung_crash_kernel,
     True),
    ("removal keeps the configuration, purge only the user's files", Install.purge, True),
    ("cmdeploycl sets up a quorum server, which breaks a tie", Install.two_nodes, False),
)


def play(kind, table, steps, results):
    try:
        with testbed.Lab(results, nodes=0, quorum=False) as lab:
            site = kind(lab)
            for name, method, needed in table:
                steps.run(name, lambda m=method: m(site), needed)
    finally:
        for disk in glob.glob(os.path.join(results, "*.img")):
            os.unlink(disk)


def run(steps, results, _stage):
    play(Install, STEPS, steps, results)
