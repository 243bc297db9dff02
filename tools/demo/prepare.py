# SPDX-License-Identifier: GPL-2.0-or-later
"""Builds Tocsin while the kernel is fetched and the nodes' image is made."""
import os
import pathlib
import shutil
import signal
import subprocess
import sys

from lab import qemu

from . import progress

TOP = pathlib.Path(__file__).resolve().parents[2]
BUILD = TOP / "build"
STAGE = str(BUILD / "demo-stage")
LOG = BUILD / "demo-install.log"
# A message in the log, and the work that follows the message.  The last step comes first.
IMAGE_STEPS = (("/tocsin/image/", "the nodes' image is ready"),
               ("lab/image: making the image", "packing the nodes' image"),
               ("lab/image: making a Debian", "installing Debian into the nodes' image"),
               ("", "fetching the nodes' kernel"))


def _state() -> str:
    sources = [path.relative_to(TOP / "userspace") for path in TOP.glob("userspace/**/*.c")]
    compiled = sum((BUILD / "release/obj" / path.with_suffix(".o")).exists() for path in sources)
    log = LOG.read_text(errors="replace")
    image = next(text for message, text in IMAGE_STEPS if message in log)
    if compiled == len(sources):
        return f"finishing the module and the programs; {image}"
    return f"{compiled} of {len(sources)} files compiled; {image}"


def _build() -> None:
    # The image's job often waits for the network, so it does not count.
    jobs = len(os.sched_getaffinity(0)) + 1
    with LOG.open("w") as log, progress.step("building Tocsin and the nodes' image", _state):
        done = subprocess.run(["make", "-s", f"-j{jobs}", "-C", str(TOP), "lab-image",
                               "install-lab", f"DESTDIR={STAGE}"], stdin=subprocess.DEVNULL,
                              stdout=log, stderr=log, check=False)
    if done.returncode:
        tail = LOG.read_text(errors="replace").splitlines()[-15:]
        sys.exit("\n".join([*tail, f"demo: the build failed; see {LOG}"]))


def run(name: str) -> str:
    """Fills STAGE.  Returns the directory for the logs of the run with this name."""
    if signal.getsignal(signal.SIGINT) is signal.default_int_handler:
        signal.signal(signal.SIGINT, signal.SIG_DFL)    # Ctrl-C needs no traceback
    BUILD.mkdir(exist_ok=True)
    _build()
    if qemu.accel() == list(qemu.TCG):
        progress.say("KVM is not usable here, so the machines are emulated and slow")
    results = BUILD / "demo" / name
    # Old dumps would be mistaken for new ones.
    shutil.rmtree(results, ignore_errors=True)
    return str(results)
