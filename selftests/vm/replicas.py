# SPDX-License-Identifier: GPL-2.0-or-later
"""PostgreSQL with replicas, made by the commands of postgresql.rst.  One client commits numbered
rows through the package's address, and one more tries each node's own.  After each fault every
acknowledged row is there, and only the primary has acknowledged any."""
import re
import subprocess
import time

from demo import demo, rows
from install import command_lines
from lab import cluster, image, network, testbed
from pair import check

PAGE = "postgresql.rst"
ADDRESS = network.address("data", 81)
PASSWORD = "secret"
LOGIN = f"user=app password={PASSWORD} dbname=app"
# pg_dropcluster has systemd reload five times, which takes emulated machines over a minute.
QUICK = "export SYSTEMD_OFFLINE=1; "
DATA = "/var/lib/postgresql/tocsin/db"
LOG = "/var/log/tocsin/db.log"
PATIENCE_S = 240
# initdb and two base backups take emulated machines nearly four minutes on an idle host.
CREATION_S = 600
# Long enough for a node that may not be promoted to show that it is not.
WATCH_S = 15


class Replicas:
    """The steps; each raises AssertionError with what was seen instead."""

    setting = ""        # a further line for the replicas' service

    def __init__(self, lab):
        self.lab = lab
        self.cluster = cluster.Cluster(lab, demo.cluster_file(lab), {})
        self.client = rows.Rows(ADDRESS, LOGIN)
        self.direct = {node: rows.Rows(network.address("data", node.index), LOGIN,
                                       node.index * 10**9, pause_s=2) for node in lab.nodes}
        self.clients = [self.client, *self.direct.values()]
        for client in self.clients:
            lab.at_end(client.end)
        self.primary = lab.nodes[0]
        self._since = time.monotonic()

    def _follow(self, title):
        said = ""
        for prompt, line in command_lines(title, PAGE):
            line = re.sub(r"\bn(\d)\b", r"node\1", line).replace(" 15 ", f" {image.POSTGRESQL} ")
            if self.setting and "--replicas" in line:
                line = line.replace(" | ", f" | sed '$a {self.setting}' | ")
            nodes = self.lab.nodes if prompt == "all" else [self.lab["node" + prompt[1:]]]
            typed = (QUICK + line, f"{PASSWORD}\n".encode() * 2)
            for node, started in [(node, node.start(*typed)) for node in nodes]:
                done = started.wait(PATIENCE_S)
                self.lab.note(f"{node}# {line}\n{done.out}{done.err}")
                check(done, f"{node}# {line}: {done.code}\n{done.out}{done.err}")
                said += done.out
        return " ".join(said.split())

    def _others(self):
        return [node for node in self.lab.nodes if node is not self.primary]

    def _scores(self, asked):
        said = asked.run("cmattr -p db", check=False).out
        return {self.lab[name]: int(score) for name, score in
                re.findall(r"^db +(\S+) +durable +master-\S+ +(\S+)$", said, re.M)}

    def _await_scores(self, synchronous, seconds=PATIENCE_S):
        wanted = {node: 1001 if node is self.primary else 1000 if node in synchronous else -1
                  for node in self.lab.nodes}
        self.lab.wait(f"the scores {[*wanted.values()]}",
                      lambda: self._scores(self.primary) == wanted, seconds, every=2)

    def _await_commits(self):
        since = time.monotonic()
        self.lab.wait("rows to be committed", lambda: len(self.client.committed(since)) > 5,
                      PATIENCE_S)

    def _await_primary(self, among):
        """From its first commits on no other node may acknowledge one."""
        self._await_commits()
        self._since = time.monotonic()
        self.primary = self.cluster.wait_owner("db-primary", among, timeout=PATIENCE_S, every=1)
        check(self.primary in among, f"{self.primary} is the primary")

    def _query(self, text):
        return subprocess.check_output([rows.PSQL, "-qAtX", "-c", text,
                                        f"host={ADDRESS} {LOGIN}"], timeout=PATIENCE_S)

    def _verify(self):
        self._await_commits()
        for node in self._others():
            check(not self.direct[node].committed(self._since),
                  f"{node} has acknowledged rows while {self.primary} was the primary")
        committed = {number for client in self.clients for number in client.committed()}
        lost = sorted(committed - set(map(int, self._query("SELECT n FROM rows").split())))
        check(not lost, f"{len(lost)} of {len(committed)} committed rows are lost: {lost[:10]}")

    def _whole(self):
        """A former primary is rewound first, which can take as long as a new copy."""
        self._await_scores(self._others(), CREATION_S)
        self._verify()

    def _return_primary(self):
        """cmrunnode ends the delay of a node that has failed several times."""
        self.primary.power_on()
        self.primary.wait_ready()
        self.primary.run("cmrunnode", PATIENCE_S, check=False)
        self._await_primary([self.primary])
        self._whole()

    def _stays_down(self, nodes):
        """These nodes run as replicas, say whom they wait for, and take no commit."""
        since = time.monotonic()
        for node in nodes:
            # A power failure may leave zeros in the log.
            done = node.run(f"""until grep -a ' postgresql: ' {LOG} | tail -n 1 |
                    grep 'newest commits are on {self.primary} only'; do
                [ $((tries += 1)) -lt 40 ] || {{ tail {LOG}; exit 1; }}
                sleep 3
            done""", PATIENCE_S, check=False)
            check(done, f"{node} does not say whom it waits for:\n{done.out}")
        time.sleep(WATCH_S)
        check(not any(client.committed(since) for client in self.clients),
              f"rows were committed without {self.primary}")

    def _cut_replication(self):
        """Returns when the primary has acknowledged rows that no replica has.  That needs a
        database which is not strict, like one of release 0.6."""
        self.primary.run(f"rm -f {DATA}/tocsin_strict")
        for node in self._others():
            self.lab.networks.cut(str(self.primary), str(node), ("hb0",), match="ip protocol tcp "
                                  "tcp sport 5432", both=False)
        self._await_scores(())
        self._await_commits()

    def _pause(self, since, cause):
        self.client.save(self.lab.result_path(demo.CLIENT_LOG))
        print(f"# replicas: {self.client.longest_pause(since):.1f} s without a commit, {cause}",
              flush=True)

    def form(self):
        self.lab.start()
        self.cluster.configure()
        self.cluster.start()

    def make(self):
        self._follow("Create the database")
        self._await_scores(self._others(), CREATION_S)
        self._follow("Add a user")
        for client in self.clients:
            client.start()
        self._verify()

    def power_off(self):
        since = time.monotonic()
        self.primary.power_off()
        self._await_primary(self._others())
        self._pause(since, "after the primary lost its power")
        self.lab.nodes[0].power_on()
        said = self._follow("Lose the primary")
        check(f"db-primary runs on {self.primary}" in said and "node1 was lost" in said, said)
        self._verify()

    def come_back(self):
        self._whole()

    def switch_over(self):
        since = time.monotonic()
        self._follow("Switch over")
        self._await_primary(self.lab.nodes[:1])
        self._pause(since, "in a switchover")
        self._whole()

    def freeze(self):
        """Its clock stands still, so it takes itself for the primary when it is thawed."""
        former = self.primary
        former.freeze()
        self._await_primary(self._others())
        former.thaw()
        self._whole()

    def kill_postmaster(self):
        self.primary.run(f"kill -KILL $(head -n 1 {DATA}/postmaster.pid)")
        self._await_primary(self.lab.nodes)
        self._whole()

    def cut_then_lose(self):
        self._cut_replication()
        self.primary.power_off()
        self.lab.networks.heal()
        self._stays_down(self._others())
        self._return_primary()

    def lose_all(self):
        """The stale nodes return first, and have a quorum."""
        self._cut_replication()
        for node in self.lab.nodes:
            node.power_off()
        self.lab.networks.heal()
        first, second = self._others()
        for node in (first, second):
            node.power_on()
        for node in (first, second):
            node.wait_ready()
        first.run(f"cmruncl -f -n {first} -n {second}", PATIENCE_S)
        self._stays_down([first, second])
        self._return_primary()


STEPS = (
    ("three nodes form a cluster", Replicas.form),
    ("the tutorial's commands make a database with two synchronous replicas", Replicas.make),
    ("the primary loses its power: a replica takes over with every row", Replicas.power_off),
    ("the former primary returns as a replica by itself", Replicas.come_back),
    ("a switchover loses no row", Replicas.switch_over),
    ("the primary is frozen and thawed: it acknowledges nothing more", Replicas.freeze),
    ("the replication is cut, then the primary dies: no stale replica is promoted",
     Replicas.cut_then_lose),
    ("all nodes lose their power, and the stale ones return first", Replicas.lose_all),
    ("the primary's postmaster is killed", Replicas.kill_postmaster),
)


def run(steps, results, stage):
    with testbed.Lab(results, quorum=False, stage=stage, config=testbed.Config(kdump=False)) as lab:
        replicas = Replicas(lab)
        for name, method in STEPS:
            steps.run(name, lambda m=method: m(replicas), True)
