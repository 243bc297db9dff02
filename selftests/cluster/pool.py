# SPDX-License-Identifier: GPL-2.0-or-later
"""Plays run side by side: each worker is a process with a sandbox and machines of its own."""
import concurrent.futures
import dataclasses
import itertools
import json
import os
import queue
import shutil
import subprocess
import sys
import time
import traceback

from lab import rootdisk, testbed

import admin
import dba
import drills
import fenced
import growth
import guest_admin
import hearing
import mishaps
import night
import player
import repair
import tiers
import verbs
import world


@dataclasses.dataclass
class Outcome:
    """kind and text: of the finding, empty without one."""
    steps: list
    kind: str = ""
    text: str = ""
    seconds: float = 0
    statements: dict = dataclasses.field(default_factory=dict)      # how many of each verdict
    waits: list = dataclasses.field(default_factory=list)           # of a recipe's client


def _seeded(play, job):
    seed = job["seed"]
    if job.get("database"):
        return dba.Dba(play, seed).steps()
    if job.get("guest"):
        return guest_admin.GuestAdmin(play, seed).steps()
    # The lab's machines have clocks of their own, and a mutant is caught by other means.
    if play.world.in_lab or "stage" in job:
        return admin.Admin(play, seed).steps()
    fences = fenced.has_devices(seed)
    if night.is_night(seed):
        return night.Night(play, seed, fences).steps()
    operator = (repair.Repair if repair.has_repair(seed) else
                growth.Growth if growth.has_growth(seed) else
                mishaps.Mishaps if mishaps.has_mishaps(seed) else admin.Admin)
    if tiers.has_tiers(seed):
        operator = tiers.equip(operator)
    if seed > 100 and not play.world.release:
        operator = drills.with_silences(operator)
    if fences:
        operator = fenced.equip(operator)
    if seed > 100 and not play.world.release:
        operator = verbs.equip(operator)
    return itertools.chain(hearing.with_questions(operator(play, seed).steps()),
                           ["secrets"] * (not play.world.release))


def _steps(play, job):
    for line in job.get("steps") or _seeded(play, job):
        yield line
        if job.get("postgresql") and line.startswith("machines "):
            yield f"postgresql {job['postgresql']}"


def _play(machines, job):
    """job: a directory for the results, either steps or a seed, and perhaps another stage or
    version of PostgreSQL."""
    machines.programs = job.get("stage", machines.release)
    shutil.rmtree(job["results"], ignore_errors=True)
    os.makedirs(job["results"])
    outcome, begin = Outcome([]), time.monotonic()
    with open(os.path.join(job["results"], "transcript"), "w", buffering=1,
              encoding="utf-8") as transcript:
        play = player.Player(machines, job["results"], lambda line: print(line, file=transcript))
        try:
            for line in _steps(play, job):
                outcome.steps.append(line)
                play.do(line)
            play.finish()
        except world.Finding as finding:
            outcome.kind, outcome.text = finding.kind, str(finding)
        except Exception:   # a fault of the suite is a result, too
            outcome.kind, outcome.text = "error", traceback.format_exc(-3)
        play.say(outcome.text)
        outcome.statements = play.hearing.counts()
        if play.database:
            play.database.close()
        if play.cloud:
            play.cloud.close()
        play.browsing.close()
        machines.stop()
        play.recipe.close()
        outcome.waits = play.recipe.waits
    outcome.seconds = time.monotonic() - begin
    return outcome


def work(results, in_lab, release):
    """The worker: a job on each line of standard input, its outcome on standard output."""
    rootdisk.start_freezer()
    testbed.enter()
    machines = world.World(results, in_lab, release)
    for line in sys.stdin:
        print(json.dumps(dataclasses.asdict(_play(machines, json.loads(line)))), flush=True)


class Pool:
    def __init__(self, size, argv):
        self.size = size
        self._workers = [subprocess.Popen([*argv, "--worker", str(number)], text=True,
                                          stdin=subprocess.PIPE, stdout=subprocess.PIPE)
                         for number in range(size)]
        self._idle = queue.Queue()
        for worker in self._workers:
            self._idle.put(worker)
        self._threads = concurrent.futures.ThreadPoolExecutor(size)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self._threads.shutdown(wait=False, cancel_futures=True)
        for worker in self._workers:
            worker.terminate()
        for worker in self._workers:
            worker.wait()

    def play(self, results, **job):
        """Returns a future of the Outcome."""
        return self._threads.submit(self._play, {"results": str(results), **job})

    def _play(self, job):
        worker = self._idle.get()
        try:
            print(json.dumps(job), file=worker.stdin, flush=True)
            return Outcome(**json.loads(worker.stdout.readline()))
        finally:
            self._idle.put(worker)
