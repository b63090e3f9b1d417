import CorosyncConf

/// Who left whom in an incident, given that each side of a split logs that the other has left.
struct MembershipLoss {
  typealias Entry = IncidentTimeline.Entry

  /// The departures as the side that speaks for the cluster saw them, each once.
  private(set) var departures: [Entry] = []

  /// The nodes that have logged departures, grouped by the nodes that they lost.
  let sides: [[UInt32]]

  /// True if neither quorum nor size says which of the sides has left the others.
  private(set) var isEvenSplit = false

  init(signs: [Entry], scope: LinkFaultScope?) {
    let all = signs.filter { $0.kind == .membersLeft }
    let lostByNode = Dictionary(grouping: all, by: \.node).mapValues {
      Set($0.flatMap(\.event.nodes))
    }
    func lost(by node: UInt32) -> Set<UInt32> { lostByNode[node] ?? [] }
    var witnesses = lostByNode.keys.sorted()
    sides = Dictionary(grouping: witnesses, by: lost).values.sorted { $0[0] < $1[0] }

    let weakened = Set(signs.filter { [.quorumLost, .pause].contains($0.kind) }.map(\.node))
    witnesses.prefer { !weakened.contains($0) }
    witnesses.prefer { scope != .node($0) }
    let smallestLoss = witnesses.map { lost(by: $0).count }.min()
    witnesses.prefer { lost(by: $0).count == smallestLoss }
    guard let witness = witnesses.first else { return }
    isEvenSplit = witnesses.contains { other in
      lost(by: witness).contains(other) && lost(by: other).contains(witness)
    }

    // The witness itself may have failed later.
    var gone = lost(by: witness)
    for entry in all {
      let isNews = !gone.contains(entry.node) && !gone.isSuperset(of: entry.event.nodes)
      guard entry.node == witness || isNews else { continue }
      departures.append(entry)
      gone.formUnion(entry.event.nodes)
    }
  }
}
