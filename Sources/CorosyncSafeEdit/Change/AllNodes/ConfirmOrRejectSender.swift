import CorosyncConf
package import CorosyncStore

/// The user's decision about a change of all nodes that is undone unless it is confirmed in time.
struct ConfirmOrRejectSender: ReadsLocalNode {
  let localNode: LocalNode
  let members: OtherMemberReader

  /// The checks that the user has overridden.
  let forced: Set<CheckName>

  /// Returns the change that waits for the user's confirmation; nil if there is none.
  func waitingEntry() throws(SafeEditError) -> JournalEntry? {
    try rethrowing(store.openEntries()).first { $0.awaitsConfirmation(at: clock.now()) }
  }

  /// Passes the user's decision to all nodes; returns the change, or nil if none waits.
  func decide(_ decision: UserDecision) throws(SafeEditError) -> JournalEntry? {
    guard let entry = try waitingEntry() else { return nil }
    let id = entry.id.description
    if decision == .confirmed, forced.contains(.members),
      let confirmation = try forcedConfirmation(of: entry)
    {
      try confirmation.run { group throws(SafeEditError) in try commit(id, on: group) }
      return entry
    }
    let group = try connect(toNodesOf: entry, for: decision)
    switch decision {
    case .confirmed:
      try commit(id, on: group)
      // The change is final now, even if a node misses the last step.
      _ = group.refusals(of: .told, about: id)
    case .back:
      try group.rollbackHarm(timedBy: clock).refuse(unlessForced: forced)
      try reject(id, on: group)
    case .stands, .told, .wait:
      if let refusal = group.refusals(of: decision, about: id).first {
        throw .nodeRefused(refusal.node.label, reason: "\(refusal.reason); \(Self.stillWaits)")
      }
    }
    return entry
  }

  /// Throws if ``decide(_:)`` would refuse to roll a change back.
  func checkRollback(of entry: JournalEntry) throws(SafeEditError) {
    let group = try connect(toNodesOf: entry, for: .back)
    try group.rollbackHarm(timedBy: clock).refuse(unlessForced: forced)
  }

  /// Returns the confirmation of a change without its offline nodes; nil if it has none.
  func forcedConfirmation(of entry: JournalEntry) throws(SafeEditError) -> ForcedConfirmation? {
    guard let state = try clusterState(), !entry.nodes.isSubset(of: state.joinedIDs) else {
      return nil
    }
    return ForcedConfirmation(
      localNode: localNode, members: members, forced: forced, entry: entry, state: state)
  }

  /// Connects to the nodes of a change; throws unless enough of them answer for the decision.
  private func connect(toNodesOf entry: JournalEntry, for decision: UserDecision)
    throws(SafeEditError) -> [NodeConnection]
  {
    let state = try clusterState()
    // Nil if this node is not connected to any other node. It can still roll the change back.
    var connections = try members.connect(in: state, among: entry.nodes)
    if connections == nil, decision == .back {
      connections = try members.connectEvenIfAlone(in: state)
    }
    guard let (group, missing) = connections else {
      throw .nodeRefused(
        "this node", reason: "it is not connected to any other node; \(fate(of: entry))")
    }
    // To undo the change one node is enough, because all others follow it.
    if decision == .back, !group.isEmpty { return group }
    if let node = missing.first {
      throw .nodeRefused(node.label, reason: "\(node.reasonWithAdvice); \(fate(of: entry))")
    }
    return group
  }

  private func fate(of entry: JournalEntry) -> String {
    entry.holdReasons == nil ? Self.stillWaits : Self.isHeld
  }

  /// Makes nodes record a change as final; if one refuses, tries to roll it back, and throws.
  private func commit(_ id: String, on group: [NodeConnection]) throws(SafeEditError) {
    // A confirmation has three steps: `confirmed` can still be rolled back, `stands` makes the
    // change final, and `told` says that all nodes know that. All nodes must know each step before
    // the next one, so that none considers the change final too early.
    for step in [UserDecision.confirmed, .stands] {
      guard let refusal = group.refusals(of: step, about: id).first else { continue }
      guard group.rollbackHarm(timedBy: clock).holdReasons.isEmpty else {
        throw .nodeRefused(refusal.node.label, reason: "\(refusal.reason); \(Self.isSettled)")
      }
      // Asks all nodes to roll the change back; one that does so is enough.
      let rollbackRefusals = group.refusals(of: .back, about: id)
      let haveAllRefusedRollback = rollbackRefusals.count == group.count
      let fate = haveAllRefusedRollback ? Self.isSettled : Self.isUndone
      throw .nodeRefused(refusal.node.label, reason: "\(refusal.reason); \(fate)")
    }
  }

