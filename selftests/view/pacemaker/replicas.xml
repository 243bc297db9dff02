<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="20" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="redis_replication">
        <nvpair id="redis_replication-cache_REPL_INFO" name="cache_REPL_INFO" value="n3"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-master-pgsqld" name="master-pgsqld" value="-1000"/>
          <nvpair id="nodes-1-site" name="site" value="it&apos;s $(here)"/>
        </instance_attributes>
      </node>
      <node id="2" uname="n2">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-master-pgsqld" name="master-pgsqld" value="1001"/>
        </instance_attributes>
      </node>
      <node id="3" uname="n3"/>
    </nodes>
    <resources>
      <clone id="pgsqld-clone">
        <primitive id="pgsqld" class="ocf" type="pgsqlms" provider="heartbeat">
          <instance_attributes id="pgsqld-instance_attributes">
            <nvpair id="pgsqld-instance_attributes-pgdata" name="pgdata" value="/srv/pg"/>
          </instance_attributes>
          <meta_attributes id="pgsqld-meta_attributes">
            <nvpair id="pgsqld-meta_attributes-migration-threshold" name="migration-threshold" value="3"/>
          </meta_attributes>
          <operations>
            <op name="demote" timeout="120s" interval="0s" id="pgsqld-demote-interval-0s"/>
            <op name="methods" interval="0s" timeout="5" id="pgsqld-methods-interval-0s"/>
            <op name="monitor" interval="15s" timeout="10s" role="Promoted" id="pgsqld-monitor-interval-15s"/>
            <op name="monitor" interval="16s" timeout="20s" role="Unpromoted" id="pgsqld-monitor-interval-16s"/>
            <op name="notify" timeout="60s" interval="0s" id="pgsqld-notify-interval-0s"/>
            <op name="promote" timeout="90s" interval="0s" id="pgsqld-promote-interval-0s"/>
            <op name="reload" interval="0s" timeout="20" id="pgsqld-reload-interval-0s"/>
            <op name="start" timeout="60s" interval="0s" id="pgsqld-start-interval-0s"/>
            <op name="stop" timeout="60s" interval="0s" id="pgsqld-stop-interval-0s"/>
          </operations>
        </primitive>
        <meta_attributes id="pgsqld-clone-meta_attributes">
          <nvpair id="pgsqld-clone-meta_attributes-notify" name="notify" value="true"/>
          <nvpair id="pgsqld-clone-meta_attributes-promotable" name="promotable" value="true"/>
        </meta_attributes>
      </clone>
      <primitive id="pg_ip" class="ocf" type="IPaddr2" provider="heartbeat">
        <instance_attributes id="pg_ip-instance_attributes">
          <nvpair id="pg_ip-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
          <nvpair id="pg_ip-instance_attributes-ip" name="ip" value="192.168.10.82"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="10s" timeout="20s" id="pg_ip-monitor-interval-10s"/>
          <op name="start" interval="0s" timeout="20s" id="pg_ip-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="pg_ip-stop-interval-0s"/>
        </operations>
      </primitive>
      <primitive id="read_ip" class="ocf" type="IPaddr2" provider="heartbeat">
        <instance_attributes id="read_ip-instance_attributes">
          <nvpair id="read_ip-instance_attributes-ip" name="ip" value="192.168.10.83"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="10s" timeout="20s" id="read_ip-monitor-interval-10s"/>
          <op name="start" interval="0s" timeout="20s" id="read_ip-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="read_ip-stop-interval-0s"/>
        </operations>
      </primitive>
      <primitive id="app" class="ocf" type="Dummy" provider="heartbeat">
        <operations>
          <op name="migrate_from" interval="0s" timeout="20s" id="app-migrate_from-interval-0s"/>
          <op name="migrate_to" interval="0s" timeout="20s" id="app-migrate_to-interval-0s"/>
          <op name="monitor" interval="10s" timeout="20s" id="app-monitor-interval-10s"/>
          <op name="reload" interval="0s" timeout="20s" id="app-reload-interval-0s"/>
          <op name="start" interval="0s" timeout="20s" id="app-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="app-stop-interval-0s"/>
        </operations>
      </primitive>
      <clone id="cache-clone">
        <primitive id="cache" class="ocf" type="redis" provider="heartbeat">
          <operations>
            <op name="demote" interval="0s" timeout="120s" id="cache-demote-interval-0s"/>
            <op name="monitor" interval="45s" timeout="60s" id="cache-monitor-interval-45s"/>
            <op name="monitor" interval="20s" timeout="60s" role="Promoted" id="cache-monitor-interval-20s"/>
            <op name="monitor" interval="60s" timeout="60s" role="Unpromoted" id="cache-monitor-interval-60s"/>
            <op name="notify" interval="0s" timeout="90s" id="cache-notify-interval-0s"/>
            <op name="promote" interval="0s" timeout="120s" id="cache-promote-interval-0s"/>
            <op name="start" interval="0s" timeout="120s" id="cache-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="120s" id="cache-stop-interval-0s"/>
          </operations>
        </primitive>
        <meta_attributes id="cache-clone-meta_attributes">
          <nvpair id="cache-clone-meta_attributes-notify" name="notify" value="true"/>
          <nvpair id="cache-clone-meta_attributes-promotable" name="promotable" value="true"/>
          <nvpair id="cache-clone-meta_attributes-promoted-max" name="promoted-max" value="1"/>
        </meta_attributes>
      </clone>
    </resources>
    <constraints>
      <rsc_colocation rsc="pg_ip" with-rsc="pgsqld-clone" score="INFINITY" rsc-role="Started" with-rsc-role="Promoted" id="colocation-pg_ip-pgsqld-clone-INFINITY"/>
      <rsc_order first="pgsqld-clone" then="pg_ip" kind="Mandatory" first-action="promote" then-action="start" symmetrical="false" id="order-pgsqld-clone-pg_ip-Mandatory"/>
      <rsc_order first="pgsqld-clone" then="pg_ip" kind="Mandatory" first-action="demote" then-action="stop" symmetrical="false" id="order-pgsqld-clone-pg_ip-Mandatory-1"/>
      <rsc_location id="location-pgsqld-clone" rsc="pgsqld-clone">
        <rule id="location-pgsqld-clone-rule" role="Promoted" score="-INFINITY">
          <expression id="location-pgsqld-clone-rule-expr" operation="eq" attribute="#uname" value="n3"/>
        </rule>
      </rsc_location>
      <rsc_colocation rsc="read_ip" with-rsc="pgsqld-clone" score="INFINITY" rsc-role="Started" with-rsc-role="Unpromoted" id="colocation-read_ip-pgsqld-clone-INFINITY"/>
      <rsc_order first="pgsqld-clone" then="app" first-action="promote" then-action="start" id="order-pgsqld-clone-app-mandatory"/>
      <rsc_colocation rsc="app" with-rsc="pgsqld-clone" score="100" rsc-role="Started" with-rsc-role="Promoted" id="colocation-app-pgsqld-clone-100"/>
    </constraints>
  </configuration>
  <status/>
</cib>
