import CorosyncConf
package import CorosyncStore
import FoundationEssentials

/// The confirmation of a change by the members alone, while some of its nodes are offline.
///
/// Without it, a rollback that is held beside a dead node would block even the removal of that node.
struct ForcedConfirmation: ReadsLocalNode {
  let localNode: LocalNode
  let members: OtherMemberReader

  /// The checks that the user has overridden.
  let forced: Set<CheckName>
  let entry: JournalEntry
  let state: ClusterState

  /// The objections that the user has to override; nil if the members can't confirm the change.
  var neededOverrides: [Objection]? {
    guard let objections = try? objections(), objections.allSatisfy(\.isForcible),
      let offline = try? offlineNodes()
    else { return nil }
    let risk = "\(offline) may come back with another file, which takes a repair"
    return [Objection(forcedBy: Preflight.Check.members, risk, advice: "")] + objections
  }

  /// The command that keeps the change, with its condition, or else the one that leads to quorum.
  var advice: String? {
    if let neededOverrides { return WayOut(.confirm, despite: neededOverrides).clause }
    guard state.quorum?.isQuorate == false else { return nil }
    return "to regain quorum: \(here: WayOut(.diagnose).command)"
  }

  /// Makes the change final on the members; `commit` makes them record it.
  func run(commit: ([NodeConnection]) throws(SafeEditError) -> Void) throws(SafeEditError) {
    let objections = try objections().filter { !forced.overrides($0) }
    guard objections.isEmpty else { throw .objected(objections) }
    let group = try connect()
    let id = entry.id.description
    // The offline nodes may have used the version of the rollback, so no later change may.
    try require(ExcuseOfflineNodes(entry: id), of: group)
    try commit(group)
    _ = group.refusals(of: .told, about: id)
    // Until its guard has ended, a member still follows a node that returns with the rollback file.
    try requireKept(on: group)
    try require(ExcuseOfflineNodes(entry: id, isFinal: true), of: group)
  }

  private func offlineNodes() throws(SafeEditError) -> String {
    let live = try liveConfiguration()
    return list(entry.nodes.subtracting(state.joinedIDs).sorted().map(live.label(of:)))
  }

  private func objections() throws(SafeEditError) -> [Objection] {
    if state.quorum?.isQuorate == false {
      return [
        Objection(
          id: Preflight.Check.quorum.rawValue,
          message: "only a quorate partition can confirm a change without its offline nodes",
          referral: .cause)
      ]
    }
    let new = configuration(try rethrowing(store.journal.content(.new, of: entry)))
    let rollback = configuration(try rethrowing(store.journal.content(.rollback, of: entry)))
    let mayHaveRival = [new, rollback].contains { $0.canBeQuorate(without: state, running: new) }
    guard mayHaveRival else { return [] }
    let offline = try offlineNodes()
    return [
      Objection(
        id: ExpectedVotesPreflight.otherPartition,
        message: "\(offline) can be quorate without this partition, so keeping the change may "
          + "make a split brain last",
        advice: "make sure that corosync is not running on \(offline)", isForcible: true)
    ]
  }

  /// Connects to the members that have made the change; throws unless all of them answer.
  private func connect() throws(SafeEditError) -> [NodeConnection] {
    let present = entry.nodes.intersection(state.joinedIDs)
    var connections = try members.connect(in: state, among: present)
    if connections == nil { connections = try members.connectEvenIfAlone(in: state) }
    guard let (group, missing) = connections else {
      throw .nodeRefused("this node", reason: "it does not use ssh to reach the members")
    }
    guard missing.isEmpty else { throw .objected(missing.map { Objection(unreachable: $0) }) }
    return group
  }

  private func require(_ request: ExcuseOfflineNodes, of group: [NodeConnection])
    throws(SafeEditError)
  {
    for (node, answer) in group.ask(request, within: .seconds(20)) {
      if let reason = answer.refusal { throw refusal(of: node, reason) }
    }
  }

  /// Throws unless all members have closed the change with its new content.
  private func requireKept(on group: [NodeConnection]) throws(SafeEditError) {
    let new = try rethrowing(store.journal.content(.new, of: entry))
    var lagging: NodeConnection?
    _ = clock.poll(every: .milliseconds(200), within: .seconds(5)) { () -> Bool? in
      let views = group.readFiles(within: .seconds(20))
      lagging =
        views.first { _, answer in
          guard let view = answer.reply else { return true }
          return view.open != nil || !view.file.elementsEqual(new)
        }?.node
      return lagging == nil ? true : nil
    }
    if let lagging { throw refusal(of: lagging, "it has not closed the change as confirmed") }
  }

  private func refusal(of node: NodeConnection, _ reason: String) -> SafeEditError {
    .nodeRefused(node.label, reason: "\(reason); \(ConfirmOrRejectSender.isSettled)")
  }
}

extension SafeEditor {
  /// Returns the advice to confirm the waiting change without its offline nodes; nil if it has none.
  package func adviceOnForcedConfirmation() -> String? {
    guard let entry = try? unconfirmedEntry() else { return nil }
    return (try? context.decisionSender.forcedConfirmation(of: entry))?.advice
  }

  /// Returns the names of the offline nodes without which a change was confirmed; usually none.
  package func nodesMissingConfirmation(of entry: JournalEntry) -> [String] {
    guard store.journal.wasConfirmedByForce(entry.id), let live = try? liveConfiguration() else {
      return []
    }
    let members = (try? clusterState())?.joinedIDs ?? []
    return entry.nodes.subtracting(members).sorted().map(live.label(of:))
  }
}
