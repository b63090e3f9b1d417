/// The set of characters for pictures on a terminal.
public enum TextStyle: Sendable, Hashable {
  /// Lines and circles of Unicode.
  case boxes
  /// Only ASCII characters.
  case ascii

  /// Returns the character for a link that carries traffic when all links work, or for one that
  /// stands by.
  func rail(_ link: DrawnLink) -> String {
    switch self {
    case .boxes: link.isFirstChoice ? "┃" : "┊"
    case .ascii: link.isFirstChoice ? "|" : ":"
    }
  }

  var wire: String { self == .boxes ? "─" : "-" }

  func sign(_ state: LinkState) -> String {
    switch state {
    case .absent: ""
    case .first, .carrying: self == .boxes ? "●" : "#"
    case .next, .standby: self == .boxes ? "○" : "o"
    case .own: self == .boxes ? "■" : "@"
    case .down: self == .boxes ? "✗" : "x"
    case .unknown: "?"
    }
  }

  /// Returns text in the characters of the style.
  func text(_ text: String) -> String {
    guard self == .ascii else { return text }
    return text.unicodeScalars.map { scalar in
      if scalar.isASCII { return String(scalar) }
      return scalar == "·" ? "-" : "\\u{\(String(scalar.value, radix: 16, uppercase: true))}"
    }.joined()
  }
}
