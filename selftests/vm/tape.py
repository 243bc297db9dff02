# SPDX-License-Identifier: GPL-2.0-or-later
"""A tape drive that two full Debian nodes share: one of them uses it, dies writing, and the
other one repeats the backup."""
from demo import demo as demos
from lab import storage, testbed
import pair
from pair import check

DRIVE = "drive1"
FILE = "/root/tapes.ascii"
DATA_MB = 40        # of the 64 on the medium
UNDER_WAY = 1 << 20


class Tape(pair.Pair):
    def __init__(self, lab):
        super().__init__(lab)
        self.store = storage.Storage(lab)

    def configure(self):
        self.store.tape("drive")
        self.begin()
        self.store.connect(self.lab.nodes)
        self.first.run(f"stquerycl -C {FILE} && stapplyconf -f -C {FILE}", timeout=120)
        for node in self.lab.nodes:
            said = node.run("cmtape list").out
            check(DRIVE in said and "/dev/tape/by-id/" in said, f"{node}: {said}")

    def claim(self):
        done = self.first.run(f"cmtape claim {DRIVE}", timeout=120)
        check(done.out.startswith("/dev/tape/by-id/"), done.out)
        check("the device itself is not protected" in done.err, done.err)
        done = self.second.run(f"cmtape claim {DRIVE}", timeout=120, check=False)
        check(done.code == 1 and "node1" in done.err, f"exit {done.code}: {done.err}")

    def interrupted(self):
        """The claim on node2 waits until node1 must be dead."""
        for node in self.lab.nodes:
            node.run(f"mkdir -p /srv/data && head -c {DATA_MB}M /dev/urandom >/srv/data/file")
        self.first.start(f"exec tar -b 64 -cf $(cmtape claim {DRIVE}) -C /srv data")
        self.lab.wait("the backup to be under way", lambda: UNDER_WAY <
                      self.store.counts("drive", "node1").write_bytes < DATA_MB << 20, 120)
        self.first.power_off()
        self.second.run(f"mt -f $(cmtape claim {DRIVE}) rewind && "
                        f"tar -b 64 -cf $(cmtape claim {DRIVE}) -C /srv data", timeout=300)
        self.second.run(f"tape=$(cmtape claim {DRIVE}) && mt -f $tape rewind && "
                        "tar -b 64 --compare -f $tape -C /srv", timeout=300)

    def released(self):
        self.second.run(f"cmtape release {DRIVE}")
        said = self.second.run(f"cmtape list {DRIVE}").out
        check("node" not in said.splitlines()[1], said)


STEPS = (
    ("both nodes find the tape drive by its serial number", Tape.configure, True),
    ("one node claims it, the other one is refused", Tape.claim, True),
    ("a backup ends with its node, and is repeated on the other", Tape.interrupted, True),
    ("the drive is released", Tape.released, False),
)


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, stage=stage,
                     disks={demos.SHARED: demos.SHARED_MB}) as lab:
        tape = Tape(lab)
        for name, method, needed in STEPS:
            steps.run(name, lambda m=method: m(tape), needed)
