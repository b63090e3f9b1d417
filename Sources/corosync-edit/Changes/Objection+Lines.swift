import CorosyncConf
import CorosyncSafeEdit

extension Objection {
  /// The lines that show the objection as an error, with the advice and the way to override it.
  var lines: [String] { lines(advising: nil) }

  /// The error and the advice, for a situation in which no `--force` helps.
  var linesWithoutOverride: [String] {
    ["error: \(headline)"] + (advice.isEmpty ? [] : [hintLine(advice)])
  }

  /// Returns ``lines`` with better advice, if there is any.
  func lines(advising betterAdvice: String?) -> [String] {
    ["error: \(headline)"] + hints(advising: betterAdvice)
  }

  /// Returns ``lines(advising:)`` for an objection to a place in a file.
  func lines(at range: Range<Int>, in file: FindingText, advising betterAdvice: String? = nil)
    -> [String]
  {
    ["\(file.place(range)): error: \(headline)"] + file.excerpt(of: range)
      + hints(advising: betterAdvice)
  }

  private func hints(advising betterAdvice: String?) -> [String] {
    let advice = betterAdvice ?? advice
    var lines: [String] = []
    if !advice.isEmpty { lines.append(hintLine(advice)) }
    if isForcible {
      lines.append("  to override: --force \(id)")
      if !risk.isEmpty { lines.append("  risk: \(risk)") }
    }
    return lines
  }
}

extension [Objection] {
  /// The lines of all objections; refused ssh logins are told once for all nodes.
  var lines: [String] {
    guard let login = compactMap(\.nodeRefusingLogin).refusedLogins else { return flatMap(\.lines) }
    let others = filter { $0.nodeRefusingLogin == nil }
    return ["error: \(login.problem)"] + login.hints + others.flatMap(\.lines)
  }
}

extension Console {
  /// Calls a function; if it throws objections, prints them and throws the exit code.
  func showingObjections<Value>(
    of body: @autoclosure () throws(SafeEditError) -> Value, toChanging path: String
  ) throws -> Value {
    do throws(SafeEditError) {
      return try body()
    } catch {
      guard case .objected(let objections) = error else { throw error }
      try printIfJSON(JSONObject(failed: path, error.objections))
      complain(objections.lines)
      throw ExitStatus.refused.code
    }
  }
}
