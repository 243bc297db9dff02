# SPDX-License-Identifier: GPL-2.0-or-later
"""Two hardened nodes and their quorum server, with the command lines of the manual.

Emulated machines are slow.  So DKMS runs in a chroot, and only n1 is installed: the other machines
get copies of its disk and of its firmware's variables.
"""
import os
import re
import shlex
import shutil
import subprocess
import time

from install import DAEMONS, SLOW_S, TOP, Install, command_lines, play
from lab import extra, network, plain, plain_hardened
from pair import check

PAGE = "installation.rst"
MOK_PASSWORD = "once"
OUTAGE_S = 30
HARDENED = (
    "mokutil --sb-state | grep -x 'SecureBoot enabled'",
    "test -e /sys/firmware/efi/mok-variables/MokListRT",    # from shim
    r"grep -E '\[(integrity|confidentiality)\]' /sys/kernel/security/lockdown",
    "grep '(enforce)' /sys/kernel/security/apparmor/profiles",
    "until nft list chain inet firewalld filter_INPUT | grep reject; do sleep 5; done",
    "nmcli -t device | grep -c '^eth.:ethernet:connected:' | grep -x 3",
    "grep -x 1 /sys/module/ipv6/parameters/disable",
    "su admin -c umask | grep -x 0077",
    "cp /bin/true /tmp; /tmp/true 2>&1 | grep 'Permission denied'",
    "sshd -T | grep -x 'permitrootlogin no'",
)
# Runs a command as admin on a terminal, and answers each question for his password.
TERMINAL = f"""
import os, pty, sys
def read(fd):
    data = os.read(fd, 4096)
    if data.endswith(b": ") and b"password " in data:
        os.write(fd, {plain_hardened.PASSWORD.encode()!r} + b"\\n")
    return data
sys.exit(os.waitstatus_to_exitcode(
    pty.spawn(["runuser", "-l", "admin", "--session-command", sys.argv[1]], read)))
"""
# The kernel makes room at the cost of half-open connections, but not of these.
FILLER = """
import contextlib, socket
server, kept = socket.create_server(("127.0.0.1", 0), backlog=1024), []
while True:
    with contextlib.suppress(TimeoutError):
        kept.append(socket.create_connection(server.getsockname(), 0.2))
"""
NOTRACK = ("table inet old { chain in { type filter hook prerouting priority raw; "
           "udp dport 5300 notrack; udp dport 53 notrack; }; }")


def prepare():
    extra.for_plain(plain_hardened.PACKAGES)
    subprocess.run(["make", "-s", f"-j{os.cpu_count()}", "-C", TOP, "deb"],
                   stdout=subprocess.DEVNULL, check=True)


