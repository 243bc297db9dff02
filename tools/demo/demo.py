# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs scenes on a cluster and says what happened."""
import contextlib
import json
import os
import subprocess
import textwrap
import time

from lab import cluster, network, testbed
from lab.errors import LabError

from . import client, fencelog, host, outage, progress, scenes, switch, timeline

TOP = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
HERE = os.path.dirname(os.path.abspath(__file__))
ADDRESS = network.address("data", 80)
PORT = 80
SHARED = "shared"
SHARED_MB = 16
MEMBER_TIMEOUT_MS = 4000
BOUND_MS = MEMBER_TIMEOUT_MS * 1.1 + 1000
BEFORE_MS = 2000
COMMAND = os.path.join(TOP, "build", "release", "sbin", "tocsin")
CLIENT_LOG = "client.log"
ALL = "abcdf"
SHORT = "fa"
EXCERPT_LINES = 21


def read(name):
    """Text of a file beside this one."""
    with open(os.path.join(HERE, name), encoding="utf-8") as src:
        return src.read()


def cluster_file(lab, head=None):
    """The cluster file for a lab: its nodes and their addresses."""
    lines = [head or read("cluster.head").replace("@TIMEOUT@", str(MEMBER_TIMEOUT_MS))]
    if testbed.QS in lab.machines:
        lines.append(f"QS_HOST {network.address('data', testbed.QS_INDEX)}")
    for node in lab.nodes:
        lines += ["", f"NODE_NAME {node}"]
        for number, net in enumerate(network.NETWORKS):
            keyword = "STATIONARY_IP" if net == "data" else "HEARTBEAT_IP"
            lines.append(f"  NETWORK_INTERFACE eth{number}")
            lines.append(f"    {keyword} {network.address(net, node.index)}")
    return "\n".join(lines) + "\n"


class Failed(Exception):
    """Something that must hold did not."""


