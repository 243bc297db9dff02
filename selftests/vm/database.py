# SPDX-License-Identifier: GPL-2.0-or-later
"""PostgreSQL on a cluster-aware volume group: its node loses its disks, the next one its power,
the next one is frozen and thawed; every row that a client saw committed is there, and one node
writes at a time."""
import time

from demo.database import DISK, DISK_MB, GROUP, PACKAGE, Database
from lab import storage, testbed
from pair import check

FROZEN_S = 15
BLOCK = 4096
LAST_BLOCK = (DISK_MB << 20) - BLOCK    # the volume group leaves it free
# Overwrites that block all the time, and ignores errors.
WRITER = f"""import contextlib, itertools, mmap, os, sys, time
disk, block = os.open(sys.argv[1], os.O_WRONLY | os.O_DIRECT), mmap.mmap(-1, {BLOCK})
for count in itertools.count(1):
    block[:8] = count.to_bytes(8)
    with contextlib.suppress(OSError):
        os.pwrite(disk, block, {LAST_BLOCK})
    time.sleep(0.02)
"""


class Moves(Database):
    """The steps; each raises AssertionError with what was seen instead."""

    settings = "storage_check_interval 2\nstorage_check_timeout 10\nstorage_halt_timeout 5\n"

    def others_refused(self):
        """LVM itself refuses the group elsewhere, as root; so does the disk."""
        owner = self.owner()
        for node in self.lab.nodes:
            if node is owner:
                continue
            node.run(f"vgchange -ay {GROUP}", check=False)
            node.run("vgchange -ay")
            check(node.run(f"mount /dev/{GROUP}/data /mnt", check=False).code != 0,
                  f"{node} mounted the file system of {owner}")
            done = node.run(f"cmvgchange -a e {GROUP}", check=False)
            check(done.code and str(owner) in done.err, f"{node}: holder not named: {done.err}")
            device = self.store.device(node, DISK)
            done = node.run(f"dd if=/dev/zero of={device} bs=4096 count=1 oflag=direct",
                            check=False)
            check("Invalid exchange" in done.err,
                  f"{node}: no reservation conflict on the disk of {owner}: {done.err}")

    def lose_paths(self):
        """iSCSI holds the requests for two minutes, so the database sees no error: it hangs."""
        owner = self.owner()
        since = time.monotonic()
        self.lab.networks.cut(str(owner), "client", match=f"tcp dport {storage.PORT}")
        self.wait_moved(owner)
        self.lab.networks.heal()
        outage = f"database: {self.rows.longest_pause(since):.1f} s without a commit"
        self.lab.note(outage)
        print(f"# {outage}, after {owner} lost all paths to its disks", flush=True)
        self._all_there()
        status = self.cluster.package(self.owner(), PACKAGE)
        check(status["reason"] == "disks lost", f"moved for another reason: {status['why']}")
        self.lab.wait(f"{owner} to be a member again", lambda: self._is_back(owner), 300, every=2)

    def _is_back(self, node):
        return str(node) in self.cluster.members(self.owner())

    def power_off(self):
        owner = self.owner()
        since = time.monotonic()
        owner.power_off()
        self.wait_moved(owner)
        self.lab.note(f"database: {self.rows.longest_pause(since):.1f} s without a commit")
        self._all_there()

    def _last_block(self):
        return self.store.read(DISK, LAST_BLOCK, BLOCK)

    def freeze(self):
        """The node's clock stops with it, and it hears of nobody afterwards.  So it does write,
        and only the reservation protects the disk."""
        owner = self.owner()
        owner.start(f"python3 - {self.store.device(owner, DISK)}", WRITER.encode())
        self.lab.wait(f"{owner} to write the last block", lambda: any(self._last_block()), 60)
        since = time.monotonic()
        owner.freeze()
        self.lab.networks.partition([str(owner)],
                                    [str(node) for node in self.lab.nodes if node is not owner])
        self.wait_moved(owner)
        time.sleep(max(0.0, since + FROZEN_S - time.monotonic()))
        before, block = self.store.counts(DISK, owner), self._last_block()
        owner.thaw()
        self.lab.wait(f"{owner} to try a write",
                      lambda: self.store.counts(DISK, owner).writes > before.writes, 60)
        self.wait_commits()
        after = self.store.counts(DISK, owner)
        writes, refused = after.writes - before.writes, after.errors - before.errors
        print(f"# after the thaw {owner} sent {writes} writes; {refused} commands were refused")
        check(refused >= writes and self._last_block() == block,
              f"{owner} wrote after it was thawed")
        self._all_there()

    def _all_there(self):
        lost = self.lost()
        check(not lost, f"{len(lost)} committed rows are lost: {lost[:10]}")


STEPS = (
    # name, method, do the following need it?
    ("three nodes see a shared disk", Moves.form, True),
    ("a database on a volume group runs as a package", Moves.make, True),
    ("no other node can use the group or write to the disk", Moves.others_refused, False),
    ("its node loses all paths to its disks: it moves, no committed row is lost",
     Moves.lose_paths, True),
    ("its node is powered off: no committed row is lost", Moves.power_off, True),
    ("its node is frozen and thawed: it writes nothing more", Moves.freeze, False),
)


def run(steps, results, stage):
    with testbed.Lab(results, nodes=3, stage=stage, config=testbed.Config(kdump=False)) as lab:
        moves = Moves(lab)
        for name, method, needed in STEPS:
            steps.run(name, lambda m=method: m(moves), needed)
