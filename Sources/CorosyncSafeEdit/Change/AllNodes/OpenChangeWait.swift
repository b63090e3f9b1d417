import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// Waits until nodes with their own files have no unfinished change, and compares their files.
struct OpenChangeWait: ReadsLocalNode {
  let localNode: LocalNode
  let members: OtherMemberReader
  let observer: any EditObserver

  /// The time in which an open change must end.
  let limit: Duration

  /// True if the user lets a change be closed without its offline nodes.
  var excusesOfflineNodes: Bool

  /// True if files that differ between the nodes are no reason to refuse a change.
  var acceptsDifferentFiles: Bool

  /// True to look only once, and to leave open changes as they are.
  let isDryRun: Bool

  /// Throws if the change that waits is refused anyway, so that nothing has to be settled for it.
  let refuseBeforeSettling: () throws(SafeEditError) -> Void

  /// True if the observer is told what has become of changes that dead programs had left.
  var tellsResult = true

  /// Waits for the changes that other programs have begun since the last settling; throws
  /// ``SafeEditError/busy(_:)`` for one that only a recovery can end.
  func awaitRunningPrograms() throws(SafeEditError) {
    if isDryRun || plansFromRunningFile { return }
    for entry in try rethrowing(store.openEntries()) {
      if try needsRecovery(afterWaitingFor: entry) { throw .busy(entry) }
    }
  }

  /// Gives the program or the guards of a change time to end it; returns true if it stays open, and
  /// this node has to end it alone.
  func needsRecovery(afterWaitingFor entry: JournalEntry) throws(SafeEditError) -> Bool {
    if let seconds = entry.secondsToConfirm(at: clock.now()), seconds > 0 {
      throw .awaitsConfirmation(entry.id.description, secondsLeft: seconds)
    }
    try refuseBeforeSettling()
    // All nodes complete this change together once they are connected.
    if entry.isOfAllNodes, members.reach != nil, let state = try clusterState() {
      let hasOtherMembers = state.joined.count > 1
      if hasOtherMembers { try awaitSharedFile() } else { try run() }
      return false
    }
    let journal = store.journal
    if try rethrowing(journal.isHeldByLivingProcess(entry.id)) {
      observer.report(.waitingForOther(entry))
      _ = try rethrowing(journal.waitUntilReleased(entry.id, within: limit))
    }
    return try rethrowing(journal.entry(entry.id)).isOpen
  }

  /// Waits for an interrupted change of all nodes, if this node has a record of one.
  func run() throws(SafeEditError) {
    if try rethrowing(store.openEntries()).contains(where: \.isOfAllNodes) { try runOnAllMembers() }
  }

  /// Waits on Proxmox VE until an interrupted change of the local copies has reached the shared file.
  func awaitSharedFile() throws(SafeEditError) { if store.backend.distributes { try run() } }

  /// Waits for interrupted changes of all nodes, of which this node may have no record.
  func runOnAllMembers() throws(SafeEditError) {
    guard let (group, missing) = try members.connectEvenIfAlone(in: clusterState()) else { return }
    if !missing.isEmpty { throw .objected(missing.map { Objection(unreachable: $0) }) }
    // Only the wait matters here, not the states.
    _ = try states(of: group)
    // The connections stay open for their next use.
    members.reach?.keep(group)
  }

  /// Waits until the nodes have completed earlier changes, and returns their files and records.
  func states(of group: [NodeConnection]) throws(SafeEditError) -> [NodeFileAndOpenChanges] {
    let found = try nodes(in: group.readFiles(within: answerLimit))
    let needsSettling = found.contains(where: \.view.hasRecordsToSettle)
    guard needsSettling, !isDryRun else {
      let views = try comparing(found)
      guard let open = views.lazy.compactMap(\.open).first else { return views }
      try refuseIfAwaitingConfirmation(open, views)
      if let offline = OfflineNodesOfChange(views) { try refuseUnlessForced(offline) }
      return views
    }
    let unattended = group.unattendedChanges().uniqued(on: \.change.entry)
    if !unattended.isEmpty { try refuseBeforeSettling() }
    let settled = try settle(group)
    for (node, change) in unattended where tellsResult {
      let isKept = settled.contains { $0.node === node && $0.view.lastKeptChange == change.entry }
      observer.report(
        .settled(
          SettledChange(
            name: change.name, node: node.target == nil ? nil : node.label, isKept: isKept)))
    }
    return try comparing(settled)
  }

