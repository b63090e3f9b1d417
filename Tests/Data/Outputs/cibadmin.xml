<cib validate-with="pacemaker-3.8" admin_epoch="0" epoch="8" num_updates="0" cib-last-written="Sat Jan  9 14:43:41 2027" update-origin="uno" update-client="crm_attribute" update-user="root" crm_feature_set="3.16.1" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="deadtime" name="dc-deadtime" value="3s"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="home"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-stonith-timeout" name="stonith-timeout" value="90s"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="uno"/>
      <node id="2" uname="dos"/>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_record">
        <instance_attributes id="fence-values">
          <nvpair id="fence-hosts" name="pcmk_host_check" value="none"/>
        </instance_attributes>
      </primitive>
      <primitive id="one" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="two" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="address-values">
          <nvpair id="address-ip" name="ip" value="10.10.1.200"/>
          <nvpair id="address-announcements" name="arp_count" value="1"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="2" uname="dos" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.16.1"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence" type="fence_record" class="stonith">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:0:0:c5c56ef4-2f83-48b5-895c-0c116c66a83d" transition-magic="0:0;9:0:0:c5c56ef4-2f83-48b5-895c-0c116c66a83d" exit-reason="" on_node="dos" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1799505820" exec-time="19" queue-time="0" op-digest="08c871b504f5f4fefe2568ef1e790a11"/>
          </lrm_resource>
          <lrm_resource id="two" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="two_last_0" operation_key="two_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:0:0:c5c56ef4-2f83-48b5-895c-0c116c66a83d" transition-magic="0:0;11:0:0:c5c56ef4-2f83-48b5-895c-0c116c66a83d" exit-reason="" on_node="dos" call-id="18" rc-code="0" op-status="0" interval="0" last-rc-change="1799505820" exec-time="65" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="one" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="one_last_0" operation_key="one_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="2:0:7:c5c56ef4-2f83-48b5-895c-0c116c66a83d" transition-magic="0:7;2:0:7:c5c56ef4-2f83-48b5-895c-0c116c66a83d" exit-reason="" on_node="dos" call-id="13" rc-code="7" op-status="0" interval="0" last-rc-change="1799505820" exec-time="50" queue-time="4" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="address" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="address_last_0" operation_key="address_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:0:7:c5c56ef4-2f83-48b5-895c-0c116c66a83d" transition-magic="0:7;4:0:7:c5c56ef4-2f83-48b5-895c-0c116c66a83d" exit-reason="" on_node="dos" call-id="19" rc-code="7" op-status="0" interval="0" last-rc-change="1799505820" exec-time="135" queue-time="0" op-digest="e0a684b2ee9caf849b6a94924470357a"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="1" uname="uno" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence" type="fence_record" class="stonith">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:0:7:c5c56ef4-2f83-48b5-895c-0c116c66a83d" transition-magic="0:7;5:0:7:c5c56ef4-2f83-48b5-895c-0c116c66a83d" exit-reason="" on_node="uno" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1799505820" exec-time="31" queue-time="0" op-digest="08c871b504f5f4fefe2568ef1e790a11"/>
          </lrm_resource>
          <lrm_resource id="one" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="one_last_0" operation_key="one_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:0:0:c5c56ef4-2f83-48b5-895c-0c116c66a83d" transition-magic="0:0;10:0:0:c5c56ef4-2f83-48b5-895c-0c116c66a83d" exit-reason="" on_node="uno" call-id="18" rc-code="0" op-status="0" interval="0" last-rc-change="1799505820" exec-time="33" queue-time="1" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="two" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="two_last_0" operation_key="two_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:0:7:c5c56ef4-2f83-48b5-895c-0c116c66a83d" transition-magic="0:7;7:0:7:c5c56ef4-2f83-48b5-895c-0c116c66a83d" exit-reason="" on_node="uno" call-id="13" rc-code="7" op-status="0" interval="0" last-rc-change="1799505820" exec-time="41" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="address" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="address_last_0" operation_key="address_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:0:0:c5c56ef4-2f83-48b5-895c-0c116c66a83d" transition-magic="0:0;12:0:0:c5c56ef4-2f83-48b5-895c-0c116c66a83d" exit-reason="" on_node="uno" call-id="19" rc-code="0" op-status="0" interval="0" last-rc-change="1799505820" exec-time="158" queue-time="0" op-digest="e0a684b2ee9caf849b6a94924470357a"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.16.1"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
