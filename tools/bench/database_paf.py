# SPDX-License-Identifier: GPL-2.0-or-later
"""Pacemaker with sbd and PAF's pgsqlms, which has the times that its meta-data advise."""
import re

from lab import image, network, testbed
from lab.node import Node

from . import pacemaker
from .contender import SETUP_S, run_on
from .database_contender import ADDRESS, AS_OWNER, BIN, TRUST, Contender, address
from .pacemaker import PACKAGED_WATCHDOG_S, attributes

MAIN = f"{image.POSTGRESQL} main"
SETTINGS = f"/etc/postgresql/{image.POSTGRESQL}/main"
DATA = f"/var/lib/postgresql/{image.POSTGRESQL}/main"
CONFIGURE = f"""set -e
cat >>{SETTINGS}/postgresql.conf <<EOF
listen_addresses = '*'
wal_keep_size = 256MB
primary_conninfo = 'host={ADDRESS} application_name=$(uname -n)'
EOF
cat >>{SETTINGS}/pg_hba.conf <<EOF
{TRUST}
host replication postgres {ADDRESS}/32 reject
host replication postgres {network.address("data", 0)}/24 trust
EOF
"""
CLONE = (f"cd / && rm -r {DATA} && {AS_OWNER} {BIN}/pg_basebackup -c fast -h {{}} -D {DATA} && "
         f"{AS_OWNER} touch {DATA}/standby.signal")
FENCING: dict[str, object] = {"stonith-enabled": "true",
                              "stonith-watchdog-timeout": 2 * PACKAGED_WATCHDOG_S}
CONFIGURATION = f"""<configuration>
  <crm_config>{attributes("cluster_property_set", "bench", FENCING)}</crm_config>
  <resources>
    <clone id="replicas">
      {attributes("meta_attributes", "replicas", {"promotable": "true", "notify": "true"})}
      <primitive id="db" class="ocf" provider="heartbeat" type="pgsqlms">
        {attributes("instance_attributes", "db",
                    {"bindir": BIN, "pgdata": SETTINGS, "datadir": DATA})}
        <operations>
          <op id="db-start" name="start" interval="0" timeout="60"/>
          <op id="db-stop" name="stop" interval="0" timeout="60"/>
          <op id="db-promote" name="promote" interval="0" timeout="30"/>
          <op id="db-demote" name="demote" interval="0" timeout="120"/>
          <op id="db-notify" name="notify" interval="0" timeout="60"/>
          <op id="db-primary" name="monitor" interval="15" timeout="10" role="Promoted"/>
          <op id="db-replica" name="monitor" interval="16" timeout="10" role="Unpromoted"/>
        </operations>
      </primitive>
    </clone>
    <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
      {attributes("instance_attributes", "address", {"ip": ADDRESS, "cidr_netmask": 24})}
    </primitive>
  </resources>
  <constraints>
    <rsc_colocation id="with" rsc="address" with-rsc="replicas" with-rsc-role="Promoted"
                    score="INFINITY"/>
    <rsc_order id="up" first="replicas" first-action="promote" then="address" then-action="start"
               symmetrical="false"/>
    <rsc_order id="down" first="replicas" first-action="demote" then="address" then-action="stop"
               symmetrical="false"/>
  </constraints>
</configuration>"""


class Paf(Contender):
    name = "pacemaker-paf"
    packages = "corosync pacemaker sbd resource-agents-paf"

    def form(self, lab: testbed.Lab) -> None:
        coordinator = pacemaker.start(lab, (), PACKAGED_WATCHDOG_S)
        self.victim = next(node for node in lab.nodes if node is not coordinator)
        run_on(lab.nodes, CONFIGURE)
        self.victim.run(f"pg_ctlcluster --skip-systemctl-redirect {MAIN} start", SETUP_S)
        run_on((node for node in lab.nodes if node is not self.victim),
               CLONE.format(address(self.victim)))
        self.victim.run(f"pg_ctlcluster --skip-systemctl-redirect {MAIN} stop", SETUP_S)
        coordinator.run("cibadmin --modify --xml-pipe", stdin=CONFIGURATION.encode())

    def is_ready(self, survivor: Node) -> bool:
        nodes = survivor.run("cibadmin --query --scope nodes", check=False).out
        return len(re.findall(r'name="master-db" value="\d{3,}"', nodes)) == 3
