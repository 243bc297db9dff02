# SPDX-License-Identifier: GPL-2.0-or-later
"""What an operator sees."""
import json
import os
import re
import time

from cluster import event, incident, node, package
from stage import Skip
from world import NOBODY, OUT, STRANGER, TOKEN, TOP, OtherUser

HOSTILE = "<img src=x onerror='window.hit=1'><script>window.hit=1</script>"
# What there are buttons for; those of a closed row are not seen, but there.
ALLOWED = """return [...new Set([...document.querySelectorAll("button[data-verb]")]
    .filter((button) => button.classList.contains("allowed"))
    .map((button) => button.dataset.name))]"""
LOGS = """return [...document.querySelectorAll(".log")]
    .filter((log) => getComputedStyle(log).display !== "none").map((log) => log.dataset.name)"""
LOG_STATUS = "return fetch('/v1/package-log?package=%s').then((answer) => answer.status)"
# Where the other nodes' pages are, from the URL of this one.
OTHER_PAGES = """
    const subnets = [{ interfaces: [{ node: "n1", address: "192.0.2.1" },
        { node: "n2", address: "192.0.2.2" }] }, ...[1, 2].map((n) => (
        { heartbeat: true, path: 0, interfaces: [{ node: `n${n}`, address: `10.0.${n}.1` }] }))];
    const data = { answered: "n1", nodes: [{ name: "n1" }, { name: "n2" }], subnets };
    const hosts = ["n1.example.com", "192.0.2.1", "10.0.1.1", "ha.example.com"];
    return import("/age.js").then((age) => hosts
        .flatMap((host) => age.otherPages(data, new URL(`https://${host}:5303/x`)))
        .map((page) => page.url));"""


def healthy(stage):
    """all is well: one sentence, who has answered, where each package runs"""
    page = stage.browser
    stage.open()
    stage.headline_is("All 3 packages are running.")
    page.until_text("#link", "n1 answered")
    page.until_text("#fact-nodes", "3 of 3 up")
    page.until_text("#fact-survival", "Yes")
    page.until_text("#package-list", "db", "on n2", "mail", "on n3", "web", "on n1")
    page.until_text("#paths", "n3", "0.15 ms")
    page.until_text("#quorum", "qs1 is up")
    page.until_text("#storage", "vg-data", "package db", "held", "lto1")
    page.until_text("#event-list", "web runs on n1 (cluster started)")
    assert page.run("return document.querySelectorAll('#problems li').length") == 0
    stage.shoot("healthy")
    # The story may be unknown to this build; nothing else may be refused or break a policy.
    wrong = [text for text in page.complaints() if "/v1/story" not in text]
    assert not wrong, wrong


def package_failed(stage):
    """a package failed: which, since when, why, and what to do"""
    page = stage.browser
    stage.open()
    stage.fail_web()
    stage.headline_is("web is not running.")
    page.until_text("#headline-age", "since", "(5 min)")
    page.until_text("#problems", "run script failed (exit 1)", "What to do", "tocsin logs web",
                    "tocsin start web")
    # What is wrong comes first.
    page.until_text("#package-list li", "failed", "web", "on no node")
    stage.shoot("package-failed")
    stage.cluster.packages[0].update(error="<b>80</b> is in use", error_node="n2")
    stage.cluster.tell()
    stage.headline_is("web is not running: <b>80</b> is in use (on n2).")


def retried(stage):
    """an outage counts from the last time that the package ran, whatever was retried"""
    page, incidents = stage.browser, stage.cluster.incidents
    stage.fail_web()
    incidents.append(incident("again", "Package web could not start.", 27, None, "web"))
    stage.cluster.events.append(event(27, "package-why", package="web", run=4, state="halted"))
    stage.open()
    page.until_text("#headline-age", "since", "(5 min)")
    end_us = incidents[0]["begin_us"] + 319 * 10**6
    for one in incidents:
        one["packages"][0].update(up_us=end_us, outage_us=end_us - one["begin_us"])
    stage.open()
    page.until_text("#last-failure", "could not start. web was down for about 5 min 19 s.")


