/// The rules that `nft list ruleset` or `iptables-save` prints, by their chains.
struct FirewallRuleset {
  /// The name of a chain is unique only within its table; both are empty outside of any chain.
  private struct Chain: Hashable {
    let table: String
    let name: String

    /// True for the chains that the two firewalls of Proxmox VE make for the NICs of guests.
    var isOfGuest: Bool {
      table.hasSuffix("proxmox-firewall-guests") || name.contains(/^(tap|veth)\d+i\d+-|^guest-\d/)
    }
  }

  private struct Line {
    let chain: Chain
    let words: [String]

    /// The chains to which the rule passes packets; a verdict such as `drop` counts as one too.
    var targets: [Chain] {
      zip(words, words.dropFirst()).compactMap { keyword, name in
        ["-j", "-g", "jump", "goto"].contains(keyword) ? Chain(table: chain.table, name: name) : nil
      }
    }

    var isOfForwardedPackets: Bool {
      chain.name == "forward" || words.contains(["hook", "forward"])
    }

    var isOfIncomingPackets: Bool { chain.name == "input" || words.contains(["hook", "input"]) }
  }

  private var lines: [Line] = []

  init(listing: String) {
    var chain = Chain(table: "", name: "")
    for text in listing.split(separator: "\n") {
      let words = text.lowercased().split { " \t,;/{}".contains($0) }.map(String.init)
      chain = Self.chain(of: words, after: chain)
      lines.append(Line(chain: chain, words: words))
    }
  }

  /// nft names a chain above its rules, and iptables in each of them.
  private static func chain(of words: [String], after previous: Chain) -> Chain {
    guard let first = words.first else { return previous }
    if first == "table" || first.hasPrefix("*") {
      return Chain(table: words.joined(separator: " "), name: "")
    }
    if first.hasPrefix(":") { return Chain(table: previous.table, name: String(first.dropFirst())) }
    guard words.count > 1, ["chain", "-a"].contains(first) else { return previous }
    return Chain(table: previous.table, name: words[1])
  }

  /// The words of the lines that can apply to the machine's own packets, in lower case.
  ///
  /// The chains that only the packets of guests and containers pass through are left out.
  var linesOfHost: [[String]] {
    let forwarding = Set(lines.filter(\.isOfForwardedPackets).map(\.chain))
    let entries = Set(lines.map(\.chain)).subtracting(lines.flatMap(\.targets))
    return lines(reachedFrom: entries.subtracting(forwarding))
  }

  /// Those of the ``linesOfHost`` that incoming packets can reach.
  var linesOfInput: [[String]] {
    lines(reachedFrom: Set(lines.filter(\.isOfIncomingPackets).map(\.chain)))
  }

  private func lines(reachedFrom entries: Set<Chain>) -> [[String]] {
    let targets = Dictionary(grouping: lines, by: \.chain).mapValues { $0.flatMap(\.targets) }
    var reached: Set<Chain> = []
    var pending = Array(entries)
    while let chain = pending.popLast() {
      guard !chain.isOfGuest, reached.insert(chain).inserted else { continue }
      pending += targets[chain] ?? []
    }
    return lines.filter { reached.contains($0.chain) }.map(\.words)
  }
}
