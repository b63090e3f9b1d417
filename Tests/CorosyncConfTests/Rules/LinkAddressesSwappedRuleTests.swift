import CorosyncConf
import Testing

struct LinkAddressesSwappedRuleTests {
  /// Each word is a node, and each of its digits is the network of one link.
  @Test(
    arguments: [
      ("01 01 10", ["n3"]), ("10 01 01", ["n1"]), ("01 10", ["n2"]), ("012 210 012", ["n2"]),
      ("01 10 01 10 01", ["n2", "n4"]), ("01 01 01", []), ("00 00 00", []), ("01 01 11", []),
      ("01 12 20", []), ("01 10 23", []),
    ] as [(String, [String])], ["10.0.N.", "fd00:N::"])
  func `only nodes with the networks of the others in reverse are reported`(
    row: (layout: String, swapped: [String]), prefix: String
  ) {
    let nodes = zip(1..., row.layout.split(separator: " ")).map { id, networks in
      let addresses = networks.enumerated().map { link, network in
        "ring\(link)_addr: \(prefix.replacing("N", with: String(network)))\(id)\(link)\n"
      }
      return "node {\nname: n\(id)\nnodeid: \(id)\n\(addresses.joined())}\n"
    }
    let text = "totem {\nversion: 2\n}\nnodelist {\n\(nodes.joined())}\n"
    let findings = RuleSet.standard.only(["link-addresses-swapped"])
      .check(Configuration(Document(Array(text.utf8))), options: RuleOptions())
    #expect(findings.map { String($0.message.split(separator: "'")[1]) } == row.swapped)
  }
}
