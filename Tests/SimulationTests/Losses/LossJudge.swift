/// The record of every member and quorum that is lost at any moment of a run, with its ``Excuse``.
///
/// It sees only the simulated machines. When two daemons stop hearing each other, it notes the
/// cause; when a membership is formed without one of them, it judges that cause.
struct LossJudge {
  /// Two nodes, in any order.
  fileprivate typealias Pair = Set<Int>

  /// The reason why two daemons don't hear each other.
  fileprivate enum Cause {
    case excused(Excuse)
    /// The number of a reload, which is judged later, when all members have had time to load it.
    case reload(Int)
  }

  /// The nodes of which the plan of a job says that they stop, join or leave.
  var announced: Set<Int> = []

  /// True if a plan has warned that quorum may be lost while the members exchange their new votes.
  var isQuorumDipAnnounced = false

  /// The losses without an excuse.
  fileprivate(set) var failures: [String] = []
  fileprivate(set) var excuses: Set<Excuse> = []

  var reloads: [SentReload] = []

  /// The time at which a node was last asked to check a change.
  var lastCheck: Time = 0
  var lastNetworkFailure: Time?

  /// The time at which a program has last replaced the file of each node.
  var lastWrite: [Int: Time] = [:]

  /// The last time at which each node could not have written its file.
  var lastHindrance: [Int: Time] = [:]

  fileprivate var causes: [Pair: Cause] = [:]

  /// The nodes that had quorum at the last look, each with the number of its daemon's start.
  fileprivate var quorate: [Int: Int] = [:]
}

// MARK: Looking

extension World.State {
  /// Notes what has changed since the last look; `reload` is the one that a daemon has just loaded.
  mutating func observeLosses(after reload: Int? = nil) {
    guard site == nil else { return }
    for node in nodes.indices where isHindered(node) { losses.lastHindrance[node] = now }
    for second in nodes.indices {
      for first in 0..<second { observe(first, second, after: reload) }
    }
    for node in nodes.indices {
      let start = nodes[node].corosync.start
      let hadQuorum = nodes[node].corosync.isRunning && losses.quorate[node] == start
      losses.quorate[node] = hasQuorum(node) ? start : nil
      if hadQuorum, losses.quorate[node] == nil { judgeLossOfQuorum(on: node) }
    }
  }

  /// Notes that a program is about to be killed.
  mutating func observeKill(of program: Int) {
    let victim = programs[program]
    let isHindrance = victim.isGuard || victim.isAgent && victim.isStopped
    if isHindrance { losses.lastHindrance[victim.node] = now }
  }

  /// Notes it if a message asks a node to check a change.
  mutating func observeCheck(in message: [UInt8]) {
    guard networks != nil, message.contains(#"{"check":"#.utf8) else { return }
    losses.lastCheck = now
  }

  private mutating func observe(_ first: Int, _ second: Int, after reload: Int?) {
    let pair: LossJudge.Pair = [first, second]
    guard !hearEachOther(first, second) else {
      losses.causes[pair] = nil
      return
    }
    guard losses.causes[pair] == nil else { return }
    guard let reload else {
      losses.causes[pair] = .excused(outsideCause(between: first, second))
      return
    }
    losses.causes[pair] = .reload(reload)
    // The removal of the only working link counts even if a new link is up before anyone notices.
    let areMembers = nodes[first].corosync.members.contains(second)
    if areMembers, !shareLink(first, second) {
      record(excuseForContent(of: reload, pair), "\(names(pair)) lose their only working link")
    }
  }

  private func hearEachOther(_ first: Int, _ second: Int) -> Bool {
    nodes[first].corosync.isRunning && nodes[second].corosync.isRunning
      && areConnected(first, second) && accepts(first, second) && accepts(second, first)
  }

  /// Returns the cause of a silence that no reload has begun.
  private func outsideCause(between first: Int, _ second: Int) -> Excuse {
    let pair = [first, second]
    if pair.contains(where: { !nodes[$0].corosync.isRunning }) {
      return losses.announced.isDisjoint(with: pair) ? .failedMachine : .announced
    }
    return pair.contains(where: isHarmed) ? .harmfulContent : .noLink
  }

  /// True if a node can't write a rollback file now, or can't learn that it should.
  private func isHindered(_ node: Int) -> Bool {
    let machine = nodes[node]
    if machine.diskFault != nil || machine.diskDelay > 0 { return true }
    if !machine.corosync.isRunning || machine.corosync.busyUntil > now { return true }
    let writers = living.map { programs[$0] }.filter { program in
      program.node == node && !program.isDead && (program.isGuard || program.isAgent)
    }
    return writers.isEmpty || writers.contains(where: \.isStopped)
  }
}

// MARK: Judging

extension World.State {
  /// Judges the members that a node is about to lose, because a membership of `group` is formed.
  mutating func judgeMembers(of node: Int, becoming group: Set<Int>) {
    guard site == nil else { return }
    for other in nodes[node].corosync.members.subtracting(group).sorted() {
      let pair: LossJudge.Pair = [node, other]
      switch losses.causes[pair] {
      case .excused(let excuse): losses.excuses.insert(excuse)
      case .reload(let number): record(excuse(for: number, pair), "\(names(pair)) are split")
      // They hear each other, so one of them can't hear a third node, and that pair is judged.
      case nil: break
      }
    }
  }

