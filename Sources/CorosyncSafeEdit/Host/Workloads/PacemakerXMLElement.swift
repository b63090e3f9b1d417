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

  /// The value of an attribute; nil if there is none.
  subscript(attribute: String) -> String? {
    line.firstRange(of: " \(attribute)=\"").map {
      String(line[$0.upperBound...].prefix { $0 != "\"" })
    }
  }
}
