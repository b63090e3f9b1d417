import CorosyncConf

/// A change that a dead program had left, and that a command has ended before its own work.
public struct SettledChange: Sendable, Equatable, CustomStringConvertible {
  package let name: String

  /// The label of the other node that had the change; nil if this node had it.
  package let node: String?

  /// True if the change was completed; otherwise the file no longer has it.
  package let isKept: Bool

  /// What has happened, as one clause.
  public var description: String {
    let place = node.map { " on \(escaped($0))" } ?? ""
    return "change \(escaped(name)), which had been left unfinished\(place), was "
      + (isKept ? "completed" : "rolled back")
  }
}
