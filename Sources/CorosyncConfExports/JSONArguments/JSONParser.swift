/// Parses a JSON text as RFC 8259 defines it, in linear time.
///
/// Foundation's decoder would end the host process for some long numbers, and it accepts repeated
/// names. Errors give an offset, and never quote the text.
struct JSONParser {
  /// The most arrays and objects around a value; it bounds the recursion.
  private static let depthLimit = 8

  private let bytes: [UInt8]
  private var offset = 0

  /// The name of the text in errors.
  private let subject: String

  init(_ text: String, subject: String) {
    bytes = Array(text.utf8)
    self.subject = subject
  }

  mutating func parse() throws(Failure) -> JSONValue {
    let value = try value(depth: 0)
    skipWhitespace()
    guard next == nil else { throw syntaxError }
    return value
  }

  // MARK: Values

  private mutating func value(depth: Int) throws(Failure) -> JSONValue {
    guard depth <= Self.depthLimit else {
      throw error("has more than \(Self.depthLimit) levels of nesting")
    }
    if takeToken("{") { return .object(try members(depth: depth + 1)) }
    if takeToken("[") { return .array(try elements(depth: depth + 1)) }
    if takeToken("\"") { return .string(try string()) }
    if take("true") { return .boolean(true) }
    if take("false") { return .boolean(false) }
    if take("null") { return .null }
    return try number()
  }

  private mutating func members(depth: Int) throws(Failure) -> [String: JSONValue] {
    var members: [String: JSONValue] = [:]
    if takeToken("}") { return members }
    repeat {
      guard takeToken("\"") else { throw syntaxError }
      let name = try string()
      guard members[name] == nil else { throw error("repeats the name of a member") }
      guard takeToken(":") else { throw syntaxError }
      members[name] = try value(depth: depth)
    } while takeToken(",")
    guard takeToken("}") else { throw syntaxError }
    return members
  }

  private mutating func elements(depth: Int) throws(Failure) -> [JSONValue] {
    var elements: [JSONValue] = []
    if takeToken("]") { return elements }
    repeat {
      elements.append(try value(depth: depth))
    } while takeToken(",")
    guard takeToken("]") else { throw syntaxError }
    return elements
  }

  private mutating func number() throws(Failure) -> JSONValue {
    let start = offset
    _ = take("-")
    if !take("0") { try skipDigits() }
    if take(".") { try skipDigits() }
    if take("e") || take("E") {
      _ = take("+") || take("-")
      try skipDigits()
    }
    let text = String(decoding: bytes[start..<offset], as: UTF8.self)
    // Only unsigned integers keep their value; no argument takes another kind of number.
    return UInt64(text).map { .integer($0) } ?? .otherNumber
  }

  // MARK: Strings

  /// The characters that a backslash and one letter stand for.
  private static let escapes: [Unicode.Scalar: Unicode.Scalar] = [
    "\"": "\"", "\\": "\\", "/": "/", "b": "\u{8}", "f": "\u{C}", "n": "\n", "r": "\r", "t": "\t",
  ]

  /// Reads the rest of a string, after its opening quote.
  private mutating func string() throws(Failure) -> String {
    var content: [UInt8] = []
    // The bytes below 0x20 are control characters, which a string may only have as escapes.
    while let byte = next, byte >= 0x20 {
      offset += 1
      switch byte {
      case UInt8(ascii: "\""): return String(decoding: content, as: UTF8.self)
      case UInt8(ascii: "\\"): content += try escapedCharacter().utf8
      default: content.append(byte)
      }
    }
    throw syntaxError
  }

  /// Reads what follows a backslash.
  private mutating func escapedCharacter() throws(Failure) -> String {
    if let letter = next, let character = Self.escapes[Unicode.Scalar(letter)] {
      offset += 1
      return String(character)
    }
    // `\uXXXX` is a code unit of UTF-16, and some characters need two of them.
    var units = [try codeUnit()]
    if UTF16.isLeadSurrogate(units[0]), take("\\") { units.append(try codeUnit()) }
    guard let character = String(validating: units, as: UTF16.self) else {
      throw error("is not valid Unicode")
    }
    return character
  }

  /// Reads `u` and four hexadecimal digits.
  private mutating func codeUnit() throws(Failure) -> UInt16 {
    guard take("u") else { throw syntaxError }
    let digits = String(decoding: bytes[offset...].prefix(4), as: UTF8.self)
    guard digits.utf8.count == 4, digits.allSatisfy(\.isHexDigit),
      let unit = UInt16(digits, radix: 16)
    else { throw syntaxError }
    offset += 4
    return unit
  }

  // MARK: Bytes

  private var next: UInt8? { offset < bytes.count ? bytes[offset] : nil }

  /// Moves past a text and returns true if that comes next.
  private mutating func take(_ text: String) -> Bool {
    guard bytes[offset...].starts(with: text.utf8) else { return false }
    offset += text.utf8.count
    return true
  }

  /// Skips whitespace, and then does what ``take(_:)`` does.
  private mutating func takeToken(_ text: String) -> Bool {
    skipWhitespace()
    return take(text)
  }

  private mutating func skipWhitespace() {
    while let byte = next, " \t\n\r".utf8.contains(byte) { offset += 1 }
  }

  /// Skips one or more digits.
  private mutating func skipDigits() throws(Failure) {
    let start = offset
    while let byte = next, (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte) { offset += 1 }
    guard offset > start else { throw syntaxError }
  }

  private var syntaxError: Failure { error("has a syntax error") }

  private func error(_ fault: String) -> Failure {
    .invalid("the \(subject) \(fault) at byte \(offset + 1)")
  }
}
