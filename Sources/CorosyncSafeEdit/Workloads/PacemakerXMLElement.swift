/// The start of an element in the XML that Pacemaker writes, which has each on a line of its own.
struct PacemakerXMLElement {
  let name: Substring
  private let line: Substring

  /// Returns the elements of a text in their order; the end of an element has a name with `/`.
  static func all(in bytes: [UInt8]) -> [PacemakerXMLElement] {
    String(decoding: bytes, as: UTF8.self).split(separator: "\n").map { line in
      let name = line.drop { $0 != "<" }.dropFirst().prefix { $0 != " " && $0 != ">" }
      return PacemakerXMLElement(name: name, line: line)
    }
  }

  /// True if the element has no children, and so no end tag.
  var isEmpty: Bool { line.hasSuffix("/>") }

  /// The value of an attribute; nil if there is none.
  subscript(attribute: String) -> String? {
    line.firstRange(of: " \(attribute)=\"").map {
      Self.unescaped(String(line[$0.upperBound...].prefix { $0 != "\"" }))
    }
  }

  /// True if the element has all of these attributes.
  func has(_ attributes: String...) -> Bool { attributes.allSatisfy { self[$0] != nil } }

  private static let entities: [Substring: String] = [
    "amp": "&", "lt": "<", "gt": ">", "quot": "\"", "apos": "'",
  ]

  private static func unescaped(_ text: String) -> String {
    guard text.contains("&") else { return text }
    return text.replacing(/&(#x?)?(\w+);/) { match -> String in
      let (whole, marker, name) = match.output
      guard let marker else { return entities[name] ?? String(whole) }
      let scalar = UInt32(name, radix: marker == "#x" ? 16 : 10).flatMap { Unicode.Scalar($0) }
      return scalar.map { String($0) } ?? String(whole)
    }
  }
}

extension [PacemakerXMLElement] {
  /// Returns all that is inside the first element of a name; nil if that is missing, or has no end.
  func content(of name: String) -> [PacemakerXMLElement]? {
    guard let start = firstIndex(where: { $0.name == name || $0.name == "\(name)/" }) else {
      return nil
    }
    if self[start].isEmpty { return [] }
    guard let end = self[start...].firstIndex(where: { $0.name == "/\(name)" }) else { return nil }
    return Array(self[(start + 1)..<end])
  }

  func named(_ name: Substring) -> [PacemakerXMLElement] { filter { $0.name == name } }
}
