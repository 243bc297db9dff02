# SPDX-License-Identifier: GPL-2.0-or-later
"""make try in a terminal: its ten lines, its page, and the ways to leave it.

The test's sandbox is the host of make try, so the loopback and the processes are the test's own.
"""
import base64
import contextlib
import glob
import http.client
import os
import re
import select
import socket
import ssl
import subprocess
import termios

from demo import demo, trial
from lab import sandbox, waiting
from pair import check

START_S = 1200
ANSWER_S = 240
PROMPT = r"root@(node\d):[^\n]*# "
ESCAPES = re.compile(r"\x1b\[[0-9;?]*[a-zA-Z]|\r")


def host_state():
    """Live processes, mounts, interfaces, listening ports and the lab's disks."""
    processes = set()
    for path in glob.glob("/proc/[0-9]*/cmdline"):
        with contextlib.suppress(OSError), open(path, "rb") as src:
            if src.read():
                processes.add(path)
    return (processes, os.listdir(sandbox.scratch()),
            subprocess.check_output("cat /proc/mounts; ip -br link; ss -Hltn", shell=True))


class Terminal:
    """make try on a pseudo terminal."""

    def __init__(self, log):
        self.log, self.unread, self.before = log, "", host_state()
        master, slave = os.openpty()
        self.master = open(master, "r+b", buffering=0)
        self.settings = termios.tcgetattr(master)
        self.make = subprocess.Popen(["setsid", "--ctty", "make", "try"], cwd=demo.TOP,
                                     stdin=slave, stdout=slave, stderr=slave)
        os.close(slave)

    def type(self, keys):
        self.master.write(keys.encode())

    def expect(self, pattern, seconds=ANSWER_S):
        """Returns the output up to the end of the pattern."""
        def arrived():
            if select.select([self.master], [], [], 0)[0]:
                text = self.master.read(65536).decode(errors="replace")
                self.log.write(text)
                self.unread = ESCAPES.sub("", self.unread + text)
            return re.search(pattern, self.unread)
        try:
            end = waiting.until(pattern, arrived, seconds).end()
        except (OSError, AssertionError) as err:
            raise AssertionError(f"{err}; the terminal shows:\n{self.unread}") from None
        text, self.unread = self.unread[:end], self.unread[end:]
        return text

    def command(self, line):
        """Returns the exit status and the output."""
        self.type(line + "\r")
        output = self.expect(PROMPT).partition("\n")[2].rpartition("\n")[0]
        self.type("echo status=$?\r")
        return int(re.search(r"status=(\d+)", self.expect(PROMPT))[1]), output

    def run(self, line):
        status, output = self.command(line)
        check(status == 0, f"{line}: status {status}: {output}")
        return output

    def repeat(self, line, pattern):
        return waiting.until(f"{line} to print {pattern}",
                             lambda: re.search(pattern, self.command(line)[1]), ANSWER_S, 3)[0]

    def leaves_nothing(self):
        self.make.wait(ANSWER_S)
        waiting.until("the host to be as before", lambda: host_state() == self.before, 90, 0.5)
        if not self.master.closed:
            check(termios.tcgetattr(self.master) == self.settings, "the terminal is not restored")


