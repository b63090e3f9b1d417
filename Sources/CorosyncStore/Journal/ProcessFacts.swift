/// The process that holds a lock or makes a change: its id, command and machine.
public struct ProcessFacts: Hashable, Sendable {
  /// The id of the process.
  public var id: Int32

  /// The command line, for messages.
  public var command: String

  /// The host name of its machine; nil if only one machine is concerned.
  public var node: String?

  /// Creates a value for a program.
  public init(id: Int32, command: String, node: String? = nil) {
    self.id = id
    self.command = command
    self.node = node
  }

  /// The program in words, for messages.
  public var inWords: String {
    "process \(id)\(node.map { " on \(quoted($0))" } ?? ""), \(quoted(command)),"
  }

  /// Adds the lines that describe the program to a record.
  func append(to text: inout KeyValueText) {
    text.append("pid", String(id).utf8)
    text.append("program", command.utf8)
    text.append("node", node?.utf8)
  }

  init(_ text: KeyValueText) throws(EntryDamage) {
    self.init(
      id: try text.required("pid") { Int32($0) },
      command: try text.required("program") { $0 }, node: text.text("node"))
  }
}
