/// The failures and splits that a running cluster survives.
///
/// For nodes with the same role it matters only how many fail, not which, so a cluster of many
/// equal nodes is checked completely. If there are more cases than ``caseLimit(nodes:)``, the
/// survey stops early and ``isComplete`` is false.
public struct QuorumSurvey: Sendable, Hashable {
  /// Nodes that fail at the same time, and the decision of the rest.
  public struct Failure: Sendable, Hashable {
    /// The failed nodes, as one example of this kind of failure.
    public let nodes: [NodeID]

    /// The number of failed nodes of each role, in the order of ``QuorumSurvey/roles``.
    public let counts: [Int]

    /// True if the device fails too, or if no node sees it.
    public let isDeviceLost: Bool

    /// The decision of the remaining nodes.
    public let verdict: QuorumVerdict?

    /// True if the remaining nodes are quorate.
    public var isSurvived: Bool { verdict?.isQuorate ?? false }
  }

  /// A split into two partitions.
  public struct Split: Sendable, Hashable {
    /// The two groups, as one example of this kind of split; the larger one comes first.
    public let groups: [[NodeID]]

    /// The number of nodes of each role in the second group, in the order of
    /// ``QuorumSurvey/roles``.
    public let counts: [Int]
    /// The decision of each group, in the order of ``groups``.
    public let verdicts: [QuorumVerdict]

    /// The indices of the quorate groups.
    public var quorate: [Int] { verdicts.indices.filter { verdicts[$0].isQuorate } }

    /// True if there are quorate nodes in both groups.
    public var isSplitBrain: Bool { verdicts.count { !$0.quorate.isEmpty } > 1 }
  }

  /// A smallest group of nodes that becomes quorate if it starts alone.
  package struct SmallestStart: Sendable, Hashable {
    /// The number of nodes of each role, in the order of ``QuorumSettings/roles``.
    package let counts: [Int]

    /// True if every other group of that size becomes quorate too.
    package let holdsForAnyNodes: Bool

    package var size: Int { counts.reduce(0, +) }
  }

  /// The settings of the cluster.
  public let settings: QuorumSettings
  /// The nodes, grouped by their role for quorum.
  public let roles: [QuorumRole]

  /// The decision of the whole cluster.
  public let whole: QuorumVerdict

  /// Every kind of simultaneous failure of up to ``lookedAt`` nodes, with and without the device,
  /// ordered by the number of nodes.
  public let failures: [Failure]

  /// The highest number of simultaneous failures that was checked.
  public let lookedAt: Int

  /// Every kind of split into two groups.
  public let splits: [Split]

  /// The number of nodes that can fail one after another, in the worst order, without a loss of
  /// quorum.
  ///
  /// The window of `last_man_standing` ends between two failures.
  public let survivedInARow: Int

  /// The smallest number of nodes that become quorate if they start alone; nil if none is found.
  public let neededToStart: Int?

  /// A group of ``neededToStart`` nodes that becomes quorate.
  package let smallestStart: SmallestStart?

  /// True if all cases were checked.
  public let isComplete: Bool

  /// The running cluster that was surveyed; nil if all nodes of the settings count as online.
  ///
  /// With a running cluster, ``roles`` has only its present members.
  package let live: LiveQuorum?

  /// The maximum number of cases that are checked for one question if all nodes are different.
  ///
  /// The limit is lower for a large cluster, because each case takes longer.
  public static func caseLimit(nodes: Int) -> Int { caseLimit(nodes: nodes, roles: nodes) }

  /// The most cases that are checked for one question.
  static func caseLimit(nodes: Int, roles: Int) -> Int {
    let workPerCase = max(nodes * roles, 1)
    let affordableCases = 1_000_000 / workPerCase
    return min(max(affordableCases, 20), 1000)
  }

  /// Checks the failures and splits of a cluster.
  public init(_ settings: QuorumSettings) {
    self.init(QuorumSurveyor(settings), live: nil)
  }

  /// Checks the further failures and splits of a running cluster.
  package init(_ live: LiveQuorum) {
    self.init(live.surveyor, live: live)
  }

  private init(_ start: QuorumSurveyor, live: LiveQuorum?) {
    var surveyor = start
    self.live = live
    settings = surveyor.settings
    roles = surveyor.roles
    whole = surveyor.whole
    (failures, lookedAt) = surveyor.failures()
    splits = surveyor.splits()
    survivedInARow = surveyor.survivedInARow()
    // A cold start is surveyed with all nodes, even those that are offline in a running cluster.
    var ofAllNodes = live == nil ? surveyor : QuorumSurveyor(surveyor.settings)
    smallestStart = ofAllNodes.smallestStart()
    neededToStart = smallestStart?.size
    isComplete = surveyor.isComplete && ofAllNodes.isComplete
  }
}

extension QuorumSurvey {
  /// The number of nodes that can fail at once, whichever they are, without a loss of quorum.
  ///
  /// The device stays available. Nil if the whole cluster is not quorate.
  public var survivedAtOnce: Int? {
    guard whole.isQuorate else { return nil }
    let smallestLoss = failures.first { !$0.isDeviceLost && !$0.isSurvived }
    guard let smallestLoss else { return lookedAt }
    return smallestLoss.size - 1
  }

  /// The smallest failures that lose quorum, with one example of each kind.
  public var smallestLosses: [Failure] {
    let lost = failures.filter { !$0.isSurvived }
    let least = lost.map(\.size).min()
    return lost.filter { $0.size == least }
  }
}

extension QuorumSurvey.Failure {
  /// The number of failed nodes, plus one if the device is lost.
  public var size: Int { counts.reduce(0, +) + (isDeviceLost ? 1 : 0) }
}
