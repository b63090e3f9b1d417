import TestSupport
import Testing

/// Judges of the rows of a plan, which ask the daemons themselves.
extension LabCluster {
  /// The votes that corosync counts on uno; nil if it is not running.
  private func totalVotes() throws -> Substring? {
    try run(["corosync-quorumtool", "-s"]).output.firstMatch(of: /Total votes: +(\d+)/)?.1
  }

  /// The link on which knet sends from uno to dos.
  private func activeLink() throws -> Substring? {
    try log(of: "uno").compactMap { $0.firstMatch(of: /host: 2 \(passive\) best link: (\d)/)?.1 }
      .last
  }

  /// The node of each of Pacemaker's resources; empty without Pacemaker.
  private func placement() throws -> [Substring: Substring] {
    let shown = try run(["sh", "-c", "crm_resource --wait; crm_mon -1"]).output
    let pairs = shown.matches(of: /\* (\S+)\s.*Started (\w+)/).map { ($0.1, $0.2) }
    return Dictionary(pairs) { first, _ in first }
  }

  /// Runs a change, and checks what its plan says about votes, traffic and resources.
  ///
  /// Returns the number of resources that have moved.
  @discardableResult
  func expectEffects(
    of lines: [Substring], sourceLocation: SourceLocation = #_sourceLocation,
    _ change: () throws -> Void
  ) throws -> Int {
    let plan = lines.joined(separator: "\n")
    let hasPacemaker = plan.contains("running on this cluster: Pacemaker")
    if let votes = plan.firstMatch(of: /before: .*\((\d+) votes? online\)/)?.1 {
      #expect(try totalVotes() == votes, "\(plan)", sourceLocation: sourceLocation)
    }
    let before = hasPacemaker ? try placement() : [:]
    try change()

    // The row counts only the voters that are there already.
    let startsVoter = plan.contains(/corosync(-qdevice)? .*starts on/)
    if let votes = plan.firstMatch(of: /after: .*\((\d+) votes? online\)/)?.1, !startsVoter {
      let isCounted = try poll(within: .seconds(20)) { try totalVotes() == votes ? true : nil }
      #expect(isCounted == true, "\(plan)", sourceLocation: sourceLocation)
    }
    if let link = plan.firstMatch(of: /traffic .*(?:then|afterwards) on link (\d)/)?.1 {
      let isUsed = try poll(within: .seconds(20)) { try activeLink() == link ? true : nil }
      #expect(isUsed == true, "\(plan)", sourceLocation: sourceLocation)
    }
    let moves = (hasPacemaker ? try placement() : [:]).filter { before[$0.key] != $0.value }
    for (resource, node) in moves {
      let origin = before[resource] ?? "nowhere"
      let isAnnounced = plan.contains("move off \(origin)") || plan.contains("move to \(node)")
      #expect(
        isAnnounced, "\(resource) has moved to \(node):\n\(plan)", sourceLocation: sourceLocation)
    }
    return moves.count
  }
}
