<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="5" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="n1"/>
      <node id="2" uname="n2"/>
      <node id="3" uname="n3"/>
    </nodes>
    <resources>
      <group id="ascs">
        <meta_attributes id="ascs-meta_attributes">
          <nvpair name="resource-stickiness" value="3000" id="ascs-meta_attributes-resource-stickiness"/>
        </meta_attributes>
        <primitive id="ip_ascs" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="ip_ascs-instance_attributes">
            <nvpair name="ip" value="192.168.10.84" id="ip_ascs-instance_attributes-ip"/>
          </instance_attributes>
        </primitive>
        <primitive id="sap_ascs" class="ocf" provider="heartbeat" type="SAPInstance">
          <instance_attributes id="sap_ascs-instance_attributes">
            <nvpair name="InstanceName" value="HA1_ASCS00_as" id="sap_ascs-instance_attributes-InstanceName"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="11" timeout="60" on-fail="restart" id="sap_ascs-monitor-11"/>
          </operations>
          <meta_attributes id="sap_ascs-meta_attributes">
            <nvpair name="resource-stickiness" value="5000" id="sap_ascs-meta_attributes-resource-stickiness"/>
            <nvpair name="failure-timeout" value="60" id="sap_ascs-meta_attributes-failure-timeout"/>
            <nvpair name="migration-threshold" value="1" id="sap_ascs-meta_attributes-migration-threshold"/>
            <nvpair name="priority" value="10" id="sap_ascs-meta_attributes-priority"/>
          </meta_attributes>
        </primitive>
      </group>
      <group id="ers">
        <primitive id="ip_ers" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="ip_ers-instance_attributes">
            <nvpair name="ip" value="192.168.10.85" id="ip_ers-instance_attributes-ip"/>
          </instance_attributes>
        </primitive>
        <primitive id="sap_ers" class="ocf" provider="heartbeat" type="SAPInstance">
          <instance_attributes id="sap_ers-instance_attributes">
            <nvpair name="InstanceName" value="HA1_ERS10_er" id="sap_ers-instance_attributes-InstanceName"/>
            <nvpair name="IS_ERS" value="true" id="sap_ers-instance_attributes-IS_ERS"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="11" timeout="60" on-fail="restart" id="sap_ers-monitor-11"/>
          </operations>
          <meta_attributes id="sap_ers-meta_attributes">
            <nvpair name="priority" value="1000" id="sap_ers-meta_attributes-priority"/>
          </meta_attributes>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_colocation id="not_both" score="-5000" rsc="ers" with-rsc="ascs"/>
      <rsc_location id="to_ers" rsc="sap_ascs">
        <rule score="2000" id="to_ers-rule">
          <expression operation="eq" attribute="runs_ers_HA1" value="1" id="to_ers-rule-expression"/>
        </rule>
      </rsc_location>
      <rsc_order id="ascs_first" kind="Optional" symmetrical="false" first="sap_ascs" first-action="start" then="sap_ers" then-action="stop"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair name="resource-stickiness" value="1" id="rsc-options-resource-stickiness"/>
        <nvpair name="migration-threshold" value="3" id="rsc-options-migration-threshold"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
