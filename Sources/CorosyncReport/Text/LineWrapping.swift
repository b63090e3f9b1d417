import CorosyncConf

/// Splits text into lines of a given width.
package enum LineWrapping {
  /// Returns lines of whole words; only a word that is longer than a line is split.
  static func words(_ text: String, width: Int, indentation: String = "") -> [String] {
    let words = text.split(separator: " ")
    var wrap = WrappedLinesBuilder(width: width)
    for word in words {
      for (number, piece) in pieces(String(word), width: width - indentation.count).enumerated() {
        if number > 0 { wrap.beginLine(indentation: indentation) }
        wrap.add(piece, indentation: indentation)
      }
    }
    return words.isEmpty ? [] : wrap.lines
  }

  /// Returns pieces of at most `width` columns; nothing is lost, and an empty text gives one empty
  /// piece.
  static func pieces(_ text: String, width: Int) -> [String] {
    let width = max(2, width)
    var pieces: [String] = []
    var piece = ""
    var taken = 0
    for scalar in text.unicodeScalars {
      let own = displayWidth(String(scalar))
      if taken + own > width {
        pieces.append(piece)
        piece = ""
        taken = 0
      }
      piece.unicodeScalars.append(scalar)
      taken += own
    }
    return pieces + [piece]
  }

  /// Returns the text, filled up to a width.
  package static func padded(_ text: String, to width: Int, with filler: String = " ") -> String {
    text + String(repeating: filler, count: max(0, width - displayWidth(text)))
  }
}
