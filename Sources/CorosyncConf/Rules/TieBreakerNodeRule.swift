enum TieBreakerNodeRule: Rule {
  static let ids: [RuleID] = ["tie-breaker-node"]
  static let explanation = RuleExplanation(
    finds:
      "An auto_tie_breaker_node that is neither lowest, highest nor a list of numbers of nodes "
      + "with blanks between them, that names a node which is not there, or that is set without "
      + "auto_tie_breaker; and a tie_breaker of the quorum device that is not the nodeid of any "
      + "node.",
    why: "The daemon switches the tie breaker off, or reads the numbers up to the first comma "
      + "only; if no node has the number, no half ever wins a tie, and corosync-qnetd gives its "
      + "vote to an arbitrary half.",
    example: ExampleBuilder.with { file in
      file.nodes.append(ExampleBuilder.node(4))
      file.quorum += ["auto_tie_breaker: 1", "auto_tie_breaker_node: 1,2"]
    },
    fix: "Write lowest, highest, or numbers of nodes with blanks between them.",
    source: "votequorum.c parse_atb_string; qnetd-algo-ffsplit.c "
      + "qnetd_algo_ffsplit_is_preferred_partition")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.votequorum.isVoting else { return [] }
    var findings: [Diagnostic] = []
    if let written = subject.quorum.autoTieBreakerNode,
      let message = message(written.value, subject)
    {
      findings.append(finding(at: written.range, message))
    }
    if case .node(let id) = subject.votequorum.device?.tieBreaker,
      let written = subject.quorum.device?.net.tieBreaker, let message = unknown([id], subject)
    {
      findings.append(finding(at: written.range, message))
    }
    return findings
  }

  private static func message(_ text: String, _ subject: RuleSubject) -> String? {
    guard subject.quorum.autoTieBreaker?.value == true else {
      return "auto_tie_breaker_node means nothing without \"auto_tie_breaker: 1\""
    }
    let tieBreaker = subject.votequorum.tieBreaker
    if tieBreaker == .off {
      return
        "\"\(redacted(text))\" is neither \"lowest\", \"highest\" nor a list of node ids, which "
        + "switches the tie breaker off"
    }
    guard case .nodes(let ids) = tieBreaker else { return nil }
    if text.split(separator: " ").count > ids.count || text.contains(",") {
      return "only \(quoted(ids.map(\.description))) of \"\(redacted(text))\" is read; "
        + "write blanks between the ids"
    }
    return unknown(ids, subject)
  }

  /// Returns the message about ids that no node has.
  ///
  /// Nil if all of them belong to nodes, or if some nodes have no id.
  private static func unknown(_ ids: [NodeID], _ subject: RuleSubject) -> String? {
    let known = Set(subject.nodes.compactMap(\.id?.value))
    let unknown = ids.filter { !known.contains($0) }
    guard known.count == subject.nodes.count, !unknown.isEmpty else { return nil }
    return "no node has the id \(quoted(unknown.map(\.description)))"
  }
}
