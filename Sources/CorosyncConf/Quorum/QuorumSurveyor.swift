/// Answers the questions of a ``QuorumSurvey`` by simulating failures and splits.
///
/// A *kind* of failure or split is given by the number of nodes of each role that it takes.
struct QuorumSurveyor {
  let settings: QuorumSettings
  let roles: [QuorumRole]
  private let running: QuorumCluster

  /// The ids of the running nodes, and their number.
  private let ids: Set<NodeID>
  private let nodeCount: Int

  /// The most cases that are simulated for one question.
  private let limit: Int

  /// False once a question has reached the ``limit``.
  private(set) var isComplete = true

  /// True if the quorum device is known to give no votes, so that no failure counts on it.
  var isDeviceDead = false

  init(_ settings: QuorumSettings) {
    self.init(.running(settings), roles: settings.roles)
  }

  /// Surveys a cluster in which only the nodes of `roles` are running.
  init(_ running: QuorumCluster, roles: [QuorumRole]) {
    self.running = running
    self.roles = roles
    settings = running.settings
    let nodes = roles.flatMap(\.nodes)
    ids = Set(nodes.map(\.id))
    nodeCount = nodes.count
    limit = QuorumSurvey.caseLimit(nodes: nodeCount, roles: roles.count)
  }

  /// The decision of the whole cluster; all its numbers are 0 if the cluster has no nodes.
  var whole: QuorumVerdict {
    running.verdicts.first
      ?? QuorumVerdict(
        nodes: [], quorate: [], votes: 0, expectedVotes: 0, quorum: 0, hasDeviceVotes: false,
        waitsForAll: false)
  }

  private var canLoseDevice: Bool { settings.device != nil && !isDeviceDead }

  /// Simultaneous failures, ordered by the number of nodes, as far as the limit allows.
  ///
  /// `lookedAt` is the highest number of failed nodes that was checked; one node always remains.
  mutating func failures() -> ([QuorumSurvey.Failure], lookedAt: Int) {
    var failures: [QuorumSurvey.Failure] = []
    for size in 0..<max(nodeCount, 1) {
      let kinds = NodeCountsByRole.all(of: roles, total: size, limit: limit)
      if failures.count + kinds.count > limit {
        isComplete = false
        return (failures, size - 1)
      }
      for kind in kinds {
        // With no failed node, only the loss of the device is a failure.
        if size > 0 { failures.append(failure(kind, losesDevice: false)) }
        if canLoseDevice { failures.append(failure(kind, losesDevice: true)) }
      }
    }
    return (failures, max(nodeCount - 1, 0))
  }

  private func failure(_ kind: NodeCountsByRole, losesDevice: Bool) -> QuorumSurvey.Failure {
    let lost = kind.nodes(of: roles)
    var cluster = running
    let isDeviceUnreachable = losesDevice || isDeviceDead
    cluster.form([ids.subtracting(lost)], device: isDeviceUnreachable ? [] : nil)
    return QuorumSurvey.Failure(
      nodes: lost.sorted(), counts: kind.counts, isDeviceLost: losesDevice,
      verdict: cluster.verdicts.first)
  }

  /// Every kind of split into two groups, ordered by the size of the smaller one.
  mutating func splits() -> [QuorumSurvey.Split] {
    var splits: [QuorumSurvey.Split] = []
    guard nodeCount > 1 else { return [] }
    for size in 1...(nodeCount / 2) {
      var seen: Set<NodeCountsByRole> = []
      for kind in NodeCountsByRole.all(of: roles, total: size, limit: limit) {
        // An even split is the same as the one with its halves swapped.
        let isEven = 2 * size == nodeCount
        if isEven, seen.contains(complement(of: kind)) { continue }
        guard splits.count < limit else {
          isComplete = false
          return splits
        }
        seen.insert(kind)
        splits.append(split(kind))
      }
    }
    return splits
  }

  /// Returns the numbers of the nodes that a kind leaves.
  private func complement(of kind: NodeCountsByRole) -> NodeCountsByRole {
    NodeCountsByRole(
      counts: zip(roles, kind.counts).map { role, taken in role.nodes.count - taken })
  }

  private func split(_ kind: NodeCountsByRole) -> QuorumSurvey.Split {
    let small = kind.nodes(of: roles)
    let groups = [ids.subtracting(small), small]
    var cluster = running
    cluster.form(groups)
    return QuorumSurvey.Split(
      groups: groups.map { $0.sorted() }, counts: kind.counts, verdicts: cluster.verdicts)
  }

