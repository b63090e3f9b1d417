/// What each ordinary event would cost a cluster.
package struct Resilience: Sendable {
  package enum Event: Sendable, Hashable {
    case fails(NodeID)
    case reboots(NodeID)

    /// `nic` is nil if it is unknown.
    case cableFails(NodeID, nic: String?)
    case deviceFails
    case split

    package var node: NodeID? {
      switch self {
      case .fails(let node), .reboots(let node), .cableFails(let node, _): node
      case .deviceFails, .split: nil
      }
    }

    package var isOfCable: Bool { if case .cableFails = self { true } else { false } }
  }

  package enum Loss: Sendable, Hashable {
    /// A node that is up stays out.
    case member

    /// No partition is left in which all nodes are quorate.
    case quorum

    /// Both sides of a split are quorate, and nothing fences either.
    case secondQuorum

    /// Pacemaker recovers no resource, because it waits for a listed node that it has never seen.
    case recovery
  }

  package struct Weakness: Sendable, Hashable {
    package let event: Event
    package let loss: Loss
  }

  /// What is assumed of a link of which too little is known.
  enum Assumption { case lost, kept }

  /// The nodes that are there.
  let nodes: Set<NodeID>

  /// In the order of the nodeids for each kind of event and loss.
  package let weaknesses: [Weakness]

  /// Lists only what is certain.
  package init(_ cluster: ClusterOutlook) { self.init(cluster, unknown: .kept) }

  init(_ cluster: ClusterOutlook, unknown: Assumption) {
    nodes = Set(cluster.presentNodes)
    let cuts = cluster.cablesThatCutOff(unknown: unknown)
    let events: [(Loss, [Event])] = [
      (.member, cluster.rebootsThatCostMember(unknown: unknown) + cuts),
      (.quorum, cluster.failuresThatCostQuorum + cluster.cutsThatCostQuorum(among: cuts)),
      (.secondQuorum, cluster.eventsThatGiveSecondQuorum),
      (.recovery, cluster.eventsThatStopRecovery),
    ]
    weaknesses = events.flatMap { loss, events in events.map { Weakness(event: $0, loss: loss) } }
  }
}

// MARK: Comparing

extension ClusterOutlook {
  /// Returns what this cluster would lose and a former one would not, unless that was asked for.
  ///
  /// What is unknown counts as lost before and as kept afterwards, so it adds nothing.
  package func weaknesses(addedSince former: ClusterOutlook) -> [Resilience.Weakness] {
    let now = Resilience(self)
    if now.weaknesses.isEmpty { return [] }
    let added = now.weaknesses(beyond: Resilience(former, unknown: .lost))
    guard !added.isEmpty, asksForLess(than: former) else { return added }
    let beyondPlain = Set(now.weaknesses(beyond: Resilience(plain, unknown: .lost)).map(\.kind))
    // Nothing is known of the cables of a plain cluster.
    return added.filter { beyondPlain.contains($0.kind) && !$0.event.isOfCable }
  }
}

extension Resilience {
  /// Returns the weaknesses that more of the common nodes have than in another cluster, and those
  /// of a new node that no node has there.
  fileprivate func weaknesses(beyond other: Resilience) -> [Weakness] {
    let theirs = Dictionary(grouping: other.weaknesses, by: \.kind)
      .mapValues { Set($0.map(\.event.node)) }
    let ours = Dictionary(grouping: weaknesses, by: \.kind).mapValues { Set($0.map(\.event.node)) }
    let common = Set<NodeID?>(nodes.intersection(other.nodes))
    let grown = Set(
      ours.keys.filter { kind in
        ours[kind, default: []].count(where: common.contains)
          > theirs[kind, default: []].count(where: common.contains)
      })
    return weaknesses.filter { weakness in
      guard let known = theirs[weakness.kind] else { return true }
      let node = weakness.event.node
      guard common.contains(node), !known.contains(node) else { return false }
      // The deciding vote can pass to another node. But a node's links are no help to another one.
      return weakness.loss == .member || grown.contains(weakness.kind)
    }
  }
}

extension Resilience.Weakness {
  /// The event without its node and NIC, with the loss.
  fileprivate var kind: Self {
    let anyNode = NodeID(rawValue: 0)
    let general: Resilience.Event =
      switch event {
      case .fails: .fails(anyNode)
      case .reboots: .reboots(anyNode)
      case .cableFails: .cableFails(anyNode, nic: nil)
      case .deviceFails, .split: event
      }
    return Self(event: general, loss: loss)
  }
}