class Hardened(Install):
    """n3 is the quorum server, and the client."""
    MACHINE, NAMES = plain_hardened.Machine, ("n1", "n2", "qshost")

    @property
    def nodes(self):
        return [node for node in (self.n1, self.n2) if node.is_on()]

    def _type(self, nodes, command, code=0):
        return super()._type(nodes, "umask 077; " + command, code)

    def _as_admin(self, command, code=0):
        self.n1.put(TERMINAL.encode(), "/root/terminal")
        return self._type([self.n1], f"python3 terminal {shlex.quote(command)} </dev/null", code)

    def _open_ports(self, wanted, machine):
        for prompt, line in command_lines("Firewall", PAGE):
            if prompt == wanted:
                self._type([machine], line)

    def _no_problem(self):
        """A busy host makes timers late."""
        def listed():
            return re.findall(r"Severity: +(?:warning|critical) \((?!timer_late).*",
                              self.n1.run("cmviewcl -v", SLOW_S).out)
        deadline = time.monotonic() + 120
        while found := listed():
            check(time.monotonic() < deadline, f"{found}\n{self.n1.run('cmviewcl -v').out}")
            time.sleep(5)

    def _lives(self):
        return ([(node.boot(), node.run(DAEMONS).out) for node in self.nodes],
                self.cluster.package(self.n1, "web")["run"])

    def disks(self):
        """The quorum server's name also has an address of IPv6."""
        self.n1.clone(plain_hardened.template(),
                      f"{network.address('data', 2)} n2\n{network.address('data', 3)} qshost\n"
                      f"{network.address6('data', 3)} qshost\n")
        with plain.mounted(self.n1.root_disk) as root:
            for path in self.debs:
                shutil.copy(path, root / "root")
            self.lab.note(plain_hardened.chroot(root, """
                echo 'multi on' >/etc/host.conf
                apt-get install -y /root/tocsin-dkms_*.deb
                module=$(ls /lib/modules/*/updates/dkms/tocsin.ko*)
                modinfo -F signer $module | grep DKMS
                xz -dcf $module >/root/unsigned.ko
                strip -g /root/unsigned.ko"""))

    def install(self):
        self.n1.power_on()
        self.n1.wait_ready(SLOW_S)
        said = self._follow("Install")
        check("Key was rejected" in said and "mokutil --import" in said, said)
        self._open_ports("all", self.n1)

    def enrol(self):
        (_, line), = command_lines("Secure Boot", PAGE)
        self._type([self.n1], f"yes {MOK_PASSWORD} | {line}")
        self.n1.shutdown(SLOW_S)
        for other in (self.n2, self.n3):
            other.clone(self.n1.root_disk, "")
        self.n1.power_on()
        self.n1.enrol(MOK_PASSWORD, SLOW_S)
        for other in (self.n2, self.n3):
            shutil.copy(self.n1.firmware / "variables", other.firmware)
        self.lab.start(SLOW_S)
        self._type(self.lab.nodes, "test -c /dev/tocsin")
        self._type([self.n3], "rmmod tocsin && insmod unsigned.ko 2>&1 | grep 'Key was rejected'")

    def hardened(self):
        self._type(self.lab.nodes, "\n".join(("set -ex", *HARDENED)))
        for node in self.lab.nodes:
            # It gives up on a slow machine; the interfaces are checked above.
            failed = set(node.failed_units()) - {"NetworkManager-wait-online.service"}
            check(not failed, f"{node}: failed units {failed}")

    def deploy(self):
        # These machines' crash kernel has the hang that the manual describes. Loading it can hold
        # their only CPU for longer than SAFETY_TIMEOUT, so no member may do that. The first of the
        # manual's commands is needed here, because cmdeploycl has not run it yet.
        for _, line in command_lines("If the crash kernel hangs", PAGE):
            self._type([self.n2], line)
        self._open_ports("qshost", self.n3)
        said = self._type([self.n1], command_lines("Two nodes")[0][1], code=1)
        check("--sudo" in said and "nothing was changed" in said, said)
        (_, line), = command_lines("Without root's ssh", PAGE)
        said = self._as_admin(line)
        self.cluster.wait_members(self.nodes)
        self._keys_are_secret(said)
        check(plain_hardened.PASSWORD not in said, said)
        token = re.search(r"token: (\w+)", said)
        check(token, said)
        self._type([self.n3], f"curl -fsSk -u admin:{token[1]} "
                   f"https://{network.address('data', 2)}:5303/metrics | grep -c ^tocsin")
        self._type(self.nodes, "runuser -u admin cmviewcl")

    def package(self):
        for prompt, line in command_lines("A first package"):
            if line.startswith("tocsin apply"):
                self._type([self.n1], "sed -i '/^node_name.*n3/d' web.pkg")
            self._type(self.nodes if prompt == "all" else [self.lab[prompt]], line)
        self._served_by(self.n1)
        self._no_problem()

    def advice(self):
        self._type(self.nodes, f"nft '{NOTRACK}'")
        said = self._type([self.n1], "cmcheckconf")
        check("dport 5300 notrack" in said and "dport 53 " not in said, said)
        for command in re.findall(r"Remedy: .*run ((?:nft|printf) .*)", said):
            self._type(self.nodes, command)
        said = self._type([self.n1], "cmcheckconf")
        check(not re.search("firewalld|NetworkManager|crash kernel", said), said)

    def _unnoticed(self, deed):
        def state():
            return self._lives(), self.n1.run("ss -Htn state established '( dport 5300 or dport "
                                              "1238 )' | awk '{ print $3 }' | sort").out
        before, marks = state(), [node.journal.mark() for node in self.nodes]
        check(len(before[1].split()) > len(network.NETWORKS), before)
        deed()
        for node, mark in zip(self.nodes, marks):
            found = node.journal.find("Timed out node|Heartbeat path|formed a new cluster", mark)
            check(not found, f"{node}: {found}")
        check(state() == before, f"{before}\n{state()}")
        self._served_by(self.n1)

    def reloads(self):
        self._unnoticed(lambda: [self._type([node], "firewall-cmd --reload")
                                 for node in 5 * self.nodes])

    def _fill_table(self):
        limit = self.n1.run("sysctl -n net.netfilter.nf_conntrack_max").out.strip()
        self._type([self.n1], "sysctl net.netfilter.nf_conntrack_max=256 && "
                   f"systemd-run -u filler python3 -c '{FILLER}'")
        try:
            self.lab.wait("a full table", lambda: self.n1.run("dmesg | grep 'table full, dropping'",
                                                              check=False), SLOW_S, every=2)
            time.sleep(OUTAGE_S)
            self._type([self.n1], "firewall-cmd --reload && systemctl is-active filler")
        finally:
            self._type([self.n1], "systemctl stop filler; "
                       f"sysctl net.netfilter.nf_conntrack_max={limit}")

    def full_table(self):
        self._unnoticed(self._fill_table)

    def _links(self, is_up):
        for machine in self.lab.nodes:
            for net in network.NETWORKS:
                machine.link(net, is_up)

    def switch(self):
        before = self._lives()
        self._links(False)
        try:
            time.sleep(OUTAGE_S)
            isolation = self.cluster.status(self.n1)["isolation"]
        finally:
            self._links(True)
        check(isolation["isolated"], isolation)
        self.cluster.wait_members(self.nodes)
        self._served_by(self.n1)
        after = self._lives()
        check(after == before, f"{before}\n{after}")
        self._no_problem()

    def _member_again(self):
        self.n2.wait_ready(SLOW_S)
        self.cluster.wait_members(self.nodes, SLOW_S)


STEPS = (
    ("DKMS builds and signs the module (chroot)", Hardened.disks, True),
    ("apt installs the packages, and says why the kernel refuses the module", Hardened.install,
     True),
    ("with its key enrolled at shim's console the module loads, but no unsigned copy",
     Hardened.enrol, True),
    ("each hardening is in force on each machine, and no unit has failed", Hardened.hardened,
     False),
    ("cmdeploycl goes through sudo with a password, and the page answers", Hardened.deploy, True),
    ("the example package runs, and no problem is listed", Hardened.package, True),
    ("cmcheckconf names a notrack rule, and its remedies work", Hardened.advice, True),
    ("ten reloads of the firewall cut no heartbeat and no session", Hardened.reloads, False),
    ("nor does a full table of connections, with one more reload", Hardened.full_table, False),
    ("a switch's restart resets nobody", Hardened.switch, False),
    ("a reset leaves a dump, the package fails over, and the node joins again", Hardened.toc,
     False),
)


def run(steps, results, _stage):
    play(Hardened, STEPS, steps, results)
