/// An error that says why a file or a revision that the user has named can't be used.
public struct InputError: Error, Sendable, Hashable, CustomStringConvertible {
  /// The reason with the name of the input, in one clause.
  public let description: String

  /// True if the inputs can be read, but don't go together.
  package let isWrongUsage: Bool

  init(_ description: String, isWrongUsage: Bool = false) {
    self.description = description
    self.isWrongUsage = isWrongUsage
  }
}
