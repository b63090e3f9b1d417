<pacemaker-result api-version="2.25" request="crm_mon --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2027-01-09 14:43:43Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="uno" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Sat Jan  9 14:43:43 2027"/>
    <last_change time="Sat Jan  9 14:43:41 2027" user="root" client="crm_attribute" origin="uno"/>
    <nodes_configured number="2"/>
    <resources_configured number="4" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="false" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="90000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="dos" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
    <node name="uno" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_record" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="dos" id="2" cached="true"/>
    </resource>
    <resource id="one" resource_agent="ocf:pacemaker:Dummy" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="uno" id="1" cached="true"/>
    </resource>
    <resource id="two" resource_agent="ocf:pacemaker:Dummy" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="dos" id="2" cached="true"/>
    </resource>
    <resource id="address" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="uno" id="1" cached="true"/>
    </resource>
  </resources>
  <node_history>
    <node name="dos">
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="14" task="start" rc="0" rc_text="ok" last-rc-change="Sat Jan  9 14:43:40 2027" exec-time="19ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="two" orphan="false" migration-threshold="1000000">
        <operation_history call="18" task="start" rc="0" rc_text="ok" last-rc-change="Sat Jan  9 14:43:40 2027" exec-time="65ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="uno">
      <resource_history id="one" orphan="false" migration-threshold="1000000">
        <operation_history call="18" task="start" rc="0" rc_text="ok" last-rc-change="Sat Jan  9 14:43:40 2027" exec-time="33ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="address" orphan="false" migration-threshold="1000000">
        <operation_history call="19" task="start" rc="0" rc_text="ok" last-rc-change="Sat Jan  9 14:43:40 2027" exec-time="158ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <status code="0" message="OK"/>
</pacemaker-result>
