# SPDX-License-Identifier: GPL-2.0-or-later
"""The steps "why" and "alerted": they ask cmwhy and the inbox, and count the verdicts.

A wrong statement fails the play only at its end, so that it hides no worse finding.
"""
import collections
import contextlib
import json
import math
import os
import re
import time

from lab import testbed, waiting

import book
import downs
import green
import judge
import past
import said_alerts
import said_commands
import said_now
import said_past
import twice
from world import Finding, instances

RIGHT, WRONG, UNKNOWN = "right", "wrong", said_past.UNKNOWN
# The record and the ledger follow an event a little later.  An objection must last so long.
PATIENCE_S = 4
ALERT_S = 75
# The same for "falsely green"; longer than the status excuses a start after a new view.
GREEN_S = 8
# A member owes an answer unless a daemon, a network or a disk has had a fault within that time.
DOUBT_S = 90
CHANGING = ("restarting", "failing", "relocate_wait", "halt_wait", "fail_wait")
HOOKS = "for file in /var/lib/inbox/*.hook; do tr -d '\\n' <$file && echo; done 2>/dev/null; true"


def with_questions(steps):
    """Adds "why" wherever the operator gives the cluster time."""
    for step in steps:
        yield step
        verb, _, rest = step.partition(" ")
        if verb in ("settle", "heal", "recover") or verb == "wait" and float(rest) >= 3:
            yield "why"


def summary(counts):
    total = sum(counts.values())
    return (f"{total} statements of cmwhy and the alerts were judged: {counts[WRONG]} wrong, "
            f"{counts[UNKNOWN]} not known ({counts[UNKNOWN] / total:.1%})")


def _essence(status):
    """What a story's present depends on."""
    return status and ([(node["name"], node["status"]) for node in status["nodes"]], {
        package["name"]: (package["auto_run"], [node["switching"] for node in package["nodes"]],
                          [(part["state"], part["node"], part.get("run"))
                           for part in instances(package)]) for package in status["packages"]})


def _at_rest(status):
    return not any(node.get("safe_waiting") or node["state"] == "reforming"
                   for node in status["nodes"]) and all(
        part["state"] in judge.AT_REST and part["status"] not in CHANGING
        for package in status["packages"] for part in instances(package))


