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

  /// True if the node had a deadline on record, as it has for a verified change that waits.
  let isOfVerifiedChange: Bool

  /// True if the node's daemon has not heard from all nodes that they have loaded the change.
  let precedesKnownLoad: Bool

  /// The time of the check that has preceded the file; nil if nobody has checked it anew.
  let check: Time?

  /// The time from which a failure comes too late to hold a rollback.
  let decision: Time

  /// The reason why a rollback by this node at that time could not be held; nil if there is none.
  ///
  /// There is none for a change that the node knows to be verified.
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
    if isRollback { tell("node \(node + 1) writes its rollback file") }
    let isVerified = !deadlines(on: node).isEmpty
    // A rollback that a failure has prompted by itself can't have come too late for that failure.
    let isPrompted = isRollback && (losses.disturbances > 1 || hasDeadlinePassed(on: node))
    let margin = isPrompted ? Self.lastSeconds : Self.timeToWrite
    losses.writes.append(
      FileWrite(
        node: node, bytes: bytes, time: now, members: nodes[node].corosync.members,
        isRollback: isRollback, isOfVerifiedChange: isVerified,
        precedesKnownLoad: !isVerified && !isKnownToBeLoaded(on: node), check: check(of: bytes),
        decision: losses.decisionTime(ofActionAt: now, margin: margin),
        limit: isRollback && !isVerified ? limitOfHolding(bytes, on: node) : nil,
        isForced: isLossForced))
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
    deadlines(on: node).contains { $0 <= time(on: node) }
  }

  /// The deadlines that a node has on record; empty until it knows that the change is verified.
  private func deadlines(on node: Int) -> [UTCTime] {
    let entries = (try? nodes[node].journal.list().openEntries) ?? []
    return entries.compactMap(\.deadline).filter { $0.secondsSince1970 > 0 }
  }

  /// The nodes that were members when the file that a node runs was written.
  private func participants(seenBy node: Int) -> Set<Int> {
    losses.writes.first { $0.bytes == nodes[node].corosync.loaded?.bytes }?.members ?? []
  }

  private func isKnownToBeLoaded(on node: Int) -> Bool {
    let corosync = nodes[node].corosync
    return participants(seenBy: node).allSatisfy { corosync.versions[$0] == corosync.version }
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
    let hasMissedLoad = participants(seenBy: node).subtracting(corosync.members).contains { other in
      !nodes[other].contentsRun.contains { $0.bytes == current }
    }
    if hasMissedLoad { return .failureBeforeLoad }
    // A node that the change has removed was stopped for that.
    let listed = Set(corosync.loaded?.votes.keys.sorted() ?? [])
    let absent = listed.subtracting(corosync.members.map(place))
    let gainsQuorum =
      load(bytes, on: node)?.givesQuorum(to: absent) == true
      && corosync.loaded?.givesQuorum(to: absent, withDevice: !hasVotingDevice(node)) == false
    return gainsQuorum ? .splitBrain : nil
  }
}

extension Loaded {
  var unversionedMap: [CmapKey: CmapValue] {
    var map = map
    map["totem.config_version"] = nil
    return map
  }

  /// True if some nodes would be quorate with this file.
  func givesQuorum(to nodes: Set<Int>, withDevice hasDevice: Bool = true) -> Bool {
    let others = votes.filter { nodes.contains($0.key) }
    if others.isEmpty { return false }
    return hasTwoNode
      || 2 * others.values.reduce(hasDevice ? deviceVotes : 0, +)
        > votes.values.reduce(deviceVotes, +)
  }
}
