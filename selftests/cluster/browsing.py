# SPDX-License-Identifier: GPL-2.0-or-later
"""The step "browser": Chromium shows the page of a real node, through a careless proxy."""
import contextlib
import os
import re
import socket
import sys
import tempfile
import threading

from lab import network

from world import Finding

sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "../page"))
from webdriver import Browser, BrowserError  # noqa: E402  (after sys.path)

PORT = 5303
PATIENCE_S = 45
OPEN_ROWS = 'document.querySelectorAll(".rows > li > details").forEach((row) => row.open = true)'
# The page aborts a request after 6 s. Until the proxy fails, that only means that the host is busy.
PATIENT = """const abort = AbortController.prototype.abort;
    AbortController.prototype.abort = function () { if (window.mayAbort) abort.call(this); };"""
TEXT = """const e = document.querySelector(arguments[0]);
    return !e ? "" : e.options ? [...e.options].map((one) => one.value).join(" ") : e.innerText"""


class Proxy:
    """A client learns that the server's end of its connection is gone only when it sends."""

    def __init__(self, server):
        self.server, self.is_cut, self.uplinks = server, False, []
        self.listener = socket.create_server(("127.0.0.1", 0), backlog=64)
        self.address = "127.0.0.1:%d" % self.listener.getsockname()[1]
        threading.Thread(target=self._accept, daemon=True).start()

    def _accept(self):
        with self.listener, contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self._serve, args=self.listener.accept()[:1],
                                 daemon=True).start()

    def _serve(self, client):
        with client, contextlib.suppress(OSError), socket.create_connection(self.server) as uplink:
            self.uplinks.append(uplink)
            if not self.is_cut:
                threading.Thread(target=self._answer, args=(uplink, client), daemon=True).start()
                self._copy(client, uplink)

    def _answer(self, uplink, client):
        self._copy(uplink, client)
        if not self.is_cut:
            self._end(client)

    @staticmethod
    def _copy(source, target):
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                target.sendall(data)

    @staticmethod
    def _end(connection):
        with contextlib.suppress(OSError):
            connection.shutdown(socket.SHUT_RDWR)

    def cut(self):
        self.is_cut = True
        for uplink in self.uplinks:
            self._end(uplink)

    def close(self):
        self._end(self.listener)


class Browsing:
    def __init__(self, player):
        self.player = player
        self.ends = contextlib.ExitStack()
        self.page = self.proxy = None

    def close(self):
        self.ends.close()

    def step_browser(self, verb, *words):
        try:
            getattr(self, "_" + verb)(*words)
        except (AssertionError, BrowserError) as error:
            if self.page:
                self._shoot("failed")
            raise Finding("expectation", f"browser {verb}: {error}") from None

    def _start(self, node):
        directory = self.ends.enter_context(tempfile.TemporaryDirectory())
        self.page = self.ends.enter_context(Browser(directory, patience_s=PATIENCE_S))
        self.page.screen(1280, 800)
        self.page.cdp("Page.addScriptToEvaluateOnNewDocument", source="{%s}" % PATIENT)
        self.proxy = Proxy((network.address("data", self.player.world[node].index), PORT))
        self.ends.callback(self.proxy.close)

    def _login(self, user, file):
        """The driver cannot type into the browser's own dialog, so the address has the token."""
        token = self.player.world.ask("node1", f"cat {file}").strip()
        self.page.open(f"https://{user}:{token}@{self.proxy.address}/")

    def _proxy(self, state):
        if state == "cut":
            self.page.run("window.mayAbort = true")
            self.proxy.cut()
        else:
            self.proxy.is_cut = False

    def _click(self, *css):
        def attempt():
            self.page.run(OPEN_ROWS)
            self.page.click(" ".join(css))
            return True
        self.page.until(" ".join(css), attempt)

    def _type(self, text):
        self.page.type(text)

    def _press(self, *keys):
        self.page.press(*keys)

    def _text(self, css):
        return " ".join(self.page.run(TEXT, css).split())

    def _shows(self, css, *words):
        pattern = " ".join(words)
        try:
            self.page.until(pattern, lambda: re.search(pattern, self._text(css)))
        finally:
            self.player.say(self._text(css), 8)

    def _lacks(self, css, *words):
        assert not re.search(" ".join(words), self._text(css)), self._text(css)

    def _focus(self, *css):
        self.page.until(f"the focus on {' '.join(css)}", lambda: self.page.run(
            "return document.activeElement.matches(arguments[0])", " ".join(css)))

    def _status(self, path, status):
        got = self.page.run("return fetch(location.origin + arguments[0]).then((a) => a.status)",
                            path)
        assert got == int(status), f"{path}: {got}"

    def _shoot(self, name):
        self.page.shoot(os.path.join(self.player.results, f"{name}.png"))
