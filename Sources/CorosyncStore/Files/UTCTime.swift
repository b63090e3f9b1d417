import Glibc

/// A time to the second in UTC, from 1970 to the end of the year 9999.
public struct UTCTime: Hashable, Sendable, Comparable, CustomStringConvertible {
  /// The seconds since 1970, without leap seconds: 0 to 253402300799.
  public let secondsSince1970: Int64

  /// Creates a time; a number outside of the range becomes the nearest valid one.
  public init(secondsSince1970: Int64) {
    self.secondsSince1970 = min(max(secondsSince1970, 0), Self.last)
  }

  /// The time that is this many seconds later.
  package func adding(seconds: Int) -> UTCTime {
    UTCTime(secondsSince1970: secondsSince1970 + Int64(seconds))
  }

  /// The number of seconds until another time; negative if that is earlier.
  package func seconds(until other: UTCTime) -> Int {
    Int(other.secondsSince1970 - secondsSince1970)
  }

  public static func < (lhs: UTCTime, rhs: UTCTime) -> Bool {
    lhs.secondsSince1970 < rhs.secondsSince1970
  }

  private static let last: Int64 = 253_402_300_799

  /// The time in the form of RFC 3339: `2026-11-21T04:15:30Z`.
  public var description: String { text(in: "0000-00-00T00:00:00Z") }

  /// The time without separators, for names: `20261121T041530Z`.
  public var compact: String { text(in: "00000000T000000Z") }

  /// Returns a pattern with the 14 digits of the time in place of its zeros.
  private func text(in pattern: String) -> String {
    var seconds = time_t(secondsSince1970)
    var parts = tm()
    gmtime_r(&seconds, &parts)
    let fields = [parts.tm_mon + 1, parts.tm_mday, parts.tm_hour, parts.tm_min, parts.tm_sec]
    var digits = fields.reduce(Int(parts.tm_year) + 1900) { $0 * 100 + Int($1) }
    var bytes = Array(pattern.utf8)
    for place in bytes.indices.reversed() where bytes[place] == UInt8(ascii: "0") {
      bytes[place] += UInt8(digits % 10)
      digits /= 10
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// Parses a text that ``description`` or ``compact`` wrote; nil for any other text.
  public init?(_ text: some StringProtocol) {
    let digits = text.utf8.filter { (0x30...0x39).contains($0) }.map { Int($0) - 0x30 }
    guard digits.count == 14 else { return nil }
    func number(_ places: Range<Int>) -> Int32 { Int32(digits[places].reduce(0) { $0 * 10 + $1 }) }
    var parts = tm()
    parts.tm_year = number(0..<4) - 1900
    parts.tm_mon = number(4..<6) - 1
    parts.tm_mday = number(6..<8)
    parts.tm_hour = number(8..<10)
    parts.tm_min = number(10..<12)
    parts.tm_sec = number(12..<14)
    self.init(secondsSince1970: Int64(timegm(&parts)))
    // This refuses a date or time that does not exist, because it prints as a different text.
    guard compact.utf8.elementsEqual(text.utf8) || description == text else { return nil }
  }
}

/// The number in decimal, with zeros in front up to `width` digits.
func padded(_ number: Int, to width: Int) -> String {
  let digits = String(number)
  return String(repeating: "0", count: max(0, width - digits.utf8.count)) + digits
}
