# SPDX-License-Identifier: GPL-2.0-or-later
"""A site moves over as from-pacemaker.rst says. Pacemaker runs a web server with its file system
and address, and PostgreSQL with PAF. All of it runs on the second node, which no list of nodes
would choose: only the imported scores can make that one the primary again."""
import concurrent.futures
import re
import subprocess
import urllib.request

from bench.pacemaker import attributes, corosync_conf
from demo import rows
from lab import cluster, extra, image, network, testbed
from pair import check

PACKAGES = ("corosync", "pacemaker", "pacemaker-cli-utils", "dbus", "psmisc", "resource-agents-paf")
WAIT_S = 300
WEB, DATABASE = (network.address("data", number) for number in (80, 81))
DISK = "web"
PAGE = "written under Pacemaker"
BIN = f"/usr/lib/postgresql/{image.POSTGRESQL}/bin"
DATA = "/var/lib/postgresql/site"
OWNER = "cd / && setpriv --reuid postgres --regid postgres --init-groups"

# It runs at the host's speed, and each node gets a copy of what it makes.
SETUP = f"""set -e
systemctl disable corosync pacemaker
echo 'd /run/postgresql 2775 postgres postgres' >/etc/tmpfiles.d/site.conf
{OWNER} {BIN}/initdb -N -D {DATA} -A trust >/dev/null
echo 'CREATE TABLE rows (n bigint PRIMARY KEY);' |
    ({OWNER} {BIN}/postgres --single -F -D {DATA} postgres) >/dev/null
echo "listen_addresses = '*'
shared_buffers = 16MB
recovery_init_sync_method = syncfs" >>{DATA}/postgresql.conf
echo "host all all all trust
host replication all {DATABASE}/32 reject
host replication all all trust" >>{DATA}/pg_hba.conf
"""
FOLLOW = (f"""echo "primary_conninfo = 'host={DATABASE} application_name=$(uname -n)'" """
          f">>{DATA}/postgresql.conf")


def primitive(name, kind, parameters, operations=""):
    return (f'<primitive id="{name}" {kind}>{attributes("instance_attributes", name, parameters)}'
            f"<operations>{operations}</operations></primitive>")


def agent(name):
    return f'class="ocf" provider="heartbeat" type="{name}"'


def configuration(file_system):
    """The constraints are those of PAF's guide."""
    monitors = "".join(f'<op id="db-{role}" name="monitor" interval="{seconds}" role="{role}"/>'
                       for role, seconds in (("Promoted", 10), ("Unpromoted", 11)))
    database = {"bindir": BIN, "pgdata": DATA, "pghost": "/run/postgresql"}
    return f"""<configuration>
      <crm_config>{attributes("cluster_property_set", "site", {"stonith-enabled": "false"})}
      </crm_config>
      <rsc_defaults>{attributes("meta_attributes", "all", {"resource-stickiness": 100,
                                                           "migration-threshold": 3})}
      </rsc_defaults>
      <op_defaults>{attributes("meta_attributes", "ops", {"timeout": 180})}</op_defaults>
      <resources>
        <group id="web">
          {primitive("files", agent("Filesystem"), file_system)}
          {primitive("web-ip", agent("IPaddr2"), {"ip": WEB, "cidr_netmask": 24})}
          {primitive("nginx", 'class="systemd" type="nginx"', {})}
        </group>
        <clone id="replicas">
          {attributes("meta_attributes", "replicas", {"promotable": "true", "notify": "true"})}
          {primitive("db", agent("pgsqlms"), database, monitors)}
        </clone>
        {primitive("db-ip", agent("IPaddr2"), {"ip": DATABASE, "cidr_netmask": 24})}
      </resources>
      <constraints>
        <rsc_location id="home" rsc="web" node="node2" score="50"/>
        <rsc_colocation id="with" rsc="db-ip" with-rsc="replicas" with-rsc-role="Promoted"
                        score="INFINITY"/>
        <rsc_order id="up" first="replicas" first-action="promote" then="db-ip"
                   then-action="start" symmetrical="false"/>
        <rsc_order id="down" first="replicas" first-action="demote" then="db-ip"
                   then-action="stop" symmetrical="false"/>
      </constraints>
    </configuration>"""


