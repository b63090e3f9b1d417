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
