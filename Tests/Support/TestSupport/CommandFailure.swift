/// The reason why a program could not be run for a test.
public struct CommandFailure: Error, CustomStringConvertible {
  /// The reason in one clause.
  public let description: String

  public init(_ description: String) { self.description = description }
}
