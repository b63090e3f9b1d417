/// The text before each line of a copied file: the signs of a mail, numbers, or the name of a file.
struct CopiedLinePrefix {
  private enum Part: Equatable {
    /// This number of blanks, or fewer.
    case blanks(Int)
    case digits
    case byte(UInt8)
  }

  private let parts: [Part]

  /// The name of the prefix in messages.
  let name: String

  /// Returns the prefix of the first line that opens one of corosync's sections, with its place;
  /// nil if there is none.
  static func first(in document: Document) -> (prefix: CopiedLinePrefix, place: Range<Int>)? {
    for line in document.lines where line.kind == .open {
      let name = document[line.name]
      guard let section = sections.first(where: { isPrefixed(name, section: $0) }) else { continue }
      let place = line.range.lowerBound..<line.name.upperBound - section.count
      let text = String(decoding: document[place], as: UTF8.self)
      let isVisible = text.unicodeScalars.contains {
        !$0.properties.isWhitespace && TerminalEscaper.isPrintable($0)
      }
      if isVisible { return (CopiedLinePrefix(document[place]), place) }
    }
    return nil
  }

  /// Returns true if a name is that of a section with something before it that is not a word.
  private static func isPrefixed(_ name: ArraySlice<UInt8>, section: [UInt8]) -> Bool {
    guard name.suffix(section.count).elementsEqual(section) else { return false }
    let before = name.dropLast(section.count)
    guard let last = before.last else { return false }
    return !last.isAlphanumeric || before.allSatisfy(\.isDigit)
  }

  private static let sections = Catalogue.sections.filter { $0.parent == "" }.map {
    Array($0.name.utf8)
  }

  private init(_ text: ArraySlice<UInt8>) {
    var parts: [Part] = []
    for byte in text {
      if byte.isDigit {
        if parts.last != .digits { parts.append(.digits) }
      } else if byte.isBlank {
        if case .blanks(let count) = parts.last {
          parts[parts.count - 1] = .blanks(count + 1)
        } else {
          parts.append(.blanks(1))
        }
      } else {
        parts.append(.byte(byte))
      }
    }
    // Numbers are aligned at their ends, so the blanks before them differ.
    if case .blanks = parts.first { parts.removeFirst() }
    self.parts = parts
    name = Self.name(of: text.drop(while: \.isBlank))
  }

  private static func name(of text: ArraySlice<UInt8>) -> String {
    let startsWithDigit = text.first?.isDigit == true
    if startsWithDigit, String(decoding: text, as: UTF8.self).count < 8 { return "a number" }
    if text.elementsEqual([UInt8(ascii: "\"")]) { return "a quotation mark" }
    return "\"\(redacted(text.prefix(40)))\""
  }

  /// Returns the offset of the text behind the prefix; nil if the line does not begin with the
  /// prefix.
  func end(in line: ArraySlice<UInt8>) -> Int? {
    var rest = line.drop(while: \.isBlank)
    if rest.isEmpty { return nil }
    for part in parts {
      switch part {
      case .blanks(let count):
        rest = rest.dropFirst(rest.prefix(count).prefix(while: \.isBlank).count)
      // On an empty line, the rest of the prefix is often cut off.
      case _ where rest.isEmpty: return rest.startIndex
      case .digits:
        guard rest.first?.isDigit == true else { return nil }
        rest = rest.drop(while: \.isDigit)
      case .byte(let byte):
        guard rest.first == byte else { return nil }
        rest = rest.dropFirst()
      }
    }
    return rest.startIndex
  }
}
