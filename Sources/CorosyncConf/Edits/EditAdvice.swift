import Synchronization

/// The advice of a refused operation, where a command line has its own way to follow it.
///
/// Callers of the libraries get words that fit any language. ``EditError`` is public and carries its
/// advice as text, so a program with options supplies its wording in advance.
package enum EditAdvice: Sendable {
  case giveAddress(node: String)
  case giveAllAddresses
  case giveMissingAddress(node: String)
  case giveDistinctAddress
  case giveAddressesOnLinks([LinkNumber])
  case setIPVersion(String)
  case acceptExistingLink
  case moveLink(LinkNumber)
  case addNode
  case nameAllNodes(firstPath: String)
  case addDevice
  case changeDevice
  case replaceDevice
  case removeDevice
  case omitNodes
  case listMulticastNodes
  case pairRingAddresses
  case giveName
  case editNodesInstead

  /// A bare function in a mutex can gain a wrapper at each access, until the stack overflows.
  private struct Wording: Sendable {
    let text: @Sendable (EditAdvice) -> String
  }

  private static let wording = Mutex<Wording?>(nil)

  /// Sets the wording for the whole process; a program calls this once, at its start.
  package static func word(by function: @escaping @Sendable (EditAdvice) -> String) {
    wording.withLock { $0 = Wording(text: function) }
  }

  /// The advice as a clause; nil if the fact says all that the caller needs.
  var text: String? { Self.wording.withLock { $0 }?.text(self) ?? plainText }

  /// Returns a clause, followed by the advice if there is any.
  func following(_ clause: String) -> String { text.map { "\(clause); \($0)" } ?? clause }

  private var plainText: String? {
    switch self {
    case .giveAddress: "specify its address"
    case .giveAllAddresses: "specify every node's address"
    case .giveMissingAddress: "specify one for every node"
    case .giveDistinctAddress: "specify the address of one of them"
    case .setIPVersion(let value): "set totem.ip_version to \(value) first"
    case .nameAllNodes: "set the name of every node to its host name first"
    case .changeDevice: "change its settings"
    case .replaceDevice: "remove it, and add one"
    case .removeDevice: "remove it first"
    case .listMulticastNodes, .pairRingAddresses: "specify the nodes"
    case .giveAddressesOnLinks, .acceptExistingLink, .moveLink, .addNode, .addDevice,
      .omitNodes, .giveName, .editNodesInstead:
      nil
    }
  }
}

extension EditError {
  static func refused(_ reason: String, advising advice: EditAdvice) -> EditError {
    .refused(reason, instead: advice.text)
  }
}
