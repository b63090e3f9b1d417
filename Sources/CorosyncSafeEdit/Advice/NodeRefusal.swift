/// The reason why a node does not carry out a request, as one clause.
struct NodeRefusal: Error, Codable, Hashable, CustomStringConvertible {
  let description: String

  init(_ description: String) { self.description = description }

  /// The refusal after which a second attempt may succeed.
  static let busy = NodeRefusal("another program is working on its file")
}
