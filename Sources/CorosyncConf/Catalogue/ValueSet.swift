/// The values that make sense for a key, as far as a single value can be judged.
///
/// Examples are a range and a list of words.
package indirect enum ValueSet: Sendable, Hashable {
  /// Any text, even an empty one.
  case anything
  /// A decimal integer from `min` to `max`, as C's `strtoll` reads it.
  case number(min: Int64, max: UInt64)
  /// An integer from `min` to `max` in decimal, octal (`010`) or hexadecimal (`0x8`) notation.
  case anyBaseNumber(min: Int64, max: UInt64)
  /// A number with or without a fraction.
  case fraction
  /// One of these words.
  case words([String], ignoringCase: Bool)
  /// One or more node ids separated by blanks.
  case nodeIDs
  /// An IPv4 or IPv6 address, or a name that resolves to one.
  case address
  /// An IPv4 or IPv6 multicast address.
  case multicastAddress
  /// An IPv4 address, or an IPv6 address that ends in `::`.
  case networkAddress
  /// A hardware address in the form `aa:bb:cc:dd:ee:ff`.
  case hardwareAddress
  /// The path of a file, directory or device.
  case path
  /// The id or name of a user on the host.
  case user
  /// The id or name of a group on the host.
  case group
  /// A command line: the path of a program and its arguments.
  case command
  /// Text with a length from `minBytes` to `maxBytes`.
  case text(minBytes: Int, maxBytes: Int)
  /// A value from any of these sets.
  case oneOf([ValueSet])

  static func range(_ range: ClosedRange<UInt64>) -> ValueSet {
    .number(min: Int64(clamping: range.lowerBound), max: range.upperBound)
  }

  /// The set of these words, which are case-sensitive.
  static func words(_ words: String...) -> ValueSet { .words(words, ignoringCase: false) }

  /// True if the set contains a value; nil if that depends on the host or on looking up a name.
  package func contains(_ text: String) -> Bool? {
    switch self {
    case .anything: true
    case .number(let min, let max):
      ParsedCInteger(text.utf8).map { $0.isWithin(min, max) } ?? false
    case .anyBaseNumber(let min, let max):
      ParsedCInteger(anyBase: text.utf8).map { $0.isWithin(min, max) } ?? false
    case .fraction: Double(text) != nil
    case .words(let words, let ignoringCase):
      if ignoringCase {
        words.contains { $0.lowercased() == text.lowercased() }
      } else {
        words.contains(text)
      }
    case .nodeIDs: Self.areNodeIDs(text)
    case .hardwareAddress: Self.isHardwareAddress(text)
    case .path, .command, .address, .multicastAddress, .networkAddress, .user, .group:
      text.isEmpty ? false : nil
    case .text(let min, let max): (min...max).contains(text.utf8.count)
    case .oneOf(let sets): Self.anyContains(sets, text)
    }
  }

  /// True if the set contains a number; nil as for ``contains(_:)-(String)``.
  func contains(_ number: UInt32) -> Bool? {
    guard case .number(let min, let max) = self else { return contains(String(number)) }
    return min <= Int64(number) && UInt64(number) <= max
  }

  /// The words to choose from; empty if the set has none.
  package var words: [String] {
    switch self {
    case .words(let words, _): words
    case .oneOf(let sets): sets.flatMap(\.words)
    default: []
    }
  }

  private static func anyContains(_ sets: [ValueSet], _ text: String) -> Bool? {
    let answers = sets.map { $0.contains(text) }
    if answers.contains(true) { return true }
    return answers.contains(nil) ? nil : false
  }

  private static func areNodeIDs(_ text: String) -> Bool {
    let parts = text.split(separator: " ")
    if parts.isEmpty { return false }
    return parts.allSatisfy { part in
      guard let id = ParsedCInteger(part.utf8) else { return false }
      return id.isWithin(1, UInt64(UInt32.max))
    }
  }

  private static func isHardwareAddress(_ text: String) -> Bool {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false)
    return parts.count == 6
      && parts.allSatisfy { $0.utf8.count == 2 && $0.allSatisfy(\.isHexDigit) }
  }
}
