# SPDX-License-Identifier: GPL-2.0-or-later
"""The cases of isolation.  Those that end in a reset are judged at the wire and at the disk."""
import tempfile
from pathlib import Path

import hangs
import spaces

SCRIPT = "guest-isolated.sh"
TC = "/usr/sbin/tc"
EFFECT = b"TOCSIN-EFFECT"
SHUT = "tocsin: isolated: the gates are shut"
TOC = "tocsin: TOC: "
TIMEOUT = "isolation timeout ran out"
NOT_SHUT = "quorum lease ran out before the gates were shut"
DRIVERS = ["virtio_net", "e1000", "virtio_blk"]
FILTER = ["sch_ingress", "cls_matchall"]

HANGS = [
    ("one CPU with interrupts off", ["mask=1"]),
    ("stop_machine() waits for a CPU", ["how=stop", "mask=1"]),
    ("hogs of SCHED_FIFO 99", ["how=fifo"]),
    ("the memory is exhausted", ["how=memory"]),
    ("a flood of softirqs", ["how=softirq"]),
    ("the console is locked", ["how=console"]),
    ("a CPU holds the module's lock", ["how=probe", "symbol=core_tick"]),
]


def hub(models=("virtio-net-pci", "e1000")):
    """Two adapters.  On 6.1 only e1000 counts the bytes in its ring."""
    return [word for i, model in enumerate(models)
            for word in ("-netdev", f"hubport,id=port{i},hubid=0",
                         "-device", f"{model},netdev=port{i},romfile=")]


def null_disk(name, device):
    return ["-blockdev", f"null-co,node-name={name},size=1048576,read-zeroes=on",
            "-device", f"{device},drive={name}"]


def cases(case):
    def ends(name, arguments, panic, modules=(), **more):
        more = {"qemu_args": hub(), "long": True, **more}
        return case(name, SCRIPT, arguments, panic=TOC + panic, modules=[*DRIVERS, *modules],
                    **more)

    staged = {"hangs": True, "late_ms": hangs.LATE_MS, **hangs.UNCLEARED}
    in_ring = NOT_SHUT + ": eth0: packets wait in the adapter"
    disks = [*null_disk("shared", "virtio-blk-pci"), *null_disk("own", "virtio-blk-pci"),
             "-device", "nvme-subsys,id=paths", "-device", "nvme,serial=1,subsys=paths",
             *null_disk("hidden", "nvme-ns,shared=on")]
    return [
        case("gates", "guest-gates.sh", tools=[spaces.IP, TC], qemu_args=hub() + disks,
             modules=[*DRIVERS, *FILTER, "sd_mod", "st", "scsi_debug add_host=2", "nvme",
                      "nbd nbds_max=1"]),
        ends("isolated: evicted", ["evicted"], "evicted by a newer view", said=SHUT, long=False),
        ends("isolated: the owner is killed", ["killed"], "cluster manager went away", said=SHUT),
        ends("isolated: a reboot", ["reboot"], "quorum lease ran out", said=SHUT,
             late_ms=hangs.LATE_MS),
        ends("isolated: a bypass appears", ["bypass"], NOT_SHUT + ": lo: a tc filter", FILTER,
             tools=[TC], said=SHUT, late_ms=hangs.LATE_MS),
        ends("isolated: the host notices leaks", ["leak"], TIMEOUT, said=SHUT),
        ends("closing: a qdisc's packets are dropped", ["qdisc"], TIMEOUT, ["sch_netem"],
             tools=[TC], said=SHUT),
        ends("closing: a ring is stuck", ["ring"], in_ring),
        ends("closing: a request does not end", ["request"], NOT_SHUT,
             ["sd_mod", "scsi_debug"],
             says="requests have not ended"),
        ends("closing, hang: the gates' thread",
             ["probed", "how=probe", "symbol=tocsin_disks_drain"], NOT_SHUT, **staged),
        *(ends("closing, hang: " + name, ["closing", *how], "", **staged,
               says="quorum lease ran out|" + TIMEOUT) for name, how in HANGS),
        *(ends("isolated, hang: " + name, ["shut", *how], TIMEOUT, said=SHUT, **staged)
          for name, how in HANGS),
    ]


def judge(case, shut, end):
    """shut, end: (packets, writes) when the gates were shut, or None, and at the end."""
    if not all(shut or end):
        return f"the open gates passed {shut or end} packets and writes"
    if case.arguments[0] == "leak":
        return "" if shut and all(a < b for a, b in zip(shut, end)) else "a leak went unnoticed"
    return f"packets and writes: {shut} when shut, then {end}" if shut and shut != end else ""


def run(case, machine, start):
    """start(machine) runs it, and returns its outcome."""
    with tempfile.TemporaryDirectory() as directory:
        wire, disk = Path(directory, "wire"), Path(directory, "disk")
        disk.write_bytes(bytes(65536))
        shut = []

        def effects():
            return (wire.read_bytes().count(EFFECT),
                    int.from_bytes(disk.read_bytes()[:8], "little"))

        machine.watch = lambda _, line: SHUT in line and shut.append(effects())
        machine.qemu_args += ["-object", f"filter-dump,id=wire,netdev=port0,file={wire}",
                              "-drive", f"file={disk},format=raw,if=virtio,cache=unsafe"]
        outcome = start(machine)
        outcome.reason = outcome.reason or judge(case, shut[-1] if shut else None, effects())
    return outcome
