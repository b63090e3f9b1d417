/// A rule about a number that can be more or less harmful.
///
/// A change may set such a value if it is a step in the right direction.
protocol RanksHarm: Rule {
  /// Returns a number that is lower for a file with a better value.
  static func harm(in subject: RuleSubject) -> Int64
}
