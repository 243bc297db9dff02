# SPDX-License-Identifier: GPL-2.0-or-later
"""What an SNMP manager sees: answers of an agent, and traps."""
import os
import re
import signal
import subprocess

from lab import waiting

OWN = ".1.3.6.1.4.1.8072.9999.9999.5300"
HP = ".1.3.6.1.4.1.11.2.3.1.6"
TRAP_OID = ".1.3.6.1.6.3.1.1.4.1.0"
PATIENCE_S = 60
HP_NAMES = ("SubagentUp Reconfig ClusterUp ClusterDown ConfigChange PkgStart PkgUp PkgHalt "
            "PkgDown SvcDown PkgFlags IPAddrUp IPAddrDown LocalSwitch SubnetUp SubnetDown "
            "NodeUp NodeHalted NodeFailed").split()
FIELDS = ("cluster node package object old new why time number reporter").split()


def until(condition, what):
    return waiting.until(what, condition, PATIENCE_S)


def trap_of(line):
    """One line of snmptrapd: its variables, and its name."""
    found = dict(re.findall(r"(\.[\d.]+) = ([^\t]*)", line))
    trap = {name: found.get(f"{OWN}.1.10.{number}.0", '""').strip('"')
            for number, name in enumerate(FIELDS, 1)}
    kind = found.get(TRAP_OID, "")
    number = int(kind.rpartition(".")[2] or 0)
    if kind.startswith(f"{HP}.3.1.0."):
        trap["name"] = HP_NAMES[number - 1]
    elif kind.startswith(f"{OWN}.0."):
        trap["name"] = ("QuorumUp", "QuorumDown")[number - 1]
    else:
        trap["name"] = kind
    return trap


class Manager:
    """Files and processes in a directory of its own, and an agent that it asks."""

    def __init__(self, top, mibs, agent, sink):
        self.top, self.mibs, self.agent, self.sink = top, mibs, agent, sink
        self.process = {}
        os.environ["SNMP_PERSISTENT_DIR"] = os.path.join(top, "var")
        os.environ["SNMPCONFPATH"] = top
        self.write("snmptrapd.conf", "disableAuthorization yes\nformat2 %v\\n\n")

    def path(self, name):
        return os.path.join(self.top, name)

    def write(self, name, text):
        with open(self.path(name), "w", encoding="utf-8") as file:
            file.write(text)

    def read(self, name):
        with open(self.path(name), encoding="utf-8", errors="replace") as file:
            return file.read()

    # ---- processes ----

    def _start(self, name, *argv, **env):
        with open(self.path(name + ".log"), "a", encoding="utf-8") as log:
            self.process[name] = subprocess.Popen(argv, stdin=subprocess.DEVNULL, stdout=log,
                                                  stderr=log, env=dict(os.environ, **env))

    def start_snmptrapd(self):
        self._start("snmptrapd", "snmptrapd", "-f", "-n", "-m", "", "-On", "-OQ", "-Lf",
                    self.path("traps"), "-C", "-c", self.path("snmptrapd.conf"), f"udp:{self.sink}")
        # Traps are lost until snmptrapd has opened its port. It then logs its version.
        until(lambda: os.path.exists(self.path("traps")) and
              "NET-SNMP version" in self.read("traps"), "snmptrapd listens")

    def signal(self, name, number):
        self.process[name].send_signal(number)

    def stop(self, name):
        process = self.process.pop(name)
        process.send_signal(signal.SIGCONT)
        process.terminate()
        process.wait()

    # ---- questions ----

    def ask(self, *argv):
        """Lines of a net-snmp command; many short attempts, for snmpd may be starting."""
        done = subprocess.run([argv[0], "-v2c", "-cpublic", "-r50", "-t0.2", *argv[1:-1],
                               self.agent, argv[-1]], capture_output=True, text=True, check=False,
                              stdin=subprocess.DEVNULL, errors="replace")
        return [] if done.returncode else done.stdout.splitlines()

    def get(self, number):
        """One value; "": there is none."""
        lines = self.ask("snmpget", "-m", "", "-Oqv", number)
        return lines[0].strip('"') if lines and not lines[0].startswith("No Such") else ""

    def walk(self, command, number):
        return dict(line.split(" ", 1) for line in self.ask(
            command, "-M", self.mibs, "-m", "TOCSIN-MIB:TOCSIN-HPMC-MIB", "-Oqs", number)
            if " " in line)

    def traps(self):
        """All of cmsnmpd that came so far; snmpd has some of its own."""
        if not os.path.exists(self.path("traps")):
            return []
        return [trap_of(line) for line in self.read("traps").splitlines()
                if f"{OWN}.1.10." in line]

    def traps_after(self, count, want):
        """Those after the first @count, once the last one wanted is there."""
        try:
            until(lambda: want[-1] in names(self.traps()[count:]), want[-1])
        except AssertionError:
            pass    # the caller compares
        return self.traps()[count:]


def names(traps):
    """In a word each: "NodeFailed n1", "PkgUp web"."""
    return [" ".join(filter(None, (trap["name"], trap["package"] or trap["node"],
                                   trap["object"]))) for trap in traps]
