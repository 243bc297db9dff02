# SPDX-License-Identifier: GPL-2.0-or-later
"""Pacemaker with sbd and PAF's pgsqlms, which has the intervals that its meta-data advise."""
import re

from lab import network, testbed
from lab.node import Node

from . import pacemaker
from .contender import run_on
from .database_contender import ADDRESS, BIN, DATA, SETTINGS, TRUST, Contender
from .pacemaker import PACKAGED_WATCHDOG_S, attributes

# Emulated machines overrun the advised timeouts. No takeover after a power failure waits for one.
TIMEOUT_S = 180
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
FENCING: dict[str, object] = {"stonith-enabled": "true",
                              "stonith-watchdog-timeout": 2 * PACKAGED_WATCHDOG_S}
CONFIGURATION = f"""<configuration>
  <crm_config>{attributes("cluster_property_set", "bench", FENCING)}</crm_config>
  <op_defaults>{attributes("meta_attributes", "ops", {"timeout": TIMEOUT_S})}</op_defaults>
  <resources>
    <clone id="replicas">
      {attributes("meta_attributes", "replicas", {"promotable": "true", "notify": "true"})}
      <primitive id="db" class="ocf" provider="heartbeat" type="pgsqlms">
        {attributes("instance_attributes", "db",
                    {"bindir": BIN, "pgdata": SETTINGS, "datadir": DATA})}
        <operations>
          <op id="db-primary" name="monitor" interval="15" role="Promoted"/>
          <op id="db-replica" name="monitor" interval="16" role="Unpromoted"/>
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
        coordinator.run(f"crm_attribute -N {self.victim} -n master-db -v 1")
        coordinator.run("cibadmin --modify --xml-pipe", stdin=CONFIGURATION.encode())

    def is_ready(self, survivor: Node) -> bool:
        nodes = survivor.run("cibadmin --query --scope nodes", check=False).out
        return len(re.findall(r'name="master-db" value="\d{3,}"', nodes)) == 3
