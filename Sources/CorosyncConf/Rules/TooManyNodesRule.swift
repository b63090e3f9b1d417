enum TooManyNodesRule: Rule {
  static let ids: [RuleID] = ["too-many-nodes"]
  static let severity = Diagnostic.Severity.error
  static let explanation = RuleExplanation(
    finds: "More than \(Node.highestCount) addresses on a link.",
    why: "corosync writes past the end of its member list. It crashes, or refuses the file with an "
      + "unrelated message.",
    example: ExampleBuilder.with { file in
      file.nodes = (1...(Node.highestCount + 1)).map { id in
        let name = id == 1 ? "uno" : "n\(id)"
        return ["name: \(name)", "nodeid: \(id)", "ring0_addr: 10.0.\(id / 200).\(id % 200 + 1)"]
      }
    },
    fix: "Split the cluster. corosync is designed for up to about 50 nodes.",
    source: "totem.h PROCESSOR_COUNT_MAX; totemconfig.c put_nodelist_members_to_config")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.projection.entries.count > Node.highestCount else { return [] }
    // Links with too high numbers can have too many addresses as well.
    let strays = Dictionary(grouping: subject.links.strays, by: \.link)
    var links = ConfiguredLinks.numbers.map { link in
      (link: link, addresses: subject.links.addresses(on: link))
    }
    for (link, addresses) in strays { links.append((link, addresses)) }
    return links.filter { $0.addresses.count > Node.highestCount }.map { link, addresses in
      finding(
        at: addresses.map(\.range).max { $0.lowerBound < $1.lowerBound } ?? 0..<0,
        "link \(link) has \(counted(addresses.count, "address", "addresses")), but corosync "
          + "supports at most \(Node.highestCount)")
    }
  }
}
