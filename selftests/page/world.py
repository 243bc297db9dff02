# SPDX-License-Identifier: GPL-2.0-or-later
"""A real cmomd with the page, and a way to it for a browser."""
import hashlib
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import threading
import time
import urllib.request

from cluster import Cluster

TOP = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
OUT = os.path.join(TOP, "build", "page")
CMOMD = os.path.join(TOP, "build", "release", "sbin", "cmomd")
NOBODY = 65534          # may administer package web (configuration.c)
STRANGER = 65533
TOKEN = "a-token-of-ann"


class Relay:
    """From a port of this machine to cmomd's socket, whose clients are known by their user."""

    def __init__(self, path):
        self.path, self.cut = path, False
        self.listener = socket.create_server(("127.0.0.1", 0), backlog=64)
        self.address = "127.0.0.1:%d" % self.listener.getsockname()[1]
        self.ends = set()
        threading.Thread(target=self._accept, daemon=True).start()

    def _accept(self):
        while True:
            client = self.listener.accept()[0]
            server = socket.socket(socket.AF_UNIX)
            # Before the check of self.cut, so that a concurrent lose() misses no connection.
            self.ends.add(client)
            try:
                if self.cut:
                    raise OSError
                server.connect(self.path)
            except OSError:
                self.ends.discard(client)
                client.close()
                continue
            self.ends.add(server)
            for ends in ((client, server), (server, client)):
                threading.Thread(target=self._copy, args=ends, daemon=True).start()

    def _copy(self, source, target):
        try:
            while data := source.recv(65536):
                target.sendall(data)
        except OSError:
            pass
        for end in (source, target):
            self.ends.discard(end)
            try:
                end.shutdown(socket.SHUT_RDWR)
            except OSError:
                pass

    def lose(self):
        """The network fails, until it is found again."""
        self.cut = True
        for end in list(self.ends):
            try:
                end.shutdown(socket.SHUT_RDWR)
            except OSError:
                pass

    def find(self):
        self.cut = False


class OtherUser:
    """A relay in a process of another user; only root can have one. A context."""

    def __init__(self, uid, path):
        reader, writer = os.pipe()
        self.pid = os.fork()
        if not self.pid:
            self._serve(uid, path, writer)
        os.close(writer)
        with open(reader, encoding="utf-8") as file:
            self.address = file.read()

    @staticmethod
    def _serve(uid, path, writer):
        os.setgid(uid)
        os.setuid(uid)
        relay = Relay(path)
        with open(writer, "w", encoding="utf-8") as file:
            file.write(relay.address)
        signal.pause()
        os._exit(0)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        os.kill(self.pid, signal.SIGKILL)
        os.waitpid(self.pid, 0)


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


class World:
    """cmomd in a directory of its own, with the made-up cluster. A context."""

    def __init__(self):
        os.makedirs(OUT, exist_ok=True)
        self.directory = tempfile.mkdtemp(prefix="tocsin-page-")
        os.chmod(self.directory, 0o755)
        self.port = free_port()
        self._configure()
        self._open_to_others()
        self.cluster = Cluster(self.directory)
        self.log = open(os.path.join(OUT, "cmomd.log"), "w", encoding="utf-8")
        self.cmomd = None
        self.start()
        self.relay = Relay(os.path.join(self.directory, "cmomd.sock"))

    def _configure(self):
        program = os.path.join(self.directory, "configuration")
        build = os.path.join(TOP, "build", "release")
        subprocess.run(["cc", "-std=gnu23", "-D_GNU_SOURCE", "-Wall", "-Werror",
                        f"-I{TOP}/userspace/pure", f"-I{TOP}/userspace/lib",
                        f"-I{TOP}/include/uapi",
                        "-iquote", f"{TOP}/kmod/core", "-o", program,
                        f"{TOP}/selftests/page/configuration.c",
                        *(f"{build}/lib/lib{room}.a" for room in ("conf", "base", "core"))],
                       check=True)
        with open(os.path.join(self.directory, "cmclconfig"), "wb") as file:
            subprocess.run([program], stdout=file, stderr=subprocess.DEVNULL, check=True)

    def _open_to_others(self):
        """What administrators make: a certificate, and a token for ann."""
        key = os.path.join(self.directory, "cmomd.key")
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                        "ec_paramgen_curve:prime256v1", "-nodes", "-subj", "/CN=n1", "-days", "2",
                        "-keyout", key, "-out", os.path.join(self.directory, "cmomd.crt")],
                       check=True, stderr=subprocess.DEVNULL)
        os.chmod(key, 0o600)
        with open(os.path.join(self.directory, "tokens"), "w", encoding="utf-8") as file:
            os.fchmod(file.fileno(), 0o600)
            file.write(f"ann {hashlib.sha256(TOKEN.encode()).hexdigest()} 2026-01-31\n")

    def start(self):
        path = os.path.join(self.directory, "cmomd.sock")
        self.cmomd = subprocess.Popen(
            [CMOMD, "--etc", self.directory, "--run", self.directory,
             "--page", f"{TOP}/userspace/page", "--log", os.path.join(OUT, "requests.log"),
             "--node", "n1", "--deadline", "60", "--port", str(self.port)], stderr=self.log)
        while not os.path.exists(path):
            if self.cmomd.poll() is not None:
                raise RuntimeError("cmomd has ended: see build/page/cmomd.log")
            time.sleep(0.01)

    def get(self, path):
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(f"http://{self.relay.address}{path}", timeout=60) as answer:
            return answer.read().decode()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.cmomd.terminate()
        self.cmomd.wait()
        self.log.close()
        shutil.rmtree(self.directory)