class Try:
    def __init__(self, log, stack):
        self.log, self.stack = log, stack
        self.terminal = self.port = self.token = self.ask_web = None
        self.lines = []

    def _open(self):
        if self.terminal:
            self.terminal.master.close()
            self.terminal.leaves_nothing()
        self.terminal = Terminal(self.log)
        self.stack.callback(self.terminal.master.close)

    def _start(self):
        self._open()
        text = self.terminal.expect(PROMPT, START_S)
        self.port = int(re.search(r"https://127\.0\.0\.1:(\d+)/", text)[1])
        self.token = re.findall(r"token: (\w+)", text)[-1]
        self.lines = re.findall(r"^  (\S.*?) +# ", text, re.M)
        check(len(self.lines) == 10, text)

    def _get(self, path, token):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        login = base64.b64encode(f"admin:{token}".encode()).decode()
        with contextlib.closing(http.client.HTTPSConnection(
                "127.0.0.1", self.port, timeout=ANSWER_S, context=context)) as page:
            page.request("GET", path, headers={"Authorization": f"Basic {login}"})
            answer = page.getresponse()
            return answer.status, answer.read().decode()

    def _page_shows(self, path, text):
        status, body = self._get(path, self.token)
        check(status == 200 and text in body.lower(), f"{path}: {status} {body}")

    def _next(self):
        return self.terminal.run(self.lines.pop(0))

    def _wait_members(self):
        self.terminal.repeat("cmviewcl", r"(?s)(node\d +up +running.*){3}")

    def start(self):
        self._start()
        check(self.port == trial.PAGE_PORT, f"port {self.port}")
        self.terminal.run("test -s /etc/tocsin/deployed.ascii")

    def page(self):
        self._page_shows("/", "<html")
        self._page_shows("/v1/package", '"web"')
        self._page_shows("/v1/me", "full_admin")
        check(self._get("/v1/package", "0" * 64)[0] == 401, "a wrong token is accepted")
        listening = subprocess.check_output(["ss", "-Hltn", f"sport = {self.port}"], text=True)
        check(listening.split()[3::5] == [f"127.0.0.1:{self.port}"], listening)

    def look(self):
        output = self._next()
        check(re.search(r"web +up +running +enabled +node2", output), output)
        self.ask_web = self.lines.pop(0)
        self.terminal.repeat(self.ask_web, "web on node2")

    def power(self):
        self._next()
        self.terminal.repeat(self.ask_web, "web on node3")
        output = self._next()
        check("node2 was lost" in output, output)
        self._next()
        self._wait_members()

    def switch(self):
        boots = "cmdo cat /proc/sys/kernel/random/boot_id | sort"
        before = self.terminal.run(self.ask_web), self.terminal.run(boots)
        self._next()
        self.terminal.repeat("cmviewcl", "isolated")
        self._next()
        self._wait_members()
        after = self.terminal.repeat(self.ask_web, "package web.*"), self.terminal.run(boots)
        check(after == before, f"before: {before}, after: {after}")

    def edit(self):
        self.terminal.type(self.lines.pop(0) + "\r")
        self.terminal.expect(r" 1/\d+ ")    # vi's status line
        self.terminal.type("/service_restart\r$r7:wq\r")
        self.terminal.expect(r"\[y/n\]")
        self.terminal.run("y")
        self.terminal.run("cmgetconf -p web | grep 'service_restart.*7'")

    def move(self):
        self._next()
        self.terminal.repeat(self.ask_web, "web on node1")

    def mistakes(self):
        for line in ("lab", "lab off", "lab off node4", "lab cut node1"):
            status, output = self.terminal.command(line)
            check(status == 2 and "usage: " in output, f"{line}: {status} {output}")
        check("already" in self.terminal.run("lab on node1"), "node1 was off")
        self.terminal.type("sh -c 'echo $((6 * 7)); exec sleep 9999'\r")
        self.terminal.expect("42")
        self.terminal.type("\x03")
        self.terminal.expect(PROMPT)

    def own_node(self):
        self.terminal.type("lab off node1\r")
        self.terminal.expect("root@node2:~# ")
        self.terminal.repeat(self.ask_web, "web on node2")
        self._page_shows("/v1/package", '"web"')

    def leave(self):
        check(len(self.lines) == 1, f"not tried: {self.lines}")
        self.terminal.type(self.lines.pop() + "\r")
        self.terminal.expect("The cluster is removed")
        self.terminal.leaves_nothing()
        check(self.terminal.make.returncode == 0, f"status {self.terminal.make.returncode}")

    def interrupt(self):
        self._open()
        self.terminal.expect("booting", START_S)
        waiting.until("three machines", lambda: subprocess.getoutput("cat /proc/[0-9]*/comm")
                      .count("qemu-system") == 3, ANSWER_S, 0.5)
        self.terminal.type("\x03")
        output = self.terminal.expect(r"\*\*\*")
        check("Traceback" not in output, output)
        self.terminal.leaves_nothing()
        self.terminal = None

    def busy_port(self):
        self.stack.enter_context(socket.create_server(("127.0.0.1", trial.PAGE_PORT)))
        self._start()
        self._page_shows("/v1/package", '"web"')

    def reset(self):
        self.terminal.type("kill -9 $(pidof cmcld)\r")
        self.terminal.expect("root@node2:~# ")

    def hang_up(self):
        self.terminal.master.close()
        self.terminal.leaves_nothing()


STEPS = (
    ("cmdeploycl makes the cluster, and a shell follows ten lines", Try.start, True),
    ("the page is on the loopback only, and takes the printed token", Try.page, False),
    ("web runs and answers", Try.look, False),
    ("a node loses power, cmwhy says so, and the node returns", Try.power, False),
    ("the shell, the nodes and web survive the cut of the switch", Try.switch, False),
    ("web is edited in vi", Try.edit, False),
    ("web is moved", Try.move, False),
    ("wrong commands and Ctrl-C do not end the shell", Try.mistakes, False),
    ("the shell and the page move when their node loses power", Try.own_node, False),
    ("exit leaves nothing", Try.leave, False),
    ("Ctrl-C during the boot leaves nothing", Try.interrupt, False),
    ("the page takes another port if its port is busy", Try.busy_port, True),
    ("the shell moves when its node is reset", Try.reset, False),
    ("a closed terminal leaves nothing", Try.hang_up, False),
)


def run(steps, results, _stage):
    os.makedirs(results, exist_ok=True)
    with open(os.path.join(results, "terminal.log"), "w", 1, encoding="utf-8") as log, \
            contextlib.ExitStack() as stack:
        play = Try(log, stack)
        for name, step, needed in STEPS:
            steps.run(f"make try: {name}", lambda s=step: s(play), needed)
