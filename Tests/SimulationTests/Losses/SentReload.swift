import MemoryFiles

/// A reload that a daemon has sent to its members, as the ``LossJudge`` records it.
struct SentReload {
  /// The one who has asked for a reload.
  enum Origin: Equatable {
    /// A program of ours, whose call began at this time.
    case program(since: Time)
    /// A user, or pmxcfs.
    case foreign
  }

  /// The members' files at the moment when the reload was sent.
  enum Files: Equatable {
    case equal
    case different(Excuse)
    case differentWithoutExcuse(versions: [UInt64])
  }

  /// What a daemon reads from its disk.
  struct Input: Hashable {
    let file: [UInt8]
    let key: [UInt8]?
  }

  let isForeign: Bool

  /// The sender's file; nil if corosync can't parse it.
  let file: Loaded?

  /// The first write of that file by a member; nil if no program has written it.
  let write: FileWrite?

  /// The members that the file does not list; their own files don't count.
  let unlisted: Set<Int>
  let files: Files

  /// The pairs of members that were apart when the program decided to reload.
  let reunited: Set<LossJudge.Pair>
  let announcedRemovals: Set<Int>

  /// True if the user has accepted a loss.
  let isForced: Bool

  /// True if the members have no quorum with the sender's file.
  var costsQuorum = false

  /// What each member has loaded; one that has refused it, or is late, has no entry.
  var loaded: [Int: Input] = [:]
}

extension World.State {
  /// The time that a node may need to learn of a file that another one has written.
  private static let timeToLearn = Time.milliseconds(200)

  /// The time that a node may need to write its file after it has been hindered.
  private static let timeToCatchUp = Time.seconds(5)

  /// The time that a program may need from its last look at the members to a reload.
  private static let timeToReload = Time.seconds(1)

  /// The times for which a node must wait for the files of the others.
  private static let barrier = (withQuorum: Time.seconds(10), withoutQuorum: Time.seconds(2))

  /// Records and judges a reload that a node sends now; returns its number.
  mutating func recordReload(from sender: Int, _ origin: SentReload.Origin) -> Int {
    observeLosses()
    let members = nodes[sender].corosync.members
    let bytes = nodes[sender].content
    let file = load(bytes, on: sender)
    let unlisted = members.filter { file != nil && file?.votes[place(of: $0)] == nil }
    let write = losses.writes.first { $0.bytes == bytes && members.contains($0.node) }
    let files = compareFiles(of: members.subtracting(unlisted).sorted(), sentBy: sender, origin)
    if files != .equal { tell("node \(sender + 1) reloads, with files that are \(files)") }
    var reload = SentReload(
      isForeign: origin == .foreign, file: file, write: write, unlisted: unlisted, files: files,
      reunited: pairs(apartAt: origin), announcedRemovals: currentStep?.removed ?? [],
      isForced: isLossForced || write?.isForced == true)
    reload.costsQuorum = judgeQuorum(after: reload, from: sender)
    losses.reloads.append(reload)
    return losses.reloads.count - 1
  }

  func input(of node: Int) -> SentReload.Input {
    let file = nodes[node].content
    return SentReload.Input(file: file, key: load(file)?.keyPath.flatMap(nodes[node].files.bytes))
  }

  private func pairs(apartAt origin: SentReload.Origin) -> Set<LossJudge.Pair> {
    guard case .program(let callStart) = origin else { return [] }
    let decision = losses.decisionTime(ofActionAt: callStart, margin: Self.timeToReload)
    return Set(losses.lastSeparation.filter { $0.value >= decision }.keys)
  }

  private func compareFiles(of members: [Int], sentBy sender: Int, _ origin: SentReload.Origin)
    -> SentReload.Files
  {
    if Set(members.map(input)).count <= 1 { return .equal }
    guard case .program(let callStart) = origin else { return .different(.foreignReload) }
    let versions = members.map { load(nodes[$0].content)?.version ?? 0 }
    let behind = zip(members, versions).filter { $1 != versions.max() }.map(\.0)
    let ahead = members.filter { !behind.contains($0) }
    let writes = ahead.compactMap { node in losses.writes.last { $0.node == node } }
    if !behind.isEmpty, behind.allSatisfy(wasHindered), hasWaited(sender, since: writes) {
      return .different(.slowWriter)
    }
    // A sender that was held up has looked for a rollback before that.
    let decision =
      wasHindered(sender)
      ? losses.decisionTime(ofActionAt: callStart, margin: Self.timeToLearn)
      : callStart - Self.timeToLearn
    let couldNotKnow = ahead.allSatisfy { node in
      wasHindered(node) || writes.contains { $0.node == node && $0.time > decision }
    }
    if behind.contains(sender), couldNotKnow { return .different(.reloadInFlight) }
    return .differentWithoutExcuse(versions: versions)
  }

  /// True if the barrier's time has passed on a node since the first of these writes.
  private func hasWaited(_ node: Int, since writes: [FileWrite]) -> Bool {
    guard let start = writes.map(\.time).min() else { return false }
    let lackedQuorum = losses.lastLackOfQuorum[node].map { $0 >= start } ?? false
    return now - start >= (lackedQuorum ? Self.barrier.withoutQuorum : Self.barrier.withQuorum)
  }

  private func wasHindered(_ node: Int) -> Bool {
    losses.lastHindrance[node].map { now - $0 <= Self.timeToCatchUp } ?? false
  }
}