  private typealias NodeViews = [(node: NodeConnection, view: NodeFileAndOpenChanges)]

  private var answerLimit: Duration { limit + .seconds(10) }

  /// Lets the nodes end their open changes, and waits until none is left.
  private func settle(_ group: [NodeConnection]) throws(SafeEditError) -> NodeViews {
    let deadline = clock.uptime() + limit
    var hasReportedWait = false
    // The uptime since which only offline nodes have kept the change open; nil while they don't.
    var offlineSince: Duration?
    while true {
      let found = try nodes(in: group.ask(Settle(), within: answerLimit))
      let views = found.map(\.view)
      guard let open = views.lazy.compactMap(\.open).first else { return found }
      try refuseIfAwaitingConfirmation(open, views)
      let offline = OfflineNodesOfChange(views)

      if !hasReportedWait { observer.report(.settling(open.entry)) }
      hasReportedWait = true
      if let reason = observer.interruption { throw .interrupted(reason) }

      let progress = NodesByProgress(group, views)
      if let offline {
        let since = offlineSince ?? clock.uptime()
        offlineSince = since
        try closeIfForced(offline, on: progress.unfinished, after: clock.uptime() - since)
      } else {
        offlineSince = nil
      }
      guard clock.uptime() < deadline else { throw .notSettled(progress.openChanges) }

      if isAtRest(views) {
        dismissGuards(of: open, on: progress.unfinished)
      } else {
        spreadRollback(of: open, to: progress.finished)
        cluster?.rest(for: .milliseconds(200))
      }
    }
  }

  /// The nodes, divided into those that have an open change and those that have none.
  private struct NodesByProgress {
    var finished: [NodeConnection] = []
    var unfinished: [NodeConnection] = []
    var openChanges: [(node: String, change: NodeOpenChange)] = []

    init(_ group: [NodeConnection], _ views: [NodeFileAndOpenChanges]) {
      for (node, view) in zip(group, views) {
        if let change = view.open {
          unfinished.append(node)
          openChanges.append((node.label, change))
        } else {
          finished.append(node)
        }
      }
    }
  }

  /// Throws if an open change waits for the user's confirmation.
  private func refuseIfAwaitingConfirmation(
    _ open: NodeOpenChange, _ views: [NodeFileAndOpenChanges]
  ) throws(SafeEditError) {
    guard let seconds = open.secondsToConfirm, seconds > 0 else { return }
    // A node that has missed a rollback goes on waiting until it sees the other nodes.
    let isRolledBack = views.compactMap(\.open).contains { !$0.hasNewContent }
    if !isRolledBack { throw .awaitsConfirmation(open.entry, secondsLeft: seconds) }
  }

  /// Tells guards with nothing left to do that all nodes know the result, so that they end.
  private func dismissGuards(of open: NodeOpenChange, on nodes: [NodeConnection]) {
    if open.hasNewContent {
      // Every node must first record the new content as final.
      let isCommitted = send(.stands, about: open, to: nodes)
      guard isCommitted else { return }
    }
    send(.told, about: open, to: nodes)
  }

  /// If a guard has rolled a change back, tells the nodes that had already closed it to do the same.
  private func spreadRollback(of open: NodeOpenChange, to nodes: [NodeConnection]) {
    let isRolledBackByGuard = open.isGuarded && !open.hasNewContent
    if isRolledBackByGuard { send(.back, about: open, to: nodes) }
  }

  /// Sends a decision about a change to nodes; returns true if none of them has refused it.
  @discardableResult
  private func send(
    _ decision: UserDecision, about change: NodeOpenChange, to nodes: [NodeConnection]
  ) -> Bool {
    nodes.refusals(of: decision, about: change.entry).isEmpty
  }

  /// Throws unless a change can be closed without its offline nodes.
  private func refuseUnlessForced(_ offline: OfflineNodesOfChange) throws(SafeEditError) {
    let state = try clusterState()
    let mayClose = excusesOfflineNodes && !offline.awaitsQuorum(state)
    guard mayClose else {
      throw .objected([offline.objection(in: try liveConfiguration(), state, localNode.host)])
    }
  }

  /// Closes a change without its offline nodes if the user says so; throws if they stay offline.
  private func closeIfForced(
    _ offline: OfflineNodesOfChange, on group: [NodeConnection], after time: Duration
  ) throws(SafeEditError) {
    // A node that the change has cut off needs this long to roll back and rejoin.
    guard time >= ChangeGuard.margin else { return }
    try refuseUnlessForced(offline)
    // On Proxmox VE the guards must first write the result to the shared file.
    if !offline.isSharedFileDue { try offline.close(on: group) }
  }

