/// The addresses that occur twice in the node list.
struct RepeatedAddresses: Sendable {
  struct Finding: Sendable {
    let address: NodeAddress

    /// The first place with the address, and its node.
    let first: NodeAddress
    let otherNode: Node

    var note: Diagnostic.Note { Diagnostic.Note(at: first.range, "first used here") }
  }

  /// The addresses that two nodes share.
  private(set) var between: [Finding] = []

  /// The addresses that one node has twice.
  private(set) var within: [Finding] = []

  /// Finds the repeated addresses, in time proportional to the nodes except for sorting.
  init(_ configuration: Configuration) {
    guard configuration.addresses.mayRepeat(by: { $0.code }) else { return }
    var known: [IPOrHostName: (node: Node, address: NodeAddress)] = [:]
    for node in configuration.nodes {
      for address in node.linkAddresses where !address.value.isEmpty {
        // Invalid texts are compared like names, without regard to case.
        let meaning = address.meaning == .invalid ? .name(address.value) : address.meaning
        guard let first = known[meaning.identity] else {
          known[meaning.identity] = (node, address)
          continue
        }
        let finding = Finding(address: address, first: first.address, otherNode: first.node)
        if first.node === node { within.append(finding) } else { between.append(finding) }
      }
    }
  }
}

extension Array {
  /// Returns true if two elements may be equal.
  ///
  /// `code` returns a hash that equal elements share, or nil for an element that may equal any
  /// other one.
  func mayRepeat(by code: (Element) -> UInt64?) -> Bool {
    var codes: [UInt64] = []
    codes.reserveCapacity(count)
    for element in self {
      guard let code = code(element) else { return true }
      codes.append(code)
    }
    return codes.hasRepetition
  }
}

extension String {
  /// A hash that ignores case; nil if the text is not all ASCII.
  var caselessCode: UInt64? {
    ByteSet.ascii.containsAll(self) ? code(ignoringCase: true) : nil
  }
}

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
    // The daemon reads the nodes in the order of its map, which sorts positions as text.
    let inTextOrder = configuration.nodes.inMapOrder
    var highest: [Int] = []
    for node in inTextOrder { highest.append(max(node.position, highest.last ?? -1)) }
    let candidates = inTextOrder.map {
      Self.candidate($0, isKnet: transport == .knet, derivation)
    }
    var first: [UInt32: Int] = [:]
    for (index, candidate) in candidates.enumerated() {
      guard let candidate, candidate.isWritten, first[candidate.id] == nil else { continue }
      first[candidate.id] = index
    }
    var known: [UInt32: Occurrence] = [:]
    let inFileOrder = candidates.compactMap(\.self).sorted { $0.node.position < $1.node.position }
    for candidate in inFileOrder {
      // The daemon stops at the first node whose position is not lower than the candidate's.
      let compared = highest.prefixCount { $0 < candidate.node.position }
      let seen = first[candidate.id].map { $0 < compared } ?? false
      guard let other = known[candidate.id] else {
        known[candidate.id] = candidate
        continue
      }
      findings.append(Self.finding(candidate, other, isSeen: seen))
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
        + "\(other.node.quotedMention); give this node a nodeid that has never been used",
      note: Diagnostic.Note(at: other.range, "first used here"), isSeen: isSeen)
  }
}
