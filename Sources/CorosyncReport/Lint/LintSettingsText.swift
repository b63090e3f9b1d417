import CorosyncConf
import FoundationEssentials

/// The lines and values of a settings file, in the forms in which editors save and people type them.
enum LintSettingsText {
  /// Returns the lines of a file in UTF-8 or UTF-16 with any line ends, without surrounding blanks.
  static func lines(of bytes: [UInt8]) -> [ArraySlice<UInt8>] {
    decoded(bytes).split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).map {
      line in
      Array(String(line.compactMap(plainCharacter)).utf8)[...].trimmed
    }
  }

  /// Returns the text of a file in UTF-8, or in UTF-16 with a byte order mark.
  static func decoded(_ bytes: [UInt8]) -> String {
    let hasMark = bytes.starts(with: [0xFE, 0xFF]) || bytes.starts(with: [0xFF, 0xFE])
    if hasMark, let text = String(bytes: bytes, encoding: .utf16) { return text }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// Replaces the characters that come with text copied from a web page or a word processor.
  private static func plainCharacter(_ character: Character) -> Character? {
    switch character {
    case "\u{FEFF}", "\u{200B}": nil
    case "\u{201C}", "\u{201D}", "\u{201E}": "\""
    case "\u{2018}", "\u{2019}": "'"
    default: character.isWhitespace ? " " : character
    }
  }

  /// The words of a list up to a comment, without YAML's brackets and quotes.
  static func words(_ value: String) -> [String] {
    value.split { " \t,[]\"'".contains($0) }.prefix { !$0.hasPrefix("#") }.map(String.init)
  }

  /// The paths of a list up to a comment; a blank belongs to a path if it is quoted or escaped.
  static func paths(_ value: String) throws(InputError) -> [String] {
    let separators = value.hasPrefix("[") ? " ,[]" : " ,"
    var paths: [String] = []
    var rest = value.drop(while: separators.contains)
    while !rest.isEmpty, rest.first != "#" {
      var path = ""
      while let character = rest.popFirst(), !separators.contains(character) {
        // Within a name, a single quote is an apostrophe.
        let startsName = path.isEmpty || path.last == "/"
        let quotes = startsName ? "\"'" : "\""
        if quotes.contains(character) {
          guard let end = rest.firstIndex(of: character) else {
            throw InputError("the closing \(character) is missing")
          }
          path += rest[..<end]
          rest = rest[end...].dropFirst()
        } else if character == "\\", rest.first == " " {
          path.append(rest.removeFirst())
        } else {
          path.append(character)
        }
      }
      paths.append(path)
      rest = rest.drop(while: separators.contains)
    }
    return paths.filter { !$0.isEmpty }
  }

  /// Returns a value without the quotes around it; a comment after them is kept.
  static func unquoted(_ value: String) -> String {
    guard let quote = value.first, "\"'".contains(quote) else { return value }
    return value.split(separator: quote, maxSplits: 2, omittingEmptySubsequences: false).joined()
  }
}
