/// The values to write for a node that is not in any file yet.
public struct NewNode: Sendable, Hashable {
  /// The host name of the node.
  public let name: String

  /// The addresses, in the order of the links from 0.
  public let addresses: [String]

  /// The id of the node; nil for the lowest free one.
  public let id: NodeID?

  /// Creates a node with its addresses, from link 0 on.
  public init(name: String, addresses: [String], id: NodeID? = nil) {
    self.name = name
    self.addresses = addresses
    self.id = id
  }

  /// Reads `NAME=ADDRESS[,ADDRESS…]`; nil if the text has another form.
  public init?(_ text: String) {
    guard let equals = text.firstIndex(of: "=") else { return nil }
    let addresses = text[text.index(after: equals)...].split(
      separator: ",", omittingEmptySubsequences: false)
    guard equals > text.startIndex, addresses.allSatisfy({ !$0.isEmpty }) else { return nil }
    self.init(name: String(text[..<equals]), addresses: addresses.map { String($0) })
  }
}
