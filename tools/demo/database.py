# SPDX-License-Identifier: GPL-2.0-or-later
"""PostgreSQL as a package: its data are on a volume group of a shared disk, which moves
with it, and a client commits numbered rows all the time."""
import time

from lab import cluster, image, network, storage

from . import demo as demos, progress, rows
from .progress import say

PACKAGE = "db"
POWER_LOST = "lost power"       # what cmwhy says of it
ADDRESS = network.address("data", 81)
NETWORK = network.address("data", 0)
DISK = "db"
DISK_MB = 256
GROUP = "vg_db"
BIN = f"/usr/lib/postgresql/{image.POSTGRESQL}/bin"
USER = "--reuid postgres --regid postgres --init-groups"

PACKAGE_FILE = f"""package_name {PACKAGE}
node_name *
vg {GROUP}
fs_name /dev/{GROUP}/data
  fs_directory /srv/db
  fs_type ext4
ip_subnet {NETWORK}
ip_address {ADDRESS}
service_name postgres
  service_cmd "/usr/bin/setpriv {USER} {BIN}/postgres -D /srv/db/data"
  service_restart 2
  service_halt_timeout 60
"""

MAKE = f"""set -e
pvcreate -q {{device}}; vgcreate -q {GROUP} {{device}}; lvcreate -qq -y -l 90%FREE -n data {GROUP}
mkfs.ext4 -q /dev/{GROUP}/data
cmvgchange -c y {GROUP}
cmvgchange -a e {GROUP}
mount /dev/{GROUP}/data /srv/db
install -d -o postgres -g postgres -m 700 /srv/db/data
run="setpriv {USER}"
$run {BIN}/initdb -D /srv/db/data -A trust --no-instructions >/dev/null
echo "host all all {NETWORK}/24 trust" >>/srv/db/data/pg_hba.conf
echo "listen_addresses = '*'
recovery_init_sync_method = syncfs
unix_socket_directories = '/tmp'" >>/srv/db/data/postgresql.conf
echo "CREATE TABLE rows (n bigint PRIMARY KEY);" |
	$run {BIN}/postgres --single -D /srv/db/data postgres >/dev/null
umount /srv/db
cmvgchange -a n {GROUP}
"""


class Database:
    """A cluster with a shared disk, the package and its client."""

    settings = ""       # further lines of the package file

    def __init__(self, lab):
        self.lab = lab
        self.rows = rows.Rows(ADDRESS)
        lab.at_end(self.rows.end)
        self.store = None
        self.cluster = cluster.Cluster(lab, demos.cluster_file(lab), {})

    def form(self):
        self.lab.start()
        self.store = storage.Storage(self.lab)
        self.store.disk(DISK, DISK_MB)
        self.store.connect(self.lab.nodes)
        self.cluster.configure()
        self.cluster.start()
        self.cluster.wait_members(self.lab.nodes)

    def make(self):
        first = self.lab.nodes[0]
        for node in self.lab.nodes:
            node.run("mkdir -p /srv/db")
        first.run(MAKE.format(device=self.store.device(first, DISK)), timeout=240)
        first.put((PACKAGE_FILE + self.settings).encode(), f"/root/cluster/{PACKAGE}.pkg")
        first.run(f"cmapplyconf -f -v -P /root/cluster/{PACKAGE}.pkg", timeout=120)
        self.cluster.wait_owner(PACKAGE, timeout=180, every=2)
        self.rows.start()
        self.wait_commits()

    def owner(self):
        return self.cluster.owner(PACKAGE, [n for n in self.lab.nodes if n.is_on()])

    def wait_commits(self):
        since = time.monotonic()
        self.lab.wait("rows to be committed", lambda: len(self.rows.committed(since)) > 5, 180)

    def wait_moved(self, former):
        """Until another node has the package, and the client gets answers of it."""
        others = [n for n in self.lab.nodes if n is not former and n.is_on()]
        self.cluster.wait_owner(PACKAGE, among=others, other_than=former, timeout=180, every=2)
        self.wait_commits()

    def lost(self):
        """Rows that the client saw committed, and that are not there."""
        committed = set(self.rows.committed())
        there = self.owner().run("echo 'SELECT n FROM rows;' | "
                                 f"{BIN}/psql -qAtX -h /tmp -U postgres postgres")
        return sorted(committed - {int(line) for line in there.out.split()})


def show(lab):
    """Scene e of the demo: pulls the cord of the database's node.  Returns what failed."""
    database = Database(lab)
    with progress.step("booting three nodes, a quorum server, and a shared disk over iSCSI",
                       lambda: "waiting for the cluster"):
        database.form()
    with progress.step(f"making volume group {GROUP}, a file system and a database on it",
                       lambda: "waiting for the database"):
        database.make()
    former = database.owner()
    say(former.run(f"cmgetconf -p {PACKAGE}; cmviewcl -p {PACKAGE}; cmvgchange -l").out)
    time.sleep(2)
    struck = time.monotonic()
    former.power_off()
    say(f"power cord of {former} pulled, while a client commits rows")
    database.wait_moved(former)
    heir = database.owner()
    say(f"{PACKAGE} runs on {heir}, with the disk")
    say(heir.run("cmvgchange -l; cmpr show; journalctl -t cmlvmd -o cat | tail -n 5").out)
    page = heir.run(f"cmwhy {PACKAGE}", timeout=240).out
    say(f"{heir}# cmwhy {PACKAGE}\n{page}")
    failures = []
    if POWER_LOST not in " ".join(page.split()):
        failures.append(f"cmwhy does not name the cause, expected: {POWER_LOST}")
    lost = database.lost()
    database.rows.save(lab.result_path(demos.CLIENT_LOG))
    say(f"the client had no commit for {database.rows.longest_pause(struck):.1f} s; "
        f"{len(database.rows.committed())} rows committed, {len(lost)} of them lost")
    if lost:
        failures.append(f"committed rows are lost: {lost[:10]}")
    return failures
