/// The reason why a node does not carry out a request, as one clause.
struct NodeRefusal: Error, CustomStringConvertible {
  let description: String

  init(_ description: String) { self.description = description }
}
