/// A reason why a command refuses to go on.
package struct Objection: Hashable, Sendable {
  /// The name for `--force`; nil if the objection can't be overridden.
  package let name: String?

  /// The problem, as one clause.
  package let message: String

  /// The way to solve the problem; nil if none is known.
  package let advice: String?

  package init(name: String? = nil, message: String, advice: String? = nil) {
    (self.name, self.message, self.advice) = (name, message, advice)
  }

  /// The message, followed by the name in brackets.
  package var text: String { name.map { "\(message) [\($0)]" } ?? message }

  /// Returns true if the values of `--force` name this objection.
  package func isOverridden(by forced: [String]) -> Bool { name.map(forced.contains) ?? false }
}
