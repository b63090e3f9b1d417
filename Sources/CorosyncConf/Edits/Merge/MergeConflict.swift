/// A key or section that the two sides of a merge changed in different ways.
public struct MergeConflict: Sendable, Hashable {
  /// The state in which one side of a merge has left the key or section.
  public enum Remains: Sendable, Hashable {
    /// The value of a key.
    case value(String)
    /// A section with new content.
    case changed
    /// No key or section of this path.
    case removed
  }

  /// The path of the key or section.
  public let path: ConfigurationPath

  /// The state in the file that others changed.
  public let theirs: Remains

  /// The state in ``MergeChanges/mine``.
  public let mine: Remains
}

extension MergeConflict: CustomStringConvertible {
  /// The conflict in one clause, without secrets: `"totem.token" is "4000" in the file and "5000"
  /// in yours`.
  public var description: String {
    "\"\(path.label)\" is \(text(theirs)) in the file and \(text(mine)) in yours"
  }

  /// Returns the state on one side in words, without secrets.
  public func text(_ remains: Remains) -> String {
    switch remains {
    case .value where Secrets.hides(path.last.name): "another secret"
    case .value(let value): "\"\(Secrets.hidden(inValue: value))\""
    case .changed: "changed"
    case .removed: "removed"
    }
  }
}
