# SPDX-License-Identifier: GPL-2.0-or-later
"""Carries out steps, one line each (README), and calls the judge after each."""
import contextlib
import re
import shutil
import signal
import time

from lab import container, extra, proof, testbed, waiting
from lab.manual_package import made_manual

import advice
import book
import browsing
import cloud
import commands
import database
import debs
import downs
import expect
import faults
import guests
import healer
import hearing
import judge
import leaks
import outranked
import overrides
import recipes
import staging
import uptime
from world import GONE, Finding

COMMAND_S = 8
QUIET_S = 45
# More while a node may be reset for a failed stop: the pause, and two more stops of up to 15 s.
RECOVERY_S = 35
ECHO_S = 5
# For a whole cmdrill, or for one that puts its package back after Ctrl-C.
DRILL_S = 240
GARBLED = "No connection to cmsrvassistd: (bad or too many values|body is not|unknown state)"


class Running:
    """A command under way."""

    def __init__(self, node, text):
        self.node, self.typed, self.text = node, text, commands.meaning(text)
        self.command = self.changes = self.deed = None
        self.alone = True
        self.code, self.output = None, ""       # no code: its node was or went down

    def excerpt(self):
        return repr(" ".join(self.output.split())[-300:])


class Player:
    def __init__(self, world, results, say):
        self.world, self.results, self._say = world, results, say
        self.downs = downs.Downs(world.lab, ECHO_S * world.slow)
        self.book = book.Book()
        self.judge = judge.Judge(self)
        self.faults = faults.Faults(self)
        self.overrides = overrides.Overrides(self)
        self.uptime = uptime.Uptime(self)
        self.hearing = hearing.Hearing(self)
        self.recipe = recipes.Recipe(self)
        self.browsing = browsing.Browsing(self)
        self.database = self.cloud = self.guest = None
        self.command_s = COMMAND_S
        self.demand_s = QUIET_S
        self.files = {}
        self.manual = False
        self.background = []
        self.last = Running("", "")

    def say(self, text, indent=0):
        for line in text.splitlines():
            self._say(f"{self.downs.now():7.1f}  {' ' * indent}{line}")

    def do(self, line):
        self.say(line)
        match = expect.COMMAND.fullmatch(line)
        with self.database.step(line) if self.database else contextlib.nullcontext():
            if match:
                self._command(*match.groups())
            else:
                verb, *words = line.split(" ")
                name = "step_" + verb.replace("-", "_")
                owners = (self, self.uptime, self.hearing, self.recipe, self.browsing)
                getattr(next((o for o in owners if hasattr(o, name)), self.faults), name)(*words)
        self.reap()
        self.judge.always()

    def finish(self):
        """Gives the last step the time to show its effect."""
        self.step_wait("0.5")
        self.judge.always()
        self.hearing.finish()
        for node in self.world.nodes:
            if found := node.journal.find(GARBLED):
                raise Finding("crash", f"{node}: {found[1]}")

    # -- commands --

    def _command(self, demand, reason, node, text, background):
        if background:
            self.background.append(self.start(node, text))
        elif demand == "until":
            beside = list(self.background)
            self.until(lambda: (done := self.run(node, text)).code != 0 and Finding(
                "expectation", f"{node}# {text} keeps failing; output: {done.excerpt()}" + "".join(
                    f"\n{other.text} &: status {other.code}; output: {other.excerpt()}"
                    for other in beside)), self.demand_s)
        else:
            done = self.run(node, text, self.demand_s if demand else self.command_s)
            wrong = demand and expect.objection(demand, reason, done.code, done.output)
            if wrong:
                # If its node was reset under the command, that is the finding.
                self.judge.always()
                raise Finding("expectation",
                              f"{demand} {node}# {text}: {wrong}; output: {done.excerpt()}")
            self._judge_advice(done)

    def start(self, node, text):
        running = Running(node, text)
        text = running.text
        running.changes = self.book.changes(text, self.files)
        for other in self.background:
            other.alone = running.alone = False
        named = set(re.findall(r"[\w.]+", text))
        named.update(*(self.files[name].split() for name in named & set(self.files)))
        for name in sorted(named & set(self.files)):
            self.world.ask(node, f"cat >{name}", self.files[name].encode("latin-1"))
        self.book.begin(text, running.changes)
        self.faults.notice(node, text, running.changes)
        self.overrides.begin(running)
        running.deed = self.hearing.command(node, text)
        try:
            running.command = self.world[node].start(running.typed, b"y\n", self.world.slow)
        except GONE:
            pass
        return running

    def end(self, running, seconds):
        """Waits for it; an administrator who has waited long enough presses Ctrl-C."""
        drills = "cmdrill" in running.text
        if drills and seconds >= QUIET_S:
            seconds = max(seconds, DRILL_S)
        deadline = time.monotonic() + seconds * self.world.slow
        try:
            while running.command and running.command.running():
                if time.monotonic() > deadline:
                    running.command.kill(signal.SIGINT)
                    break
                time.sleep(0.01)
            if running.command:
                result = running.command.wait((DRILL_S if drills else 2) * self.world.slow)
                running.code, running.output = result.code, result.out + result.err
        except GONE:
            pass
        if drills:
            self.downs.end("node .* drill|drill .*")
        # A rolling run goes on in a unit, also when it has been handed over.
        if not re.search("systemd-run .* cmdo|leads the rest", running.text + running.output):
            running.deed.end = time.time()
        running.deed.output = running.output
        if running.code == 0 and running.alone and not re.search("[;|]", running.text):
            self.book.succeed(running.text, running.changes)
        self.say(f"{running.output}[status {running.code}]", 8)
        if crash := expect.CRASH.search(running.output):
            raise Finding("crash", f"{running.node}# {running.text}: {crash[0]}")
        self.overrides.end(running)
        self.hearing.ended(running)
        self.last = running
        return running

    def run(self, node, text, seconds=COMMAND_S):
        return self.end(self.start(node, text), seconds)

    def aside(self, node, text, seconds=COMMAND_S):
        """A command that is part of another step."""
        self.say(f"{node}# {text}", 4)
        return self.run(node, text, seconds)

    def reap(self, seconds=None):
        for running in list(self.background):
            if seconds or not running.command or not running.command.running():
                self.background.remove(running)
                self.say(f"{running.node}# {running.text} has ended", 4)
                self.end(running, seconds or 0)

    def follow(self, node, message):
        """Gives the advised commands that may be given, until one works.  Returns the last."""
        done = None
        for text, place in advice.commands(message):
            if self.overrides.may_follow(text):
                done = self.aside(place or node, text)
                if done.code == 0:
                    break
                self._judge_advice(done)
        return done

    def _judge_advice(self, done):
        if (done.code and advice.advises_itself(done.text, done.output) and self.faults.calm()
                and not self.background):
            again = self.aside(done.node, done.typed, QUIET_S / 2)
            if again.code and advice.advises_itself(again.text, again.output):
                raise Finding("wrong advice", f"{done.text} fails, and advises itself")

    def until(self, objection, seconds=QUIET_S):
        """Waits until there is no objection; raises the last one."""
        found, slow = [], self.world.slow
        seconds += RECOVERY_S * self.downs.lasting("node .* recovery")

        def attempt():
            found.append(objection())
            self.reap()
            self.judge.always()
            return not found[-1]
        waiting.until("", attempt, seconds * slow, 0.2 * slow, lambda _: found[-1], 0.7 * slow)

    # -- the other steps --

    def step_machines(self, count, release="", stages=None):
        self.hearing.earlier |= bool(release or stages)
        self.world.begin(int(count), release, self.results, stages or {})
        self.downs.stage("none", downs.SERVER, lasts=True)
        self.world["node1"].run("cmkeygen")
        for node in self.world.nodes:
            self.step_copy_key("node1", node.name)
        self.step_authorise("node1")

    def step_routed(self):
        self.world.route()

    def step_cloud(self, kind):
        self.cloud = cloud.Cloud(self.world, kind)
        self.files["manual.sh"] = cloud.package(kind) + "\n"
        self.demand_s = recipes.START_S

    def step_install(self, *names):
        """None of their services is started, now or at a boot."""
        if self.world.in_lab:
            self.world.boot_with(names)
            return
        for path in extra.fetch(names):
            shutil.copy(path, container.shared())
        for node in self.world.nodes:
            node.run("cd /mnt/shared; echo 'exit 101' >/usr/sbin/policy-rc.d; "
                     "chmod +x /usr/sbin/policy-rc.d; export DEBIAN_FRONTEND=noninteractive; "
                     "systemctl mask redis-server corosync pacemaker pacemaker_remote; "
                     "dpkg -i --force-unsafe-io *.deb || dpkg -i --skip-same-version *.deb", 600)
        self.world.nodes[0].run("rm /mnt/shared/*.deb")

    def step_debs(self, release):
        self.hearing.earlier = True
        debs.install(self.world.nodes, release)

    def step_postgresql(self, version, beside=""):
        self.world.postgresql.append((int(version), bool(beside)))
        for name in self.world.on():
            self.world.install_postgresql(name)

    def step_database(self, *parameters):
        self.database = database.Database(self, parameters)
        self.judge.also.append(self.database.always)
        self.command_s = database.COMMAND_S
        # These clusters have a longer MEMBER_TIMEOUT.
        self.downs.echo_s *= 2
        self.database.create()

    def step_guest(self, *words):
        if not self.guest:
            self.guest = guests.Guest(self)
            self.judge.also.append(self.guest.always)
        self.guest.step(*words)

    def step_commits(self):
        self.database.commits()

    def step_archive(self):
        self.database.archive.create()

    def step_archived(self):
        self.database.archive.check()

    def step_fill(self, name):
        self.database.fill(name)

    def step_logins(self):
        """The same as "install libpam-systemd", in a fraction of the time."""
        for node in self.world.nodes:
            node.run(f"tar -C /{staging.PAM_FILES} -c . | tar -C / -x --keep-directory-symlink && "
                     "echo session optional pam_systemd.so >>/etc/pam.d/common-session && "
                     "systemd-sysusers && systemctl start dbus systemd-logind")

    def step_copy_key(self, source, target):
        key = self.world.ask(source, "cat /etc/tocsin/key")
        if key:
            self.world.ask(target, "cd /etc/tocsin && echo AUTOSTART_CMCLD=1 >tocsin.conf && "
                           "umask 077 && cat >key && sync key tocsin.conf .", key.encode())

    def step_authorise(self, node):
        key = self.world.ask(node, "qs -key")
        if key:
            self.downs.stage("key", downs.SERVER)
            self.world.ask(testbed.QS, "cd /etc/tocsin && umask 077 && cat >qs_authfile && sync "
                           "qs_authfile . && systemctl reload-or-restart tocsin-qs",
                           f"lab {key}".encode())

    def step_cluster(self, *words):
        self.files["cluster.ascii"] = self.world.cluster_file(words)

    def step_form(self, *words):
        self.step_cluster(*words)
        for text in ("cmapplyconf -f -C cluster.ascii", "cmruncl"):
            if self.aside("node1", text, QUIET_S).code != 0:
                raise Finding("expectation", f"{text} fails on new machines")
        if {"fence", "strip"} & {word.partition("=")[0] for word in words}:
            if "undrilled" not in words:
                self.step_drilled()

    def step_manual(self):
        self.manual = True

    def step_file(self, name, *words):
        text = " ".join(words).replace("; ", "\n") + "\n"
        if self.manual and text.startswith("package_name"):
            text = made_manual(text)
        text = re.sub(r"(?<=timeout )\d+$", lambda m: str(int(m[0]) * self.world.slow), text,
                      flags=re.M)
        self.files[name] = text.encode().decode("unicode_escape")

    def step_wait(self, seconds):
        time.sleep(float(seconds) * self.world.slow)

    def step_advice(self):
        self.follow(self.last.node, self.last.output)

    def step_settle(self):
        if self.faults.allow_rest():
            self.reap(COMMAND_S)
            self.until(self.judge.quiet)

    def step_priorities(self):
        if "priority" in str(self.book.ever):
            excused = set().union(*map(outranked.slow_retries, self.world.members().values()))
            self.until(lambda: self.judge.outranked(excused), outranked.WAIT_S)

    def step_secrets(self):
        leaks.search(self.world)

    def step_drilled(self):
        """Gives each device the proof that a drill would give it, if it is sound or slow."""
        answers = (self.world.ask(name, proof.QUESTION) for name in self.world.members())
        if answer := next(filter(None, answers), None):
            for name in self.world.on():
                self.world.ask(name, proof.command(answer, self.world.devices.stop_ms))

    def _knows_proofs(self, status):
        """A cmcld of 0.6 learns of them with its next check, and assumes a time until then."""
        nodes = {node["name"]: node for node in status["nodes"]}
        own = nodes.pop(status["self"])
        return own["version"].startswith("0.6") or all(
            device.get("stop_ns") == self.world.devices.stop_ms(name) * 10 ** 6
            for name, node in nodes.items() if node["status"] == "up"
            for device in node.get("fence_devices", ()))

    def step_armed(self):
        """Gives the proofs, and waits until two members can break their tie by power."""
        self.until(lambda: len(self.world.members()) != 2 and
                   Finding("expectation", "the cluster does not have two members"))
        self.step_drilled()
        self.until(lambda: not all(map(self._knows_proofs, self.world.members().values())) and
                   Finding("expectation", "a member does not use the proof"))
        self.until(lambda: [status["cluster"].get("fencing", {}).get("arbiter")
                            for status in self.world.members().values()] != [True, True] and
                   Finding("expectation", "power does not break the tie"))

    def step_breaker(self, kind):
        """Waits until the members rely on this tie-breaker.  With none, they get last words."""
        if kind == "fence":
            self.step_armed()
            return
        for node in self.world.nodes if kind == "none" else ():
            node.run("touch /run/last-words")
        part = {"qs": "quorum_server", "lun": "lock_lun", "none": "fencing"}[kind]
        self.until(lambda: not all(status["cluster"].get(part, {}).get("arbiter")
                                   for status in self.world.members().values()) and
                   Finding("expectation", f"the members do not rely on {part}"))

    def step_switched(self, name, *acts):
        """Waits until the node's devices have done just this since the last such step."""
        done = self.world.devices.done.setdefault(name, [])
        self.until(lambda: done != list(acts) and Finding(
            "expectation", f"{name} was switched {' and '.join(done) or 'by no device'}"))
        del done[:len(acts)]

    def step_balancer(self):
        self.database.balance()

    def step_heal(self):
        if self.database:
            self.database.heal()
            return
        self.faults.undo()
        self.reap(COMMAND_S)
        self.step_priorities()
        healer.Healer(self).heal()

    def step_recover(self):
        self.faults.undo()
        self.reap(COMMAND_S)
        healer.Healer(self).recover()
