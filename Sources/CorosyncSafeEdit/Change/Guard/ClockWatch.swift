import CorosyncStore

/// Notices when the time of day is set forward, as NTP does with a clock that is far behind.
struct ClockWatch {
  /// The seconds by which the two clocks may seem to drift; both are read in whole seconds.
  private static let tolerance = 2

  private let clock: any StoreClock
  private var bootTime: UTCTime

  init(_ clock: any StoreClock) {
    self.clock = clock
    bootTime = Self.bootTime(by: clock)
  }

  /// Returns the seconds that the time of day has skipped since the last call; nil if none.
  mutating func skippedSeconds() -> Int? {
    let former = bootTime
    bootTime = Self.bootTime(by: clock)
    let seconds = former.seconds(until: bootTime)
    return seconds > Self.tolerance ? seconds : nil
  }

  private static func bootTime(by clock: any StoreClock) -> UTCTime {
    clock.now().adding(seconds: -Int(clock.uptime().components.seconds))
  }
}
