/// Escapes text for XML 1.0.
package enum XMLText {
  /// Returns the text escaped for use between tags and in attributes with double quotes.
  ///
  /// Characters that control a terminal become references such as `&#10;`. Characters that XML does
  /// not allow become U+FFFD.
  package static func escape(_ text: String) -> String {
    var result = ""
    for scalar in text.unicodeScalars {
      switch scalar {
      case "&": result += "&amp;"
      case "<": result += "&lt;"
      case ">": result += "&gt;"
      case "\"": result += "&quot;"
      case "\n", "\t", "\r": result += "&#\(scalar.value);"
      case _ where !isAllowed(scalar.value): result += "\u{FFFD}"
      case _ where !TerminalEscaper.isPrintable(scalar): result += "&#\(scalar.value);"
      default: result.unicodeScalars.append(scalar)
      }
    }
    return result
  }

  private static func isAllowed(_ value: UInt32) -> Bool {
    value >= 0x20 && value != 0xFFFE && value != 0xFFFF
  }
}
