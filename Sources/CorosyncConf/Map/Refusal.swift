/// The error at which the daemon stops reading and refuses the configuration, or crashes.
package enum Refusal: Sendable, Hashable {
  /// The daemon can't parse the line.
  case syntax(SyntaxProblem, Projection.Source)
  /// The daemon can't store the value or section.
  case value(ValueProblem)

  /// The line number that the daemon prints.
  package var daemonLine: Int {
    switch self {
    case .syntax(let problem, _): problem.daemonLine
    case .value(let problem): problem.daemonLine
    }
  }

  /// The file that contains the error.
  package var source: Projection.Source {
    switch self {
    case .syntax(_, let source): source
    case .value(let problem): problem.source
    }
  }

  /// The error at which the daemon stops, from the problems of one file; nil if there are none.
  ///
  /// The daemon parses a line before it stores the value, and reports a missing closing brace last.
  static func first(
    in document: Document, values: some Collection<ValueProblem>, source: Projection.Source
  ) -> Refusal? {
    guard let syntax = document.problems.first else { return values.first.map { .value($0) } }
    guard let value = values.first else { return .syntax(syntax, source) }
    let readsFirst =
      if syntax.kind == .missingClose {
        syntax.daemonLine < value.daemonLine
      } else {
        syntax.daemonLine <= value.daemonLine
      }
    return readsFirst ? .syntax(syntax, source) : .value(value)
  }
}