  /// True if all nodes have the same file and no program is working on a change.
  private func isAtRest(_ views: [NodeFileAndOpenChanges]) -> Bool {
    let haveSameFile = views.allSatisfy { $0.file == views.first?.file }
    let areGuardsIdle = views.compactMap(\.open).allSatisfy { $0.isGuarded && $0.isAtRest }
    return haveSameFile && areGuardsIdle
  }

  /// Returns the nodes with their files and records; throws if one has refused to tell them.
  private func nodes(in answers: [NodeConnection].Answers<NodeFileAndOpenChanges>)
    throws(SafeEditError) -> NodeViews
  {
    try answers.map { node, answer throws(SafeEditError) in (node, try node.require(answer)) }
  }

  /// Returns the files and records; throws if the files or key files prevent a change.
  private func comparing(_ views: NodeViews) throws(SafeEditError) -> [NodeFileAndOpenChanges] {
    // During an open change, the nodes are still making their files equal.
    let hasOpenChange = views.contains { $0.view.open != nil }
    if !hasOpenChange { try refuseDifferences(among: views) }
    return views.map(\.view)
  }

  /// Throws if a node has another file or key file than the first one, which is this node.
  private func refuseDifferences(
    among views: NodeViews
  ) throws(SafeEditError) {
    guard let own = views.first?.view else { return }
    let withOtherFile = views.dropFirst().filter { $0.view.file != own.file }
    if !withOtherFile.isEmpty { try refuseStrangers(among: withOtherFile) }
    let different = acceptsDifferentFiles ? [] : differentFiles(in: views)
    guard different.isEmpty else { throw .differentFiles(different) }
    // Different configurations can name different key files; the key files of the new content are
    // compared later.
    guard withOtherFile.isEmpty else { return }
    if let other = views.first(where: { $0.view.keyFile != own.keyFile }) {
      throw .nodeRefused(other.node.label, reason: KeyFileComparer.otherKey)
    }
  }

  /// Returns the files that differ from that of the first node, unless an open change explains it.
  func differentFiles(in views: [(node: NodeConnection, view: NodeFileAndOpenChanges)])
    -> [DifferentFile]
  {
    // On Proxmox VE the shared file says which copy is right.
    guard let own = views.first, !store.backend.distributes,
      views.allSatisfy({ $0.view.open == nil })
    else { return [] }
    return views.filter { $0.view.file != own.view.file }.map { node, view in
      DifferentFile(
        label: node.label, bytes: Array(view.file), own: Array(own.view.file),
        ownLabel: own.node.label)
    }
  }

  /// Throws if a machine with another file is not the node that it answers for.
  ///
  /// It would otherwise get this cluster's file, which may contain the key.
  private func refuseStrangers(
    among views: NodeViews
  ) throws(SafeEditError) {
    let live = try liveConfiguration()
    let identity = members.identities()
    for (connection, view) in views {
      guard let node = live.node(connection.node), let reason = identity(node).mismatch(with: view)
      else { continue }
      let stranger = UnreachableNode(label: connection.label, reason: reason, advice: nil)
      throw .objected([Objection(unreachable: stranger)])
    }
  }
}

extension NodeOpenChange {
  /// True if the node's file has the new content of the change.
  fileprivate var hasNewContent: Bool { isNew }
}

extension SafeEditError {
  /// Returns an error that names the program that keeps a change unfinished.
  ///
  /// The program that made the change is named in preference to a guard.
  static func notSettled(_ open: [(node: String, change: NodeOpenChange)]) -> SafeEditError {
    guard let first = open.first(where: { !$0.change.isGuarded }) ?? open.first else {
      return .outrun(tries: ChangeAttempt.limit)
    }
    if first.change.isGuarded {
      // Killing a guard would only start the next one.
      return .nodeRefused(
        first.node,
        reason: "change \(first.change.entry) is not finished yet; to see why: "
          + "\(here: "corosync-edit doctor")")
    }
    let process = first.change.process
    return .nodeRefused(
      first.node,
      reason:
        "change \(first.change.entry) is not finished yet; process \(process) is working on it "
        + "there: if it hangs, \(ChangeOfAllNodes.wayToEnd(process))")
  }
}
