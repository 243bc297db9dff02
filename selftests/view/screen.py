# SPDX-License-Identifier: GPL-2.0-or-later
"""cmviewcl -w, read from a pipe and from a pseudo terminal."""
import contextlib
import fcntl
import os
import pty
import re
import select
import signal
import struct
import subprocess
import termios

from mock import PROGRAM

PATIENCE_S = 60
ENTER, LEAVE = "\033[?1049h\033[?25l", "\033[?25h\033[?1049l"


def read_until(file, done):
    """What comes until `done` of all of it is true, or the end."""
    text = ""
    while not done(text):
        ready, _, _ = select.select([file], [], [], PATIENCE_S)
        assert ready, f"nothing more comes after {text!r}"
        try:
            piece = os.read(file, 65536)
        except OSError:     # a terminal without a program at its other end
            piece = b""
        if not piece:
            break
        text += piece.decode()
    return text


@contextlib.contextmanager
def running(*arguments, **more):
    """cmviewcl, which ends with the test, also with one that fails."""
    with subprocess.Popen([PROGRAM, "cmviewcl", *arguments], **more) as program:
        try:
            yield program
        finally:
            program.kill()


def piped(node, later):
    """What -w prints until the change from the node's status to `later` is told."""
    # A shell's background job ignores SIGINT, and so would cmviewcl.
    with running("-w", "1", env=node.environment(), stdout=subprocess.PIPE,
                 preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)) as program:
        file = program.stdout.fileno()
        text = read_until(file, lambda text: text.endswith("\n\n") and "CLUSTER" in text)
        node.cmcld.wait_asked(4)    # nothing has changed: nothing is printed
        node.change(later)
        text += read_until(file, lambda text: text.endswith("\n\n") and "unowned" in text)
        program.send_signal(signal.SIGINT)
        text += read_until(file, lambda text: False)
        program.wait(PATIENCE_S)
    assert program.returncode == -signal.SIGINT, program.returncode
    return text


def check(node, later, rows, columns):
    """A terminal of this size: pictures fit, and Ctrl-C gives it back."""
    master, slave = pty.openpty()
    fcntl.ioctl(slave, termios.TIOCSWINSZ, struct.pack("HHHH", rows, columns, 0, 0))
    before = termios.tcgetattr(slave)
    with running("-w", "3600", stdin=slave, stdout=slave, stderr=slave, start_new_session=True,
                 env={**node.environment(), "TERM": "xterm"},
                 preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0)) as program:
        text = read_until(master, lambda text: "\033[J" in text)
        # The first answer is for what comes before the pictures.
        wanted = node.change(later) - 1 - text.count("\033[J")
        text += read_until(master, lambda text: text.count("\033[J") >= wanted)
        os.write(master, b"\x03")
        text += read_until(master, lambda text: LEAVE in text)
        program.wait(PATIENCE_S)
    assert program.returncode == -signal.SIGINT, program.returncode
    assert termios.tcgetattr(slave) == before
    os.close(slave)
    os.close(master)
    assert text.startswith(ENTER) and text.rstrip("^C\r\n").endswith(LEAVE), text
    pictures = text.split("\033[H")[1:]
    assert len(pictures) >= 2, text
    for picture in pictures:
        lines = re.sub("\033\\[[?0-9]*[A-Za-z]", "", picture).replace("^C", "").split("\r\n")
        assert len(lines) <= rows, (rows, picture)
        assert max(map(len, lines)) <= columns, (columns, picture)
    if rows < 20:
        assert "more lines" in pictures[-1], pictures[-1]
    else:
        assert "unowned" in pictures[-1], pictures[-1]
