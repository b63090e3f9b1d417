import CorosyncConf
import CorosyncStore
import MemoryFiles

/// The replacement of a node's file by a program, as the ``LossJudge`` records it.
///
/// Once one member has written a file, the others have to follow. So the judge asks what the first
/// writer could have known.
struct FileWrite {
  let node: Int
  let bytes: [UInt8]
  let time: Time

  /// The members of the node at that time.
  let members: Set<Int>

  /// True if the file has settings that the node has run before its current ones.
  let isRollback: Bool

  /// The time of the check that has preceded the file; nil if nobody has checked it anew.
  let check: Time?

  /// The time from which a failure comes too late to hold a rollback.
  let decision: Time

  /// The reason why a rollback by this node at that time could not be held; nil if there is none.
  let limit: Excuse?
  let isForced: Bool
}

extension World.State {
  /// The time that a program may need from its last look at the cluster to a write.
  private static let timeToWrite = Time.milliseconds(200)

  /// The same if a deadline, a user or another fault has prompted a rollback.
  private static let lastSeconds = Time.seconds(5)

  /// Records that the running program has put a file in place on a node.
  mutating func recordWrite(of bytes: [UInt8], on node: Int) {
    observeLosses()
    let isRollback = isFormerContent(bytes, of: node)
    // A rollback that a failure has prompted by itself can't have come too late for that failure.
    let isPrompted = isRollback && (losses.disturbances > 1 || hasDeadlinePassed(on: node))
    let margin = isPrompted ? Self.lastSeconds : Self.timeToWrite
    losses.writes.append(
      FileWrite(
        node: node, bytes: bytes, time: now, members: nodes[node].corosync.members,
        isRollback: isRollback, check: check(of: bytes),
        decision: losses.decisionTime(ofActionAt: now, margin: margin),
        limit: isRollback ? limitOfHolding(bytes, on: node) : nil, isForced: isLossForced))
  }

  /// Returns the excuse for loading a file that costs a link or quorum; nil if there is none.
  func excuseForWriting(_ reload: SentReload) -> Excuse? {
    if reload.isForced { return .announced }
    guard let write = reload.write else { return reload.isForeign ? .foreignReload : nil }
    if let check = write.check, losses.hasFailure(since: check) {
      let isOfNetwork = losses.lastNetworkFailure.map { $0 >= check } ?? false
      return isOfNetwork ? .lateNetworkFailure : .failureBeforeLoad
    }
    if let limit = write.limit { return limit }
    let isUnchecked = write.isRollback || write.check == nil
    return isUnchecked && losses.hasFailure(since: write.decision) ? .lateFailure : nil
  }

  private func isFormerContent(_ bytes: [UInt8], of node: Int) -> Bool {
    guard let settings = load(bytes, on: node)?.unversionedMap else { return false }
    return nodes[node].contentsRun.contains { $0.bytes != bytes && $0.unversionedMap == settings }
  }

  /// Returns the time of the last check, unless that was for another file.
  private func check(of bytes: [UInt8]) -> Time? {
    if let first = losses.writes.first(where: { $0.bytes == bytes }) { return first.check }
    guard let check = losses.lastCheck else { return nil }
    return losses.writes.contains { $0.time > check } ? nil : check
  }

  private func hasDeadlinePassed(on node: Int) -> Bool {
    let entries = (try? nodes[node].journal.list().openEntries) ?? []
    // The deadline is 0 until the user is asked.
    return entries.compactMap(\.deadline).contains {
      $0.secondsSince1970 > 0 && $0 <= time(on: node)
    }
  }

  private func limitOfHolding(_ bytes: [UInt8], on node: Int) -> Excuse? {
    let corosync = nodes[node].corosync
    guard hasQuorum(node) else {
      guard programs[running].isGuardOfBoot else { return .begunWithoutQuorum }
      let reachesQuorum = nodes.indices.contains { hasQuorum($0) && hasSSH(from: node, to: $0) }
      return reachesQuorum ? nil : .isolatedBoot
    }
    let current = corosync.loaded?.bytes
    if corosync.members.contains(where: { nodes[$0].corosync.loaded?.bytes != current }) {
      return .refusedOrLate
    }
    let takingPart = losses.writes.first { $0.bytes == current }?.members ?? []
    let hasMissedLoad = takingPart.subtracting(corosync.members).contains { other in
      !nodes[other].contentsRun.contains { $0.bytes == current }
    }
    if hasMissedLoad { return .failureBeforeLoad }
    // A node that the change has removed was stopped for that.
    let listed = Set(corosync.loaded?.votes.keys.sorted() ?? [])
    let absent = listed.subtracting(corosync.members.map(place))
    return load(bytes, on: node)?.givesQuorum(to: absent) == true ? .splitBrain : nil
  }
}

extension Loaded {
  var unversionedMap: [CmapKey: CmapValue] {
    var map = map
    map["totem.config_version"] = nil
    return map
  }

  /// True if some nodes would be quorate with this file, and the votes of the device.
  fileprivate func givesQuorum(to nodes: Set<Int>) -> Bool {
    let others = votes.filter { nodes.contains($0.key) }
    if others.isEmpty { return false }
    return hasTwoNode
      || 2 * others.values.reduce(deviceVotes, +) > votes.values.reduce(deviceVotes, +)
  }
}
