/// A rule of nftables or iptables that accepts or drops UDP packets by their destination port.
struct PortRule {
  /// The words that don't narrow a rule to some senders, receivers or interfaces.
  private static let generalWords: Set<String> = [
    "udp", "tcp", "th", "meta", "l4proto", "ct", "state", "new", "untracked", "established",
    "related", "counter", "packets", "bytes", "-p", "-m", "multiport", "conntrack", "--ctstate",
    "--state",
  ]

  private static let portKeywords: Set<String> = ["dport", "--dport", "--dports"]
  private static let verdicts: Set<String> = ["accept", "drop", "reject"]

  /// False if the rule drops or rejects the packets.
  let accepts: Bool

  /// True if the rule has no other condition, such as an address, an interface or a source port.
  let isGeneral: Bool
  private let ports: [ClosedRange<Int>]

  /// Reads a line of a ``FirewallRuleset``; nil if it is another kind of rule.
  init?(_ words: [String]) {
    // iptables begins a rule with its chain.
    let rule = words.first == "-a" ? words.dropFirst(2) : words[...]
    guard let verdict = rule.firstIndex(where: Self.verdicts.contains) else { return nil }
    let conditions = rule[..<verdict].filter { $0 != "-j" }
    guard conditions.contains("udp"),
      let keyword = conditions.firstIndex(where: Self.portKeywords.contains)
    else { return nil }
    let values = conditions[(keyword + 1)...].prefix { Self.range($0) != nil }
    let others = conditions[..<keyword] + conditions[values.endIndex...]
    ports = values.compactMap(Self.range)
    accepts = rule[verdict] == "accept"
    isGeneral = others.allSatisfy { word in
      let isCounterValue = UInt64(word) != nil
      return isCounterValue || Self.generalWords.contains(word)
    }
  }

  func covers(_ port: Int) -> Bool { ports.contains { $0.contains(port) } }

  /// Reads `5405`, nft's `5405-5412`, or the `5405:5412` of iptables.
  private static func range(_ word: String) -> ClosedRange<Int>? {
    let ends = word.split(maxSplits: 1, omittingEmptySubsequences: false) { "-:".contains($0) }
    guard let first = ends.first.flatMap({ Int($0) }), let last = ends.last.flatMap({ Int($0) }),
      first <= last
    else { return nil }
    return first...last
  }
}
