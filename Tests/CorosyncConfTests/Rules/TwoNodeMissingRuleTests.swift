import CorosyncConf
import Testing

struct TwoNodeMissingRuleTests {
  /// One of two nodes may continue alone only if fencing stops the other one.
  @Test(
    arguments: [
      (nil, "add a quorum device, or set \"two_node: 1\" if fencing works"),
      (.proxmox, "add a QDevice: corosync-edit qdevice setup HOST"),
    ] as [(Profile?, String)])
  func theAdviceIsThatOfThePlatform(_ profile: Profile?, _ advice: String) {
    let nodes = (1...2).map { "node {\nname: n\($0)\nnodeid: \($0)\nring0_addr: 10.0.0.\($0)\n}\n" }
    let text =
      "totem {\nversion: 2\n}\nnodelist {\n\(nodes.joined())}\n"
      + "quorum {\nprovider: corosync_votequorum\n}\n"
    let findings = RuleSet.standard.only(["two-node-missing"]).check(
      Configuration(Document(Array(text.utf8))), options: RuleOptions(profile: profile))
    #expect(
      findings.map(\.message) == ["neither of the two nodes is quorate on its own; \(advice)"])
  }
}