class Demo:
    """A lab with a cluster, a package and a client."""

    def __init__(self, lab, isolates=False):
        self.lab = lab
        self.clocks = timeline.Clocks()
        self.client = client.Client(ADDRESS, PORT)
        lab.at_end(self.client.stop)
        self.results = []
        self.failures = []
        self.dumps = []
        self.struck_ms = 0.0
        self.gap = None
        self._load = self._spent = None
        self.deed = ""
        text, package = cluster_file(lab), read("web.pkg")
        if isolates:
            text = text.replace("ISOLATION_TIMEOUT 0\n", "")
            # This rules out a purge, which would succeed only if lockhttpd froze between two beats.
            package = package.replace("auto_run ", "unconfined yes\nauto_run ")
        self.cluster = cluster.Cluster(lab, text, {"web.pkg": package})

    # -- talking ---------------------------------------------------------

    def say(self, text=""):
        progress.say(text)

    def detail(self, text=""):
        """Says what the short demo leaves out."""
        self.say(text)

    def quote(self, page):
        """Shows the output of cmwhy."""
        self.say(page)

    def head(self, text):
        self.say()
        self.say("=" * 72)
        self.say(text)
        self.say("=" * 72)

    def fail(self, text):
        """Something did not hold; what can still be shown is shown."""
        self.say(f"FAILED: {text}")
        self.failures.append(text)

    def attempt(self, play, *args):
        """Plays a scene; False when the cluster is in no state for another."""
        try:
            play(*args)
        except Failed as err:
            self.fail(str(err))
        except LabError as err:
            self.fail(str(err))
            return False
        return True

    @contextlib.contextmanager
    def recorded(self):
        """The client's record is kept, however the demo ends."""
        try:
            yield
        finally:
            self.client.save(self.lab.result_path(CLIENT_LOG), self.lab.epoch_ms)

    # -- bringing up -----------------------------------------------------

    def bring_up(self):
        progress.boot(self.lab)
        with progress.step(f"starting a cluster with package {scenes.PACKAGE}, and a client",
                           lambda: f"waiting for {scenes.PACKAGE}"):
            self.cluster.configure(self.detail)
            self.cluster.start(self.detail)
            self.cluster.wait_owner(scenes.PACKAGE)
        self.clocks.measure(self.lab.nodes)
        self.client.start()
        self.lab.wait("the client to get answers",
                      lambda: self.client.up_since(0), 60)
        self.detail(self.lab.nodes[0].run("cmviewcl -v").out)

    # -- scenes ----------------------------------------------------------

    def mark(self, text):
        """The moment of the deed."""
        self.deed = text
        self._load = host.Load()
        self.struck_ms = time.monotonic() * 1000

    def play(self, scene):
        self.head(f"scene {scene.key}: {scene.title}")
        owner = self.cluster.owner(scenes.PACKAGE)
        if owner is None:
            raise Failed(f"scene {scene.key}: nobody runs {scenes.PACKAGE} before it")
        survivors = [n for n in self.lab.nodes if n is not owner]
        self.say(f"{scenes.PACKAGE} runs on {owner}")
        boot = owner.boot()
        scene.strike(self, owner)
        self.say(self.deed)
        heir = self.cluster.wait_owner(scenes.PACKAGE, survivors, owner)
        self.say(f"{scenes.PACKAGE} runs on {heir}")
        self.measure(heir)
        self.come_back(scene, owner, boot)
        self.read_dump(scene, owner)
        self.tell(scene, owner, heir)

    def measure(self, heir):
        """The outage that the deed has made: now, before a machine that boots
        makes others."""
        def settled():
            return outage.settled_ms(self.client.answers(self.struck_ms), heir.name)
        self.lab.wait(f"the client to get answers of {heir}", settled, 60)
        self._spent = self._load.spent()
        # Requests that are under way may still fail; they have ended by then.
        time.sleep(2 * client.TIMEOUT_S + client.INTERVAL_S)
        self.lab.wait(f"the client to get answers of {heir}", settled, 60)
        self.gap = outage.failover(self.client.answers(), self.struck_ms, heir.name)
        self.say(f"the client gets answers of {heir}"
                 + (f", after {self.gap.length_ms:.0f} ms without" if self.gap else ""))

    def come_back(self, scene, owner, boot):
        """The failed node boots and rejoins by itself."""
        def state():
            if owner.boot() not in (None, boot):
                return f"{owner} starts services"
            dumping = scene.dump and not owner.console.find("QEMU: RESET", mark)
            return f"{owner} {'writes its crash dump' if dumping else 'boots'}"

        mark = owner.console.mark()
        if scene.key == "d":
            self.say(f"{owner} waits behind its gates; the network returns, and tells it that it "
                     "was excluded")
            self.lab.networks.heal()
        if scene.restart:
            owner.power_on()
        with progress.step(f"waiting for {owner} to boot and to rejoin by itself", state):
            owner.wait_boot(after=boot, timeout=240)
            owner.wait_ready()
            self.clocks.measure([owner])
            self.cluster.wait_members(self.lab.nodes)
        self.say(f"{owner} is a member again")
        self.detail(self.lab.nodes[0].run("cmviewcl").out)

    def read_dump(self, scene, owner):
        """The flight recorder in the crash dump must say the same, without the cluster."""
        if not scene.dump:
            return
        path = owner.fetch_dump()
        done = subprocess.run([COMMAND, "cmcrash", "--json", path],
                              capture_output=True, text=True, check=False)
        if done.returncode:
            self.fail(f"scene {scene.key}: cmcrash: {done.stderr.strip()}")
            return
        verdict = json.loads(done.stdout)["verdict"]
        self.say(textwrap.fill(f"{owner}'s crash dump says: {verdict}", 90))
        if not any(text in verdict for text in scene.dump):
            self.fail(f"scene {scene.key}: the dump says '{verdict}', "
                      f"expected: {' or '.join(scene.dump)}")
        self.dumps.append((scene, owner, path))

    def explain(self, scene, heir):
        """What an operator is told, who asks afterwards; it must name what was staged."""
        # A tie need not move the package.  Without an operand, cmwhy also tells of a lost node.
        command = "cmwhy" if scene.key == "two-node" else f"cmwhy {scenes.PACKAGE}"
        done = heir.run(command, timeout=240, check=False)
        self.say(f"{heir}# {command}")
        self.quote(done.out)
        events = heir.run("cmreadlog -a -e -f json --since 15min", timeout=60, check=False).out
        with open(self.lab.result_path(f"events-{scene.key}.json"), "w", encoding="utf-8") as out:
            out.write(events)
        page = " ".join(done.out.split())
        if "may have run twice" in page:
            self.fail(f"scene {scene.key}: cmwhy says that the takeover came too early")
        if not any(text in page for text in scene.why or scene.dump):
            self.fail(f"scene {scene.key}: cmwhy does not name the cause, expected: "
                      f"{' or '.join(scene.why or scene.dump)}")

    def tell(self, scene, owner, heir):
        """Prints why it happened and what the client saw, and checks what must hold."""
        self.explain(scene, heir)
        length_ms = self.gap.length_ms if self.gap else 0.0
        self.results.append((scene, owner.name, length_ms))
        self.detail(f"the client was without answer for {length_ms:.0f} ms")
        answers = self.client.answers(self.struck_ms - BEFORE_MS)
        earlier, later = outage.others(answers, self.struck_ms, self.gap)
        if earlier:
            self.say(f"earlier, while {owner} went down: "
                     + outage.words(earlier, self.struck_ms))
        if later:
            self.say(f"later, while {owner} booted: " + outage.words(later, self.struck_ms))
        fault = outage.two_at_a_time(answers)
        if fault:
            self.fail(f"scene {scene.key}: {fault}")
        if scene.key == "b" and length_ms > BOUND_MS:
            self.fail(f"scene b: outage {length_ms:.0f} ms, allowed are "
                      f"MEMBER_TIMEOUT x 1.1 + 1 s = {BOUND_MS:.0f} ms")
            self.say(self.hint(answers))

    def hint(self, answers):
        """Whether the host may be why something took too long."""
        until = self.gap.end_ms
        words = []
        late = max((a.late_ms for a in answers if a.sent_ms <= until), default=0)
        words.append(f"the client was up to {late:.0f} ms late")
        for node in self.lab.nodes:
            late = timeline.lateness_ms(node, self.clocks, self.struck_ms, until,
                                        self.lab.epoch_ms)
            if late:
                words.append(f"cmcld on {node} up to {late:.0f} ms")
        ours, theirs, all_of_them = self._spent
        words.append(f"of {all_of_them} processors other programs had {theirs:.1f}, "
                     f"the demo {ours:.1f}")
        return f"hint: {', '.join(words)}: {host.judge(*self._spent)}"

    # -- end -------------------------------------------------------------

    def conclude(self):
        """Reads the shared disk; prints the summary."""
        if self.dumps:
            self.head("crash dumps, which tell more")
        for scene, owner, path in self.dumps:
            self.say(f"scene {scene.key}, {owner}: {os.path.relpath(COMMAND, TOP)} cmcrash "
                     f"{os.path.relpath(path, TOP)}")
        self.head("who ran the package in which order, from the shared disk")
        log = fencelog.read(self.lab.disk_path(SHARED))
        for line in fencelog.show(log):
            self.say(line)
        fault = fencelog.check(log)
        if fault:
            self.fail(fault)
        else:
            self.say(fencelog.PROOF)
        self.head("summary")
        for scene, owner, length_ms in self.results:
            self.say(f"scene {scene.key}: {scene.title} ({owner}): "
                     f"client outage {length_ms:.0f} ms")
        self.say(f"MEMBER_TIMEOUT is {MEMBER_TIMEOUT_MS} ms")


