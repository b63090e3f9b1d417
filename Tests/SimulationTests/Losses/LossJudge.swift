import CorosyncConf

/// The record of every member and quorum that is lost at any moment of a run, with its ``Excuse``.
///
/// It sees only the simulated machines, and what the user is told. When two daemons stop hearing
/// each other, it notes the cause; when a membership is formed without one of them, it judges that
/// cause. Before each reload and each stop of a service, it compares the quorum with that afterwards.
struct LossJudge {
  /// Two nodes, in any order.
  typealias Pair = Set<Int>

  /// The reason why two daemons don't hear each other.
  enum Cause {
    case excused(Excuse)
    /// The number of a reload, which is judged later, when all members have had time to load it.
    case reload(Int)
  }

  /// The things on which the quorum of a daemon rests.
  struct Standing {
    /// The number of the daemon's start.
    let start: Int
    let members: Set<Int>
    let hasDeviceVote: Bool
  }

  /// The losses without an excuse.
  fileprivate(set) var failures: [String] = []
  fileprivate(set) var excuses: Set<Excuse> = []

  var announcements = Announcements()
  var reloads: [SentReload] = []
  var writes: [FileWrite] = []

  /// The number of faults, and of requests for a rollback.
  var disturbances = 0

  /// The time at which a node was last asked to check a change.
  fileprivate(set) var lastCheck: Time?
  fileprivate(set) var lastNetworkFailure: Time?

  /// The last time at which a link, a node or the device failed, or at which daemons noticed that.
  var lastFailure: Time?

  /// The time at which the last failure began.
  fileprivate var startOfFailure: Time?

  /// True if the user has answered a question so long after that, that every daemon showed it.
  fileprivate var isFailureKnown = false

  /// The last time at which each node could not have written its file.
  fileprivate(set) var lastHindrance: [Int: Time] = [:]
  fileprivate(set) var lastLackOfQuorum: [Int: Time] = [:]

  /// The last time at which two nodes were not members together.
  fileprivate(set) var lastSeparation: [Pair: Time] = [:]
  fileprivate(set) var causes: [Pair: Cause] = [:]

  /// The last period in which a disk, a daemon or a stopped program has held up the work.
  fileprivate var stall: ClosedRange<Time>?

  // The machines at the last look.
  fileprivate var lastLook: Time = 0
  fileprivate var quorate: [Int: Standing] = [:]
  fileprivate var deadNetworkParts = 0
  fileprivate var isDeviceHostDown = false

  /// Returns the earliest time at which a program may have decided on what it does at `time`.
  ///
  /// `margin` is the time that it needs if nothing holds it up.
  func decisionTime(ofActionAt time: Time, margin: Time) -> Time {
    guard let stall, stall.upperBound >= time - margin else { return time - margin }
    return min(time, stall.lowerBound) - margin
  }

  /// True if something has failed, or was noticed, too late for a decision at this time.
  func hasFailure(since time: Time) -> Bool {
    !isFailureKnown && lastFailure.map { $0 >= time } ?? false
  }

  /// Notes that something fails now.
  fileprivate mutating func beginFailure(at time: Time) {
    lastFailure = time
    startOfFailure = time
    isFailureKnown = false
  }
}

// MARK: Looking

extension World.State {
  /// Notes what has changed since the last look; `reload` is the one that daemons have just loaded.
  mutating func observeLosses(after reload: Int? = nil) {
    observeFailures()
    observeHindrances()
    for second in nodes.indices {
      for first in 0..<second { observe(first, second, after: reload) }
    }
    for node in nodes.indices { observeQuorum(of: node, after: reload) }
    losses.lastLook = now
  }

  /// Forgets what has happened so far, because a test has caused it.
  mutating func restartLossJudge() {
    losses = LossJudge()
    observeLosses()
    losses.disturbances = 0
  }

  /// The time after which knet shows a dead link: a ping interval and a ping timeout, on four nodes.
  static let timeToShowFailure = Time.milliseconds(3300)

  /// Notes that the user agrees to a plan; a failure that shows by now excuses nothing from here on.
  mutating func observeAnswer() {
    observeLosses()
    guard let start = losses.startOfFailure, now - start >= Self.timeToShowFailure else { return }
    losses.isFailureKnown = true
  }

  /// Notes that a program is about to be killed.
  mutating func observeKill(of program: Int) {
    let victim = programs[program]
    let isHindrance = victim.isGuard || victim.isAgent && victim.isStopped
    if isHindrance { losses.lastHindrance[victim.node] = now }
  }

