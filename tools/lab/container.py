# SPDX-License-Identifier: GPL-2.0-or-later
"""A machine of the lab in namespaces instead of a virtual machine: Lab(machine=Container).

It boots the same image with the same systemd, in under a second, on the host's kernel.  So it has
no modules and no block devices, and a power failure loses nothing that was written, except on
its cached_disk.  A line written to /dev/lab-toc is its panic.  /mnt/shared is one directory on all
containers of a lab.
"""
import contextlib
import fcntl
import functools
import os
import select
import stat
import struct
import subprocess
import tempfile
import threading
import time
import tty
from typing import BinaryIO, Iterator, Optional

from . import network, rootdisk, sandbox
from .channel import Channel
from .errors import LabError
from .node import Node

INIT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "container-init")
UNSHARE = "unshare --pid --fork --kill-child --mount --net --uts --ipc --cgroup"
CGROUP = "tocsin-lab."
STALE_S = 600
EXT4_IOC_SHUTDOWN, EXT4_GOING_FLAGS_NOLOGFLUSH = 0x8004587d, 2
_mounting = threading.Lock()
_mounts: dict[str, str] = {}


class Terminal:
    """A pseudo terminal, with the methods of a socket that Log and Channel use."""

    def __init__(self) -> None:
        master, self._slave = os.openpty()
        self._master = open(master, "r+b", buffering=0)
        tty.setraw(self._slave)
        self.path = os.ttyname(self._slave)

    def makefile(self, _mode: str) -> BinaryIO:
        return open(os.dup(self._master.fileno()), "rb")

    def sendall(self, data: bytes) -> None:
        if self._slave < 0:
            raise BrokenPipeError()
        while data:
            data = data[self._master.write(data):]

    def shutdown(self, _how: int = 0) -> None:
        os.close(self._slave)
        self._slave = -1


def _mounted(image: str) -> str:
    if image not in _mounts:
        _mounts[image] = tempfile.mkdtemp(dir=sandbox.scratch())
        subprocess.run(["mount", "-t", "ext4", "-o", "loop,ro,noload", image, _mounts[image]],
                       check=True)
    return _mounts[image]


def remove_stage(image: str) -> None:
    """Frees the memory of a stage that no machine uses any more."""
    if image in _mounts:
        subprocess.run(["umount", "-l", _mounts.pop(image)], check=True)
    os.unlink(image)


def _drop_unflushed(pid: int, device: int) -> None:
    """Ends the ext4 on the device as a power failure does, if the process has it mounted."""
    for line in _read(f"/proc/{pid}", "mountinfo").splitlines():
        number, _, directory = line.split()[2:5]
        if number == f"{os.major(device)}:{os.minor(device)}":
            mount = os.open(f"/proc/{pid}/root{directory}", os.O_RDONLY)
            if os.fstat(mount).st_dev == device:
                fcntl.ioctl(mount, EXT4_IOC_SHUTDOWN, struct.pack("I", EXT4_GOING_FLAGS_NOLOGFLUSH))
            os.close(mount)
            return


@functools.cache
def _cgroups() -> str:
    """The unified hierarchy.  Empty cgroups of labs that were killed are removed."""
    directory = tempfile.mkdtemp(dir=sandbox.scratch())
    subprocess.run(["mount", "-t", "cgroup2", "cgroup2", directory], check=True)
    for entry in os.scandir(directory):
        with contextlib.suppress(OSError):
            if entry.name.startswith(CGROUP) and entry.stat().st_ctime < time.time() - STALE_S:
                if "populated 0" in _read(entry.path, "cgroup.events"):
                    _remove_cgroup(entry.path)
    return directory


def _read(directory: str, name: str) -> str:
    with open(os.path.join(directory, name), encoding="ascii") as file:
        return file.read()


def _write(directory: str, name: str, text: str) -> None:
    with open(os.path.join(directory, name), "w", encoding="ascii") as file:
        file.write(text)


def _remove_cgroup(path: str) -> None:
    for directory, _, _ in os.walk(path, topdown=False):
        os.rmdir(directory)


def shared() -> str:
    """The directory that containers see as /mnt/shared."""
    path = os.path.join(sandbox.scratch(), "shared")
    os.makedirs(path, exist_ok=True)
    return path


def shared_disk(name: str, size: int) -> BinaryIO:
    """/dev/NAME of the containers that boot from now on; it lasts while the result is open."""
    with tempfile.NamedTemporaryFile(dir=sandbox.scratch()) as content:
        content.truncate(size)
        loop = subprocess.check_output(["losetup", "--find", "--show", content.name], text=True)
    device = open(loop.strip(), "r+b", buffering=0)
    subprocess.run(["losetup", "--detach", loop.strip()], check=True)
    os.makedirs(os.path.join(shared(), "dev", os.path.dirname(name)), exist_ok=True)
    os.mknod(os.path.join(shared(), "dev", name), stat.S_IFBLK | 0o600,
             os.fstat(device.fileno()).st_rdev)
    return device


