@testable import CorosyncSafeEdit

extension CountedLogLines {
  init(_ lines: [String]) {
    self.init()
    for line in lines { add(Array(line.utf8)) }
  }
}

extension MachineEventLog {
  /// Reads the lines of the system's log.
  init(system lines: [String], since: LocalDateTime) {
    self.init(system: CountedLogLines(lines).events(now: .now), file: [], since: since)
  }
}
