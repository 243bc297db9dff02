# SPDX-License-Identifier: GPL-2.0-or-later
"""Connects the user's terminal to a root shell on a node.

The shell runs on a virtio console, because ssh would not survive the cut of the switch.
"""
import contextlib
import os
import select
import shutil
import sys
import termios
import tty
from typing import Any, Iterator

from lab.errors import LabError

DEVICE = "/dev/hvc1"
START = ("cd /root && exec env --default-signal HOME=/root TERM=xterm "
         f"setsid --wait --ctty bash --login <>{DEVICE} >&0 2>&0")
LEAVE = b"\x1d"         # Ctrl-]
END_OF_INPUT = b"\x04"
CRASH = "Kernel panic|crash-init"
LOOK_S = 0.5
ANSWER_S = 20


@contextlib.contextmanager
def _raw_terminal() -> Iterator[None]:
    if not os.isatty(0):
        yield
        return
    settings = termios.tcgetattr(0)
    try:
        tty.setraw(0)
        yield
    finally:
        with contextlib.suppress(termios.error):    # the terminal may be closed
            termios.tcsetattr(0, termios.TCSANOW, settings)


def _resize(size: os.terminal_size) -> str:
    return f"stty -F {DEVICE} rows {size.lines} cols {size.columns}"


def _is_usable(node: Any) -> bool:
    try:
        state = node.run("systemctl is-system-running", ANSWER_S, check=False).out.strip()
    except LabError:
        return False
    return state in ("starting", "running", "degraded")


def _attach(node: Any) -> bool:
    """Returns True if the user has left, False if the node went down."""
    size, mark, port = shutil.get_terminal_size(), node.console.mark(), node.sockets["terminal"]
    shell = node.start(f"exec 3<{DEVICE}; {_resize(size)} sane; {START} 3<&-")
    interactive = os.isatty(0)
    prompted = input_ended = False
    while not node.console.find(CRASH, mark):
        # The console drops what is typed before the shell runs.
        ready = select.select([port, 0] if prompted and not input_ended else [port], [], [],
                              LOOK_S)[0]
        if port in ready:
            output = port.recv(65536)
            if not output:
                return False
            sys.stdout.buffer.write(output)
            sys.stdout.flush()
            prompted = True
        elif not shell.running():
            shell.wait(ANSWER_S)
            return _is_usable(node)
        elif input_ended:
            port.sendall(END_OF_INPUT)
        if 0 in ready:
            keys = os.read(0, 1024)
            input_ended = not keys
            if LEAVE in keys or (input_ended and interactive):
                return True
            port.sendall(keys)
        if size != shutil.get_terminal_size():
            size = shutil.get_terminal_size()
            node.start(_resize(size))
    return False


def run(lab: Any) -> None:
    """Returns when the user leaves.  If the shell's node goes down, another node takes over."""
    nodes = lab.nodes
    while True:
        node = lab.wait("a node for the shell", lambda: next(filter(_is_usable, nodes), None), 300)
        try:
            with _raw_terminal():
                if _attach(node):
                    return
        except BrokenPipeError:
            if node.is_on():    # the reader of the output has left
                return
        except (LabError, ConnectionResetError):
            pass
        print(f"\n{node} went down. A new shell opens on a node that is up.", flush=True)
        nodes.remove(node)
        nodes.append(node)