@contextlib.contextmanager
def shared_file_system(name: str) -> Iterator[None]:
    """/mnt/shared/NAME of the containers that boot meanwhile.  It stands in for a cluster file
    system, and has the type of GlusterFS, because libvirt recognizes shared storage by its type."""
    path = os.path.join(shared(), name)
    os.makedirs(path, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=sandbox.scratch()) as content:
        os.chmod(content, 0o755)
        subprocess.run(["bindfs", "-o", "subtype=glusterfs", content, path], check=True)
        try:
            yield
        finally:
            subprocess.run(["umount", "-l", path], check=True)


class Container(Node):
    """Has power, cables, commands and logs as a Node does."""

    cached_disk: Optional[int] = None   # number of a shared_disk() that loses unflushed writes
    uptime_offset_s = 0     # added to the host's uptime from the next boot on
    cgroup = ""     # the directory of the cgroup with all its processes, while it is on
    _power: Optional[threading.Thread] = None
    _plug = -1      # closing it cuts the power

    def power_on(self) -> None:
        if self.is_on():
            raise LabError(f"{self.name} is on already")
        self.power_off()
        console, journal, control = terminals = [Terminal() for _ in range(3)]
        self.console.note("power on")
        self.console.attach(console)
        self.journal.attach(journal)
        self._channel = Channel(self.name, control)
        socket, self._plug = os.pipe()
        self._power = threading.Thread(target=self._supply, args=(socket, terminals), daemon=True)
        self._power.start()
        self.lab.note(f"{self.name}: power on")

    def power_off(self) -> None:
        if self._power is None:
            return
        self.lab.note(f"{self.name}: power off")
        self.console.note("power off")
        os.close(self._plug)
        self._power.join()
        self._power = None

    def is_on(self) -> bool:
        return self._power is not None and self._power.is_alive()

    def link(self, net: str, is_up: bool) -> None:
        network.batch([f"link set {network.tap(self.name, net)} {'up' if is_up else 'down'}"])

    def written(self) -> str:
        """The directory with the files that it has written, also while it is off."""
        return os.path.join(self.disk("node"), "upper")

    @functools.cached_property
    def root_disk(self) -> rootdisk.RootDisk:
        return rootdisk.RootDisk(os.path.join(sandbox.scratch(), f"{self.name}.node"))

    def _attach(self) -> None:
        self.lab.networks.attach(self.name, [])

    def _make_disk(self, serial: str, size: int) -> str:
        self.root_disk.wipe()
        return self.root_disk.path

    def _supply(self, socket: int, terminals: list[Terminal]) -> None:
        """Boots the machine, and again after each panic or shutdown, until the power is cut."""
        fifo = os.path.join(sandbox.scratch(), f"{self.name}.toc")
        os.mkfifo(fifo)
        toc = os.open(fifo, os.O_RDWR)
        try:
            while not select.select([socket], [], [], 0)[0] and not self.root_disk.broken:
                self._live([*(t.path for t in terminals), fifo], socket, toc)
        finally:
            for terminal in terminals:
                terminal.shutdown()
            os.close(socket)
            os.close(toc)
            os.unlink(fifo)

    def _live(self, devices: list[str], socket: int, toc: int) -> None:
        with _mounting:
            lower = f"{_mounted(self.stage)}:{_mounted(self.lab.image.root)}"
            self.cgroup = cgroup = tempfile.mkdtemp(prefix=CGROUP, dir=_cgroups())
        os.chmod(cgroup, 0o755)
        self.root_disk.free()
        unshare = UNSHARE
        if offset := self.uptime_offset_s:
            unshare += f" --time --monotonic={offset} --boottime={offset}"
        with subprocess.Popen(
                ["sh", "-c", f'echo 0 >"$0/cgroup.procs" && exec {unshare} "$@"', cgroup, INIT,
                 lower, self.disk("node"), *devices, shared(), *self._identity()],
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, start_new_session=True) as init:
            assert init.stdin and init.stdout
            init.stdout.readline()
            # The cables last as long as this descriptor, also after a shutdown.
            namespace = os.open(f"/proc/{init.pid}/ns/net", os.O_RDONLY)
            self._plug_cables(init.pid)
            init.stdin.write(b"\n")
            init.stdin.close()
            ended = os.pidfd_open(init.pid)
            ready = select.select([socket, toc, ended], [], [])[0]
            os.close(ended)
            if toc in ready:
                reason = os.read(toc, 4096).decode().strip()
                self.console.note(f"Kernel panic - not syncing: tocsin: TOC: {reason}")
            # In this order no connection is closed in a way that the peer would see.
            _write(cgroup, "cgroup.freeze", "1")
            network.batch([f"link del group {self.index}"])
            if self.cached_disk and init.poll() is None:
                _drop_unflushed(init.pid, self.cached_disk)
            _write(cgroup, "cgroup.kill", "1")
            self.root_disk.thaw()
            os.close(namespace)
        while "populated 1" in _read(cgroup, "cgroup.events"):
            time.sleep(0.005)
        _remove_cgroup(cgroup)

    def _plug_cables(self, pid: int) -> None:
        lines = []
        for number, net in enumerate(network.cables(self.config)):
            port = network.tap(self.name, net)
            lines += [f"link add {port} group {self.index} type veth peer name eth{number} "
                      f"address {network.mac(net, self.index)} netns {pid}",
                      f"link set {port} master {net.rstrip(network.STANDBY)} up"]
        network.batch(lines)
