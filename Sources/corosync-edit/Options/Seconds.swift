import ArgumentParser
import CorosyncConf

/// A number of seconds, or a duration with its unit: `90`, `90s`, `1.5m` or `5min`.
struct Seconds: ExpressibleByArgument {
  let count: Int

  var defaultValueDescription: String { "\(count)" }

  init(_ count: Int) { self.count = count }

  init?(argument: String) {
    let withUnit = Milliseconds(withUnit: argument)?.wholeSeconds.map { Int($0) }
    guard let count = Int(argument) ?? withUnit else { return nil }
    self.count = count
  }

  /// Parses the time in which a change must be confirmed, from 5 seconds to an hour.
  static func toConfirm(_ argument: String) throws -> Int {
    guard let count = Seconds(argument: argument)?.count, (5...3600).contains(count) else {
      throw ValidationError("give a time from 5s to 60m, such as 90s or 5m")
    }
    return count
  }
}
