import CorosyncConf
import CorosyncStore

/// The signs that the rules of nftables or iptables on a machine drop packets of the cluster.
struct PacketFilterEvidence: Codable, Sendable, Hashable {
  /// True if any rule or policy drops packets of the machine itself.
  var drops = false

  /// The ports and addresses of the cluster that such a rule names, ports also by a range.
  var named: Set<String> = []

  /// True if a rule limits the rate of pings, so that lost pings say nothing about the network.
  var limitsPings = false

  /// The commands whose output has the suspect rules.
  var listings: [String] = []

  /// The ports and addresses of the cluster that any rule names, if incoming packets are dropped
  /// unless a rule admits them; nil otherwise.
  var allowList: Set<String>?

  /// The UDP ports of the cluster that a rule admits from any sender, and that no rule drops.
  var admittedPorts: Set<Int> = []

  /// The commands that list rules; nft does not show those of iptables-legacy, as of pve-firewall.
  private static let tools = [
    ("nft", ["list", "ruleset"]), ("iptables-save", []), ("ip6tables-save", []),
  ]

  /// Reads the rules of this machine; `words` are the ports and addresses of the cluster.
  static func here(lookingFor words: Set<String>) -> PacketFilterEvidence {
    var outputs: [String: String] = [:]
    for (program, arguments) in tools {
      let command = ShellCommand(words: [program] + arguments).description
      outputs[command] = ExternalProgram(program, arguments, limit: 2).successfulRun()?.text
    }
    return PacketFilterEvidence(outputs: outputs, lookingFor: words)
  }

  /// True if a rule drops a port by its number, or by a range.
  func closes(_ port: Int) -> Bool { named.contains("\(port)") }

  /// True if the rules were seen to admit a port; false also if they can't be judged.
  func admits(_ port: Int) -> Bool { admittedPorts.contains(port) }

  /// Returns the commands that show the suspect rules of machines, quoted for a message.
  static func commandsToShowRules(of filters: [PacketFilterEvidence]) -> String {
    let known = filters.flatMap(\.listings).uniqued()
    let commands = known.isEmpty ? ["nft list ruleset", "iptables-save"] : known
    return list(commands.map { "\"\(escaped($0))\"" })
  }
}

extension PacketFilterEvidence {
  /// Reads the rules that commands have printed, given by command.
  init(outputs: [String: String], lookingFor wanted: Set<String>) {
    self.init(rules: outputs.values.joined(separator: "\n"), lookingFor: wanted)
    let dropping = outputs.mapValues { Self(rules: $0, lookingFor: wanted) }.filter(\.value.drops)
    let naming = dropping.filter { !$0.value.named.isEmpty }
    listings = (naming.isEmpty ? dropping : naming).keys.sorted()
  }

  init(rules: String, lookingFor wanted: Set<String>) {
    let ruleset = FirewallRuleset(listing: rules)
    let lines = ruleset.linesOfHost
    if Self.dropsInputByDefault(lines) { allowList = wanted.intersection(lines.joined()) }
    for words in lines.map(Set.init) {
      if words.contains("limit"), words.contains(where: { $0.contains("icmp") }) {
        limitsPings = true
      }
      guard words.contains("drop") || words.contains("reject") else { continue }
      drops = true
      named.formUnion(words.intersection(wanted))
    }
    admittedPorts = []
    let ofHost = lines.compactMap(PortRule.init)
    let ofInput = ruleset.linesOfInput.compactMap(PortRule.init)
    for port in wanted.compactMap({ Int($0) }) {
      judge(port, by: ofHost, accepting: ofInput.filter { $0.accepts && $0.covers(port) })
    }
  }

  /// Notes a port as closed or as admitted, unless that depends on the order of the rules.
  ///
  /// `accepting` are the rules that accept incoming packets on the port.
  private mutating func judge(_ port: Int, by rules: [PortRule], accepting: [PortRule]) {
    // A range with further conditions is no sign: Proxmox VE drops replies of NetBIOS to all high ports.
    let isDropped = rules.contains { !$0.accepts && $0.isGeneral && $0.covers(port) }
    if isDropped {
      if accepting.isEmpty { named.insert("\(port)") }
    } else if !closes(port), accepting.contains(where: \.isGeneral) {
      admittedPorts.insert(port)
    }
  }

  /// True if the input policy is drop, or if an input chain has a rule that drops everything.
  private static func dropsInputByDefault(_ lines: [[String]]) -> Bool {
    var chain = ""
    for words in lines {
      if words.starts(with: [":input", "drop"]) { return true }
      if words.contains(["hook", "input"]), words.contains(["policy", "drop"]) { return true }
      // nft names a chain above its rules, and iptables in each of them.
      var rule = words[...]
      if words.count > 1, ["chain", "-a"].contains(words[0]) {
        chain = words[1]
        rule = words.dropFirst(2)
      }
      let noConditions = ["-j", "counter", "packets", "bytes"]
      let verdict = rule.first { !noConditions.contains($0) && UInt64($0) == nil }
      let isInputChain = chain.hasSuffix("input") || chain.hasSuffix("-in")
      if isInputChain, verdict == "drop" || verdict == "reject" { return true }
    }
    return false
  }
}
