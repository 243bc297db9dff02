<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="32" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-placement-strategy" name="placement-strategy" value="utilization"/>
        <nvpair id="cib-bootstrap-options-no-quorum-policy" name="no-quorum-policy" value="stop"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1.example.com">
        <utilization id="nodes-1-utilization">
          <nvpair id="nodes-1-utilization-memory" name="memory" value="64"/>
        </utilization>
      </node>
      <node id="2" uname="n2.example.com">
        <utilization id="nodes-2-utilization">
          <nvpair id="nodes-2-utilization-memory" name="memory" value="128"/>
        </utilization>
      </node>
      <node id="3" uname="n3.example.com"/>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-instance_attributes">
          <nvpair id="fence-instance_attributes-ip" name="ip" value="192.168.10.200"/>
          <nvpair id="fence-instance_attributes-password" name="password" value="fence-secret"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-monitor-interval-60s"/>
        </operations>
      </primitive>
      <group id="db">
        <primitive id="db_vg" class="ocf" type="LVM-activate" provider="heartbeat">
          <instance_attributes id="db_vg-instance_attributes">
            <nvpair id="db_vg-instance_attributes-vg_access_mode" name="vg_access_mode" value="system_id"/>
            <nvpair id="db_vg-instance_attributes-vgname" name="vgname" value="vg_db"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="30s" timeout="90s" id="db_vg-monitor-interval-30s"/>
            <op name="start" interval="0s" timeout="90s" id="db_vg-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="90s" id="db_vg-stop-interval-0s"/>
          </operations>
        </primitive>
        <primitive id="db_fs" class="ocf" type="Filesystem" provider="heartbeat">
          <instance_attributes id="db_fs-instance_attributes">
            <nvpair id="db_fs-instance_attributes-device" name="device" value="/dev/vg_db/data"/>
            <nvpair id="db_fs-instance_attributes-directory" name="directory" value="/srv/db"/>
            <nvpair id="db_fs-instance_attributes-fstype" name="fstype" value="xfs"/>
            <nvpair id="db_fs-instance_attributes-options" name="options" value="noatime"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="20s" timeout="40s" id="db_fs-monitor-interval-20s"/>
            <op name="start" interval="0s" timeout="60s" id="db_fs-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="60s" id="db_fs-stop-interval-0s"/>
          </operations>
        </primitive>
        <primitive id="db_ip" class="ocf" type="IPaddr2" provider="heartbeat">
          <instance_attributes id="db_ip-instance_attributes">
            <nvpair id="db_ip-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
            <nvpair id="db_ip-instance_attributes-ip" name="ip" value="192.168.10.81"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="db_ip-monitor-interval-10s"/>
            <op name="start" interval="0s" timeout="20s" id="db_ip-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="db_ip-stop-interval-0s"/>
          </operations>
        </primitive>
        <primitive id="mysql" class="ocf" type="mysql" provider="heartbeat">
          <instance_attributes id="mysql-instance_attributes">
            <nvpair id="mysql-instance_attributes-datadir" name="datadir" value="/srv/db"/>
            <nvpair id="mysql-instance_attributes-test_passwd" name="test_passwd" value="db-secret"/>
          </instance_attributes>
          <meta_attributes id="mysql-meta_attributes">
            <nvpair id="mysql-meta_attributes-failure-timeout" name="failure-timeout" value="10min"/>
          </meta_attributes>
          <operations>
            <op name="demote" interval="0s" timeout="120s" id="mysql-demote-interval-0s"/>
            <op name="monitor" interval="20s" timeout="1min" id="mysql-monitor-interval-20s">
              <instance_attributes id="mysql-monitor-interval-20s-instance_attributes">
                <nvpair id="mysql-monitor-interval-20s-instance_attributes-OCF_CHECK_LEVEL" name="OCF_CHECK_LEVEL" value="10"/>
              </instance_attributes>
            </op>
            <op name="notify" interval="0s" timeout="90s" id="mysql-notify-interval-0s"/>
            <op name="promote" interval="0s" timeout="120s" id="mysql-promote-interval-0s"/>
            <op name="start" interval="0s" timeout="120s" id="mysql-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="120s" id="mysql-stop-interval-0s"/>
          </operations>
          <utilization id="mysql-utilization">
            <nvpair id="mysql-utilization-memory" name="memory" value="48"/>
          </utilization>
        </primitive>
      </group>
      <primitive id="web_ip" class="ocf" type="IPaddr2" provider="heartbeat">
        <instance_attributes id="web_ip-instance_attributes">
          <nvpair id="web_ip-instance_attributes-ip" name="ip" value="192.168.10.80"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="10s" timeout="20s" id="web_ip-monitor-interval-10s"/>
          <op name="start" interval="0s" timeout="20s" id="web_ip-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="web_ip-stop-interval-0s"/>
        </operations>
      </primitive>
      <primitive id="nginx" class="systemd" type="nginx">
        <operations>
          <op name="monitor" interval="60s" id="nginx-monitor-interval-60s"/>
        </operations>
      </primitive>
      <clone id="cache-clone">
        <primitive id="cache" class="systemd" type="memcached">
          <operations>
            <op name="monitor" interval="60s" id="cache-monitor-interval-60s"/>
          </operations>
        </primitive>
        <meta_attributes id="cache-clone-meta_attributes">
          <nvpair id="cache-clone-meta_attributes-interleave" name="interleave" value="true"/>
        </meta_attributes>
      </clone>
      <primitive id="batch" class="ocf" type="anything" provider="heartbeat">
        <instance_attributes id="batch-instance_attributes">
          <nvpair id="batch-instance_attributes-binfile" name="binfile" value="/opt/batch"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="10s" timeout="20s" id="batch-monitor-interval-10s"/>
          <op name="start" interval="0s" timeout="20s" id="batch-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="batch-stop-interval-0s"/>
        </operations>
      </primitive>
      <primitive id="report" class="ocf" type="Dummy" provider="heartbeat">
        <meta_attributes id="report-meta_attributes">
          <nvpair id="report-meta_attributes-target-role" name="target-role" value="Stopped"/>
        </meta_attributes>
        <operations>
          <op name="migrate_from" interval="0s" timeout="20s" id="report-migrate_from-interval-0s"/>
          <op name="migrate_to" interval="0s" timeout="20s" id="report-migrate_to-interval-0s"/>
          <op name="monitor" interval="10s" timeout="20s" id="report-monitor-interval-10s"/>
          <op name="reload" interval="0s" timeout="20s" id="report-reload-interval-0s"/>
          <op name="start" interval="0s" timeout="20s" id="report-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="report-stop-interval-0s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="location-fence-n1.example.com--INFINITY" rsc="fence" node="n1.example.com" score="-INFINITY"/>
      <rsc_colocation rsc="web_ip" with-rsc="nginx" score="INFINITY" id="colocation-web_ip-nginx-INFINITY"/>
      <rsc_order first="web_ip" then="nginx" first-action="start" then-action="start" id="order-web_ip-nginx-mandatory"/>
      <rsc_order id="order_set_dbnx">
        <resource_set id="order_set_dbnx_set">
          <resource_ref id="db"/>
          <resource_ref id="nginx"/>
        </resource_set>
      </rsc_order>
      <rsc_order first="cache-clone" then="nginx" first-action="start" then-action="start" id="order-cache-clone-nginx-mandatory"/>
      <rsc_colocation rsc="nginx" with-rsc="cache-clone" score="INFINITY" id="colocation-nginx-cache-clone-INFINITY"/>
      <rsc_colocation rsc="batch" with-rsc="db" score="-INFINITY" id="colocation-batch-db--INFINITY"/>
      <rsc_colocation rsc="report" with-rsc="db" score="INFINITY" id="colocation-report-db-INFINITY"/>
      <rsc_location id="location-db-n2.example.com-200" rsc="db" node="n2.example.com" score="200"/>
      <rsc_location id="location-db-n3.example.com--INFINITY" rsc="db" node="n3.example.com" score="-INFINITY"/>
      <rsc_location id="location-nginx" rsc="nginx">
        <rule id="location-nginx-rule" score="INFINITY">
          <expression id="location-nginx-rule-expr" operation="eq" attribute="#uname" value="n3.example.com"/>
        </rule>
      </rsc_location>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc_defaults-meta_attributes">
        <nvpair id="rsc_defaults-meta_attributes-resource-stickiness" name="resource-stickiness" value="100"/>
        <nvpair id="rsc_defaults-meta_attributes-migration-threshold" name="migration-threshold" value="3"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op_defaults-meta_attributes">
        <nvpair id="op_defaults-meta_attributes-timeout" name="timeout" value="45s"/>
      </meta_attributes>
    </op_defaults>
    <fencing-topology>
      <fencing-level index="1" devices="fence" target="n1.example.com" id="fl-n1.example.com-1"/>
    </fencing-topology>
  </configuration>
  <status/>
</cib>