def roles(stage):
    """replicas: the page and the metrics have each role, score and report"""
    page = stage.browser
    instances = [{"name": name, "status": "up", "state": "running", "role": role, "score": score}
                 for name, role, score in (("n1", "replica", -1), ("n2", "primary", 7),
                                           ("n3", "replica", None))]
    instances[0].update(replica_state="copying", detail="<b>", progress_percent=100, timeline=2,
                        lag_bytes=5)
    stage.cluster.packages.append(package("cache", None, type="multi_node", status="up",
                                          state="running", instances=instances))
    stage.open()
    page.until_text("#package-list", "cache", "primary on n2")
    shown = "n1: replica, score -1, copying (<b>), 100 % done, timeline 2, lag 5 bytes; n2"
    assert shown in page.run(
        "return document.querySelector('#package-list').textContent")
    samples = re.findall(r'^tocsin_replica_(\w+)\{package="cache",node="(\w+)"(?:,\w+="(\w+)")?\} '
                         r"(-?[1-9])$", stage.world.get("/metrics"), re.M)
    assert samples == [("role", "n1", "replica", "1"), ("role", "n2", "primary", "1"),
                       ("role", "n3", "replica", "1"), ("score", "n1", "", "-1"),
                       ("score", "n2", "", "7"), ("state", "n1", "copying", "1"),
                       ("timeline", "n1", "", "2"), ("lag_bytes", "n1", "", "5"),
                       ("progress_ratio", "n1", "", "1")], samples


def several_nodes(stage):
    """a package on several nodes: each node lists it, and one instance is not the whole"""
    page = stage.browser
    own = [{"name": "n1", "status": "up", "state": "running", "role": "primary", "score": 2},
           {"name": "n2", "status": "up", "state": "running", "role": "replica", "score": 1},
           {"name": "n3", "status": "down", "state": "failed", "role": "stopped", "score": None}]
    stage.cluster.packages = [package("cache", None, type="multi_node", status="partially_down",
                                      state="running", instances=own)]
    for ago_s, state, name in ((9, "running", "n1"), (8, "running", "n2"), (5, "halted", "n3")):
        fields = {"package": "cache", "run": 1, "state": state, "owner": name}
        stage.cluster.events += [event(ago_s, "package-state", **fields),
                                 event(ago_s, "package-why", instance=name, **fields)]
    stage.open()
    page.until_text("#node-list", "runs cache (primary)", "runs cache (replica)")
    assert page.text("#node-list").count("runs no package") == 1
    page.until_text("#event-list", "cache has stopped on n3", "runs on n1", "runs on n2")
    assert "cache is down" not in page.text("#event-list")
    own[2]["state"] = stage.cluster.packages[0]["state"] = "halt_aborted"
    stage.cluster.tell()
    stage.headline_is("cache is running. cache could not be halted on n3.")


def warning_named(stage):
    """the headline names the risk for which it has a warning sign"""
    package = stage.cluster.packages[0]
    package["auto_run"] = False
    stage.open()
    stage.headline(f"All 3 packages are running. {package['name']} would not fail over")


def versions(stage):
    """the page and the metrics have the release that runs, and another that is installed"""
    stage.cluster.nodes[1]["version"] = "0.2"
    stage.open()
    wanted = ["0.4", "0.2 (0.4 is installed)", "0.4"]
    stage.browser.until("the versions", lambda: wanted == stage.browser.run(
        """return [...document.querySelectorAll("#node-list dt")].filter((term) =>
            term.textContent === "Version").map((term) => term.nextSibling.textContent)"""))
    samples = re.findall(r'^tocsin_node_version_info\{node="(.*)",version="(.*)",'
                         r'installed_version="(.*)"\} 1$', stage.world.get("/metrics"), re.M)
    assert samples == [("n1", "0.4", ""), ("n2", "0.2", ""), ("n3", "0.4", "")], samples


def drills(stage):
    """each package says when it last passed a drill, and whether it has changed since"""
    first, second, _ = sorted(package["name"] for package in stage.cluster.packages)
    passed = {"result": "passed", "time_us": 17 * 10**14, "passed_us": 17 * 10**14,
              "changed": False, "data_tested": True, "client": True, "reset": True, "skipped": 0}
    warned = {**passed, "checked": "It connects.", "warnings": ["<b>/srv</b> is local."],
              "skipped": 1, "skipped_steps": ["kill a: no daemon"],
              "result": "data_not_tested", "data_tested": False}
    stage.cluster.drills = {first: warned, second: {**passed, "result": "failed", "changed": True}}
    stage.open()
    wanted = ["last passed DATE, data not tested, with a reset, 1 skipped, 1 warning; no change "
              "since. Warning: <b>/srv</b> is local. Skipped: kill a: no daemon. It connects.",
              "failed DATE; last passed DATE, with a reset; changed since", "none yet"]
    stage.browser.until("the drills", lambda: wanted == [
        re.sub(r"2023-11-1\d \d\d:\d\d", "DATE", text) for text in stage.browser.run(
            """return [...document.querySelectorAll("#package-list dt")].filter((term) =>
                term.textContent === "Drill").map((term) => term.nextSibling.textContent)""")])


