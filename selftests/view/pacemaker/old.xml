<cib crm_feature_set="3.16.1" validate-with="pacemaker-1.2" epoch="2" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="symmetric-cluster" value="false" id="cib-bootstrap-options-symmetric-cluster"/>
        <nvpair name="stonith-enabled" value="false" id="cib-bootstrap-options-stonith-enabled"/>
        <nvpair name="no-quorum-policy" value="ignore" id="cib-bootstrap-options-no-quorum-policy"/>
        <nvpair name="default-resource-stickiness" value="10" id="cib-bootstrap-options-default-resource-stickiness"/>
        <nvpair name="default-action-timeout" value="90" id="cib-bootstrap-options-default-action-timeout"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1"/>
      <node id="2" uname="n2"/>
    </nodes>
    <resources>
      <template id="worker" class="ocf" provider="heartbeat" type="anything">
        <instance_attributes id="worker-instance_attributes">
          <nvpair name="user" value="nobody" id="worker-instance_attributes-user"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="30" id="worker-monitor-30"/>
        </operations>
      </template>
      <primitive id="w1" template="worker">
        <instance_attributes id="w1-instance_attributes">
          <nvpair name="binfile" value="/opt/w1" id="w1-instance_attributes-binfile"/>
        </instance_attributes>
      </primitive>
      <primitive id="w2" template="worker">
        <instance_attributes id="w2-instance_attributes">
          <nvpair name="binfile" value="/opt/w2" id="w2-instance_attributes-binfile"/>
        </instance_attributes>
      </primitive>
      <primitive id="data" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="data-instance_attributes">
          <nvpair name="device" value="/dev/drbd0" id="data-instance_attributes-device"/>
          <nvpair name="directory" value="/data" id="data-instance_attributes-directory"/>
          <nvpair name="fstype" value="ext4" id="data-instance_attributes-fstype"/>
        </instance_attributes>
      </primitive>
      <group id="nfs">
        <primitive id="vg" class="ocf" provider="heartbeat" type="LVM">
          <instance_attributes id="vg-instance_attributes">
            <nvpair name="volgrpname" value="vg_nfs" id="vg-instance_attributes-volgrpname"/>
            <nvpair name="exclusive" value="true" id="vg-instance_attributes-exclusive"/>
          </instance_attributes>
        </primitive>
        <primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="fs-instance_attributes">
            <nvpair name="device" value="/dev/vg_nfs/a" id="fs-instance_attributes-device"/>
            <nvpair name="directory" value="/srv/a" id="fs-instance_attributes-directory"/>
            <nvpair name="fstype" value="ext4" id="fs-instance_attributes-fstype"/>
          </instance_attributes>
        </primitive>
        <primitive id="nfsd" class="lsb" type="nfs-kernel-server">
          <operations>
            <op name="monitor" interval="30s" id="nfsd-monitor-30s"/>
          </operations>
        </primitive>
        <primitive id="nfs_ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="nfs_ip-instance_attributes">
            <nvpair name="ip" value="192.168.10.83" id="nfs_ip-instance_attributes-ip"/>
            <nvpair name="cidr_netmask" value="24" id="nfs_ip-instance_attributes-cidr_netmask"/>
          </instance_attributes>
        </primitive>
      </group>
      <master id="ms_disk">
        <meta_attributes id="ms_disk-meta_attributes">
          <nvpair name="master-max" value="1" id="ms_disk-meta_attributes-master-max"/>
          <nvpair name="master-node-max" value="1" id="ms_disk-meta_attributes-master-node-max"/>
          <nvpair name="clone-max" value="2" id="ms_disk-meta_attributes-clone-max"/>
          <nvpair name="clone-node-max" value="1" id="ms_disk-meta_attributes-clone-node-max"/>
          <nvpair name="notify" value="true" id="ms_disk-meta_attributes-notify"/>
        </meta_attributes>
        <primitive id="disk" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="disk-instance_attributes">
            <nvpair name="drbd_resource" value="r0" id="disk-instance_attributes-drbd_resource"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="29" role="Master" id="disk-monitor-29"/>
            <op name="monitor" interval="31" role="Slave" id="disk-monitor-31"/>
          </operations>
        </primitive>
      </master>
    </resources>
    <constraints>
      <rsc_colocation id="data_on_disk" score="INFINITY" rsc="data" with-rsc="ms_disk" with-rsc-role="Master"/>
      <rsc_order id="disk_first" kind="Mandatory" first="ms_disk" first-action="promote" then="data" then-action="start"/>
      <rsc_colocation id="together" score="INFINITY">
        <resource_set id="together-0">
          <resource_ref id="w1"/>
          <resource_ref id="w2"/>
          <resource_ref id="nfs"/>
        </resource_set>
      </rsc_colocation>
      <rsc_order id="one_by_one" kind="Mandatory">
        <resource_set id="one_by_one-0">
          <resource_ref id="nfs"/>
          <resource_ref id="w2"/>
          <resource_ref id="w1"/>
        </resource_set>
      </rsc_order>
      <rsc_location id="disks" rsc="ms_disk">
        <rule score="0" boolean-op="or" id="disks-rule">
          <expression operation="eq" attribute="#uname" value="n1" id="disks-rule-expression"/>
          <expression operation="eq" attribute="#uname" value="n2" id="disks-rule-expression-0"/>
        </rule>
      </rsc_location>
      <rsc_location id="datas" rsc="data">
        <rule score="0" boolean-op="or" id="datas-rule">
          <expression operation="eq" attribute="#uname" value="n1" id="datas-rule-expression"/>
          <expression operation="eq" attribute="#uname" value="n2" id="datas-rule-expression-0"/>
        </rule>
      </rsc_location>
      <rsc_location id="drbd-fence-by-handler-r0-ms_disk" rsc="ms_disk">
        <rule role="Master" score="-INFINITY" id="drbd-fence-by-handler-r0-ms_disk-rule">
          <expression operation="ne" attribute="#uname" value="n2" id="drbd-fence-by-handler-r0-ms_disk-rule-expression"/>
        </rule>
      </rsc_location>
      <rsc_location id="nfs_n1" rsc="nfs" score="100" node="n1"/>
      <rsc_location id="nfs_n2" rsc="nfs" score="0" node="n2"/>
      <rsc_location id="workers" rsc="worker">
        <rule score="0" boolean-op="or" id="workers-rule">
          <expression operation="eq" attribute="#uname" value="n1" id="workers-rule-expression"/>
          <expression operation="eq" attribute="#uname" value="n2" id="workers-rule-expression-0"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status/>
</cib>
