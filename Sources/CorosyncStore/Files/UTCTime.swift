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
    let (year, month, day) = civilDate
    let second = Int(secondsSince1970 % 86400)
    let clock = second / 3600 * 10000 + second / 60 % 60 * 100 + second % 60
    var digits = (year * 10000 + month * 100 + day) * 1_000_000 + clock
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
    let number = digits.reduce(0) { $0 * 10 + $1 }
    let date = number / 1_000_000
    let clock = number % 1_000_000
    let days = Self.days(year: date / 10000, month: date / 100 % 100, day: date % 100)
    let seconds = clock / 10000 * 3600 + clock / 100 % 100 * 60 + clock % 100
    self.init(secondsSince1970: Int64(days * 86400 + seconds))
    // This refuses a date or time that does not exist, because it prints as a different text.
    guard compact.utf8.elementsEqual(text.utf8) || description == text else { return nil }
  }

  /// The Gregorian date; years are counted from March, so that a leap day comes last.
  private var civilDate: (year: Int, month: Int, day: Int) {
    let days = Int(secondsSince1970 / 86400) + 719_468
    let era = days / 146_097
    let dayOfEra = days % 146_097
    let yearOfEra = (dayOfEra - dayOfEra / 1460 + dayOfEra / 36524 - dayOfEra / 146_096) / 365
    let dayOfYear = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100)
    let shifted = (5 * dayOfYear + 2) / 153
    let month = shifted < 10 ? shifted + 3 : shifted - 9
    let year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0)
    return (year, month, dayOfYear - (153 * shifted + 2) / 5 + 1)
  }

  private static func days(year: Int, month: Int, day: Int) -> Int {
    let shiftedYear = month <= 2 ? year - 1 : year
    let shiftedMonth = month > 2 ? month - 3 : month + 9
    let leapDays = shiftedYear / 4 - shiftedYear / 100 + shiftedYear / 400
    return shiftedYear * 365 + leapDays + (153 * shiftedMonth + 2) / 5 + day - 1 - 719_468
  }
}

/// The number in decimal, with zeros in front up to `width` digits.
func padded(_ number: Int, to width: Int) -> String {
  let digits = String(number)
  return String(repeating: "0", count: max(0, width - digits.utf8.count)) + digits
}
