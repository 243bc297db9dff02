<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="21" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="n1"/>
      <node id="2" uname="n2"/>
      <node id="3" uname="n3"/>
    </nodes>
    <resources>
      <clone id="pg-clone">
        <primitive id="pg" class="ocf" type="Stateful" provider="heartbeat">
          <operations>
            <op name="demote" interval="0s" timeout="20s" id="pg-demote-interval-0s"/>
            <op name="monitor" interval="10s" timeout="20s" id="pg-monitor-interval-10s"/>
            <op name="promote" interval="0s" timeout="20s" id="pg-promote-interval-0s"/>
            <op name="start" interval="0s" timeout="20s" id="pg-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="pg-stop-interval-0s"/>
          </operations>
        </primitive>
        <meta_attributes id="pg-clone-meta_attributes">
          <nvpair id="pg-clone-meta_attributes-promotable" name="promotable" value="true"/>
          <nvpair id="pg-clone-meta_attributes-promoted-max" name="promoted-max" value="2"/>
        </meta_attributes>
      </clone>
      <primitive id="pg_ip" class="ocf" type="IPaddr2" provider="heartbeat">
        <instance_attributes id="pg_ip-instance_attributes">
          <nvpair id="pg_ip-instance_attributes-ip" name="ip" value="192.168.10.82"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="10s" timeout="20s" id="pg_ip-monitor-interval-10s"/>
          <op name="start" interval="0s" timeout="20s" id="pg_ip-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="pg_ip-stop-interval-0s"/>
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
      <clone id="dlm-clone">
        <primitive id="dlm" class="ocf" type="controld" provider="pacemaker">
          <operations>
            <op name="monitor" interval="10s" timeout="20s" start-delay="0s" id="dlm-monitor-interval-10s"/>
            <op name="start" interval="0s" timeout="90s" id="dlm-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="100s" id="dlm-stop-interval-0s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="shared-clone">
        <primitive id="shared" class="ocf" type="Filesystem" provider="heartbeat">
          <instance_attributes id="shared-instance_attributes">
            <nvpair id="shared-instance_attributes-device" name="device" value="/dev/sdb"/>
            <nvpair id="shared-instance_attributes-directory" name="directory" value="/srv/shared"/>
            <nvpair id="shared-instance_attributes-fstype" name="fstype" value="gfs2"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="20s" timeout="40s" id="shared-monitor-interval-20s"/>
            <op name="start" interval="0s" timeout="60s" id="shared-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="60s" id="shared-stop-interval-0s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="ping-clone">
        <primitive id="ping" class="ocf" type="ping" provider="pacemaker">
          <instance_attributes id="ping-instance_attributes">
            <nvpair id="ping-instance_attributes-host_list" name="host_list" value="192.168.10.254"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="60s" id="ping-monitor-interval-10s"/>
            <op name="reload-agent" interval="0s" timeout="20s" id="ping-reload-agent-interval-0s"/>
            <op name="start" interval="0s" timeout="60s" id="ping-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="ping-stop-interval-0s"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="gateway" class="ocf" type="Dummy" provider="heartbeat">
        <operations>
          <op name="migrate_from" interval="0s" timeout="20s" id="gateway-migrate_from-interval-0s"/>
          <op name="migrate_to" interval="0s" timeout="20s" id="gateway-migrate_to-interval-0s"/>
          <op name="monitor" interval="10s" timeout="20s" id="gateway-monitor-interval-10s"/>
          <op name="reload" interval="0s" timeout="20s" id="gateway-reload-interval-0s"/>
          <op name="start" interval="0s" timeout="20s" id="gateway-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="gateway-stop-interval-0s"/>
        </operations>
      </primitive>
      <primitive id="vm" class="ocf" type="VirtualDomain" provider="heartbeat">
        <instance_attributes id="vm-instance_attributes">
          <nvpair id="vm-instance_attributes-config" name="config" value="/etc/vm.xml"/>
        </instance_attributes>
        <meta_attributes id="vm-meta_attributes">
          <nvpair id="vm-meta_attributes-allow-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op name="migrate_from" interval="0s" timeout="60s" id="vm-migrate_from-interval-0s"/>
          <op name="migrate_to" interval="0s" timeout="120s" id="vm-migrate_to-interval-0s"/>
          <op name="monitor" interval="10s" timeout="30s" id="vm-monitor-interval-10s"/>
          <op name="start" interval="0s" timeout="90s" id="vm-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="90s" id="vm-stop-interval-0s"/>
        </operations>
      </primitive>
      <primitive id="geo" class="ocf" type="Dummy" provider="heartbeat">
        <operations>
          <op name="migrate_from" interval="0s" timeout="20s" id="geo-migrate_from-interval-0s"/>
          <op name="migrate_to" interval="0s" timeout="20s" id="geo-migrate_to-interval-0s"/>
          <op name="monitor" interval="10s" timeout="20s" id="geo-monitor-interval-10s"/>
          <op name="reload" interval="0s" timeout="20s" id="geo-reload-interval-0s"/>
          <op name="start" interval="0s" timeout="20s" id="geo-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="geo-stop-interval-0s"/>
        </operations>
      </primitive>
      <bundle id="box">
        <podman image="httpd"/>
      </bundle>
    </resources>
    <constraints>
      <rsc_colocation rsc="pg_ip" with-rsc="pg-clone" score="INFINITY" rsc-role="Started" with-rsc-role="Promoted" id="colocation-pg_ip-pg-clone-INFINITY"/>
      <rsc_order first="pg-clone" then="pg_ip" first-action="promote" then-action="start" id="order-pg-clone-pg_ip-mandatory"/>
      <rsc_order first="pg_ip" then="app" first-action="start" then-action="start" id="order-pg_ip-app-mandatory"/>
      <rsc_location id="location-gateway" rsc="gateway">
        <rule id="location-gateway-rule" boolean-op="or" score="-INFINITY">
          <expression id="location-gateway-rule-expr" operation="lt" attribute="pingd" value="1"/>
          <expression id="location-gateway-rule-expr-1" operation="not_defined" attribute="pingd"/>
        </rule>
      </rsc_location>
      <rsc_ticket loss-policy="fence" ticket="site" rsc="geo" id="ticket-site-geo"/>
    </constraints>
    <alerts>
      <alert id="mail" path="/opt/alert.sh"/>
    </alerts>
    <acls>
      <acl_role id="readers">
        <acl_permission id="readers-read" kind="read" xpath="/cib"/>
      </acl_role>
    </acls>
  </configuration>
  <status/>
</cib>