class Hearing:
    def __init__(self, player):
        self.player, self.world = player, player.world
        self.commands, self.rests = [], {}
        self.verdicts = {}      # by source and objection, so a repeated statement counts once
        self._heard = {}        # by package: how things stood when it was last asked about
        self._listed = []
        self._ended = set()     # the ids of incidents, which every member must list from now on
        self._turn = 0
        self._calm = self._promise = None   # (time, status) of this rest, and of the last
        self.earlier = bool(self.world.release)     # a machine has had an earlier release

    def command(self, node, text):
        """Returns the deed, whose end the caller sets."""
        self.commands.append(past.Deed(f"{node}# {text}", time.time()))
        return self.commands[-1]

    def ended(self, done):
        """Judges what a command has printed, and the first status of the packages that it adds."""
        if self.earlier:
            return
        source = f"{done.node}# {done.text}"
        self._keep(self._judge(source, said_commands.command(self.known, done)))
        if (done.code == 0 and "new package" in done.output and done.alone and
                self.player.faults.calm() and (status := self.world.status(done.node)) and
                (names := said_commands.doubted(status))):
            time.sleep(past.SLACK_S)
            if later := self.world.status(done.node):
                self._keep(self._judge(f"cmviewcl after {source}",
                                       said_commands.first_status(names, later)))

    def counts(self):
        return dict(collections.Counter(self.verdicts.values()))

    def _halts_judge(self):
        # A coordinator of the previous release moves one package after the other.
        mixed = self.earlier and not self.world.release
        if not mixed and (text := twice.objection(self.known())):
            raise Finding("halted twice", text)

    def finish(self):
        self._halts_judge()
        if wrong := [text for text, verdict in self.verdicts.items() if verdict == WRONG]:
            raise Finding("wrong statement", "\n".join(wrong))

    def known(self):
        now = time.time()
        epoch = now - self.player.downs.now()
        deeds = self.commands + [
            past.Deed(" ".join(["fault", fault.tag, *set().union(*fault.sides)]),
                      epoch + fault.begin, epoch + fault.end) for fault in self.player.downs.faults]
        for node in self.world.nodes:
            for ms, text in node.console.lines():
                when = epoch + ms / 1000
                if downs.PANIC in text or text == "--- power off":
                    deeds.append(past.Deed(f"down {node.name}", when, when))
                if cause := downs.FOR_PACKAGE.search(text):
                    deeds.append(past.Deed(f"deliberate {node.name} {cause[1]}", when, when))
                if text == "--- power off":
                    deeds.append(past.Deed(f"off {node.name}", when))
                elif text == "--- power on" and deeds[-1].text == f"off {node.name}":
                    deeds[-1].end = when
        return past.Past([node.name for node in self.world.nodes], self.world.ledger.processes(),
                         deeds, self.rests, self.player.book.ever, epoch, now)

    def _cmwhy(self, node, words):
        text = self.world.ask(node, f"cmwhy -f json {words} 2>/run/why; echo status $?; "
                              "cat /run/why") or ""
        with open(os.path.join(self.player.results, "answers"), "a", encoding="utf-8") as file:
            print(f"{self.player.downs.now():.1f} {node}# cmwhy {words}\n{text}", file=file)
        if re.search(r"^status 13[2-69]$", text, re.M):
            raise Finding("crash", f"{node}# cmwhy -f json {words}: see the file answers")
        return json.JSONDecoder().raw_decode(text)[0] if text.startswith("{") else None

    def _try_moves(self, node, told):
        """Notes in each advised move what the coordinator has against it."""
        for todo in told["todo"] if told else ():
            if (todo["command"] or "").startswith(("tocsin move ", "cmmovepkg ")):
                trial = re.sub("^(tocsin move|cmmovepkg)", r"\1 -f -t", todo["command"])
                todo["refusal"] = self.world.ask(node, f"{trial} 2>&1 >/dev/null; true") or ""

    def _alerts(self):
        lines = (self.world.ask(testbed.QS, HOOKS) or "").splitlines()
        alerts = list({one["id"]: one for one in map(json.loads, lines)}.values())
        with open(os.path.join(self.player.results, "alerts"), "w", encoding="utf-8") as file:
            json.dump(alerts, file, indent=1)
        return alerts

    @staticmethod
    def _judge(source, verdicts):
        return {f"{source}: {text}": UNKNOWN if verdict is UNKNOWN else RIGHT if verdict else WRONG
                for verdict, text in verdicts}

    def _hear(self):
        """One node's answers about all that is new.  Returns None unless things stand still."""
        begin, members = time.time(), self.world.members()
        nodes = sorted(members) or self.world.on()
        if not nodes:
            return None
        node = nodes[self._turn % len(nodes)]
        status = members.get(node)
        essence = _essence(status)
        if status and not (_at_rest(status) and
                           all(_essence(other) == essence for other in members.values()) and
                           {name for name, word in essence[0] if word == "up"} == set(members)):
            return None
        known = self.known()
        stands = {name: (state, len(known.runs_of(name)))
                  for name, state in (essence[1] if status else {}).items()}
        stands[None] = essence, len(known.done(past.LOSSES)), len(known.runs)
        stories = {name: self._cmwhy(node, name or "")
                   for name in stands if stands[name] != self._heard.get(name)}
        answer = self._cmwhy(node, "--list") if stories else {}
        if answer and answer["incidents"] and self._turn % 3 == 0:
            older = f"--incident {answer['incidents'][len(answer['incidents']) // 2]['id']}"
            stories[older] = self._cmwhy(node, older)
        for told in stories.values():
            self._try_moves(node, told)
        known = self.known()
        if (_essence(self.world.status(node)) != essence if status else self.world.members()):
            return None
        if status and not self.player.background and self.player.faults.calm() and all(
                package["state"] != "halt_aborted" for package in status["packages"]):
            self.rests[begin] = status
            self._calm = begin, status
        verdicts = self._verdicts(known, status, stories, answer)
        return stands, verdicts | self._rolling(known, node, status)

    def _rolling(self, known, node, status):
        """A node that is no member may have the newest record of the run."""
        if (self.earlier or not known.done(past.ROLLING) or not self.player.faults.calm() or
                not status or any(one["status"] != "up" for one in status["nodes"])):
            return {}
        said = self.world.ask(node, "cmdo --status 2>&1; true") or ""
        text = self.world.ask(node, "cmviewcl -v -f json")
        if not text or "node_unchecked" in text:
            return {}
        return self._judge("cmviewcl -v", said_commands.rolling(said, json.loads(text)))

    def _verdicts(self, known, status, stories, answer):
        gone = self.player.faults.disk_lost or bool(known.done("fault root node|tocsin-cmlogd"))
        verdicts = {}
        owed = status and not known.done("systemctl|fault (cut|root)", known.now - DOUBT_S)
        for name in (name for name, told in {**stories, "--list": answer}.items() if told is None):
            verdicts[f"cmwhy {name or ''} gives no answer at {known.at(math.inf)}"] = (
                WRONG if owed else UNKNOWN)
        if answer:
            self._listed = answer["incidents"]
            if status and not (gone or answer["missing"] or known.removals()):
                ids = {one["id"] for one in self._listed}
                verdicts |= self._judge("cmwhy --list", (
                    (one in ids, f"incident {one} has vanished") for one in self._ended))
                self._ended |= {one["id"] for one in self._listed if one["end_us"]}
            if status:
                verdicts |= self._judge("cmwhy --list", said_past.history(known, answer, gone))
            for one in self._listed:
                verdicts |= self._judge(f'cmwhy --list says "{one["headline"]}"',
                                        said_past.incident(known, one, self._listed))
        for name, told in stories.items():
            source = f"cmwhy {name or ''}".strip()
            if not told:
                continue
            verdicts |= self._judge(source, said_now.story(known, status, told))
            verdicts |= self._judge(f'{source} says "{told["headline"]}"', said_past.story(
                known, told, name, answer["incidents"] if answer else [], gone or not status))
        return verdicts

    def _objections(self, verdicts):
        """The new ones.  Their figures may grow with time."""
        def shape(text):
            return re.sub(r"[\d.]+ s\b", "", text)
        known = {shape(text) for text, verdict in self.verdicts.items() if verdict == WRONG}
        return [text for text, verdict in verdicts.items()
                if verdict == WRONG and shape(text) not in known]

    def _keep(self, verdicts):
        for text, verdict in verdicts.items():
            if self.verdicts.get(text) not in (WRONG, verdict):
                self.verdicts[text] = verdict
                if verdict != RIGHT:
                    self.player.say(f"{verdict}: {text}", 8)

    def _keep_alerts(self, alerts):
        known = self.known()
        for one in alerts:
            self._keep(self._judge(f'the alert "{one["subject"]}" of {one["time"]}',
                                   said_alerts.alert(known, one, alerts, self._listed)))

    def _green_objection(self, status):
        known = self.known()
        return green.unserved(known, status) or (
            self._promise and green.broken_promise(known, status, *self._promise))

    def _green_judge(self):
        """Judges the status of a rest that has just been seen.  An objection must last."""
        if not self._calm or self.earlier and not self.world.release:
            return
        status, deadline = self._calm[1], time.monotonic() + GREEN_S
        while text := self._green_objection(status):
            if time.monotonic() > deadline:
                raise Finding("falsely green", text)
            time.sleep(1)
            answer = self.world.ask(status["self"], "cmviewcl -v -f json")
            if not answer or _essence(status := json.loads(answer)) != _essence(self._calm[1]):
                break
        self._promise = self._calm

    def step_why(self):
        if self.world.in_lab or not self.player.faults.allow_rest():
            return
        self._turn += 1
        self._calm = None
        heard = self._hear()
        deadline, late = time.monotonic() + PATIENCE_S, False
        while heard and not late and (objections := self._objections(heard[1])):
            self.player.say(f"asks again: {objections[0]}", 8)
            time.sleep(PATIENCE_S / 3)
            late = time.monotonic() > deadline
            heard = self._hear()
        if not heard:
            self.player.say("the cluster is not at rest", 8)
            return
        self._halts_judge()
        self._green_judge()
        self._heard = heard[0]
        self._keep(heard[1])
        if any("alert_command" in version for version in self.player.book.ever[book.CLUSTER]):
            self._keep_alerts(self._alerts())

    def step_alerted(self):
        """For a cluster that has had alerts, and a way to the inbox, from its start."""
        verdicts = {}

        def all_told():
            nonlocal verdicts
            verdicts = self._judge("the inbox", said_alerts.owed(self.known(), self._alerts()))
            return not self._objections(verdicts)

        with contextlib.suppress(TimeoutError):
            waiting.until("", all_told, ALERT_S, 1, TimeoutError)
        self._keep(verdicts)
        self._keep_alerts(self._alerts())
