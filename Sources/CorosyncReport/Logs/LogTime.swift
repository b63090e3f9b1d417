import CorosyncConf
import Glibc

/// A timestamp in a line of a log.
///
/// The forms are `Nov 21 04:05:06.25`, with a month in any language, `2026-11-21T04:05:06+01:00`,
/// `Sat 2026-11-21 04:05:06 CET`, and `1795233906.25` at the start of a line. A time of day counts
/// behind any other date too, or alone.
package struct LogTime {
  /// The meaning of a timestamp.
  package enum Value {
    case secondsSince1970(Double)
    /// `month` counts from 1, and `time` has the form `04:05:06.25`.
    case local(year: Int?, month: Int, day: Int, time: String)
  }

  /// The timestamp as it is written; its indices are those of the line.
  let text: ArraySlice<UInt8>

  /// The index of the time of day; nil for a number of seconds.
  private let clock: Int?

  private static let clockLength = "04:05:06".utf8.count
  private static let dateLength = "2026-11-21".utf8.count

  /// Returns all timestamps in a line, in their order.
  static func all(in line: [UInt8]) -> [LogTime] {
    var times: [LogTime] = []
    if let seconds = LogTime(secondsAtStartOf: line) { times.append(seconds) }
    var place = 0
    while let colon = line.firstIndex(of: .colon, in: place..<line.count) {
      place = colon + 1
      let clock = colon - 2
      guard isClock(in: line, at: clock) else { continue }
      times.append(LogTime(in: line, clock: clock))
      place = clock + clockLength
    }
    return times
  }

  /// Returns true for `04:05:06`, but not for a part of a MAC, PCI or IPv6 address.
  private static func isClock(in line: [UInt8], at start: Int) -> Bool {
    let end = start + clockLength
    guard start >= 0, end <= line.count, line[start + 5] == .colon else { return false }
    let continuesBefore = start > 0 && (line[start - 1].isDigit || line[start - 1] == .colon)
    let continuesBehind = end + 1 < line.count && line[end] == .colon && !line[end + 1].isBlank
    return line[start].isDigit && line[start + 1].isDigit && line[start + 3].isDigit
      && line[start + 4].isDigit && line[start + 6].isDigit && line[start + 7].isDigit
      && !continuesBefore && !continuesBehind
  }

  private init?(secondsAtStartOf line: [UInt8]) {
    let point = line.index(from: 0) { $0.isDigit }
    guard point > 0, point < line.count, line[point] == UInt8(ascii: ".") else { return nil }
    let end = line.index(from: point + 1) { $0.isDigit }
    guard end < line.count, line[end].isBlank else { return nil }
    text = line[..<end]
    clock = nil
  }

  private init(in line: [UInt8], clock: Int) {
    self.clock = clock
    var start = Self.startOfDate(in: line, before: clock)
    var end = line.index(from: clock + Self.clockLength) { $0.isOfFractionOrOffset }
    // `journalctl -o short-full` has a weekday before the date, and the time zone as a word.
    if start > 1, line[start].isDigit, line[start - 1].isBlank, line[start - 2].isOfName {
      let endOfZone = line.index(from: min(end + 1, line.count)) { $0.isOfZone }
      if endOfZone > end + 2, endOfZone < line.count, line[endOfZone].isBlank {
        start = Self.startOfName(in: line, before: start - 1)
        end = endOfZone
      }
    }
    text = line[start..<end]
  }

  /// Returns the start of the date before a time of day; `clock` if there is none.
  private static func startOfDate(in line: [UInt8], before clock: Int) -> Int {
    let end = clock - 1
    guard end > 0, line[end].isBlank || line[end] == UInt8(ascii: "T") else { return clock }
    let start = line.index(before: end) { $0.isOfNumericDate }
    if end - start >= "21.11.26".utf8.count { return max(start, end - dateLength) }
    let endOfMonth = line.index(before: start) { $0.isBlank }
    guard (1...2).contains(end - start), endOfMonth < start else { return clock }
    return startOfName(in: line, before: endOfMonth)
  }

  /// Returns the start of a month or weekday, which may directly follow the text of half a line.
  private static func startOfName(in line: [UInt8], before end: Int) -> Int {
    let start = line.index(before: end) { $0.isOfName }
    var capital = end - 2
    while capital >= start {
      if line[capital].isCapital, !line[capital + 1].isCapital { return capital }
      capital -= 1
    }
    // Chinese, Japanese and Korean count their months.
    return start < end && line[start] >= 0x80 ? line.index(before: start) { $0.isDigit } : start
  }
}

