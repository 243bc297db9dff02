# SPDX-License-Identifier: GPL-2.0-or-later
"""What the tests of the page have in common: a browser that shows a cluster of their making."""
import os

from lab.tap import Skip
from cluster import event, incident, package, power_off
from webdriver import BrowserError
from world import OUT

WIDE, TELEPHONE = (1280, 800), (390, 844)
# Counts the streams that the page opens.
COUNT_STREAMS = """
    window.streams = [];
    window.EventSource = class extends EventSource {
        constructor(url) { super(url); window.streams.push(this); }
    };"""
# The page aborts a request after 6 s, and repeats some requests only a minute later.
# No daemon hangs in these tests, so a late answer only means that the host is busy.
NEVER_ABORT = "AbortController.prototype.abort = () => {};"
# The first answers arrive in any order, and each is drawn in the next frame.
IS_LOADED = """return import("/live.js").then(({ data, link }) =>
    data.cluster && data.me && data.problems && data.eventsMissing &&
    (link.streaming || !arguments[0]) &&
    new Promise((resolve) => requestAnimationFrame(() => resolve(true))));"""


class Stage:
    def __init__(self, world, browser):
        self.world, self.cluster, self.browser = world, world.cluster, browser
        browser.cdp("Page.addScriptToEvaluateOnNewDocument", source=COUNT_STREAMS + NEVER_ABORT)

    def reset(self):
        """As every test finds it: all is well, on a wide screen."""
        ended = self.world.cmomd.poll()
        assert ended is None, f"cmomd has ended, with {ended}: see build/page/cmomd.log"
        self.world.relay.find()
        self.cluster.reset()
        if not self.cluster.cmcld.runs:
            self.cluster.start()
        self.browser.screen(*WIDE)
        self.browser.complaints()

    def open(self, url=None):
        """Loads the page, and waits until it shows the status, problems, history and buttons."""
        # The previous page may have filled cmomd's cache while the test set up its cluster.
        self.cluster.renew()
        self.browser.open(url or f"http://{self.world.relay.address}/")
        has_cmcld = self.cluster.cmcld.runs
        self.browser.until("the first answers", lambda: self.browser.run(IS_LOADED, has_cmcld))
        self.headline(("running", "is ", "are "))

    def headline(self, parts):
        """Waits until the sentence on top has one of @parts; returns it."""
        parts = (parts,) if isinstance(parts, str) else parts
        return self._wait_for_headline(
            parts, lambda seen: any(part in seen for part in parts) and "Waiting" not in seen)

    def headline_is(self, text):
        """Waits for exactly @text. Status and problems arrive apart, so others may come first."""
        self._wait_for_headline(repr(text), lambda seen: seen == text)

    def _wait_for_headline(self, wanted, matches):
        seen = ""

        def has_come():
            nonlocal seen
            seen = self.browser.text("#headline")
            return matches(seen)
        try:
            self.browser.until("headline", has_come)
        except AssertionError:
            raise AssertionError(f"headline {wanted}: it is '{seen}'") from None
        return seen

    def shoot(self, name):
        """Pictures for people, beside the results."""
        for suffix, size, dark in (("", WIDE, False), ("-dark", WIDE, True),
                                   ("-telephone", TELEPHONE, False)):
            self.browser.screen(*size, dark)
            self.browser.shoot(os.path.join(OUT, f"{name}{suffix}.png"))
        width = self.browser.run("return document.documentElement.scrollWidth")
        assert width <= TELEPHONE[0], f"{name}: {width} pixels wide on a telephone"
        self.browser.screen(*WIDE)

    # ---- what may have happened ----

    def lose_n3(self):
        node = self.cluster.nodes[2]
        node.update(status="down", state="failed", connected=False)
        for path in node["paths"]:
            path.update(state="down", rtt_ns=0, last_heard_ns=700 * 10 ** 9, lost=3)
        self.cluster.packages[2] = package("mail", "n1", ("n3", "n1", "n2"), run=2,
                                           cause="node_failed", reason="node failed",
                                           why="node failed: n3")
        self.cluster.events += power_off(725)
        self.cluster.tell()

    def fail_web(self, why="run script failed (exit 1)"):
        self.cluster.packages[0] = package("web", None, state="failed", auto_run=False, run=3,
                                           cause="start_exit_1",
                                           reason="run script failed (exit 1)", why=why)
        self.cluster.events += [
            event(301, "package-why", "n2", package="web", run=3, state="starting", owner="n2"),
            event(300, "package-why", "n2", package="web", run=3, state="halted", owner="-",
                  text=why)]
        self.cluster.incidents.insert(0, incident("web", "Package web failed.", 301, None, "web"))
        self.cluster.tell()


__all__ = ["BrowserError", "Skip", "Stage", "TELEPHONE", "WIDE"]
