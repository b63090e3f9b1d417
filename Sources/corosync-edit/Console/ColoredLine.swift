/// A line of output with its color on a terminal.
struct ColoredLine: Equatable {
  /// The raw value is the code of the color in an escape sequence.
  enum Color: Int {
    case red = 31
    case green = 32
    case yellow = 33
  }

  let text: String
  let color: Color?

  /// True for a line of a file, which is never broken.
  private(set) var isVerbatim = false

  init(_ text: String, _ color: Color?) {
    self.text = text
    self.color = color
  }

  /// Creates a line of a unified diff, whose color is chosen only by its sign.
  init(ofDiff text: String) {
    let colors: [Unicode.Scalar?: Color] = ["-": .red, "+": .green]
    self.init(text, colors[text.unicodeScalars.first])
    isVerbatim = true
  }

  /// Creates a line whose color is chosen by its words, such as `error:`.
  init(_ text: String) {
    self.text = text
    // A key such as token_warning is no warning.
    let words = text.prefix { $0 != "[" }.split(separator: " ")
    if text.hasPrefix("- ") || text.hasPrefix("critical: ") || words.contains("error:") {
      color = .red
    } else if ["+ ", "done: ", "verified: "].contains(where: text.hasPrefix) {
      color = .green
    } else {
      color = words.contains("warning:") ? .yellow : nil
    }
  }
}