  /// Notes it if a message asks a node to check a change, or to roll back one that waits.
  mutating func observeRequest(in message: [UInt8]) {
    let beginning = message.prefix(200)
    if beginning.contains(#""kind":"CheckChange""#.utf8) { losses.lastCheck = now }
    if beginning.contains(#"{"back":"#.utf8) { losses.disturbances += 1 }
  }

  private mutating func observeFailures() {
    var deadParts = networks?.outages.count ?? 0
    for machine in site?.machines ?? [] { deadParts += machine.nics.count { !$0.passesPackets } }
    if deadParts > losses.deadNetworkParts {
      losses.disturbances += 1
      losses.lastNetworkFailure = now
      losses.beginFailure(at: now)
    }
    losses.deadNetworkParts = deadParts
    let isDeviceHostDown = site?.isDeviceHostDown == true
    if isDeviceHostDown, !losses.isDeviceHostDown { losses.beginFailure(at: now) }
    losses.isDeviceHostDown = isDeviceHostDown
  }

  private mutating func observeHindrances() {
    for node in nodes.indices where isHindered(node) { losses.lastHindrance[node] = now }
    let isStalled =
      living.contains { programs[$0].isStopped && !programs[$0].isDead }
      || nodes.contains { $0.diskFault != nil || $0.diskDelay > 0 || $0.corosync.busyUntil > now }
    guard isStalled else { return }
    var start = now
    if let stall = losses.stall, stall.upperBound >= losses.lastLook { start = stall.lowerBound }
    losses.stall = start...nodes.map(\.corosync.busyUntil).reduce(now, max)
  }

  private mutating func observe(_ first: Int, _ second: Int, after reload: Int?) {
    let pair: LossJudge.Pair = [first, second]
    let areMembers = nodes[first].corosync.members.contains(second)
    if !areMembers || !nodes[second].corosync.members.contains(first) {
      losses.lastSeparation[pair] = now
    }
    guard !hearEachOther(first, second) else {
      losses.causes[pair] = nil
      return
    }
    guard losses.causes[pair] == nil else { return }
    guard let reload else {
      let cause = outsideCause(between: first, second)
      losses.causes[pair] = .excused(cause)
      if areMembers, cause != .announced { losses.beginFailure(at: now) }
      return
    }
    losses.causes[pair] = .reload(reload)
    // The removal of the only working link counts even if a new link is up before anyone notices.
    if areMembers, !shareLink(first, second) {
      record(excuseForContent(of: reload, pair), "\(names(pair)) lose their only working link")
    }
  }

  private mutating func observeQuorum(of node: Int, after reload: Int?) {
    let former = losses.quorate[node]
    let corosync = nodes[node].corosync
    guard !hasQuorum(node) else {
      losses.quorate[node] = LossJudge.Standing(
        start: corosync.start, members: corosync.members, hasDeviceVote: hasVotingDevice(node))
      return
    }
    losses.quorate[node] = nil
    losses.lastLackOfQuorum[node] = now
    guard let former, corosync.isRunning, corosync.start == former.start else { return }
    judgeLossOfQuorum(on: node, since: former, after: reload)
  }

  func hearEachOther(_ first: Int, _ second: Int) -> Bool {
    nodes[first].corosync.isRunning && nodes[second].corosync.isRunning
      && areConnected(first, second) && accepts(first, second) && accepts(second, first)
  }

  /// Returns the cause of a silence that no reload has begun.
  private func outsideCause(between first: Int, _ second: Int) -> Excuse {
    let pair = [first, second]
    let down = pair.filter { !nodes[$0].corosync.isRunning }
    if !down.isEmpty {
      return down.contains(where: wasStoppedOnPurpose) ? .announced : .failedMachine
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

// MARK: The verdict

extension World.State {
  /// Records a loss, which is a failure if it has no excuse.
  mutating func record(_ excuse: Excuse?, _ loss: String) {
    if let excuse {
      if losses.excuses.insert(excuse).inserted { tell("EXCUSED: \(loss): \(excuse.rawValue)") }
    } else if !losses.failures.contains("\(loss) without an excuse") {
      tell("VIOLATED: \(loss)")
      losses.failures.append("\(loss) without an excuse")
    }
  }

  func names(_ pair: LossJudge.Pair) -> String {
    "nodes " + pair.sorted().map { "\($0 + 1)" }.joined(separator: " and ")
  }
}

extension World.Program {
  var isGuardOfBoot: Bool { name.hasPrefix("service") }
  fileprivate var isAgent: Bool { name.hasPrefix("agent") }
  fileprivate var isGuard: Bool { name.hasPrefix("guard") || isGuardOfBoot }
}
