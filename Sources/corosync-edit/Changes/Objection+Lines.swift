import CorosyncSafeEdit

extension Objection {
  /// The description, followed by the id in brackets.
  var headline: String { id.isEmpty ? description : "\(description) [\(id)]" }

  /// The lines that show the objection as an error, with the advice and the way to override it.
  var lines: [String] { lines(at: nil) }

  /// Returns ``lines`` for an objection to a place in a file.
  func lines(at place: String?) -> [String] {
    // An objection without an id is not about the change: something has to be done before it.
    let lead = id.isEmpty ? "first" : "instead"
    let solution = advice.isEmpty ? [] : ["\(lead): \(advice)"]
    let force = isForcible ? ["to override: --force \(id)"] : []
    let rows =
      risk.isEmpty ? [solution + force] : [solution, force.map { "\($0); the risk: \(risk)" }]
    return ["\(place.map { "\($0): " } ?? "")error: \(headline)"]
      + rows.filter { !$0.isEmpty }.map { "  " + $0.joined(separator: "; ") }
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
