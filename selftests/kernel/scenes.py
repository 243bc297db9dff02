# SPDX-License-Identifier: GPL-2.0-or-later
"""Each script in scenes/ is a case of the gates that names its own hardware, in comment lines:

    # qemu: ARGUMENTS       @ is a scratch folder with the empty disks d0 to d7
    # modules: NAME[,PARAMETER]...
    # tools: PATHS          programs of the host, beside ip and tc
    # panic: TEXT           the scene ends with this TOC, after "note armed"
    # early: WORDS          EARLY-WORD must be in a file of the scratch folder at the end

LATE-WORD in such a file fails the scene, and so does a command that QEMU's monitor refuses.
guest-scene.sh has the functions for the scripts.
"""
import re
import socket
import tempfile
from pathlib import Path

from lab import micro
import gates
import hangs
import spaces

HERE = Path(__file__).absolute().parent
FOLDER = "scenes/"
REQUEST = "to QEMU: "
PROMPT = b"(qemu) "
DISKS = 8
DISK_BYTES = 8 << 20
TIMEOUT_S = 600


def header(script, key):
    return " ".join(re.findall(f"^# {key}:(.*)", (HERE / script).read_text(), re.M)).split()


def cases(case):
    def scene(path):
        script = FOLDER + path.name
        panic = " ".join(header(script, "panic"))
        return case("scene: " + path.stem, script, long=True, memory_mb=384, timeout_s=TIMEOUT_S,
                    modules=[word.replace(",", " ") for word in header(script, "modules")],
                    tools=["deed", spaces.IP, gates.TC, *header(script, "tools")],
                    panic=gates.TOC + panic if panic else None, late_ms=hangs.LATE_MS)

    return [scene(path) for path in sorted((HERE / FOLDER).glob("*.sh"))]


def command(path, line):
    """Gives a line to QEMU's monitor, and returns the answer without the echo."""
    with socket.socket(socket.AF_UNIX) as monitor:
        monitor.connect(path)
        monitor.sendall(line.encode() + b"\n")
        heard = b""
        while heard.count(PROMPT) < 2 and (more := monitor.recv(65536)):
            heard += more
    return b"".join(heard.split(PROMPT)[1:2]).partition(b"\n")[2].decode().strip()


def judge(case, outcome, scratch):
    words = {word.decode() for path in Path(scratch).iterdir() if path.is_file()
             for word in re.findall(rb"(?:LATE|EARLY)-[a-z0-9]+", path.read_bytes())}
    late = sorted(word for word in words if word.startswith("LATE"))
    missing = [word for word in header(case.script, "early") if "EARLY-" + word not in words]
    if late:
        return "passed the shut gates: " + " ".join(late)
    if missing:
        return "did not pass the open gates: " + " ".join(missing)
    return "a step before the TOC has failed" if case.panic and "not ok" in outcome.output else ""


def run(case, machine):
    with tempfile.TemporaryDirectory() as scratch:
        refusals = []

        def watch(_, line):
            if REQUEST in line:
                try:
                    refusals.append(command(scratch + "/monitor", line.partition(REQUEST)[2]))
                except OSError as err:
                    refusals.append("" if line.endswith("quit") else f"{line}: {err}")

        for number in range(DISKS):
            with open(f"{scratch}/d{number}", "wb") as disk:
                disk.truncate(DISK_BYTES)
        machine.watch = watch
        machine.files.append((str(HERE / "guest-scene.sh"), "/test/guest-scene.sh"))
        machine.qemu_args += ["-monitor", f"unix:{scratch}/monitor,server=on,wait=off",
                              *(word.replace("@", scratch) for word in header(case.script, "qemu"))]
        outcome = micro.run(machine)
        outcome.reason = outcome.reason or "".join(refusals) or judge(case, outcome, scratch)
    return outcome
