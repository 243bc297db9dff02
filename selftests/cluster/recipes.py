# SPDX-License-Identifier: GPL-2.0-or-later
"""The steps that play a recipe of the manual with the real application (README, Recipes)."""
import contextlib
import json
import os
import re
import shutil
import subprocess
import time

from lab import container, extra, sandbox, testbed

import staging
from world import Finding, instances

GUIDE = staging.TOP / "Documentation/admin-guide"
FILES = staging.TOP / "userspace/recipes"
GUEST_LUN, GUEST_LUN_BYTES = "guest-lun", 64 << 20
GROUP, VOLUME, VOLUME_BYTES = "vg_a", "vg_a/data", 1 << 30
IMAGES = "images"               # of guests, in /mnt/shared
CLUSTER = ("qs", "timeout=6", "wide", "calm")
COMMAND_S, START_S, WRITE_S = 900, 180, 240
LAB_POLL_S = 10                 # each status takes the processor from the start
INSTALL = "apt install "
# Pages that have no package file, and what their nodes have beforehand.
PAGES = {"patroni": "from-patroni.rst", "guest": "recipe-guest.rst",
         "pgbackrest": "recipe-pgbackrest.rst"}
PRESENT = {"patroni": ("patroni", "python3-etcd")}
EXT4_TOOLS = ("e2fsprogs",)     # the image of Debian 13 lacks them
COMMAND = re.compile(r"^    (all|client|n\d)# ((?:.*(?:\\|\||&&)\n)*"
                     r"(?:.*<<'?END'?.*\n(?:.*\n)*?    END$|.*))", re.M)


def page(name):
    return (GUIDE / PAGES.get(name, f"recipe-{name}.rst")).read_text(encoding="utf-8")


def sections(name):
    parts = re.split(r"^(.+)\n-{4,}\n", page(name), flags=re.M)
    return dict(zip(parts[1::2], parts[2::2]))


def commands(text):
    """The prompts and commands, with the lab's names of nodes."""
    return [tuple(re.sub(r"(?<![\w-])n(\d)\b", r"node\1", part.replace("\n    ", "\n"))
                  for part in found) for found in COMMAND.findall(text)]


def packages(name, _count, *more):
    """Debian's packages for the nodes and for the client, from the words of a step "recipe"."""
    named = {"all": PRESENT.get(name, ()), "client": more}
    for prompt, text in commands(page(name)):
        if text.startswith(INSTALL):
            named[prompt] += tuple(text.removeprefix(INSTALL).replace("\\\n", "").split())
    if "docker.io" in named["all"]:
        named["all"] += ("~n^docker-cli$",)     # only Debian 13 has it, as a recommended package
    return named["all"], named["client"]


def application_packages(_name, *words):
    """The same from the words of a step "application"."""
    words = words[1:] if words[0].isdigit() else words
    end = words.index("client") if "client" in words else len(words)
    return words[:end], words[end + 1:]


def unplayed(plays):
    """The sections with commands that no play of their recipe gives."""
    given = {(steps[0].split()[1], step) for steps in plays if steps[0].startswith("recipe ")
             for step in steps}
    names = [path.stem.removeprefix("recipe-") for path in sorted(GUIDE.glob("recipe-*.rst"))]
    return [f"recipe-{name}.rst, {heading}" for name in names
            for heading, text in sections(name).items()
            if commands(text) and (name, f"section {heading}") not in given]