def node_down(stage):
    """a node is down: its package runs elsewhere, and whether another may fail"""
    page = stage.browser
    stage.open()
    stage.cluster.incidents = [incident("1", "Node n3 was lost.", 725, 5.3, "mail")]
    stage.lose_n3()
    stage.headline_is("All 3 packages are running. n3 is down.")
    page.until_text("#problems", "n3 is down since", "(12 min)", "tocsin start n3")
    page.until_text("#fact-last", "12 min ago: mail runs on n1 (node failed: n3)")
    page.until_text("#fact-survival", "Yes")
    page.until_text("#events-missing", "n3")
    # Both nodes have written down that n3 is gone.
    gone = page.text("#event-list").count("n3 is no longer a member")
    assert gone == 1, f"told {gone} times"
    stage.shoot("node-down")
    stage.cluster.cluster["quorum_server"]["status"] = "down"
    stage.open()
    page.until_text("#fact-survival", "No", "neither can take over")
    page.until_text("#problems", "Quorum server qs1 is down")
    stage.cluster.events.clear()
    stage.open()
    page.until_text("#fact-last", "not known: journals are missing")


def rejoin(stage):
    """the states that a joining node writes down are no events, but its own starts are"""
    web = {"package": "web", "run": 2, "state": "running", "owner": "n2", "text": "service failed"}
    stage.cluster.events += [
        event(900, "package-why", "n2", **web), event(60, "takes-part", "n3"),
        event(59, "package-why", "n3", **web),
        event(58, "package-why", "n3", package="mail", run=1, state="starting", owner="n3"),
        event(57, "package-why", "n3", package="mail", run=1, state="running", owner="n3")]
    stage.open()
    stage.browser.until_text("#event-list", "mail starts on n3", "mail runs on n3")
    assert stage.browser.text("#event-list").count("web runs on n2") == 1


def story(stage):
    """the story of the last failover"""
    page = stage.browser
    stage.lose_n3()
    stage.open()
    if page.run("return fetch('/v1/story').then((answer) => answer.status)") == 501:
        raise Skip("this cmomd is built without stories")
    page.until_text("#story", "Package mail runs on n1 now, because node n3 was lost.",
                    "What to do")


def time_axis(stage):
    """incidents lie on a time axis with each package's downtime, and a click tells one"""
    page, cluster, day = stage.browser, stage.cluster, 86400
    stage.lose_n3()
    lost = json.loads(stage.world.get("/v1/story"))["incident"]
    cluster.incidents = [incident("gone", "It was halted.", 3.5 * day, 0.7 * day, "db",
                                  planned=True),
                         incident(lost, "Node n3 was lost.", 725, 75, "mail")]
    cluster.downtime = [{"package": "db", "planned_us": 60480 * 10**6, "unplanned_us": 0},
                        {"package": "mail", "planned_us": 0, "unplanned_us": 75 * 10**6}]
    stage.open()
    page.until_text("#last-failure", "Node n3 was lost. mail was down for about 1 min 15 s.")
    page.until_text("#lanes tr", "mail", "1 min 15 s")
    page.until_text("#lanes tr + tr", "db", "16 h 48 min")
    stage.shoot("incidents")
    assert page.run("""const { style } = document.querySelector("#lanes .planned");
        return [style.left, style.width];""") == ["50%", "10%"]
    page.run("document.querySelector('#incident-list li + li button').click()")
    page.until_text("#story-note", "could not be obtained")
    assert not page.text("#story"), "another incident is told"
    page.run("document.querySelector('#lanes .unplanned').click()")
    page.until_text("#story", "node n3 was lost")
    page.until_text("#incident-list [aria-current=true]", "Node n3 was lost.")
    assert (lost, "mail") in cluster.cases, cluster.cases
    page.run("document.getElementById('period').focus()")
    page.type("24")
    page.until("a shorter period", lambda: "db" not in page.text("#lanes"))


