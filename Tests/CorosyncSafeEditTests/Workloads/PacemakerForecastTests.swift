import Testing

@testable import CorosyncSafeEdit

/// The output of crm_simulate and cibadmin, and the disruptions that it shows.
struct PacemakerForecastTests {
  /// Returns a forecast after which `db` has a role on a node, or is stopped; before, it is promoted on uno.
  private func forecast(
    _ actions: String = "", role: String = "Promoted", on node: String? = "uno"
  ) throws -> PacemakerForecast {
    let xml = """
      <cluster_status>
        <resource id="fence" resource_agent="stonith:fence_record" role="Stopped"/>
        <resource id="db" resource_agent="ocf:pacemaker:Stateful" role="Promoted">
          <node name="uno"/>
        </resource>
      </cluster_status>
      <actions>
        \(actions)
      </actions>
      <revised_cluster_status>
        <resource id="db" resource_agent="ocf:pacemaker:Stateful" role="\(role)">
          \(node.map { "<node name=\"\($0)\"/>" } ?? "")
        </resource>
      </revised_cluster_status>
      """
    return try PacemakerForecast(xml: Array(xml.utf8))
  }

  @Test func onlyNewDisruptionsCount() throws {
    let stop = #"<rsc_action action="stop" resource="db:0" node="uno" reason="node availability"/>"#
    let calm = try forecast()
    let found = try [
      forecast(stop, on: nil).disruptions(since: calm),
      forecast(stop, on: nil).disruptions(
        since: forecast(stop.replacing(":0", with: ":1"), on: nil)),
      forecast(#"<rsc_action action="move" resource="fence"/>"#).disruptions(since: calm),
      forecast(#"<node_action task="Fence (reboot)" node="dos"/>"#).disruptions(since: calm),
      forecast(on: "dos").disruptions(since: calm),
    ]
    let expected = [
      ["Pacemaker would stop db on uno (node availability)"], [], [], ["Pacemaker would fence dos"],
      ["db was promoted on uno, and would be promoted on dos"],
    ]
    #expect(found == expected)
    #expect(throws: NodeRefusal.self) { try PacemakerForecast(xml: []) }
  }

  @Test func aMoveOffALeavingNodeIsNoOutage() throws {
    let found = try [
      forecast(on: "dos"), forecast(on: nil), forecast(role: "Unpromoted", on: "dos"),
    ]
    .map { $0.outages(comparedTo: try forecast(), leaving: ["uno"]) }
    #expect(found == [[], ["db would run on no node"], ["db would be promoted on no node"]])
  }

  @Test func attributesAreReadWithoutRequestsToShutDown() {
    let xml = """
      <node id="1" uname="uno"/>
      <nvpair name="of-a-resource" value="1"/>
      <node_state id="1" uname="uno">
        <nvpair name="shutdown" value="1700000000"/>
        <nvpair name="note" value="a&amp;lt;&quot;&#10;&#xE9;"/>
      </node_state>
      """
    let note = PacemakerNodeAttribute(
      key: .init(node: "uno", name: "note", isTransient: true), value: "a&lt;\"\né")
    #expect(PacemakerNodeAttribute.all(inCIB: Array(xml.utf8)) == [note])
  }
}
