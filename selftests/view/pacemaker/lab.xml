<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="9" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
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
      <group id="p1">
        <primitive id="address" class="ocf" type="IPaddr2" provider="heartbeat">
          <instance_attributes id="address-instance_attributes">
            <nvpair id="address-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
            <nvpair id="address-instance_attributes-ip" name="ip" value="192.168.10.80"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="address-monitor-interval-10s"/>
            <op name="start" interval="0s" timeout="20s" id="address-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="address-stop-interval-0s"/>
          </operations>
        </primitive>
        <primitive id="u1" class="systemd" type="u1">
          <operations>
            <op name="monitor" interval="60s" id="u1-monitor-interval-60s"/>
          </operations>
        </primitive>
        <primitive id="a1" class="ocf" type="work" provider="lab">
          <instance_attributes id="a1-instance_attributes">
            <nvpair id="a1-instance_attributes-name" name="name" value="a1"/>
            <nvpair id="a1-instance_attributes-note" name="note" value="a &quot;b&quot; #c $(d) &amp; \"/>
          </instance_attributes>
          <meta_attributes id="a1-meta_attributes">
            <nvpair id="a1-meta_attributes-migration-threshold" name="migration-threshold" value="1"/>
          </meta_attributes>
          <operations>
            <op name="monitor" interval="2s" id="a1-monitor-interval-2s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_location id="location-p1-node2-50" rsc="p1" node="node2" score="50"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc_defaults-meta_attributes">
        <nvpair id="rsc_defaults-meta_attributes-resource-stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
