import CorosyncConf
import CorosyncSafeEdit

extension Objection {
  /// The lines that show the objection as an error, with the advice and the way to override it.
  var lines: [String] { lines(at: nil) }

  /// The error and the advice, for a situation in which no `--force` helps.
  var linesWithoutOverride: [String] {
    ["error: \(headline)"] + (advice.isEmpty ? [] : [hintLine(advice)])
  }

  /// Returns ``lines`` for an objection to a place in a file, with better advice if there is any.
  func lines(at place: String?, advising betterAdvice: String? = nil) -> [String] {
    let advice = betterAdvice ?? advice
    var lines = ["\(place.map { "\($0): " } ?? "")error: \(headline)"]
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
