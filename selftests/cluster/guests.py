# SPDX-License-Identifier: GPL-2.0-or-later
"""The steps "guest ...", which administer the UEFI guest g1 wherever it runs (README, Guests)."""
import hashlib
import json
import math
import re
import subprocess
import time
from pathlib import Path
from xml.etree import ElementTree

from lab import container, testbed

import guest_book
import healer
import recipes
from world import Finding

IMAGES = f"/mnt/shared/{recipes.IMAGES}"
MEDIA = {"shared": f"{IMAGES}/tools.iso", "local": "/var/lib/libvirt/images/drivers.iso",
         "none": ""}
PATIENCE_S = recipes.START_S
PIVOT_S = 1
# The agent's refusal to boot from one of two images (guest-state.rst).
DOUBT = re.compile(r"is not booted from (\S+), because (\S+) .* Choose with (cmattr .*=)ID, "
                   r"where ID is (\w+) for the first file or (\w+) ")


def host_path(image):
    return Path(container.shared(), recipes.IMAGES, Path(image).name)


def digest(image):
    path = host_path(image)
    return hashlib.sha256(path.read_bytes()).digest() if path.exists() else None


def is_empty(overlay):
    """Whether the overlay exists, and has no data of its own."""
    alone = {"driver": "qcow2", "backing": None,
             "file": {"driver": "file", "filename": str(host_path(overlay))}}
    done = subprocess.run(["qemu-img", "map", "-U", "--output=json", f"json:{json.dumps(alone)}"],
                          capture_output=True, check=False)
    return done.returncode == 0 and not any(part["data"] for part in json.loads(done.stdout))


