import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

struct PacemakerFactsTests {
  private static let pacemaker = PacemakerFacts(
    isRunning: true,
    configuration: Array(
      """
      <cib epoch="5">
            <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="demo"/>
        <nodes>
          <node id="1" uname="uno"/>
          <node uname="dos" id="2">
          </node>
          <node id="4" uname="old one"/>
          <node id="guest" uname="guest" type="remote"/>
        </nodes>
            <nvpair id="gfs" name="cluster-name" value="of a resource"/>
      """.utf8))

  @Test func theNamesAreReadFromTheConfiguration() {
    #expect(Self.pacemaker.clusterName == "demo")
    #expect(Self.pacemaker.nodeNames == [1: "uno", 2: "dos", 4: "old one"])
  }

  @Test(
    arguments: [
      ([:], nil), (["stonith-enabled": "true"], nil),
      (["stonith-enabled": "false"], "stonith-enabled"),
      (["stonith-enabled": "Off"], "stonith-enabled"),
      (["fencing-enabled": "0"], "fencing-enabled"),
      (["stonith-enabled": "false", "fencing-enabled": "true"], nil),
    ] as [([String: String], String?)])
  func fencingIsDisabledByThePreferredProperty(properties: [String: String], name: String?) {
    let lines = properties.map { #"<nvpair id="a" name="\#($0)" value="\#($1)"/>"# }
    let ofResource = ["<nodes/>", #"<nvpair id="b" name="fencing-enabled" value="no"/>"#]
    let text = (lines + ofResource).joined(separator: "\n")
    let facts = PacemakerFacts(isRunning: true, configuration: Array(text.utf8))
    #expect(facts.propertyDisablingFencing == name)
  }

  @Test func theAdminEpochOfACIBCountsBeforeItsEpoch() throws {
    let versions = try [
      #"epoch="9""#, #"admin_epoch="0" epoch="10""#, #"admin_epoch="1" epoch="2""#,
    ]
    .map { PacemakerFacts(isRunning: false, configuration: Array("<cib \($0)>".utf8)) }
    .map { try #require($0.version) }
    #expect(versions[0] < versions[1] && versions[1] < versions[2])
  }

  private func advice(after operation: any EditOperation) throws -> [String] {
    var machine = HostFacts.Machine(node: NodeID(rawValue: 1), addresses: [])
    machine.namesInPacemaker = Self.pacemaker.runningNames
    let old = Document(Array(TwinBench.old.utf8))
    let subject = HazardSubject(
      from: Configuration(old), to: Configuration(try operation.apply(to: old)),
      host: HostFacts(machine: machine))
    return HazardRuleSet.standard.hazards(of: subject).filter { $0.id == "node-renamed" }
      .map(\.advice)
  }

  @Test func theNodeIDOfARemovedNodeGetsNoSecondName() throws {
    func addition(_ id: UInt32) -> AddNode {
      AddNode(name: "cuatro", id: NodeID(rawValue: id), addresses: [.lowest: "10.0.0.4"])
    }
    #expect(
      try advice(after: addition(4))
        == ["first remove that node from Pacemaker: crm_node --remove 'old one' --force"])
    #expect(try advice(after: addition(5)) == [])
  }
}