  /// The number of nodes that can fail at once, whichever they are, while the device is available.
  mutating func survivedAtOnce() -> Int? {
    guard running.hasQuorum else { return nil }
    // With equal nodes only their number matters, which allows a faster search.
    if roles.count == 1 && !settings.twoNode { return survivedOfEqualNodes() }
    var tried = 0
    for size in 1..<max(nodeCount, 1) {
      for kind in NodeCountsByRole.all(of: roles, total: size, limit: limit) {
        tried += 1
        guard tried < limit else {
          isComplete = false
          return size - 1
        }
        if !failure(kind, losesDevice: false).isSurvived { return size - 1 }
      }
    }
    return max(nodeCount - 1, 0)
  }

  /// True if there is at least one node whose failure the cluster survives.
  func survivesSomeNode() -> Bool {
    nodeCount > 1
      && NodeCountsByRole.all(of: roles, total: 1, limit: limit).contains {
        failure($0, losesDevice: false).isSurvived
      }
  }

  /// True if the nodes stay quorate when the quorum device fails.
  var survivesDevice: Bool {
    failure(NodeCountsByRole(counts: roles.map { _ in 0 }), losesDevice: true).isSurvived
  }

  /// Returns the roles of which any one node can fail without a loss of quorum.
  func dispensableRoles() -> [QuorumRole] {
    let survived = roles.indices.filter { role in
      let oneNode = NodeCountsByRole(counts: roles.indices.map { $0 == role ? 1 : 0 })
      return failure(oneNode, losesDevice: false).isSurvived
    }
    return survived.map { roles[$0] }
  }

  /// Finds ``survivedAtOnce()`` for equal nodes by binary search.
  ///
  /// This works because further failures never bring quorum back.
  private func survivedOfEqualNodes() -> Int {
    // The cluster survives `survived` failures, and loses quorum with `lost` failures.
    var survived = 0
    var lost = nodeCount
    while lost - survived > 1 {
      let middle = (survived + lost) / 2
      if failure(NodeCountsByRole(counts: [middle]), losesDevice: false).isSurvived {
        survived = middle
      } else {
        lost = middle
      }
    }
    return survived
  }

  /// The number of nodes that can fail one after another, in any order, without a loss of quorum.
  ///
  /// Orders that lose the same number of nodes of each role are checked only once.
  mutating func survivedInARow() -> Int {
    guard running.hasQuorum else { return 0 }
    // The clusters after `survived` failures, by the nodes that they have lost.
    var clusters = [NodeCountsByRole(counts: roles.map { _ in 0 }): running]
    var tried = 0
    for survived in 0..<max(nodeCount - 1, 0) {
      var afterNextFailure: [NodeCountsByRole: QuorumCluster] = [:]
      for (lost, cluster) in clusters {
        // One more node fails, from each role that still has one.
        for role in roles.indices where lost.counts[role] < roles[role].nodes.count {
          var kind = lost
          kind.counts[role] += 1
          if afterNextFailure[kind] != nil { continue }
          tried += 1
          guard tried < limit else {
            isComplete = false
            return survived
          }
          var rest = cluster
          rest.form([ids.subtracting(kind.nodes(of: roles))])
          rest.passWindow()
          guard rest.hasQuorum else { return survived }
          afterNextFailure[kind] = rest
        }
      }
      clusters = afterNextFailure
    }
    return max(nodeCount - 1, 0)
  }

  /// The smallest group of nodes that becomes quorate if it starts alone; nil if none is found.
  mutating func smallestStart() -> QuorumSurvey.SmallestStart? {
    guard nodeCount > 0 else { return nil }
    var tried = 0
    for size in 1...nodeCount {
      let kinds = NodeCountsByRole.all(of: roles, total: size, limit: limit)
      for kind in kinds {
        tried += 1
        guard tried <= limit else {
          isComplete = false
          return nil
        }
        guard startsQuorate(kind) else { continue }
        let hasAllKinds = kinds.count < limit
        return QuorumSurvey.SmallestStart(
          counts: kind.counts, holdsForAnyNodes: hasAllKinds && kinds.allSatisfy(startsQuorate))
      }
    }
    return nil
  }

  private func startsQuorate(_ kind: NodeCountsByRole) -> Bool {
    var cluster = QuorumCluster(settings)
    cluster.form([kind.nodes(of: roles)])
    return cluster.hasQuorum
  }
}