class Guest:
    def __init__(self, player):
        self.player, self.world = player, player.world
        self.book = guest_book.Book()
        self.node = "node1"
        self.chain = []         # the images of the disk, from the top down
        self.bases = {}         # the digest of each image on which another one rests
        self.checkpoint = ""    # the last one, unless a crash has invalidated its bitmap
        self._powered = set(self.world.on())
        self._in_background = False
        self._commit_ended = 0      # when; infinite until the end of a commit has been seen
        self._may_doubt = False     # the power has failed during a commit, or just after it

    def step(self, verb, *words):
        self._in_background = words[-1:] == ("&",)
        getattr(self, f"step_{verb}")(*(word for word in words if word != "&"))

    def always(self):
        powered = set(self.world.on())
        if self.node in self._powered - powered:
            self.book.power_failure(time.monotonic())
            self.checkpoint = ""
            self._may_doubt = time.monotonic() < self._commit_ended + PIVOT_S
            # The next node may boot from the base of an empty overlay (guest-state.rst).
            if len(self.chain) > 1 and is_empty(self.chain[0]):
                self.bases.pop(self.chain[1], None)
        self._powered = powered
        for image, known in self.bases.items():
            if digest(image) != known:
                raise Finding("base changed", f"{image} has changed below its overlay")

    def _must(self, text, kind="expectation"):
        done = self.player.aside(self.node, text, PATIENCE_S)
        if done.code != 0:
            self.player.judge.always()
            raise Finding(kind, f"{self.node}# {text}: {done.excerpt()}")

    def _virsh(self, text):
        return self.world[self.node].run(f"virsh -q {text}", PATIENCE_S).out

    def _change(self, text, facts=None, kind="expectation"):
        """Runs "vmadmin TEXT". Returns whether that is known to have taken effect."""
        if self._in_background:
            self.player.background.append(self.player.start(self.node, f"vmadmin {text}"))
        else:
            self._must(f"vmadmin {text}", kind)
        self.book.change(facts or {}, time.monotonic(), certain=not self._in_background)
        return not self._in_background

    def _chain_read(self):
        disk = ElementTree.fromstring(self._virsh("dumpxml g1")).find("devices/disk")
        commits, self.chain = disk.find("mirror") is not None, []
        while disk is not None and disk.find("source") is not None:
            self.chain.append(disk.find("source").get("file"))
            disk = disk.find("backingStore")
        if commits:
            return
        self._commit_ended = min(self._commit_ended, time.monotonic())
        for image in self.chain[1:]:
            self.bases.setdefault(image, digest(image))

    # -- changes --

    def step_create(self):
        self._must("vm install g1 && virsh define /etc/g1.xml && "
                   "cmmakepkg --guest g1 | cmapplyconf -f -P -")

    def step_edit(self, text):
        self._change(f"edit {text}", {"description": text})

    def step_medium(self, place):
        self._change(f"medium {MEDIA[place]}", {"medium": MEDIA[place]})

    def step_snapshot(self, name, *options):
        facts = {} if "--no-metadata" in options else {f"snapshot {name}": "listed"}
        if self._change(" ".join(("snapshot", name, *options)), facts):
            self.bases[self.chain[0]] = digest(self.chain[0])
            self.chain.insert(0, f"{IMAGES}/{name}.qcow2")

    def step_unlist(self, kind, name):
        if name == self.checkpoint:
            self.checkpoint = ""
        self._change(f"unlist {kind} {name}", {f"{kind} {name}": ""})

    def step_commit(self, how):
        self.bases.pop(self.chain[1 if how == "top" else -1], None)
        self._commit_ended = math.inf
        if how == "delete":
            self.bases.clear()
        if self._change(" ".join(("commit", how, *self.chain))):
            self._chain_read()

    def step_backup(self, name):
        since, self.checkpoint = self.checkpoint, ""
        if self._change(f"backup {name} {since}", {f"checkpoint {name}": "listed"},
                        "backup broken"):
            self.checkpoint = name

    def step_export(self):
        self._change("export")

    def step_finish(self):
        if self._change("finish", kind="job lost"):
            self._chain_read()

    def step_crash(self):
        self.checkpoint = ""
        self._change("crash")

    # -- judgements --

    def _package(self):
        return next((status["packages"][0] for status in self.world.members().values()), {})

    def _image_choose(self, node):
        """The operator looks into both images, and chooses the one with more blocks."""
        log = self.world.ask(node, "tail -n 20 /var/log/tocsin/g1.log") or ""
        everywhere = " ".join(f"-n {each.name}" for each in self.world.nodes)
        for first, second, command, *ids in DOUBT.findall(log)[-1:]:
            counts = [int(self.world[node].run(f"vmadmin count {image}").out)
                      for image in (first, second)]
            self.player.aside(node, f"{command}{ids[counts[1] > counts[0]]} && "
                              f"cmmodpkg -e {everywhere} g1 && cmmodpkg -e g1", PATIENCE_S)
            self._may_doubt = False

    def _absence(self):
        package = self._package()
        if (package.get("state") == "running" and package.get("migration") != "copy" and
                self.world.ask(package["node"], "virsh domstate g1 | grep running")):
            self.node = package["node"]
            return None
        if package.get("state") == "failed" and self._may_doubt:
            self._image_choose(min(self.world.members()))
        time.sleep(1)
        return Finding("guest down", f"g1 stays {package.get('state')}: {package.get('why')}")

    def _facts(self):
        domain = ElementTree.fromstring(self._virsh("dumpxml --inactive g1"))
        medium = domain.find("devices/disk[@device='cdrom']/source")
        return {"description": domain.findtext("description", ""),
                "medium": "" if medium is None else medium.get("file", ""),
                **{f"{kind} {name}": "listed" for kind in ("snapshot", "checkpoint")
                   for name in self._virsh(f"{kind}-list --name g1").split()}}

    def step_runs(self, boots):
        self.player.reap(PATIENCE_S)
        self.player.until(self._absence, PATIENCE_S)
        done = self.player.aside(testbed.QS, f"vm seen {self.node} {boots}", PATIENCE_S)
        if done.code != 0:
            lost = re.search(r"^\w+ lost", done.output, re.M)
            raise Finding("runs twice" if "run twice" in done.output else
                          lost[0] if lost else "expectation", done.excerpt())
        if text := self.book.objection(self._facts(), time.monotonic()):
            raise Finding("change lost", f"on {self.node} {text}")
        self._chain_read()

    def step_rejoin(self):
        nodes = [node.name for node in self.world.nodes]
        for name in nodes:
            self.player.faults.step_power("on", name)
        self.player.until(lambda: healer.Healer(self.player).join(
            nodes[0], nodes, self.world.members()), PATIENCE_S)