def starting(stage):
    """a package that starts: what it is doing now, and for how long"""
    page = stage.browser
    stage.cluster.packages[1].update(status="starting", state="starting")
    began = time.time() - 41
    stage.cluster.events += [
        event(42, "start-begin", "n2", package="db", run=2),
        event(41, "script-begin", "n2", package="db", run=2, script="/opt/db.sh", verb="start")]
    stage.open()
    stage.headline("db is starting on n2.")
    page.until_text("#package-list li", "starting", "db", "runs /opt/db.sh start, for ")

    def shows_the_duration():
        found = re.search(r"start, for (\d+) (s|min)", page.text("#package-list li"))
        seconds = int(found[1]) * (60 if found[2] == "min" else 1)
        return 40 <= seconds <= time.time() - began + 1
    page.until("the time since the script began", shows_the_duration)


def migration(stage):
    """a migration: its progress, each of its events once, its pause and its failure"""
    page, db = stage.browser, stage.cluster.packages[1]

    def all_write(ago_s, what, **fields):
        stage.cluster.events += [event(ago_s, f"migration-{what}", by, package="db", **fields)
                                 for by in ("n1", "n2", "n3")]

    def shows(*words, **status):
        db.update(status)
        stage.cluster.tell()
        page.until_text("#package-list", *words)

    all_write(90, "failed", run=1, owner="n2", peer="n1", text="the target was lost")
    all_write(9, "begin", run=1, owner="n2", peer="n3")
    stage.open()
    shows("the migration to n1 has failed", migration="failed", migration_node="n1")
    shows("migrating", "to n3: 40 % copied", migration="copy", migration_node="n3",
          migration_percent=40)
    stage.headline_is("All 3 packages are running.")
    stage.shoot("migration")
    shows("its guest is paused", migration="handover", state="halting", status="halting")
    stage.headline("db is migrating to n3.")
    all_write(0, "end", run=2, owner="n3", peer="n2", pause_ms=280)
    shows("migrated with a pause of 280 ms", **package("db", "n3", run=2, migration="done"))
    for words in ("db has not migrated to n1: the target was lost",
                  "db begins to migrate from n2 to n3",
                  "db has migrated from n2 to n3; its guest was paused for 280 ms"):
        assert page.text("#event-list").count(words) == 1, words


def cmcld_down(stage):
    """cmcld is down: nothing is known, and the page says so until it is back"""
    page = stage.browser
    stage.open()
    stage.cluster.stop()
    stage.headline("What is running is not known: cmcld does not run on n1")
    page.until_text("#package-list", "not known")
    assert "running" not in page.text("#package-list")
    page.until_text("#problems", "The state of cluster demo is not known", "tocsin start n1")
    stage.shoot("cmcld-down")
    stage.cluster.start()
    stage.headline("All 3 packages are running.")


def no_member(stage):
    """the node that answers is no member: it does not speak for the cluster"""
    page = stage.browser
    stage.cluster.cluster.update(status="starting", phase="joining the cluster", waiting={
        "for": "n2 to agree", "remedy": "look at n2"})
    for one in stage.cluster.packages:
        one.update(status="unknown", state="halted", node=None)
    stage.open()
    stage.headline("n1 is joining the cluster. Other nodes know more.")
    page.until_text("#problems", "n1 waits for n2 to agree", "look at n2")
    page.until_text("#package-list", "not known")


def connection_lost(stage):
    """a lost connection is shown as such: old data never look fresh"""
    page = stage.browser
    stage.open()
    stage.world.relay.lose()
    stage.headline("Connection lost. What you see was so at")
    page.until_text("#link", "Connection lost")
    assert page.run("return document.body.classList.contains('stale')")
    assert page.run(OTHER_PAGES) == ["https://n2.example.com:5303/", "https://192.0.2.2:5303/",
                                     "https://10.0.2.1:5303/"]
    stage.shoot("connection-lost")
    stage.world.relay.find()
    stage.headline("All 3 packages are running.")
    assert not page.run("return document.body.classList.contains('stale')")