  /// Judges the stop of a daemon by a program of ours.
  mutating func judgeStop(of node: Int) {
    let corosync = nodes[node].corosync
    guard site == nil, corosync.isRunning, corosync.members.count > 1 else { return }
    record(losses.announced.contains(node) ? .announced : nil, "node \(node + 1) is stopped")
  }

  private mutating func judgeLossOfQuorum(on node: Int) {
    let members = nodes[node].corosync.members
    let listed = Set(members.flatMap { nodes[$0].corosync.loaded?.votes.keys.sorted() ?? [] })
    // The absence of a node is judged by itself, and explains a quorum that needed its vote.
    guard listed.isSubset(of: members) else { return }
    let areVotesChanging = Set(members.map { nodes[$0].corosync.loaded?.votes }).count > 1
    record(
      areVotesChanging && losses.isQuorumDipAnnounced ? .announced : nil,
      "node \(node + 1) loses quorum with all members present")
  }

  /// Returns the excuse for a split that a reload has begun; nil if there is none.
  private func excuse(for number: Int, _ pair: LossJudge.Pair) -> Excuse? {
    let reload = losses.reloads[number]
    guard reload.files == .equal, losses.announced.isDisjoint(with: pair) else {
      return excuseForContent(of: number, pair)
    }
    let loaded = pair.compactMap { reload.loaded[$0] }
    if loaded.count < pair.count { return .refusedOrLate }
    guard Set(loaded).count > 1 else { return excuseForContent(of: number, pair) }
    if case .foreign = reload.origin { return .foreignReload }
    return .reloadInFlight
  }

  /// Returns the excuse for the files of a reload, which disconnect two nodes; nil if there is none.
  private func excuseForContent(of number: Int, _ pair: LossJudge.Pair) -> Excuse? {
    if !losses.announced.isDisjoint(with: pair) { return .announced }
    let reload = losses.reloads[number]
    switch reload.files {
    case .different(let excuse): return excuse
    case .differentWithoutExcuse:
      // The node has come back while the reload was waiting in the queue, so its absence goes on.
      guard reload.wereApartAtCall(pair) else { return nil }
      return pair.contains { nodes[$0].corosync.start > 1 } ? .failedMachine : .noLink
    case .equal: break
    }
    let lines = reload.loaded.values.compactMap { load($0.file)?.lines }
    if let harm, lines.contains(where: { $0.contains(harm.line) }) { return .harmfulContent }
    guard let failure = losses.lastNetworkFailure, failure >= reload.lastCheck else { return nil }
    return .lateNetworkFailure
  }

  private mutating func record(_ excuse: Excuse?, _ loss: String) {
    if let excuse {
      losses.excuses.insert(excuse)
    } else if !losses.failures.contains("\(loss) without an excuse") {
      tell("VIOLATED: \(loss)")
      losses.failures.append("\(loss) without an excuse")
    }
  }

  private func names(_ pair: LossJudge.Pair) -> String {
    "nodes " + pair.sorted().map { "\($0 + 1)" }.joined(separator: " and ")
  }
}

extension World.Program {
  fileprivate var isAgent: Bool { name.hasPrefix("agent") }
  fileprivate var isGuard: Bool { name.hasPrefix("guard") || name.hasPrefix("service") }
}
