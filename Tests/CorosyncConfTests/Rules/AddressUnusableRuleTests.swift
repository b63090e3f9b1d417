import CorosyncConf
import Testing

struct AddressUnusableRuleTests {
  @Test(arguments: [("10.0.0.255", 0), ("10.0.1.1", 1)])
  func anAddressEndingInZeroIsOnlySuspiciousInASlash24(other: String, warnings: Int) {
    let nodes = ["10.0.1.0", other].map { "node {\nring0_addr: \($0)\n}\n" }
    let configuration = Configuration(Document("nodelist {\n\(nodes.joined())}\n"))
    let findings = RuleSet.standard.only(["address-unusable"]).check(configuration)
    #expect(findings.count == warnings)
    #expect(findings.allSatisfy { $0.message.contains("if the network is a /24") })
  }
}
