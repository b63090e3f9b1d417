/// The nodes whose id another node has too.
struct RepeatedNodeIDs: Sendable {
  struct Finding: Sendable {
    let range: Range<Int>
    let message: String
    let note: Diagnostic.Note

    /// True if the daemon notices the repetition; it does not compare all pairs of nodes.
    let isSeen: Bool
  }

  private struct Occurrence {
    let node: Node
    let id: UInt32
    let range: Range<Int>
    let isWritten: Bool
  }

  private(set) var findings: [Finding] = []

  /// Finds the repeated ids, in time proportional to the nodes except for sorting.
  init(_ configuration: Configuration, _ transport: Transport?, _ resolver: Resolver?) {
    guard configuration.nodes.mayRepeat(by: { $0.id.map { UInt64($0.value.rawValue) } }) else {
      return
    }
    let derivation = NodeIDDerivation(configuration.projection, resolver: resolver)
    let inMapOrder = configuration.nodes.inMapOrder
    let candidates = inMapOrder.map { Self.candidate($0, isKnet: transport == .knet, derivation) }
    let daemon = DaemonSearch(nodes: inMapOrder, occurrences: candidates)

    var firstUses: [UInt32: Occurrence] = [:]
    let inFileOrder = candidates.compactMap(\.self).sorted { $0.node.position < $1.node.position }
    for candidate in inFileOrder {
      guard let other = firstUses[candidate.id] else {
        firstUses[candidate.id] = candidate
        continue
      }
      findings.append(Self.finding(candidate, other, isSeen: daemon.findsRepetition(of: candidate)))
    }
  }

  /// The daemon's search for another node with the same id.
  ///
  /// It reads the nodes in the order of its map, which sorts positions as text, and stops at the
  /// first node whose position is not lower than that of the node that it checks.
  private struct DaemonSearch {
    /// For each node in the order of the map, the highest position up to that node.
    private var highestPositions: [Int] = []

    /// For each id that the map has, the index of its first node in that order.
    private var firstIndices: [UInt32: Int] = [:]

    /// Both lists are in the order of the map, with one element for each node.
    init(nodes: [Node], occurrences: [Occurrence?]) {
      for node in nodes { highestPositions.append(max(node.position, highestPositions.last ?? 0)) }
      for (index, occurrence) in occurrences.enumerated() {
        guard let occurrence, occurrence.isWritten else { continue }
        if firstIndices[occurrence.id] == nil { firstIndices[occurrence.id] = index }
      }
    }

    func findsRepetition(of occurrence: Occurrence) -> Bool {
      guard let firstIndex = firstIndices[occurrence.id] else { return false }
      let comparedCount = highestPositions.prefixCount { $0 < occurrence.node.position }
      return firstIndex < comparedCount
    }
  }

  private static func candidate(
    _ node: Node, isKnet: Bool, _ derivation: NodeIDDerivation
  ) -> Occurrence? {
    if let id = node.id {
      return Occurrence(node: node, id: id.value.rawValue, range: id.range, isWritten: true)
    }
    return derivation.id(for: node.linkAddresses).map { id in
      Occurrence(node: node, id: id.value.rawValue, range: id.range, isWritten: !isKnet)
    }
  }

  private static func finding(_ candidate: Occurrence, _ other: Occurrence, isSeen: Bool) -> Finding
  {
    let isDerived = candidate.node.id == nil || candidate.node.hasDerivedID
    let made = isDerived ? ", derived from its address," : ""
    return Finding(
      range: candidate.range,
      message: "node id \(candidate.id)\(made) is already used by "
        + "\(other.node.quotedMention); use a nodeid that has never been used",
      note: Diagnostic.Note(at: other.range, "first used here"), isSeen: isSeen)
  }
}
