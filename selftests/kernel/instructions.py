# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs a job in a micro VM that counts its instructions."""
import contextlib
import dataclasses
import queue
import socket
import threading

from lab import errors, micro, qemu, qmp

# QEMU counts each repetition of a string instruction.  Without ERMS one moves 8 bytes, not 1.
COUNTING = ["-accel", "tcg,thread=single", "-cpu", "max,-erms,-fsrm,-la57",
            "-icount", "shift=0,sleep=off", "-rtc", "clock=vm,base=2001-01-01T00:00:00",
            "-device", "pvpanic", "-action", "panic=pause"]
APPEND = ("tsc_early_khz=1000000 lpj=4000000 ipv6.disable_ipv6=1 nowatchdog norandmaps "
          "mitigations=off init_on_alloc=0 transparent_hugepage=never clearcpuid=rep_good")


@dataclasses.dataclass
class Record:
    """What a machine left.  counts: the instruction counter at both ends of each window."""
    output: str
    console: str
    counts: list[int]


def _count(sock: socket.socket, events: queue.Queue[str], counts: list[int]) -> None:
    """Reads the counter whenever the guest pauses, until the event ""."""
    with contextlib.suppress(errors.NodeOff):
        monitor = qmp.Monitor(sock, lambda name, _data, _ms: events.put(name))
        monitor.command("cont")
        for event in iter(events.get, ""):
            if event == "STOP":
                counts.append(monitor.command("query-replay")["icount"])
                monitor.command("cont")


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
        console, _ = micro.boot(job, files, argv)
        far.close()
        events.put("")
        counter.join()
        files["output"].seek(0)
        output = files["output"].read().decode(errors="replace")
    return Record(output, console, counts)