def query(host, text):
    """Its output; None if the server does not answer."""
    done = subprocess.run([rows.PSQL, "-qAtX", "-c", text,
                           f"host={host} user=postgres connect_timeout=10"],
                          capture_output=True, text=True, timeout=WAIT_S, check=False)
    return None if done.returncode else done.stdout.strip()


def page():
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
                f"http://{WEB}/index.html", timeout=10) as answer:
            return answer.read().decode().strip()
    except OSError:
        return None


class Site:
    """The steps; each raises AssertionError with what was seen instead."""

    file_system = {"device": f"/dev/disk/by-id/virtio-{DISK}", "directory": "/var/www/html",
                   "fstype": "ext4"}

    def __init__(self, lab):
        self.lab = lab
        self.first, self.second = lab.nodes
        self.cluster = cluster.Cluster(lab, "CLUSTER_NAME bench", {})
        self.count = 0
        self.advice = ""

    def _on_all(self, command):
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(lambda node: node.run(command, timeout=WAIT_S), self.lab.nodes))

    def _wait(self, what, condition):
        return self.lab.wait(what, condition, WAIT_S, every=2)

    def _admin(self, command, **options):
        done = self.second.run(f"cd /root && {command}", timeout=WAIT_S, **options)
        self.lab.note(f"{self.second}# {command}\n{done.out}{done.err}")
        return done

    def _serves(self, primary, replica=None):
        """All rows so far are there, and new ones reach the replica."""
        self._wait("a primary at the address",
                   lambda: query(DATABASE, "SELECT pg_is_in_recovery()") == "f")
        primary.run(f"ip -o address | grep -F ' {DATABASE}/'")
        found = query(DATABASE, "SELECT count(*) FROM rows")
        check(found == str(self.count), f"{found} of {self.count} rows are there")
        check(query(DATABASE, f"INSERT INTO rows SELECT generate_series({self.count + 1}, "
                    f"{self.count + 100})") is not None, "the primary takes no rows")
        self.count += 100
        if replica:
            self._wait(f"the rows on {replica}", lambda: query(
                network.address("data", replica.index), "SELECT count(*) FROM rows")
                == str(self.count))

    def make_disk(self):
        self.second.run(f"mkfs.ext4 -q {self.file_system['device']}", timeout=WAIT_S)

    def install(self):
        self.lab.start()
        self.make_disk()
        for node in self.lab.nodes:
            node.put(corosync_conf(self.lab.nodes, ("token: 10000",)).encode(),
                     "/etc/corosync/corosync.conf")
        self._on_all(f"{FOLLOW} && systemctl start dbus && "
                     "systemctl enable --now corosync pacemaker")

    def _nodes(self):
        return self.second.run("cibadmin -Q -o nodes", timeout=WAIT_S, check=False).out

    def under_pacemaker(self):
        self._wait("Pacemaker's nodes", lambda: self._nodes().count("uname=") == 2)
        self._admin(f"crm_attribute -N {self.second} -n master-db -v 1")
        self._admin("cibadmin --modify --xml-pipe", stdin=configuration(self.file_system).encode())
        self._serves(self.second, self.first)
        self._wait("the scores",
                   lambda: len(re.findall(r'"master-db" value="100[01]"', self._nodes())) == 2)
        self._wait("the web server", lambda: not self.second.run(
            "systemctl is-active nginx", check=False).code)
        self.second.run(f"echo {PAGE} >/var/www/html/index.html && sync")
        check(page() == PAGE, f"the page is {page()!r}")

    def export_and_stop(self):
        self._admin("cibadmin -Q >early.xml")
        self._admin(f"crm_attribute -N {self.first} -n master-db -v 990")
        for node in self.first, self.second:
            node.run("systemctl disable --now pacemaker", timeout=WAIT_S)
        self._on_all("systemctl disable --now corosync")
        self._admin("CIB_file=/var/lib/pacemaker/cib/cib.xml cibadmin -Q >cib.xml")
        check(page() is None and query(DATABASE, "SELECT 1") is None, "a resource still answers")

    def early_export(self):
        """A process says nothing: PAF's validate-all runs "postgres -C".  A server that has
        started, however briefly, has written postmaster.opts."""
        self._on_all(f"test ! -e {DATA}/postmaster.pid && rm {DATA}/postmaster.opts")
        self.cluster.share_key()
        self._admin(f"cmquerycl -c bench -n {self.first} -n {self.second} -q {testbed.QS} "
                    "-C nodes.ascii")
        self._admin("cmimport -C nodes.ascii early.xml /etc/corosync/corosync.conf")
        for command in ("cmapplyconf -f -C cluster.ascii", "cmruncl",
                        "cmcheckconf -p packages.list", "cmapplyconf -f -p packages.list"):
            self._admin(f"cd imported && {command}")
        done = self._admin("sh imported/attributes.sh", check=False)
        check(done.code and "has a newer CIB" in done.err, f"it says: {done.out}{done.err}")
        self.advice = re.search("-f -o [^;]*", done.err).group()
        self.cluster.wait_owner("web", timeout=WAIT_S, every=2)
        self._on_all(f"test ! -e {DATA}/postmaster.pid && test ! -e {DATA}/postmaster.opts")

    def under_tocsin(self):
        self._admin(f"cd imported && cmimport {self.advice} -C ../nodes.ascii ../cib.xml "
                    "/etc/corosync/corosync.conf")
        self._admin("cd imported && cmapplyconf -f -p packages.list && sh attributes.sh")
        self._serves(self.second, self.first)
        check(page() == PAGE, f"the page is {page()!r}")

    def _score(self, node):
        return self._admin(f"cmattr -p replicas -n {node} master-db", check=False).out.strip()

    def _wait_scores(self, primary, replica):
        self._wait("the scores", lambda: (self._score(primary), self._score(replica)) ==
                   ("1001", "1000"))

    def switchover(self):
        """The replica is fed through the address, so that has to outlast the demote."""
        self._wait_scores(self.second, self.first)
        self._admin(f"cmmovepkg -n {self.first} db-primary")
        self._serves(self.first, self.second)
        self._wait_scores(self.first, self.second)
        self._admin("sh imported/attributes.sh")
        check(self._score(self.first) == "1001", "the script has set the old scores again")
        self._admin(f"cmmovepkg -n {self.first} web")

    def failover(self):
        self.first.power_off()
        self.cluster.wait_owner("db-primary", [self.second], self.first, WAIT_S, every=2)
        self._serves(self.second)
        self.cluster.wait_owner("web", [self.second], self.first, WAIT_S, every=2)
        self._wait("the page", lambda: page() == PAGE)


STEPS = (
    ("two nodes have Pacemaker, a shared disk and two copies of a database", Site.install),
    ("Pacemaker runs the web server, the primary and its replica", Site.under_pacemaker),
    ("it is exported and stopped", Site.export_and_stop),
    ("no replica starts with an export that is older than Pacemaker's last word",
     Site.early_export),
    ("the imported files run the site, with the same primary and its rows", Site.under_tocsin),
    ("cmmovepkg switches the primary over, and the former one follows it", Site.switchover),
    ("their node loses its power: both packages run on the other, with rows and page",
     Site.failover),
)


def prepare():
    extra.fetch(PACKAGES)


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, disks={DISK: 32},
                     config=testbed.Config(cpus=1, kdump=False)) as lab:
        disk = lab.add_stage(stage, "both", extra.install(PACKAGES, SETUP))
        for machine in lab.machines.values():
            machine.stage = disk
        site = Site(lab)
        for name, method in STEPS:
            steps.run(name, lambda m=method: m(site), True)
