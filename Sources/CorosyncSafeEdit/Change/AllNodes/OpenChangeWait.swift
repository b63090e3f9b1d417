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
  var acceptsDifferentFiles: Bool

  /// True to look only once, and to leave open changes as they are.
  let isDryRun: Bool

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
    _ = try states(of: group)
    members.reach?.keep(group)
  }

  /// Waits until the nodes have completed earlier changes, and returns their files and records.
  func states(of group: [NodeConnection]) throws(SafeEditError) -> [NodeFileAndOpenChanges] {
    let deadline = clock.uptime() + limit
    var isTold = false
    var offlineSince: Duration?
    while true {
      let views = try look(at: group)
      guard let open = views.lazy.compactMap(\.open).first else { return views }
      // A node that has missed a rollback still waits, until it sees the others.
      let isUndone = views.contains { $0.open?.isNew == false }
      if let seconds = open.secondsForWord, seconds > 0, !isUndone {
        throw .awaitsWord(open.entry, secondsLeft: seconds)
      }
      if isDryRun {
        if let offline = OfflineNodesOfChange(views) { try refuseUnlessForced(offline) }
        return views
      }
      if !isTold { observer.report(.settling(open.entry)) }
      isTold = true
      if let reason = observer.interruption { throw .interrupted(reason) }
      let guarded = zip(group, views).filter { _, view in view.open != nil }.map(\.0)
      let offline = OfflineNodesOfChange(views)
      offlineSince = offline.map { _ in offlineSince ?? clock.uptime() }
      if let offline, let offlineSince {
        try closeIfForced(offline, on: guarded, after: clock.uptime() - offlineSince)
      }
      guard clock.uptime() < deadline else {
        throw .notSettled(
          zip(group, views).compactMap { node, view in view.open.map { (node.label, $0) } })
      }
      if isAtRest(views) {
        // The guards have nothing left to do, and can end as soon as all nodes know this.
        if !open.isNew || guarded.refusals(of: .stands, about: open.entry).isEmpty {
          _ = guarded.refusals(of: .told, about: open.entry)
        }
      } else {
        if open.isGuarded, !open.isNew {
          // A node has undone the change, so nodes that had already closed it must undo it too.
          let closed = zip(group, views).compactMap { node, view in view.open == nil ? node : nil }
          _ = closed.refusals(of: .back, about: open.entry)
        }
        cluster?.rest(for: .milliseconds(200))
      }
    }
  }

  /// Throws unless a change can be closed without its offline nodes.
  private func refuseUnlessForced(_ offline: OfflineNodesOfChange) throws(SafeEditError) {
    let state = try clusterState()
    guard excusesOfflineNodes, !offline.awaitsQuorum(state)
    else {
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
    if !offline.isSharedFileDue { try offline.close(on: group) }
  }

  /// True if all nodes have the same file and no program is working on a change.
  private func isAtRest(_ views: [NodeFileAndOpenChanges]) -> Bool {
    views.allSatisfy { view in
      view.file == views.first?.file && view.open.map { $0.isGuarded && $0.isAtRest } ?? true
    }
  }

  /// Returns the files and records of the nodes; throws if their files or key files prevent a
  /// change.
  private func look(at group: [NodeConnection]) throws(SafeEditError) -> [NodeFileAndOpenChanges] {
    var views: [(node: NodeConnection, view: NodeFileAndOpenChanges)] = []
    let limit = self.limit + .seconds(10)
    for (node, answer) in group.ask(.look(isDryRun: isDryRun), within: limit) {
      guard case .view(let view) = answer else {
        throw .nodeRefused(node.label, reason: answer.refusal ?? NodeAnswer.busyMessage)
      }
      views.append((node, view))
    }
    guard let own = views.first?.view else { return [] }
    // The nodes are still making their files equal.
    if views.contains(where: { $0.view.open != nil }) { return views.map(\.view) }
    let others = views.dropFirst().filter { $0.view.file != own.file }
    if !others.isEmpty { try refuseStrangers(among: others) }
    let different = acceptsDifferentFiles ? [] : differentFiles(in: views)
    guard different.isEmpty else { throw .differentFiles(different) }
    // Different configurations can name different key files; the key files of the new content are
    // compared later.
    if others.isEmpty, let other = views.first(where: { $0.view.keyFile != own.keyFile }) {
      throw .nodeRefused(other.node.label, reason: KeyFileComparer.otherKey)
    }
    return views.map(\.view)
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
    among views: [(node: NodeConnection, view: NodeFileAndOpenChanges)]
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

extension SafeEditError {
  /// Returns an error that names the program that keeps a change unfinished.
  ///
  /// The program that made the change is named in preference to a guard.
  static func notSettled(_ open: [(node: String, change: NodeOpenChange)]) -> SafeEditError {
    guard let first = open.first(where: { !$0.change.isGuarded }) ?? open.first else {
      return .outrun(tries: SingleChange.tries)
    }
    if first.change.isGuarded {
      // Killing a guard would only start the next one.
      return .nodeRefused(
        first.node,
        reason: "change \(first.change.entry) is not finished yet; to see why: "
          + "\(here: "corosync-edit doctor")")
    }
    let process = first.change.process.map {
      "; process \($0) is working on it there: if it hangs, \(ChangeOfAllNodes.wayToEnd($0))"
    }
    return .nodeRefused(
      first.node, reason: "change \(first.change.entry) is not finished yet\(process ?? "")")
  }
}
