/// A command line, and the machine on which it is typed.
public struct TypedCommand: Hashable, Sendable, CustomStringConvertible {
  public var node: String

  /// The program and its arguments.
  public var words: [String]

  /// Splits a line at its blanks; in test clusters, no quoted word has one.
  public init(_ line: some StringProtocol, on node: String) {
    self.node = node
    words = line.split(separator: " ").map { String($0).filter { $0 != "'" } }
  }

  /// Creates a command of `corosync-edit`.
  public init(arguments: [String], on node: String) {
    self.node = node
    words = ["corosync-edit"] + arguments
  }

  public var description: String { "\(node)# \(words.joined(separator: " "))" }

  public var isOurs: Bool { words.first == "corosync-edit" }

  var isRecovery: Bool { words.starts(with: ["corosync-edit", "recover"]) }

  /// True if the command only looks at the cluster.
  public var isInquiry: Bool {
    let inquiries: Set = ["doctor", "verify", "status", "history", "show", "lint", "explain"]
    return !inquiries.isDisjoint(with: words.prefix(3)) && !words.contains("--fix")
  }

  func addsOrRemoves(_ node: String) -> Bool {
    words.contains(["node", "add", node]) || words.contains(["node", "remove", node])
  }

  /// The arguments of a user who agrees to the command's question, if it asks one.
  public var agreeingArguments: [String] {
    let neverAsk: Set = ["recover", "confirm", "rollback", "get", "draw", "list", "simulate"]
    let asks = !isInquiry && neverAsk.isDisjoint(with: words.prefix(3)) && !words.contains("--yes")
    return words.dropFirst() + (asks ? ["--yes"] : [])
  }
}
