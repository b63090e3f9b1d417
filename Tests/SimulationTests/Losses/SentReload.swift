import MemoryFiles

/// A reload that a daemon has sent to its members, as the ``LossJudge`` records it.
struct SentReload {
  /// The one who has asked for a reload.
  enum Origin {
    /// A program of ours, whose call began at this time and with these members.
    case program(since: Time, members: Set<Int>)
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

  let origin: Origin
  let files: Files

  /// The time at which the nodes were last asked to check a change, before this reload.
  let lastCheck: Time

  /// What each member has loaded; one that has refused it, or is late, has no entry.
  var loaded: [Int: Input] = [:]

  /// Returns true if just one of the nodes was a member when the program asked for the reload.
  func wereApartAtCall(_ pair: Set<Int>) -> Bool {
    guard case .program(_, let members) = origin else { return false }
    return pair.intersection(members).count == 1
  }
}

extension World.State {
  /// The time that a node may need to learn of a file that another one has written.
  private static let timeToLearn = Time.milliseconds(200)

  /// The time that a node may need to write its file after it has been hindered.
  private static let timeToCatchUp = Time.seconds(5)

  /// Records a reload that a node sends now; returns its number, or nil if losses are not judged.
  mutating func recordReload(from sender: Int, _ origin: SentReload.Origin) -> Int? {
    guard site == nil else { return nil }
    observeLosses()
    let files = compareFiles(ofMembersOf: sender, origin)
    if files != .equal { tell("node \(sender + 1) reloads, with files that are \(files)") }
    losses.reloads.append(SentReload(origin: origin, files: files, lastCheck: losses.lastCheck))
    return losses.reloads.count - 1
  }

  func input(of node: Int) -> SentReload.Input {
    let file = nodes[node].content
    return SentReload.Input(file: file, key: load(file)?.keyPath.flatMap(nodes[node].files.bytes))
  }

  private func compareFiles(ofMembersOf sender: Int, _ origin: SentReload.Origin)
    -> SentReload.Files
  {
    let members = nodes[sender].corosync.members.sorted()
    if Set(members.map(input)).count == 1 { return .equal }
    guard case .program(let callStart, _) = origin else { return .different(.foreignReload) }
    let versions = members.map { load(nodes[$0].content)?.version ?? 0 }
    let behind = zip(members, versions).filter { $1 != versions.max() }.map(\.0)
    let ahead = members.filter { !behind.contains($0) }
    if !behind.isEmpty, behind.allSatisfy(wasHindered) { return .different(.slowWriter) }
    let couldNotKnow = ahead.allSatisfy { node in
      wasHindered(node) || losses.lastWrite[node, default: 0] > callStart - Self.timeToLearn
    }
    if behind.contains(sender), couldNotKnow { return .different(.reloadInFlight) }
    return .differentWithoutExcuse(versions: versions)
  }

  private func wasHindered(_ node: Int) -> Bool {
    losses.lastHindrance[node].map { now - $0 <= Self.timeToCatchUp } ?? false
  }
}
