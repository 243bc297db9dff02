# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs one cluster in a micro VM that counts its instructions."""
import contextlib
import dataclasses
import glob
import os
import queue
import re
import shutil
import socket
import subprocess
import threading

from lab import errors, extra, kmods, micro, qemu, qmp

HERE = os.path.dirname(os.path.abspath(__file__))
TOP = os.path.dirname(os.path.dirname(HERE))
BUILD_S = 300
INSTRUCTIONS_PER_S = 8e9    # with rest_clock.c
PROGRAMS = ("usr/sbin/tocsin", *(f"usr/lib/tocsin/{name}" for name in
                                 ("cmcld", "cmlogd", "cmsrvassistd", "qs")))
LIBRARIES = ("lib/x86_64-linux-gnu", "usr/lib/x86_64-linux-gnu")
# QEMU counts each repetition of a string instruction.  Without ERMS one moves 8 bytes, not 1.
COUNTING = ["-accel", "tcg,thread=single", "-cpu", "max,-erms,-fsrm,-la57",
            "-icount", "shift=0,sleep=off", "-rtc", "clock=vm,base=2001-01-01T00:00:00",
            "-device", "pvpanic", "-action", "panic=pause"]
APPEND = ("tsc_early_khz=1000000 lpj=4000000 ipv6.disable_ipv6=1 nowatchdog norandmaps "
          "mitigations=off init_on_alloc=0 transparent_hugepage=never clearcpuid=rep_good")
# Lines of the cluster file; those with 4 s are as each version's cmquerycl writes them.
TIMINGS = {"tocsin": (), "tocsin-4s": ("MEMBER_TIMEOUT 4s", "HEARTBEAT_INTERVAL 250ms"),
           "before": (), "before-4s": ("MEMBER_TIMEOUT 4s",)}


@dataclasses.dataclass(frozen=True)
class Case:
    """A cluster to measure: at rest for window_s, then with a failure in each round.

    product: corosync, or a name of TIMINGS
    """
    product: str
    nodes: int
    window_s: int
    rounds: int

    @property
    def memory_mb(self) -> int:
        return 256 + self.nodes * (60 if self.product in TIMINGS else 70 + 2 * self.nodes)


@dataclasses.dataclass
class Record:
    """What a machine left.  counts: the instruction counter at both ends of each window."""
    output: str
    console: str
    counts: list[int]
    in_time: bool


def _call(*argv: str) -> str:
    return subprocess.run(argv, check=True, timeout=BUILD_S, stdout=subprocess.PIPE,
                          text=True).stdout