class ShortDemo(Demo):
    """The same checks in fewer lines.  The details go to lab.log."""

    def detail(self, text=""):
        self.lab.note(text)

    def head(self, text):
        self.say(f"\n=== {text}")

    def quote(self, page):
        self.detail(page)
        self.say(textwrap.indent(excerpt(page), "  "))


def excerpt(page):
    """The first paragraphs of cmwhy's output, in at most EXCERPT_LINES lines and an ellipsis."""
    first, *others = page.partition("\nWith -v, ")[0].strip().split("\n\n")
    lines = first.splitlines()[:EXCERPT_LINES]
    for paragraph in map(str.splitlines, others):
        if len(lines) + len(paragraph) > EXCERPT_LINES:
            break
        lines += paragraph
    return "\n".join([*lines, "..."])


def run_three_nodes(results, stage, keys):
    """Plays the scenes of keys, or the short demo without keys.  Returns what failed."""
    plays = {scene.key: (Demo.play, scene) for scene in scenes.SCENES}
    plays[switch.SCENE.key] = (switch.play,)
    wanted = [plays[key] for key in sorted(set(keys)) or SHORT]
    # Three nodes need no quorum server, so the short demo saves that boot.
    with testbed.Lab(results, nodes=3, quorum=bool(keys), stage=stage,
                     disks={SHARED: SHARED_MB}) as lab:
        demo = (Demo if keys else ShortDemo)(lab, isolates=True)
        with demo.recorded():
            demo.bring_up()
            for play, *args in wanted:
                if not demo.attempt(play, demo, *args):
                    demo.say("the remaining scenes are not played")
                    break
            demo.conclude()
        return demo.failures