  /// Tells the nodes to roll a change back; throws if all of them refuse.
  private func reject(_ id: String, on group: [NodeConnection]) throws(SafeEditError) {
    let refusals = group.refusals(of: .back, about: id)
    let haveAllRefused = refusals.count == group.count
    if haveAllRefused, let first = refusals.first {
      throw .nodeRefused(first.node.label, reason: "\(first.reason); \(Self.isSettled)")
    }
  }

  /// Returns the reason why no change waits for a decision, with what became of the last one.
  ///
  /// `undo` is the command that the user needs in place of a rollback, if there is one.
  func reasonWhyNothingAwaits(_ decision: UserDecision, undo: UndoCommand?) throws(StoreError)
    -> Objection
  {
    let nothing = "no change is waiting for confirmation"
    let last = try ChangesOfOneCommand.all(in: store).last
    let advice = undo?.advice ?? "to list the changes: \(here: "corosync-edit history")"
    guard let entry = last?.entries.last(where: { $0.deadline != nil }) else {
      return Objection(message: nothing, advice: advice)
    }
    let name = store.name(ofChange: entry.id)
    let change = "\(nothing): change \(name)"
    switch entry.stage {
    case .rolledBack:
      return Objection(message: "\(change) was not confirmed, and has been rolled back")
    case .prepared, .written, .reloaded:
      return Objection(
        message: "\(change) was not confirmed, and is being rolled back",
        advice: "to check the result: \(here: "corosync-edit verify")")
    // A user who wants a confirmed change rolled back gets the advice of the default case.
    case .verified where decision != .back:
      return Objection(message: "\(change) is already confirmed")
    case .abandoned where entry.hasWaitedForConfirmation:
      let cause = entry.note.map { ": \(escaped($0))" } ?? ""
      return Objection(
        message: "\(nothing): the automatic rollback of change \(name) was cancelled\(cause)",
        advice: "to compare the file with the running cluster: \(here: "corosync-edit verify")")
    default: return Objection(message: nothing, advice: advice)
    }
  }

  // The clauses that end a refusal, and say what becomes of the change.
  static let stillWaits = "the change is rolled back at its deadline unless you confirm it"
  static let isHeld = "the rollback of the change is held"
  static let isUndone = "all nodes are rolling the change back"
  static var isSettled: String {
    "the nodes complete or roll back the change automatically; to check the result: "
      + "\(here: "corosync-edit verify")"
  }
}

extension UserDecision {
  /// The names that `--force` accepts for this decision.
  package var forcibleNames: Set<String> {
    guard self == .back else {
      return [Preflight.Check.members.rawValue, ExpectedVotesPreflight.otherPartition]
    }
    let hazards: [Hazard.ID] = [
      .quorumLost, .lastLinkRemoved, .lastLinkOfNodeRemoved, .memberRemoved,
    ]
    return Set(hazards.map(\.rawValue) + [ExpectedVotesPreflight.otherPartition])
  }
}

extension [NodeConnection] {
  /// Passes a decision about a change to all nodes; returns those that do not follow it.
  func refusals(
    of decision: UserDecision, about entry: String
  ) -> [(node: NodeConnection, reason: String)] {
    ask(PassDecision(decision: decision, entry: entry), within: .seconds(20))
      .compactMap { node, answer in answer.refusal.map { (node, $0) } }
  }
}

extension JournalEntry {
  /// Returns the number of seconds in which the user can still decide about the change; nil if the
  /// change waits for no decision.
  package func secondsToConfirm(at now: UTCTime) -> Int? {
    // A change that is being undone is at the stage `prepared` again.
    guard isOpen, stage != .prepared, let deadline else { return nil }
    return max(0, now.seconds(until: deadline))
  }

  /// Returns true if the change waits for the user's decision, and its deadline has not passed.
  func awaitsConfirmation(at now: UTCTime) -> Bool {
    guard let seconds = secondsToConfirm(at: now) else { return false }
    return seconds > 0
  }
}
