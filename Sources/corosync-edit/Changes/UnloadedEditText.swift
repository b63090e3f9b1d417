import CorosyncConf
import CorosyncSafeEdit

extension UnloadedEdit {
  /// The highest number of changed lines that are shown of an edit.
  private static let lineLimit = 40

  /// The lines that show the edit as an error, with the commands that apply and discard it.
  var errorLines: [String] {
    let check = Preflight.Check.version.rawValue
    guard let effectOfForce else {
      return ["error: \(summary)"] + Self.shortened(difference) + adviceLines
    }
    let effect = effectOfForce == .applies ? "apply it along with" : "replace it with"
    return ["error: \(summary) [\(check)]"] + Self.shortened(difference) + adviceLines
      + ["  to \(effect) this change, add --force \(check)"]
  }

  /// The lines that show the edit as the cause of another error.
  var causeLines: [String] { ["cause: \(summary)"] + adviceLines }

  /// The commands that apply and discard the edit.
  var adviceLines: [String] { advice.map { "  \($0)" } }

  private static func shortened(_ difference: [String]) -> [String] {
    let rest = difference.count - lineLimit
    return difference.prefix(lineLimit).map { "  \($0)" }
      + (rest > 0 ? ["  and \(counted(rest, "more line"))"] : [])
  }
}
