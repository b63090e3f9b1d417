import CorosyncStore

/// The signs that the rules of nftables or iptables on a machine drop packets of the cluster.
struct PacketFilterEvidence: Codable, Sendable, Hashable {
  /// True if any rule or policy drops packets.
  var drops = false

  /// The ports and addresses of the cluster that such a rule names.
  var named: Set<String> = []

  /// True if a rule limits the rate of pings, so that lost pings say nothing about the network.
  var limitsPings = false

  /// Reads the rules of this machine; `words` are the ports and addresses of the cluster.
  static func here(lookingFor words: Set<String>) -> PacketFilterEvidence {
    let tools = [("nft", ["list", "ruleset"]), ("iptables-save", []), ("ip6tables-save", [])]
    let rules = tools.compactMap { ExternalProgram($0, $1, limit: 2).successfulRun()?.text }
    return PacketFilterEvidence(rules: rules.joined(separator: "\n"), lookingFor: words)
  }
}

extension PacketFilterEvidence {
  init(rules: String, lookingFor wanted: Set<String>) {
    for line in rules.split(separator: "\n") {
      let words = Set(line.lowercased().split { " \t,;/{}".contains($0) }.map(String.init))
      if words.contains("limit"), words.contains(where: { $0.contains("icmp") }) {
        limitsPings = true
      }
      guard words.contains("drop") || words.contains("reject") else { continue }
      drops = true
      named.formUnion(words.intersection(wanted))
    }
  }
}