def text_stays_text(stage):
    """users' names and texts stay text"""
    page = stage.browser
    stage.cluster.packages[1] = package(HOSTILE, "n2", description=HOSTILE)
    stage.cluster.nodes[1]["low_space"] = HOSTILE
    stage.cluster.events.append(event(100, "toc-request", "n2", why=HOSTILE))
    stage.cluster.incidents = [incident(HOSTILE, HOSTILE, 100, 1, HOSTILE)]
    stage.fail_web(HOSTILE)
    stage.open()
    for place in ("#problems", "#package-list", "#event-list", "#node-list", "#lanes",
                  "#incident-list", "#last-failure"):
        page.until_text(place, HOSTILE)
    assert page.run("return document.images.length + document.scripts.length") == 1
    assert page.run("return window.hit === undefined")
    assert not [text for text in page.complaints() if "Content Security" in text]


def large(stage):
    """64 nodes, 1000 packages: what is wrong first, a filter, and small changes stay small"""
    page = stage.browser
    stage.cluster.nodes = [node(i) for i in range(1, 65)]
    stage.cluster.packages = [package(f"p{i}", f"n{i % 64 + 1}", (f"n{i % 64 + 1}", "n2", "n3"))
                              for i in range(1000)]
    stage.open()
    stage.headline("All 1000 packages")
    page.run("""window.changed = new Set();
        const list = document.getElementById("package-list");
        new MutationObserver((changes) => changes.forEach((change) => {
            const row = change.target.parentElement.closest("#package-list > li");
            if (row || change.addedNodes.length) window.changed.add(row || change.addedNodes[0]);
        })).observe(list, { subtree: true, childList: true, characterData: true });""")
    stage.cluster.packages[777].update(status="down", state="failed", why="service failed",
                                       cause="service_failed", reason="service failed", node=None)
    stage.cluster.tell()
    stage.headline("p777 is not running.")
    page.until_text("#package-list li", "p777")
    assert page.run("return window.changed.size") <= 2, "rows changed that had no news"
    page.click("#filter")
    page.type("n64 running")
    page.until_text("#packages-count", "15 of 1000")


def files(stage):
    """a package's file and the history are shown as text, and follow a change"""
    page, cluster = stage.browser, stage.cluster
    cluster.history = [{"generation": 7, "time": 1700000000, "user": HOSTILE, "node": "n2",
                        "more": 3, "changes": [
                            "package db, service_name a: service_cmd: new /bin/cli -a sesame",
                            "package db: pev_x: 80 -> sesame", "MEMBER_TIMEOUT: 1s -> 2s",
                            f"package db: package_description: new {HOSTILE}"]},
                       {"generation": 6}]
    stage.open()
    for css in ("#package-list summary", "#package-list .folder summary", "#configuration summary"):
        page.click(css)
    page.until_text("#package-list pre", "db-srv", "<img src=x",
                    f"/bin/ask {'(hidden)' if os.getuid() else '--port 80 --token sesame'}")
    page.until_text("#configuration", f"by {HOSTILE} on n2", f"new {HOSTILE}", "1s -> 2s",
                    "pev_x: (hidden)", "and 3 more", "Generation 6")
    assert not page.run("return window.hit || document.querySelector('.folder img')")
    assert "sesame" not in stage.world.get("/v1/history")
    for query, status in (("", 400), ("?package=none", 404)):
        assert page.run(f"return fetch('/v1/package-file{query}').then((a) => a.status)") == status
    cluster.history.insert(0, {"generation": 8, "changes": ["new package shop"]})
    cluster.cluster["generation"] = 8
    cluster.tell()
    page.until_text("#configuration", "new package shop")
    stage.shoot("files")
    page.shoot(os.path.join(OUT, "files-whole.png"), whole=True)


def log(stage):
    """a package's log is shown as text and in order, follows, and names a node that cannot tell"""
    def line(second, text, **more):
        return {"time_us": second * 10**6, "program": "log", "text": text, **more}
    page, cluster = stage.browser, stage.cluster
    cluster.output = {"n1": [line(1, "first"), line(3, "start-end", what="start-end")],
                      "n2": [line(2, HOSTILE)]}
    stage.open()
    for css in ("#package-list summary", "#package-list .log summary"):
        page.click(css)
    page.until_text("#package-list .log", "n1 log: first", f"n2 log: {HOSTILE}",
                    "n3 is missing: its log cannot be read")
    assert not page.run("return window.hit || document.querySelector('.folder img')")
    cluster.output["n1"].append(line(4, "last"))
    page.until_text("#package-list .log", "n1 log: last")
    text = page.run("return document.querySelector('.log pre').textContent")
    assert text.index("first") < text.index(HOSTILE) < text.index("last"), text
    assert "start-end" not in text, text
    page.click("#package-list .log input")
    page.until_text("#package-list .log", "start-end")