def run_two_nodes(results, stage):
    """Two nodes and qs, network cut: exactly one side lives.  Returns what failed."""
    with testbed.Lab(results, nodes=2, stage=stage, disks={SHARED: SHARED_MB}) as lab:
        demo = Demo(lab)
        with demo.recorded():
            demo.bring_up()
            demo.attempt(play_two_nodes, demo)
            demo.conclude()
        return demo.failures


def play_two_nodes(demo):
    """Cuts the network and looks who lives."""
    lab = demo.lab
    demo.head("scene two-node: the network between the two nodes is cut")
    one, two = lab.nodes
    boots = {node: node.boot() for node in lab.nodes}
    demo.mark(f"network cut: {one} | {two}; both reach qs and the client")
    lab.networks.cut(str(one), str(two))
    demo.say(demo.deed)
    dead = lab.wait("one of the nodes to take itself down",
                    lambda: next((n for n in lab.nodes
                                  if n.console.find("Kernel panic")), None), 60)
    heir = two if dead is one else one
    demo.cluster.wait_owner(scenes.PACKAGE, [heir])
    demo.measure(heir)
    if heir.boot() != boots[heir] or heir.console.find("Kernel panic"):
        raise Failed("two-node: both nodes went down")
    demo.say(f"{dead} took itself down, {heir} lives and runs {scenes.PACKAGE}")
    lab.networks.heal()
    scene = scenes.Scene("two-node", "network cut between two nodes", None,
                         dump=("quorum lease", "not in the committed membership"))
    demo.come_back(scene, dead, boots[dead])
    demo.read_dump(scene, dead)
    demo.tell(scene, dead, heir)


def run_database(results, stage):
    """A database whose disk moves with it.  Returns what failed."""
    from . import database  # needs this module
    with testbed.Lab(results, nodes=3, stage=stage) as lab:
        return database.show(lab)


def main(results, stage, scene):
    """Exit status of the demo."""
    kept = f"consoles, journals, dumps and what the client saw ({CLIENT_LOG}) are in {results}"
    try:
        if scene == "two-node":
            failures = run_two_nodes(results, stage)
        elif scene == "e":
            failures = run_database(results, stage)
        else:
            failures = run_three_nodes(results, stage, ALL if scene == "all" else scene)
    except (Failed, LabError) as err:
        failures = [str(err)]
    for text in failures:
        print(f"demo: FAILED: {text}", flush=True)
    print(f"demo: {kept}" if failures else f"demo: all scenes held; {kept}", flush=True)
    if not scene and not failures:
        print('demo: "make try" gives you such a cluster; "make demo SCENE=all" has five failures')
    return 1 if failures else 0