class Recipe:
    def __init__(self, player):
        self.player, self.world = player, player.world
        self.name = ""
        self.waits = []
        self._undo = contextlib.ExitStack()

    def close(self):
        self._undo.close()

    def _must(self, node, text, seconds=COMMAND_S):
        done = self.player.aside(node, text, seconds)
        if done.code != 0:
            raise Finding("expectation", f"{node}# {text}: status {done.code}; output: "
                          f"{' '.join(done.output.split())[-600:]!r}")
        return done.output

    def _stage(self, role, names):
        """Tocsin and these packages. Their files replace the suite's, such as sendmail."""
        if not (names and extra.fetch(names)):
            return None
        layer, tree = extra.layer(names), os.path.join(sandbox.scratch(), "recipe")
        shutil.copytree(
            staging.Stage(self.world.programs, self.world.in_lab).root, tree, symlinks=True)
        for deb in extra.fetch(EXT4_TOOLS) if role == "node" else ():
            subprocess.run(["dpkg-deb", "-x", deb, tree], check=True)
        for top, _, files in os.walk(tree):
            for path in (os.path.join(top, file) for file in files):
                if os.path.lexists(layer + path.removeprefix(tree)):
                    os.unlink(path)
        stage = self.world.lab.add_stage(tree, f"recipe-{self.name}-{role}", layer)
        shutil.rmtree(tree)
        self._undo.callback(container.remove_stage, stage)
        return stage

    def _add_disk(self):
        """The stand-in for LVM has no devices."""
        disk = self._undo.enter_context(container.shared_disk(VOLUME, VOLUME_BYTES))
        self._undo.callback(shutil.rmtree, os.path.join(container.shared(), "dev", GROUP))
        subprocess.run(["mkfs.ext4", "-q", disk.name], check=True)
        for node in self.world.lab.nodes:
            node.cached_disk = os.fstat(disk.fileno()).st_rdev
            self._undo.callback(setattr, node, "cached_disk", None)

    def step_recipe(self, name, count, *more):
        self.name = name
        self.player.demand_s = START_S
        shared = name not in PAGES and GROUP in page(name) + (
            FILES / f"{name}.conf").read_text(encoding="utf-8")
        if shared and not self.world.in_lab:
            self._add_disk()
        if name == "guest" and not self.world.in_lab:
            self._undo.enter_context(container.shared_file_system(IMAGES))
            self._undo.enter_context(container.shared_disk(GUEST_LUN, GUEST_LUN_BYTES))
            self._undo.callback(os.unlink, os.path.join(container.shared(), "dev", GUEST_LUN))
        self._form(count, *packages(name, count, *more), shared)

    def step_application(self, name, *words):
        self.name = name
        self.player.demand_s = START_S
        if not self.world.in_lab:
            self._add_disk()
        self._form(words[0] if words[0].isdigit() else "2",
                   *application_packages(name, *words), True)

    def _form(self, count, for_nodes, for_client, shared):
        nodes = [node.name for node in self.world.lab.nodes[:int(count)]]
        self.player.step_machines(count, stages={
            **dict.fromkeys(nodes, self._stage("node", for_nodes)),
            testbed.QS: self._stage("client", for_client)})
        self.player.step_form(*nodes, *CLUSTER)
        if shared:
            self._must("node1", f"volume create {GROUP} && cmvgchange -c y {GROUP}")

    def _starting(self):
        """An objection while a package is not up yet."""
        time.sleep(LAB_POLL_S * self.world.in_lab)
        status = self.world.status("node1")
        for package in status["packages"] if status else ():
            for part in instances(package):
                if part["state"] == "failed":
                    raise Finding("expectation", self._must("node1", f"cmwhy {package['name']}"))
                if part["state"] != "running":
                    return Finding("expectation", f"{package['name']} stays {part['state']}")
        return not status and Finding("expectation", "node1 is no member")

    def step_section(self, *heading):
        if heading == ("Check", "it"):
            self.player.until(self._starting, START_S)
        for prompt, text in commands(sections(self.name)[" ".join(heading)]):
            places = {"all": self.world.on(), "client": [testbed.QS]}.get(prompt, [prompt])
            for place in () if text.startswith(INSTALL) else places:
                self._must(place, text)

    def _sealed(self, node):
        """A crash leaves the mount points immutable, until the node's first check of them."""
        text = (FILES / f"{self.name}.conf").read_text(encoding="utf-8")
        for directory in re.findall(r"^\s*fs_directory\s+(\S+)", text, re.M):
            if sealed := self._must(node, f"find {directory} -type d ! -writable").strip():
                return Finding("expectation", f"{node}: immutable: {sealed}")
        return None

    def step_reinstall(self, node, name):
        self.player.until(lambda: self._sealed(node), START_S)
        debs = extra.fetch(packages(self.name, 0)[0])
        path, = (deb for deb in debs if os.path.basename(deb).startswith(name + "_"))
        shutil.copy(path, os.path.join(container.shared(), "again"))
        self._must(node, "mv /mnt/shared/again again.deb && DEBIAN_FRONTEND=noninteractive "
                   "dpkg -i --force-unsafe-io again.deb")

    def step_writer(self):
        self._must(testbed.QS, f"systemd-run -q --unit writer writer run {self.name}")
        self._report()

    def _report(self):
        report = json.loads(self._must(testbed.QS, "writer report", WRITE_S))
        if "error" in report:
            raise Finding("client error", report["error"])
        return report

    def step_written(self, label, replication=""):
        report = self._report()
        if report["lost"] and replication != "async":
            raise Finding("write lost", f"after {label} the server lacks {report['lost'][:20]}")
        self.waits.append(f"{label} {report['wait']:.1f} s" +
                          f" and {len(report['lost'])} lost" * bool(report["lost"]))
