# SPDX-License-Identifier: GPL-2.0-or-later
"""What an operator does."""
from cluster import event
HALT = [{"package": "web", "action": "halt", "from": "n1", "to": None, "why": "administrator",
         "text": "web would be halted on n1"}]
MOVE = [{"package": "db", "action": "move", "from": "n2", "to": "n3", "why": "administrator",
         "text": "db would move from n2 to n3"}]
ENABLE = [{"package": "web", "action": "enable", "from": None, "to": None, "why": "administrator",
           "text": "web would be enabled"},
          {"package": "web", "action": "start", "from": None, "to": "n1", "why": "administrator",
           "text": "web would start on n1"}]


def _row(name):
    """What opens the row of a package; it has the focus."""
    return ("[...document.querySelectorAll('#package-list li > details > summary')]"
            f".find((one) => one.querySelector('.name').textContent === '{name}')")


def halt(stage):
    """halting: first the consequences, then the name is typed, then it is done"""
    page, requests = stage.browser, stage.cluster.requests
    stage.cluster.effects = HALT
    stage.open()
    page.until("buttons", lambda: page.run(f"return {_row('web')} !== undefined"))
    page.run(f"{_row('web')}.click()")
    page.click("#package-list details[open] button[data-verb=halt]")
    page.until_text("#action-preview", "web would be halted on n1")
    page.until_text("#action-title", "Halt web?")
    stage.shoot("halt-web")
    assert page.run("return document.getElementById('action-do').disabled")
    page.type("we")
    page.press("Enter")
    assert not requests, "a name typed in part is enough"
    page.type("b")
    stage.cluster.free.clear()
    page.click("#action-do")
    # Its script takes its time, and the page tells which one it is.
    stage.cluster.events.append(event(9, "script-begin", "n1", package="web", run=1,
                                      script="/opt/web.sh", verb="stop"))
    stage.cluster.packages[0].update(status="halting", state="halting")
    stage.cluster.tell()
    page.until_text("#action-progress", "web runs /opt/web.sh stop")
    stage.cluster.free.set()
    page.until_text("#action-preview", "Done: web is done")
    assert requests == [("haltpkg", {"package": "web"})], requests


def by_keyboard(stage):
    """a package is moved by the keyboard alone, and the focus is where it was"""
    page, requests = stage.browser, stage.cluster.requests
    stage.cluster.effects = MOVE
    stage.open()
    page.press("Tab")
    assert "To the packages" in page.focused()
    page.press("Enter")
    for _ in range(10):
        if page.focused().startswith("running db"):
            break
        page.press("Tab")
    assert page.focused().startswith("running db"), page.focused()
    page.press("Enter")
    for _ in range(5):
        if "Move" in page.focused():
            break
        page.press("Tab")
    page.press("Enter")
    page.until("the name is asked for", lambda: page.focused().startswith("action-name"))
    page.type("db")
    page.press("Enter")
    page.until_text("#action-preview", "Done")
    assert requests == [("movepkg", {"package": "db", "node": "n3"})], requests
    page.press("Enter")
    page.until("the focus is back", lambda: "Move" in page.focused())


def halt_node(stage):
    """a node is halted with its packages, after it was said what becomes of them"""
    page = stage.browser
    stage.cluster.effects = [{**MOVE[0], "why": "node is being halted"}]
    stage.open()
    page.until_text("#node-list", "n2")
    page.run("document.querySelectorAll('#node-list summary')[1].click()")
    page.click("#node-list details[open] button[data-verb=halt]")
    page.until_text("#action-preview", "db would move from n2 to n3")
    page.type("n2")
    page.press("Enter")
    page.until_text("#action-preview", "Done")
    assert stage.cluster.requests == [("leave", {"force": True, "node": "n2"})]


def standby_node(stage):
    """a node is put in standby, and one in standby offers to resume"""
    page = stage.browser
    stage.cluster.effects = [{**MOVE[0], "why": "node was put in standby"}]
    stage.cluster.nodes[2]["standby"] = True
    stage.open()
    page.until_text("#node-list", "in standby")
    page.run("document.querySelectorAll('#node-list summary').forEach((one) => one.click())")
    page.until_text("#node-list", "Resume")
    page.click("#node-list button[data-name=n2][data-verb=standby]")
    page.until_text("#action-preview", "db would move from n2 to n3")
    page.type("n2")
    page.press("Enter")
    page.until_text("#action-preview", "Done")
    assert stage.cluster.requests == [("standby", {"force": True, "node": "n2"})]


def refused(stage):
    """a refusal is shown with its remedy, and nothing is done"""
    page = stage.browser
    stage.cluster.refused = "web"
    stage.open()
    page.until("row", lambda: page.run(f"return {_row('web')} !== undefined"))
    page.run(f"{_row('web')}.click()")
    page.click("#package-list details[open] button[data-verb=move]")
    page.until_text("#action-preview", "no node can take the package now", "What to do:")
    assert not page.run("return document.getElementById('action-do').offsetParent")
    page.press("Escape")
    page.until("closed", lambda: not page.run("return document.getElementById('action').open"))
    assert not stage.cluster.requests


def from_the_problem(stage):
    """what was failed is started from the line that says so, without typing"""
    page = stage.browser
    stage.cluster.effects = ENABLE
    stage.fail_web()
    stage.open()
    page.click("#problems button[data-verb=enable]")
    page.until_text("#action-preview", "web would be enabled", "web starts on n1")
    page.until("the focus is on the button", lambda: page.focused().startswith("action-do"))
    page.press("Enter")
    page.until_text("#action-preview", "Done")
    assert stage.cluster.requests == [("modpkg", {"enable": True, "package": "web"})]


def enable_node(stage):
    """a package is enabled on a node from the problem that advises it, and from its own row"""
    page = stage.browser
    stage.cluster.effects = ENABLE[:1]
    for one in stage.cluster.packages[0]["nodes"][1:]:
        one["switching"] = False
    stage.cluster.packages[0]["failover"] = "no_node"
    stage.open()
    page.until_text("#problems", "tocsin start --enable web n2 n3", "Enable web on n2")
    page.run(f"{_row('web')}.click()")
    for button in ("#problems button", "#package-list [open] > p:last-of-type > :last-child"):
        page.click(button)
        page.until("the focus is on the button", lambda: page.focused().startswith("action-do"))
        page.press("Enter")
        page.until_text("#action-preview", "Done")
        page.press("Escape")
    assert stage.cluster.requests == [("modpkg", {"enable": True, "package": "web", "node": name})
                                      for name in ("n2", "n3")], stage.cluster.requests


def undisturbed(stage):
    """news change neither the focus nor what is being typed"""
    page = stage.browser
    stage.open()
    page.until("rows", lambda: page.run(f"return {_row('mail')} !== undefined"))
    page.run(f"{_row('mail')}.focus(); window.blurred = 0;"
             "document.addEventListener('focusout', () => window.blurred++);")
    # It was the second of three, and is the last one now.
    stage.cluster.packages[1].update(status="starting", state="starting")
    stage.fail_web()
    page.until_text("#package-list li", "web", "failed")
    assert "mail" in page.focused(), page.focused()
    assert page.run("return window.blurred") == 0, "the focus was lost for a moment"
    page.click("#filter")
    page.type("ma")
    stage.cluster.packages[2].update(status="halting", state="halting")
    stage.cluster.tell()
    page.until_text("#package-list", "halting")
    page.type("il")
    assert page.run("return document.getElementById('filter').value") == "mail"


TESTS = [halt, by_keyboard, halt_node, standby_node, refused, from_the_problem, enable_node,
         undisturbed]