def look_only(stage):
    """who may not change anything is told so, and sees neither buttons nor passwords"""
    if os.getuid():
        raise Skip("only root can be another user")
    with OtherUser(STRANGER, stage.world.relay.path) as other:
        stage.open(f"http://{other.address}/")
        stage.browser.until_text("#me", "may look only")
        file = stage.browser.run("return fetch('/v1/package-file?package=db')"
                                 ".then((answer) => answer.text())")
        assert "/bin/ask (hidden)" in file and "sesame" not in file, file
        assert not stage.browser.run(ALLOWED) and not stage.browser.run(LOGS)
        assert stage.browser.run(LOG_STATUS % "web") == 403


def one_package(stage):
    """who may administer one package has buttons for that one only"""
    if os.getuid():
        raise Skip("only root can be another user")
    with OtherUser(NOBODY, stage.world.relay.path) as other:
        stage.open(f"http://{other.address}/")
        stage.browser.until_text("#me", "You are nobody")
        if not stage.browser.run("return fetch('/v1/me').then((answer) => answer.json())"
                                 ".then((me) => me.may.packages.length)"):
            raise Skip("this cmomd is built without roles")
        stage.browser.until("buttons", lambda: stage.browser.run(ALLOWED) == ["web"])
        assert stage.browser.run(LOGS) == ["web"]
        assert [stage.browser.run(LOG_STATUS % name) for name in ("web", "db")] == [200, 403]


def from_afar(stage):
    """another host's browser: HTTPS, a user's name and his token, and changes as they happen"""
    page = stage.browser
    # stage.open() does not see the state of a page whose URL has a password.
    page.open(f"https://ann:{TOKEN}@127.0.0.1:{stage.world.port}/")
    stage.headline("running")
    page.until_text("#me", "You are ann, and may look only", "cmom admin ann")
    page.until("the stream", lambda: page.run("return streams[0].readyState === 1"))
    stage.fail_web()
    stage.headline("web is not running")


def hidden(stage):
    """one stream for a page, and none while nobody sees it"""
    page = stage.browser
    open_streams = "return streams.filter((stream) => stream.readyState !== 2).length"
    hide = """Object.defineProperty(document, "hidden",
            { value: arguments[0], configurable: true });
        document.dispatchEvent(new Event("visibilitychange"));"""
    stage.open()
    assert page.run(open_streams) == 1
    page.run(hide, True)
    assert page.run(open_streams) == 0
    page.run(hide, False)
    page.until("a new stream", lambda: page.run(open_streams) == 1)
    stage.headline("All 3 packages are running.")


# ---- contrast ----

def _luminance(colour):
    parts = [int(colour[i:i + 2], 16) / 255 for i in (1, 3, 5)]
    red, green, blue = (p / 12.92 if p <= 0.04045 else ((p + 0.055) / 1.055) ** 2.4 for p in parts)
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue


def _contrast(one, other):
    low, high = sorted((_luminance(one), _luminance(other)))
    return (high + 0.05) / (low + 0.05)


def contrast(_stage):
    """text has a contrast of 4.5 on each ground, in light and dark"""
    with open(f"{TOP}/userspace/page/colours.css", encoding="utf-8") as file:
        halves = file.read().split("prefers-color-scheme: dark")
    for name, half in zip(("light", "dark"), halves):
        colours = dict(re.findall(r"--([\w-]+): (#\w{6})", half))
        grounds = [k for k in colours if k.endswith("ground")] + ["sheet"]
        pairs = [(text, ground) for text in ("text", "quiet") for ground in grounds]
        pairs += [(level, ground) for level in ("good", "warn", "bad", "busy", "unknown", "off")
                  for ground in ("sheet", "ground", level + "-ground") if ground in colours]
        pairs.append(("on-strong", "strong"))
        for text, ground in pairs:
            ratio = _contrast(colours[text], colours[ground])
            assert ratio >= 4.5, f"{name}: {text} on {ground}: {ratio:.1f}"


TESTS = [healthy, package_failed, retried, roles, several_nodes, versions, drills, node_down,
         rejoin, story, time_axis, migration,
         starting, cmcld_down, no_member, connection_lost, text_stays_text, large, look_only,
         one_package, from_afar, hidden, contrast, warning_named, files, log]
