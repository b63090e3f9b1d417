/// The effect of a changed configuration on quorum.
public struct QuorumEffect: Sendable, Hashable, CustomStringConvertible {
  /// The quorum of a cluster in which all nodes run, except those that a plan knows to be offline.
  public struct State: Sendable, Hashable {
    /// True if votequorum runs; without it every partition acts as if it were quorate.
    public let isVoting: Bool

    /// The number of nodes.
    public let nodes: Int

    /// The votes of all nodes and of the device.
    public let votes: UInt32
    /// The expected votes.
    public let expectedVotes: UInt32

    /// The votes needed for quorum.
    public let quorum: UInt32

    /// The number of nodes that can fail at once without a loss of quorum, whichever they are.
    ///
    /// Nil if the whole cluster is not quorate, or if the number was not computed.
    public let survivedFailures: Int?

    /// True if there is at least one node whose failure the cluster survives.
    public let survivesSomeNode: Bool

    /// True if ``survivedFailures`` is exact; in a large cluster that number can be too low or nil.
    public let isExact: Bool
  }

  /// The quorum with the old file; in the plan for a running cluster, with the options in use, and
  /// with the expected votes that were lowered at run time.
  public private(set) var before: State

  /// The quorum after all nodes have loaded the new file, and were restarted if necessary.
  public let after: State

  /// True if the running nodes are quorate right after the reload.
  ///
  /// Nodes that the change adds do not run yet, and options that need a restart are not in effect.
  ///
  /// Nil in a cluster of more than 128 nodes, for which this is not computed.
  public let isQuorateAfterReload: Bool?

  /// A warning, in one clause, that the running nodes lose quorum at the reload; nil if they don't.
  public let warning: String?

  /// Computes the effect of a changed file on quorum.
  public init(from old: Configuration, to new: Configuration) {
    self.init(from: QuorumSettings(old), to: QuorumSettings(new))
  }

  /// Computes the effect on a running cluster, in which offline nodes and a dead device don't count.
  init(from old: Configuration, to new: Configuration, seen state: ClusterState?) {
    let isDead = old.quorum.device != nil && state?.isDeviceDead == true
    let isSameDevice = old.quorum.device?.net.host?.value == new.quorum.device?.net.host?.value
    let inOldFile = QuorumSettings(old)
    let inDaemon = inOldFile.withOptions(of: state?.quorum)
    var inNewFile = QuorumSettings(new)
    // The daemon may still run with another tie breaker than the old file has, until its restart.
    // If this change leaves the key alone, that difference must not show as its effect.
    if inNewFile.tieBreaker == inOldFile.tieBreaker { inNewFile.tieBreaker = inDaemon.tieBreaker }
    self.init(
      from: inDaemon, to: inNewFile,
      isDeviceDead: (before: isDead, after: isDead && isSameDevice),
      offline: state.map { old.nodeIDs.subtracting($0.joinedIDs) } ?? [])
    guard let state, inDaemon.members.count <= Self.nodeLimit else { return }
    before = State(forcedIn: LiveQuorum(state, running: inDaemon)) ?? before
  }

  /// The most nodes that are simulated one by one.
  private static let nodeLimit = 128

  /// Computes the effect of changed settings on quorum.
  public init(from old: QuorumSettings, to new: QuorumSettings) {
    self.init(from: old, to: new, isDeviceDead: (before: false, after: false), offline: [])
  }

  private init(
    from old: QuorumSettings, to new: QuorumSettings, isDeviceDead: (before: Bool, after: Bool),
    offline: Set<NodeID>
  ) {
    let isSimulated = max(old.members.count, new.members.count) <= Self.nodeLimit
    before = State(
      old, isSimulated: isSimulated, isDeviceDead: isDeviceDead.before, offline: offline)
    let isSame = old == new && isDeviceDead.before == isDeviceDead.after
    after =
      isSame
      ? before
      : State(new, isSimulated: isSimulated, isDeviceDead: isDeviceDead.after, offline: offline)
    if !isSimulated {
      isQuorateAfterReload = nil
      warning = nil
    } else if old == new {
      // In a simulated cluster, that number is nil only if the whole cluster is not quorate.
      isQuorateAfterReload = before.survivedFailures != nil
      warning = nil
    } else {
      let reload = Self.simulateReload(from: old, to: new)
      isQuorateAfterReload = reload.isQuorate
      warning = reload.warning
    }
  }