extension LogTime {
  /// The names of each month in English, and in the languages of western Europe.
  private static let months: [[String]] = [
    ["jan", "jän", "janv", "ene", "gen"], ["feb", "fév", "févr", "fev"],
    ["mar", "mär", "mrz", "mars", "mrt"], ["apr", "avr", "avril", "abr"],
    ["may", "mai", "mag", "mei", "maj"], ["jun", "juin", "giu"], ["jul", "juil", "lug"],
    ["aug", "août", "ago"], ["sep", "sept", "set"], ["oct", "okt", "ott", "out"], ["nov"],
    ["dec", "déc", "dez", "dic", "des"],
  ]

  private static let monthsByName = Dictionary(
    keepingFirst: zip(1..., months).flatMap { month, names in names.map { ($0, month) } })

  /// The meaning; nil if the date is missing, or has an unknown month or order.
  ///
  /// An offset from UTC is ignored.
  package var value: Value? {
    guard let clock else {
      return Double(String(decoding: text, as: UTF8.self)).map(Value.secondsSince1970)
    }
    let seconds = text[clock...].prefix { $0.isDigit || $0 == .colon || $0 == UInt8(ascii: ".") }
    let time = String(decoding: seconds, as: UTF8.self)
    let date = text[..<clock].dropLast()
    let fields = date.split { $0.isBlank || $0 == UInt8(ascii: "-") || $0 == UInt8(ascii: ".") }
      .suffix(3).map { String(decoding: $0, as: UTF8.self) }
    guard fields.count > 1, let day = Int(fields[fields.count - 1]) else { return nil }
    if fields.count == 2 {
      guard let month = Self.monthsByName[fields[0].lowercased()] else { return nil }
      return .local(year: nil, month: month, day: day, time: time)
    }
    guard let year = Int(fields[0]), year >= 1970, let month = Int(fields[1]) else { return nil }
    return .local(year: year, month: month, day: day, time: time)
  }
}

extension UInt8 {
  fileprivate var isCapital: Bool { isLetter && self != lowercased }

  /// True for a byte of a month or weekday, such as `Nov`, `Mär` or `janv.`.
  fileprivate var isOfName: Bool { isLetter || self >= 0x80 || self == UInt8(ascii: ".") }

  fileprivate var isOfNumericDate: Bool { isDigit || isAmong("-./") }
  fileprivate var isOfFractionOrOffset: Bool { isDigit || isAmong(".,:+-Z") }
  fileprivate var isOfZone: Bool { isCapital || isDigit || isAmong("+-") }

  private func isAmong(_ characters: StaticString) -> Bool {
    memchr(characters.utf8Start, Int32(self), characters.utf8CodeUnitCount) != nil
  }
}

extension [UInt8] {
  /// Returns the index of the first byte from `start` on that is not skipped, or the end.
  fileprivate func index(from start: Int, skipping isSkipped: (UInt8) -> Bool) -> Int {
    var index = start
    while index < count, isSkipped(self[index]) { index += 1 }
    return index
  }

  /// Returns the start of the run of skipped bytes that ends at `end`.
  fileprivate func index(before end: Int, skipping isSkipped: (UInt8) -> Bool) -> Int {
    var index = end
    while index > 0, isSkipped(self[index - 1]) { index -= 1 }
    return index
  }
}