class Kit:
    """The machines' files, built and unpacked in an empty directory."""

    def __init__(self, stage: str, before: str, work: str) -> None:
        self.kernel = kmods.Kernel()
        stages = {name: before if name.startswith("before") else stage for name in TIMINGS}
        self.modules = {name: f"{root}/lib/modules/{self.kernel.release}/updates/tocsin.ko"
                        for name, root in stages.items()}
        self.kernel.check(self.modules["tocsin"])
        self.versions = [_call(f"{stage}/usr/sbin/cmversion").strip()]
        self._work = work
        self.common = self._build()
        self.files = {product: [file for name in PROGRAMS for file in self._program(root, name)]
                      for product, root in stages.items()}
        self.files["corosync"] = self._unpack()
        self.versions += [f"Linux {self.kernel.release}",
                          "QEMU " + _call(qemu.QEMU, "--version").split()[3]]

    @staticmethod
    def _program(root: str, name: str) -> list[tuple[str, str]]:
        """A file below root and its libraries, from there or else from the host."""
        search = ":".join(f"{root}/{directory}" for directory in LIBRARIES)
        listing = _call("env", f"LD_LIBRARY_PATH={search}", "ldd", f"{root}/{name}")
        if "not found" in listing:
            raise FileNotFoundError(f"{name} lacks a library:\n{listing}")
        paths = [f"{root}/{name}", *re.findall(r"(/.*) \(0x", listing)]
        return [(path, path.removeprefix(root)) for path in paths]

    def _build(self) -> list[tuple[str, str]]:
        out = f"{self._work}/test"
        os.mkdir(out)
        gcc = ("gcc", "-Wall", "-D_GNU_SOURCE", f"-I{TOP}/include/uapi",
               f"-I{TOP}/userspace/pure", f"-I{TOP}/userspace/lib", "-iquote", f"{TOP}/kmod/core")
        shared = ["-O2", "-fno-builtin", "-shared", "-fPIC"]
        built = {"probe": ["-O2"], "config": glob.glob(f"{TOP}/userspace/pure/conf/*/*.c"),
                 "tocsin.so": [*shared, "-lmnl"], "corosync.so": shared}
        for name, more in built.items():
            _call(*gcc, f"{HERE}/rest_{name.removesuffix('.so')}.c", *more, "-o", f"{out}/{name}")
        shutil.copy(f"{HERE}/rest_clock.c", out)
        with open(f"{out}/Kbuild", "w") as file:
            file.write("obj-m := rest_clock.o\n")
        _call("env", "-u", "MAKEFLAGS", "make", "-s", "-C", self.kernel.headers, f"M={out}",
              "CONFIG_DEBUG_INFO_BTF_MODULES=", "modules")
        plain = [f"{out}/rest_clock.ko", *glob.glob(f"{HERE}/rest_*.sh")]
        return [*(file for name in built for file in self._program(self._work, f"test/{name}")),
                *((path, "/test/" + os.path.basename(path)) for path in plain)]

    def _unpack(self) -> list[tuple[str, str]]:
        root = f"{self._work}/corosync"
        for deb in extra.fetch(("corosync",)):
            _call("dpkg-deb", "-x", deb, root)
            name, version = _call("dpkg-deb", "-W", deb).split()
            if name.startswith(("corosync", "libknet")):
                self.versions.append(f"{name.split(':')[0]} {version}")
        return self._program(root, "usr/sbin/corosync")


def _count(sock: socket.socket, events: queue.Queue[str], counts: list[int]) -> None:
    """Reads the counter whenever the guest pauses, until the event ""."""
    with contextlib.suppress(errors.NodeOff):
        monitor = qmp.Monitor(sock, lambda name, _data, _ms: events.put(name))
        monitor.command("cont")
        for event in iter(events.get, ""):
            if event == "STOP":
                counts.append(monitor.command("query-replay")["icount"])
                monitor.command("cont")


def _job(kit: Kit, case: Case, timeout_s: float) -> micro.Job:
    ours = case.product in TIMINGS
    modules = ["veth", "bridge", *([kit.modules[case.product]] if ours else [])]
    return micro.Job(
        command=["sh", "/test/rest_guest.sh", "tocsin" if ours else case.product, str(case.nodes),
                 str(case.window_s * 1000), str(case.rounds), *TIMINGS.get(case.product, ())],
        modules=[(module, "") for module in modules], programs=["/usr/sbin/ip"],
        files=kit.common + kit.files[case.product], append=APPEND, cpus=1,
        memory_mb=case.memory_mb, kernel=kit.kernel, timeout_s=timeout_s)


def run(kit: Kit, case: Case, timeout_s: float) -> Record:
    return count(_job(kit, case, timeout_s))


def count(job: micro.Job) -> Record:
    counts: list[int] = []
    events: queue.Queue[str] = queue.Queue()
    with contextlib.ExitStack() as stack:
        files = {name: stack.enter_context(qemu.memory_file(name))
                 for name in ("initrd", "output", "result")}
        micro.initramfs(job).save(files["initrd"])
        near, far = (stack.enter_context(end) for end in socket.socketpair())
        job.pass_files = [far]
        job.qemu_args += ["-S", "-chardev", f"socket,id=qmp,fd={far.fileno()}",
                          "-mon", "qmp,mode=control"]
        argv = micro.argv_of(job, files)
        argv[1:1 + len(qemu.accel())] = COUNTING
        counter = threading.Thread(target=_count, args=(near, events, counts), daemon=True)
        counter.start()
        begin_ms = qemu.now_ms()
        console, _ = micro.boot(job, files, argv)
        in_time = qemu.now_ms() - begin_ms < job.timeout_s * 1000
        far.close()
        events.put("")
        counter.join()
        files["output"].seek(0)
        output = files["output"].read().decode(errors="replace")
    return Record(output, console, counts, in_time)
