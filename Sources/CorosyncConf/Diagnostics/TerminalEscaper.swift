/// Returns bytes from a file or a daemon as text that is safe to print.
///
/// Printable characters stay as they are. Control characters, bytes that are not UTF-8, characters
/// that change the direction of text, and blanks other than a space are written as `\t`, `\x1B`,
/// `\u{202E}` or `\u{A0}`, so that no byte of a file can control a terminal or hide in it. A
/// backslash is doubled.
public func escaped(_ bytes: some Sequence<UInt8>) -> String {
  TerminalEscaper.of(bytes, .unambiguous)
}

/// Returns text from a file or a daemon in a form that is safe to print, like
/// ``escaped(_:)-(Sequence<UInt8>)``.
public func escaped(_ text: String) -> String { escaped(text.utf8) }

/// Returns a finished message without characters that could control a terminal or hide on a page.
///
/// Backslashes stay, so that parts that are already ``escaped(_:)-(String)`` don't change. Line ends
/// and tabs stay too, unless the text has to be one line.
package func printable(_ text: String, asOneLine: Bool = false) -> String {
  if text.utf8.allSatisfy({ $0.isPrintableASCII }) { return text }
  let kept = (asOneLine ? "\\" : "\\\n\t").unicodeScalars
  return text.unicodeScalars.map { kept.contains($0) ? String($0) : escaped($0.utf8) }.joined()
}

/// Converts any bytes to text that is safe to print on a terminal.
///
/// Printable characters stay as they are. Control characters, bytes that are no UTF-8 and
/// characters that change the direction of text are escaped. So are characters that look like
/// blanks, in the notation ``EscapeStyle/unambiguous``.
package enum TerminalEscaper {
  /// The notation of characters that are not printable.
  package enum EscapeStyle {
    /// The bytes, as in `\x0A`, like corosync-cmapctl(8); a backslash stands for itself.
    case bytes
    /// A form such as `\t`, `\x1B` or `\u{202E}`; a backslash is doubled, so that escapes can be
    /// told from text.
    case unambiguous
  }

  /// Returns bytes as text in a notation.
  package static func of(_ bytes: some Sequence<UInt8>, _ notation: EscapeStyle) -> String {
    let bytes = Array(bytes)
    // Most text has nothing special.
    if bytes.allSatisfy({ $0.isPrintableASCII && $0 != UInt8(ascii: "\\") }) {
      return String(decoding: bytes, as: UTF8.self)
    }
    var text = ""
    text.reserveCapacity(bytes.count)
    var parser = Unicode.UTF8.ForwardParser()
    var iterator = bytes.makeIterator()
    var position = 0
    while true {
      switch parser.parseScalar(from: &iterator) {
      case .valid(let encoded):
        let scalar = Unicode.UTF8.decode(encoded)
        text += escape(scalar, notation) ?? String(scalar)
        position += encoded.count
      case .error(let length):
        text += hexadecimal(bytes[position..<position + length])
        position += length
      case .emptyInput: return text
      }
    }
  }

  static func hexadecimal(_ bytes: some Sequence<UInt8>) -> String {
    bytes.reduce(into: "") { text, byte in
      text += byte < 16 ? "\\x0" : "\\x"
      text += String(byte, radix: 16, uppercase: true)
    }
  }

  /// Returns the escape for a character that must not be printed; nil for one that may.
  private static func escape(_ scalar: Unicode.Scalar, _ notation: EscapeStyle) -> String? {
    switch (scalar, notation) {
    case ("\\", .unambiguous): "\\\\"
    case ("\t", .unambiguous): "\\t"
    case ("\r", .unambiguous): "\\r"
    case ("\n", .unambiguous): "\\n"
    case (_, .unambiguous) where looksLikeSpace(scalar): codePoint(of: scalar)
    case _ where isPrintable(scalar): nil
    case (_, .unambiguous) where !scalar.isASCII: codePoint(of: scalar)
    default: hexadecimal(String(scalar).utf8)
    }
  }

  /// True for a character that looks like a space but isn't one.
  private static func looksLikeSpace(_ scalar: Unicode.Scalar) -> Bool {
    scalar != " " && scalar.properties.generalCategory == .spaceSeparator
  }

  private static func codePoint(of scalar: Unicode.Scalar) -> String {
    "\\u{\(String(scalar.value, radix: 16, uppercase: true))}"
  }

  /// Returns true if a terminal displays a character and does nothing else with it.
  package static func isPrintable(_ scalar: Unicode.Scalar) -> Bool {
    if scalar.isASCII { return (0x20..<0x7F).contains(scalar.value) }
    return switch scalar.properties.generalCategory {
    case .control, .format, .surrogate, .privateUse, .unassigned, .lineSeparator,
      .paragraphSeparator:
      false
    default: true
    }
  }
}

/// Returns the number of columns that a text takes in a terminal, where color codes take none.
package func displayWidth(_ text: String) -> Int {
  var columns = 0
  var isInColorCode = false
  for scalar in text.unicodeScalars {
    if isInColorCode {
      isInColorCode = scalar != "m"
    } else if scalar == "\u{1B}" {
      isInColorCode = true
    } else {
      columns += scalar.isASCII ? 1 : width(scalar)
    }
  }
  return columns
}

extension UInt8 {
  /// True for a space and for the visible characters of ASCII.
  fileprivate var isPrintableASCII: Bool { (0x20..<0x7F).contains(self) }
}

private func width(_ scalar: Unicode.Scalar) -> Int {
  if [.nonspacingMark, .enclosingMark].contains(scalar.properties.generalCategory) { return 0 }
  return switch scalar.value {
  // East Asian scripts and pictures take two columns.
  case 0x1100...0x115F, 0x2E80...0xA4CF, 0xAC00...0xD7A3, 0xF900...0xFAFF, 0xFE30...0xFE6F,
    0xFF00...0xFF60, 0xFFE0...0xFFE6, 0x1F300...0x1FAFF, 0x20000...0x3FFFD:
    2
  default: 1
  }
}
