import CorosyncConf

extension Configuration {
  /// Returns the node with the name or nodeid that the user has typed; nil if there is none.
  func node(typedAs argument: String) -> Node? { node(try? nodeID(of: argument)) }

  /// Returns the label of the node that the user has typed; the argument itself for an unknown node.
  func label(of argument: String) -> String { node(typedAs: argument)?.label ?? argument }
}
