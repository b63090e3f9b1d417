import CorosyncReport
import CorosyncStore
import Glibc

/// A moment, which is read and written in the time zone of this machine, as logs do.
package struct LocalDateTime: Sendable, Hashable, Comparable, CustomStringConvertible {
  /// The seconds since 1970.
  package let seconds: Double

  /// Creates a moment; a value from a damaged log is limited to what `time_t` can safely hold.
  package init(seconds: Double) { self.seconds = seconds.isNaN ? 0 : min(max(seconds, 0), 1e11) }

  package static var now: LocalDateTime {
    LocalDateTime(seconds: SystemClock().read(CLOCK_REALTIME) / .seconds(1))
  }

  package static func < (lhs: LocalDateTime, rhs: LocalDateTime) -> Bool {
    lhs.seconds < rhs.seconds
  }

  /// The date and the time, such as `2026-11-21 04:05:06`.
  package var description: String { text("%Y-%m-%d %H:%M:%S") }

  /// The time without the date.
  package var timeOfDay: String { text("%H:%M:%S") }

  /// Returns the date as `ls -l` writes it: `Nov 21 04:05`, or `Nov 21  2025` after half a year.
  package func brief(at now: LocalDateTime) -> String {
    let halfAYear = 182.0 * 86400
    return text(abs(now.seconds - seconds) < halfAYear ? "%b %e %H:%M" : "%b %e  %Y")
  }

  private var parts: tm {
    var time = time_t(seconds)
    var parts = tm()
    localtime_r(&time, &parts)
    return parts
  }

  private func text(_ format: String) -> String {
    var parts = parts
    var text = [CChar](repeating: 0, count: 64)
    let count = strftime(&text, text.count, format, &parts)
    return String(decoding: text.prefix(count).map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }
}

// MARK: Reading

extension LocalDateTime {
  /// The forms that ``init(past:now:)`` reads, for messages.
  package static let forms = "30m, 12h, 2d, yesterday, 03:15 or \"2026-11-21 03:15\""

  /// Reads a moment in the past as a user gives it; nil for other texts.
  ///
  /// A time without a date is the last such time.
  package init?(past text: String, now: LocalDateTime = .now) {
    let text = text.lowercased()
    let moment: LocalDateTime? =
      switch text {
      case "today": Self(day: now.parts, time: "0:0")
      case "yesterday": Self(day: now.dayBefore.parts, time: "0:0")
      case _ where text.hasPrefix("@"): UInt32(text.dropFirst()).map { Self(seconds: Double($0)) }
      default:
        Self(ago: text, now: now) ?? Self(date: text[...]) ?? Self(lastTime: text[...], now: now)
      }
    guard let moment, moment <= now else { return nil }
    self = moment
  }

  /// Reads a time span such as `30m` as the moment that long before `now`.
  private init?(ago text: String, now: LocalDateTime) {
    guard let duration = Self.duration(text) else { return nil }
    self.init(seconds: now.seconds - duration)
  }

  /// Reads a time of day as today's, or as yesterday's if today's is still to come.
  private init?(lastTime text: Substring, now: LocalDateTime) {
    let candidates = [now, now.dayBefore].compactMap { Self(day: $0.parts, time: text) }
    guard let last = candidates.first(where: { $0 <= now }) else { return nil }
    self = last
  }

  private var dayBefore: LocalDateTime { LocalDateTime(seconds: seconds - 86400) }
  private var dayAfter: LocalDateTime { LocalDateTime(seconds: seconds + 86400) }

  /// Reads the time of a line of a log; nil if it has none.
  ///
  /// The log is of this machine, and so has its time zone.
  init?(of line: LogLine, now: LocalDateTime) {
    switch line.time?.value {
    case .secondsSince1970(let seconds): self.init(seconds: seconds)
    case .local(nil, let month, let day, let time):
      self.init(month: Int32(month - 1), day: Int32(clamping: day), time: time[...], now: now)
    case .local(let year?, let month, let day, let time):
      self.init(year: year, month: month, day: day, time: time[...])
    case nil: return nil
    }
  }

  /// Reads the time of syslog, which has no year: a date in the future is one of last year.
  private init?(month: Int32, day: Int32, time: Substring, now: LocalDateTime) {
    // Tomorrow does not count as the future, because the clock may have been set back over
    // midnight.
    var parts = now.dayAfter.parts
    let isInFuture = (month, day) > (parts.tm_mon, parts.tm_mday)
    if isInFuture { parts.tm_year -= 1 }
    parts.tm_mon = month
    parts.tm_mday = day
    self.init(day: parts, time: time)
  }

  /// Returns the seconds of `90s`, `-5m` or `2 hours ago`.
  private static func duration(_ text: String) -> Double? {
    let text = text.replacing(" ago", with: "").drop { $0 == "-" }
    let digits = text.prefix(while: \.isNumber)
    let unit = text.dropFirst(digits.count).drop { $0 == " " }
    let units: [(name: String, seconds: Double)] = [
      ("seconds", 1.0), ("minutes", 60), ("hours", 3600), ("days", 86400), ("weeks", 604_800),
    ]
    guard let count = UInt32(digits), !unit.isEmpty else { return nil }
    return units.first { $0.name.hasPrefix(unit) }.map { $0.seconds * Double(count) }
  }

  /// Reads `2026-11-21`, with or without a time behind it.
  private init?(date text: Substring) {
    let dateLength = "2026-11-21".count
    let fields = text.prefix(dateLength).split(separator: "-")
    let numbers = fields.compactMap { Int($0) }
    guard numbers.count == 3 else { return nil }
    // A blank or a "T" stands between the date and the time.
    let time = text.count > dateLength ? text.dropFirst(dateLength + 1) : "0:0"
    self.init(year: numbers[0], month: numbers[1], day: numbers[2], time: time)
  }

  private init?(year: Int, month: Int, day: Int, time: Substring) {
    guard (1970...9999).contains(year), (1...12).contains(month) else { return nil }
    var date = tm()
    date.tm_year = Int32(year - 1900)
    date.tm_mon = Int32(month - 1)
    date.tm_mday = Int32(clamping: day)
    self.init(day: date, time: time)
  }

  /// Reads `04:05` or `04:05:06.25` as a time of a day.
  private init?(day: tm, time: Substring) {
    let fields = time.split(separator: ":")
    guard (2...3).contains(fields.count), (1...31).contains(day.tm_mday) else { return nil }
    guard let hour = UInt8(fields[0]), hour < 24 else { return nil }
    guard let minute = UInt8(fields[1]), minute < 60 else { return nil }
    let second = fields.count == 3 ? Double(fields[2]) : 0
    guard let second, (0..<61).contains(second) else { return nil }
    var parts = day
    parts.tm_hour = Int32(hour)
    parts.tm_min = Int32(minute)
    parts.tm_sec = 0
    // mktime(3) finds out whether daylight saving time applies.
    parts.tm_isdst = -1
    self.init(seconds: Double(mktime(&parts)) + second)
  }
}
