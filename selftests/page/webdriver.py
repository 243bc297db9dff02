# SPDX-License-Identifier: GPL-2.0-or-later
"""A browser without a window, driven by the WebDriver protocol of its chromedriver."""
import base64
import http.client
import json
import os
import re
import subprocess
import time

from lab import waiting

ELEMENT = "element-6066-11e4-a52e-4f735466cecf"
PATIENCE_S = 120
KEYS = {"Tab": "\ue004", "Enter": "\ue007", "Escape": "\ue00c", "Space": " ", "Shift": "\ue008",
        "Down": "\ue015"}
# It talks to the hosts of the test only, whatever it would like to fetch or report.
ARGUMENTS = ["--headless=new", "--disable-gpu", "--no-first-run", "--disable-sync",
             "--disable-background-networking", "--disable-component-update",
             "--disable-default-apps", "--disable-extensions", "--hide-scrollbars",
             "--force-device-scale-factor=1", "--proxy-server=direct://"]


class BrowserError(Exception):
    """What the driver refuses: no such element, a script that threw."""


def uses(directory):
    """Does any process have it on its command line?"""
    for pid in filter(str.isdigit, os.listdir("/proc")):
        try:
            with open(f"/proc/{pid}/cmdline", "rb") as file:
                if directory.encode() in file.read():
                    return True
        except OSError:
            pass
    return False


class Browser:
    """One window; also a context, that ends it. hosts: the addresses that it may reach"""

    def __init__(self, directory, hosts=("127.0.0.1",), patience_s=PATIENCE_S):
        self.hosts, self.patience_s = hosts, patience_s
        self.profile = os.path.join(directory, "profile")
        self.log = open(os.path.join(directory, "chromedriver.log"), "w", encoding="utf-8")
        self.driver = subprocess.Popen(["chromedriver", "--port=0"], stdout=subprocess.PIPE,
                                       stderr=self.log, text=True, cwd=directory)
        self.port, self.session = None, ""
        try:
            self._begin()
        except BaseException:
            self.close()
            raise

    def _begin(self):
        for line in self.driver.stdout:
            found = re.search(r"started successfully on port (\d+)", line)
            if found:
                self.port = int(found.group(1))
                break
        if not self.port:
            raise BrowserError("chromedriver did not start")
        known = "".join(f", EXCLUDE {host}" for host in self.hosts)
        arguments = ARGUMENTS + [f"--user-data-dir={self.profile}",
                                 f"--host-resolver-rules=MAP * ~NOTFOUND{known}"]
        if not os.getuid():
            arguments.append("--no-sandbox")
        options = {"args": arguments, "binary": "/usr/bin/chromium"}
        value = self._ask("POST", "/session", {"capabilities": {"alwaysMatch": {
            "browserName": "chrome", "acceptInsecureCerts": True, "goog:chromeOptions": options,
            "goog:loggingPrefs": {"browser": "ALL"}}}})
        self.session = "/session/" + value["sessionId"]

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def close(self):
        if self.session:
            self._ask("DELETE", self.session)
        self.driver.terminate()
        self.driver.wait()
        self.driver.stdout.close()
        # Some of its processes end a little later, and still write there.
        end = time.monotonic() + PATIENCE_S
        while uses(self.profile) and time.monotonic() < end:
            time.sleep(0.05)
        self.log.close()

    def _ask(self, method, path, body=None):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=self.patience_s * 2)
        data = json.dumps(body or {}) if method == "POST" else None
        try:
            connection.request(method, path, data, {"Content-Type": "application/json"})
            value = json.load(connection.getresponse())["value"]
        finally:
            connection.close()
        if isinstance(value, dict) and "error" in value:
            raise BrowserError(value["message"].split("\n")[0])
        return value

    def ask(self, method, path, body=None):
        return self._ask(method, self.session + path, body)

    # ---- what a user does and sees ----

    def open(self, url):
        self.ask("POST", "/url", {"url": url})

    def run(self, script, *arguments):
        return self.ask("POST", "/execute/sync", {"script": script, "args": list(arguments)})

    def find(self, css):
        return self.ask("POST", "/element", {"using": "css selector", "value": css})[ELEMENT]

    def click(self, css):
        # The driver does not wait for the page's smooth scrolling.
        self.run("document.querySelector(arguments[0])"
                 "?.scrollIntoView({block: 'center', behavior: 'instant'})", css)
        self.ask("POST", f"/element/{self.find(css)}/click")

    def text(self, css):
        """As it is seen: nothing of what is hidden."""
        return self.ask("GET", f"/element/{self.find(css)}/text")

    def type(self, text):
        """To whatever has the focus."""
        keys = [{"type": kind, "value": key} for key in text for kind in ("keyDown", "keyUp")]
        self.ask("POST", "/actions", {"actions": [{"type": "key", "id": "k", "actions": keys}]})

    def press(self, *names):
        self.type([KEYS[name] for name in names])

    def focused(self):
        """Text and name of what has the focus."""
        return self.run("const e = document.activeElement;"
                        "return (e.id + ' ' + e.textContent).trim().replace(/\\s+/g, ' ');")

    def until(self, what, condition):
        """Waits for @condition, which may fail while the page is changing."""
        errors = [""]

        def attempt():
            try:
                return condition()
            except BrowserError as error:
                errors.append(f" ({error})")
                return None
        return waiting.until(what, attempt, self.patience_s,
                             error=lambda text: AssertionError(text + errors[-1]))

    def until_text(self, css, *parts):
        self.until(f"{css} has {parts}", lambda: all(part in self.text(css) for part in parts))

    # ---- what he sits at ----

    def cdp(self, command, **parameters):
        return self.ask("POST", "/goog/cdp/execute", {"cmd": command, "params": parameters})

    def screen(self, width, height, dark=False):
        self.cdp("Emulation.setDeviceMetricsOverride", width=width, height=height,
                 deviceScaleFactor=1, mobile=width < 600)
        self.cdp("Emulation.setEmulatedMedia", features=[
            {"name": "prefers-color-scheme", "value": "dark" if dark else "light"}])

    def shoot(self, path, whole=False):
        picture = self.cdp("Page.captureScreenshot", captureBeyondViewport=whole,
                           **({"clip": self._page()} if whole else {}))
        with open(path, "wb") as file:
            file.write(base64.b64decode(picture["data"]))

    def _page(self):
        size = self.cdp("Page.getLayoutMetrics")["cssContentSize"]
        return {"x": 0, "y": 0, "width": size["width"], "height": size["height"], "scale": 1}

    def complaints(self):
        """What the browser itself has found wrong since the last call."""
        return [entry["message"] for entry in self.ask("POST", "/se/log", {"type": "browser"})
                if entry["level"] == "SEVERE"]
