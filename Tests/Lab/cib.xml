<!-- The configuration with which Pacemaker starts in a lab: a fence device, two services and an address. -->
<cib validate-with="pacemaker-3.8" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="deadtime" name="dc-deadtime" value="3s"/>
      </cluster_property_set>
    </crm_config>
    <nodes/>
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
  <status/>
</cib>
