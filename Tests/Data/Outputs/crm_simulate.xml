<pacemaker-result api-version="2.25" request="crm_simulate --xml-file cib.xml --simulate --output-as=xml">
  <cluster_status>
    <nodes>
      <node name="dos" id="2" online="true" standby="true" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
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
  </cluster_status>
  <actions>
    <rsc_action action="move" resource="fence" source="dos" dest="uno"/>
    <rsc_action action="move" resource="two" source="dos" dest="uno"/>
  </actions>
  <transition>
    <rsc_action resource="fence" op="stop" node="dos"/>
    <rsc_action resource="two" op="stop" node="dos"/>
    <rsc_action resource="fence" op="start" node="uno"/>
    <rsc_action resource="two" op="start" node="uno"/>
  </transition>
  <revised_cluster_status>
    <nodes>
      <node name="dos" id="2" online="true" standby="true" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="0" type="member"/>
      <node name="uno" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="4" type="member"/>
    </nodes>
    <resources>
      <resource id="fence" resource_agent="stonith:fence_record" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="uno" id="1" cached="true"/>
      </resource>
      <resource id="one" resource_agent="ocf:pacemaker:Dummy" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="uno" id="1" cached="true"/>
      </resource>
      <resource id="two" resource_agent="ocf:pacemaker:Dummy" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="uno" id="1" cached="true"/>
      </resource>
      <resource id="address" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="uno" id="1" cached="true"/>
      </resource>
    </resources>
  </revised_cluster_status>
  <status code="0" message="OK"/>
</pacemaker-result>
