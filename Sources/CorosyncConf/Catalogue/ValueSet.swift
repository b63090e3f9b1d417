/// The values that make sense for a key, as far as a single value can be judged.
///
/// Examples are a range and a list of words.
public indirect enum ValueSet: Sendable, Hashable {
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
  public func contains(_ text: String) -> Bool? {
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
  public var words: [String] {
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
    return !parts.isEmpty
      && parts.allSatisfy { ParsedCInteger($0.utf8)?.isWithin(1, UInt64(UInt32.max)) ?? false }
  }

  private static func isHardwareAddress(_ text: String) -> Bool {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false)
    return parts.count == 6
      && parts.allSatisfy { $0.utf8.count == 2 && $0.allSatisfy(\.isHexDigit) }
  }
}

/// The differentiated services code points (DSCP) that `totem.ip_dscp` accepts.
///
/// Source: `get_dscp_value`.
enum AllowedDSCPValues {
  private static let limit: UInt64 = 63

  /// The numbers and names that stand for a code point.
  static let values = ValueSet.oneOf([
    .anyBaseNumber(min: 0, max: limit), .words(named.map(\.key), ignoringCase: false),
  ])

  /// The code point that a number or name stands for; nil if there is none.
  static func read(_ text: ArraySlice<UInt8>) -> UInt8? {
    if let number = names[text] { return named[number].value }
    guard let number = ParsedCInteger(anyBase: text), number.isWithin(0, limit) else { return nil }
    return UInt8(number.magnitude)
  }

  private static let named: KeyValuePairs<String, UInt8> = [
    "cs0": 0, "cs1": 8, "cs2": 16, "cs3": 24, "cs4": 32, "cs5": 40, "cs6": 48, "cs7": 56,
    "af11": 10, "af12": 12, "af13": 14, "af21": 18, "af22": 20, "af23": 22, "af31": 26,
    "af32": 28, "af33": 30, "af41": 34, "af42": 36, "af43": 38, "ef": 46,
  ]

  private static let names = NameToIndexTable(named.map(\.key))
}

/// An integer as C's `strtoll`, `strtoull` and `strtol` read it in the C locale.
///
/// The number has to be the whole text. There can be blanks (vertical tab and form feed included)
/// and one sign before the digits, but nothing behind them.
struct ParsedCInteger: Sendable, Hashable {
  let isNegative: Bool
  let magnitude: UInt64

  /// Reads a decimal number; nil if the text is not one or the number needs more than 64 bits.
  init?(_ text: some Collection<UInt8>) {
    self.init(text, base: 10)
  }

  /// Reads a number in decimal, octal or hexadecimal notation, as `strtol` does with base 0.
  ///
  /// An empty text is 0, as for the daemon's reader of DSCP values.
  init?(anyBase text: some Collection<UInt8>) {
    if text.isEmpty {
      self.init(CollectionOfOne(UInt8(ascii: "0")), base: 10)
    } else {
      self.init(text, base: nil)
    }
  }

  private init?(_ text: some Collection<UInt8>, base: UInt64?) {
    var rest = text.drop { $0.isWhitespace }
    let sign = rest.first
    let hasMinus = sign == UInt8(ascii: "-")
    if hasMinus || sign == UInt8(ascii: "+") { rest = rest.dropFirst() }
    let base = base ?? Self.takeBase(&rest)
    guard !rest.isEmpty else { return nil }
    var magnitude: UInt64 = 0
    for byte in rest {
      guard let digit = Self.digit(byte), digit < base else { return nil }
      let (product, exceeds) = magnitude.multipliedReportingOverflow(by: base)
      let (sum, exceedsBySum) = product.addingReportingOverflow(digit)
      if exceeds || exceedsBySum { return nil }
      magnitude = sum
    }
    self.magnitude = magnitude
    isNegative = hasMinus && magnitude != 0
  }

  /// The number as `strtoll` returns it; nil if it needs more than 64 bits with its sign.
  var signed: Int64? {
    if !isNegative { return Int64(exactly: magnitude) }
    return magnitude <= Int64.min.magnitude ? Int64(truncatingIfNeeded: 0 &- magnitude) : nil
  }

  /// The number as `strtoull` returns it: `-1` is the highest one.
  var unsigned: UInt64 { isNegative ? 0 &- magnitude : magnitude }

  func isWithin(_ min: Int64, _ max: UInt64) -> Bool {
    if isNegative { return min < 0 && magnitude <= min.magnitude }
    return magnitude <= max && (min <= 0 || magnitude >= min.magnitude)
  }

  /// Returns the base of the number, and removes `0x` if the text starts with it.
  ///
  /// A `0x` without digits stays and fails later at the `x`, as with `strtol`.
  private static func takeBase<Text: Collection<UInt8>>(_ text: inout Text) -> UInt64
  where Text.SubSequence == Text {
    guard text.first == UInt8(ascii: "0") else { return 10 }
    let behind = text.dropFirst()
    guard let mark = behind.first, mark | 0x20 == UInt8(ascii: "x"), behind.count > 1 else {
      return 8
    }
    text = behind.dropFirst()
    return 16
  }

  private static func digit(_ byte: UInt8) -> UInt64? {
    switch byte {
    case UInt8(ascii: "0")...UInt8(ascii: "9"): UInt64(byte - UInt8(ascii: "0"))
    case UInt8(ascii: "a")...UInt8(ascii: "f"): UInt64(byte - UInt8(ascii: "a") + 10)
    case UInt8(ascii: "A")...UInt8(ascii: "F"): UInt64(byte - UInt8(ascii: "A") + 10)
    default: nil
    }
  }
}
