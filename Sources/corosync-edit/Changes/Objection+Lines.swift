import CorosyncSafeEdit

extension Objection {
  /// The description, followed by the id in brackets.
  var headline: String { id.isEmpty ? description : "\(description) [\(id)]" }

  /// The lines that show the objection as an error, with the advice and the way to override it.
  var lines: [String] { lines(at: nil) }

  /// Returns ``lines`` for an objection to a place in a file.
  func lines(at place: String?) -> [String] {
    var lines = ["\(place.map { "\($0): " } ?? "")error: \(headline)"]
    if !advice.isEmpty { lines.append(hintLine(advice)) }
    if isForcible {
      lines.append("  to override: --force \(id)" + (risk.isEmpty ? "" : "; the risk: \(risk)"))
    }
    return lines
  }
}

extension Console {
  /// Calls a function; if it throws objections, prints them and throws the exit code.
  func showingObjections<Value>(
    of body: @autoclosure () throws(SafeEditError) -> Value
  ) throws -> Value {
    do throws(SafeEditError) {
      return try body()
    } catch {
      guard case .objected(let objections) = error else { throw error }
      complain(objections.flatMap(\.lines))
      throw ExitStatus.refused.code
    }
  }
}
