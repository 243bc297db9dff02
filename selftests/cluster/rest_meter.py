# SPDX-License-Identifier: GPL-2.0-or-later
"""What a whole container uses.  It is read from the host, so the reading costs the node nothing."""
import array
import collections
import contextlib
import mmap
import os
import pathlib
import subprocess
import time

STAND_IN = "tocsin.ko"      # the name of the process of selftests/conf/udp_module.c
# An entry of /proc/PID/pagemap.
ENTRY_BYTES, PRESENT, FRAME = 8, 1 << 63, (1 << 55) - 1
SECTOR_BYTES = 512
MEMORY_SAMPLES = 3
Counters = collections.namedtuple("Counters", "seconds cpu_s stand_in_cpu_s writes written_bytes")


def _processes(node):
    """The directories in /proc of the module's stand-in, and those of the other processes."""
    stand_ins, others = [], []
    for cgroup, _, _ in os.walk(node.cgroup):
        for pid in pathlib.Path(cgroup, "cgroup.procs").read_text().split():
            process = pathlib.Path("/proc", pid)
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                name = (process / "comm").read_text().strip()
                (stand_ins if name == STAND_IN else others).append(process)
    return stand_ins, others


def _frames(processes):
    """The pages of RAM that these processes map.  PSS would share them with other containers."""
    frames = set()
    for process in processes:
        with contextlib.suppress(FileNotFoundError, ProcessLookupError), \
                open(process / "pagemap", "rb", buffering=0) as pagemap:
            for line in (process / "maps").read_text().splitlines():
                span, permissions = line.split()[:2]
                if not permissions.startswith("r"):
                    continue
                first, end = (int(word, 16) // mmap.PAGESIZE for word in span.split("-"))
                entries = array.array("Q", os.pread(
                    pagemap.fileno(), (end - first) * ENTRY_BYTES, first * ENTRY_BYTES))
                frames.update(entry & FRAME for entry in entries if entry & PRESENT)
    return frames


def _memory_sample(node):
    stand_in, others = map(_frames, _processes(node))
    return len(stand_in | others) * mmap.PAGESIZE, len(stand_in - others) * mmap.PAGESIZE


def memory_bytes(nodes):
    """For each node: the memory of all processes, and that of the stand-in alone.  The smallest
    sample counts, because a monitor may be running."""
    samples = [[_memory_sample(node) for node in nodes] for _ in range(MEMORY_SAMPLES)]
    return [min(column) for column in zip(*samples)]


def stand_ins(node):
    return _processes(node)[0]


def cpu_s(node, its_stand_ins):
    """The CPU time of all processes that the node has had, and that of its stand-in."""
    cpu = dict(map(str.split, pathlib.Path(node.cgroup, "cpu.stat").read_text().splitlines()))
    stand_in_ns = sum(int((thread / "schedstat").read_text().split()[0])
                      for process in its_stand_ins for thread in (process / "task").iterdir())
    return int(cpu["usage_usec"]) / 1e6, stand_in_ns / 1e9


def counters(node):
    """Flushes the node's disk first, so that buffered writes count, too."""
    subprocess.run(["sync", "-f", node.root_disk.path], check=True)
    device = os.stat(node.root_disk.path).st_dev
    disk = pathlib.Path(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/stat")
    writes, _, sectors = map(int, disk.read_text().split()[4:7])
    return Counters(time.monotonic(), *cpu_s(node, stand_ins(node)), writes, sectors * SECTOR_BYTES)


def per_minute(before, after):
    minutes = (after.seconds - before.seconds) / 60
    return Counters(*((now - then) / minutes for then, now in zip(before, after)))
