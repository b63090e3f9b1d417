enum TieBreakerNodeRule: Rule {
  static let ids: [RuleID] = ["tie-breaker-node"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds:
      "An auto_tie_breaker_node that is not lowest, highest or a space-separated list of node IDs, "
      + "or that names only unknown nodes. Also a quorum device tie_breaker that is not the nodeid "
      + "of any node.",
    why: "corosync disables the tie breaker, or reads the list only up to the first comma. If no "
      + "node has the ID, neither partition ever wins a tie, and corosync-qnetd gives its vote to "
      + "an arbitrary partition.",
    example: ExampleBuilder.with { file in
      file.nodes.append(ExampleBuilder.node(4))
      file.quorum += ["auto_tie_breaker: 1", "auto_tie_breaker_node: 1,2"]
    },
    fix: "Use lowest, highest, or a space-separated list of node IDs.",
    source: "votequorum.c parse_atb_string; qnetd-algo-ffsplit.c "
      + "qnetd_algo_ffsplit_is_preferred_partition")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.votequorum.isVoting else { return [] }
    var findings: [Diagnostic] = []
    if subject.quorum.autoTieBreaker?.value == true,
      let written = subject.quorum.autoTieBreakerNode,
      let message = message(written.value, subject)
    {
      findings.append(finding(at: written.range, message))
    }
    if case .node(let id) = subject.votequorum.device?.tieBreaker,
      let written = subject.quorum.device?.net.tieBreaker, let message = noWinner([id], subject)
    {
      findings.append(finding(at: written.range, message))
    }
    return findings
  }

  private static func message(_ text: String, _ subject: RuleSubject) -> String? {
    let tieBreaker = subject.votequorum.tieBreaker
    if tieBreaker == .off {
      return
        "\"\(redacted(text))\" is not \"lowest\", \"highest\" or a list of node IDs, so the tie "
        + "breaker is disabled"
    }
    guard case .nodes(let ids) = tieBreaker else { return nil }
    if text.split(separator: " ").count > ids.count || text.contains(",") {
      return "only \(quoted(ids.map(\.description))) of \"\(redacted(text))\" is read; separate "
        + "the IDs with spaces"
    }
    return noWinner(ids, subject)
  }

  /// Returns the message about a list of ids of which no node has any; nil for other lists.
  private static func noWinner(_ ids: [NodeID], _ subject: RuleSubject) -> String? {
    guard subject.unknownNodeIDs(among: ids) == ids else { return nil }
    return "no node has nodeid \(quoted(ids.map(\.description)))"
  }
}

extension RuleSubject {
  /// Returns the ids that no node has; empty if that is unclear, because some nodes have no id.
  func unknownNodeIDs(among ids: [NodeID]) -> [NodeID] {
    let known = configuration.nodeIDs
    return known.count == nodes.count ? ids.filter { !known.contains($0) } : []
  }
}