  private static func simulateReload(from old: QuorumSettings, to new: QuorumSettings)
    -> (isQuorate: Bool, warning: String?)
  {
    var cluster = QuorumCluster.running(old)
    let wasQuorate = cluster.hasQuorum || !old.isVoting
    cluster.reload(new)
    let isQuorate = cluster.hasQuorum || !old.isVoting
    guard wasQuorate, !isQuorate else { return (isQuorate, nil) }
    let need = cluster.verdicts.first.map(Self.votesAndQuorum) ?? ""
    return (isQuorate, "the running nodes lose quorum at the reload: \(need)")
  }

  private static func votesAndQuorum(_ verdict: QuorumVerdict) -> String {
    "they have \(counted(verdict.votes, "vote")) and need \(verdict.quorum)"
  }

  /// True if nothing changes.
  public var isEmpty: Bool { before == after && warning == nil }

  /// The effect in one line:
  /// `quorum 2 of 3 votes needed, 1 node can fail -> 3 of 5 votes needed, 2 nodes can fail`.
  public var description: String {
    before == after ? "quorum \(after)" : "quorum \(before) -> \(after)"
  }

  /// The states before and after the change, one line each.
  package var lines: (before: String, after: String) {
    ("quorum before: \(before)", "quorum after:  \(after)")
  }
}

extension QuorumEffect.State: CustomStringConvertible {
  /// Computes the state of a cluster, or only its votes if `isSimulated` is false.
  init(
    _ settings: QuorumSettings, isSimulated: Bool, isDeviceDead: Bool = false,
    offline: Set<NodeID> = []
  ) {
    let count = settings.count
    isVoting = settings.isVoting
    nodes = settings.members.count
    votes = count.votes
    expectedVotes = count.expectedVotes
    quorum = count.quorum
    guard isSimulated else {
      survivedFailures = nil
      survivesSomeNode = false
      isExact = false
      return
    }
    var cluster = QuorumCluster.running(settings)
    let canBeQuorate = cluster.hasQuorum
    let online = settings.ids.subtracting(offline)
    let nodesSeeingDevice: Set<NodeID>? = isDeviceDead ? [] : nil  // nil means all.
    if online != settings.ids { cluster.form([online], device: nodesSeeingDevice) }
    var surveyor = QuorumSurveyor(cluster, roles: settings.roles(among: online))
    surveyor.isDeviceDead = isDeviceDead
    guard isVoting else {
      // Without votequorum, even the last node acts as if it were quorate.
      survivedFailures = max(nodes - 1, 0)
      survivesSomeNode = nodes > 1
      isExact = true
      return
    }
    if canBeQuorate {
      // If the online nodes are not quorate now, no further node can fail.
      survivedFailures = surveyor.survivedAtOnce() ?? 0
    } else {
      survivedFailures = nil
    }
    isExact = surveyor.isComplete
    survivesSomeNode = cluster.hasQuorum && surveyor.survivesSomeNode()
  }

  /// Takes the votes of a running cluster; nil unless it expects fewer than its settings give.
  fileprivate init?(forcedIn live: LiveQuorum) {
    guard let seen = live.state.quorum, !live.offline.isEmpty,
      seen.expectedVotes < VotequorumSettingsOfNode(live.settings).expected,
      let failures = live.toleratedFailures
    else { return nil }
    self.init(
      isVoting: true, nodes: live.settings.members.count, votes: seen.totalVotes,
      expectedVotes: seen.expectedVotes, quorum: seen.quorum, survivedFailures: failures,
      survivesSomeNode: !live.dispensableNodes.isEmpty, isExact: true)
  }

  /// The state in words: `2 of 3 votes needed, 1 node can fail`.
  public var description: String {
    guard isVoting else { return "disabled, every partition is quorate" }
    let count = "\(quorum) of \(counted(max(votes, expectedVotes), "vote")) needed"
    switch survivedFailures {
    case nil: return isExact ? "\(count), never reached" : count
    case 0? where !isExact: return count
    case 0?: return "\(count), \(survivesSomeNode ? "only some nodes" : "no node") can fail"
    case let failures?:
      return "\(count), \(isExact ? "" : "at least ")\(counted(failures, "node")) can fail"
    }
  }
}
