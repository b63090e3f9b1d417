import CorosyncStore
import Glibc

/// The state of a process, and its start.
///
/// Source: proc(5).
struct ProcessStatus {
  /// The states in which a process can't run, by their letters.
  enum HaltReason: Character {
    case signal = "T"
    case debugger = "t"
    case disk = "D"
  }

  /// The reason why the process can't run; nil if it can.
  let halt: HaltReason?
  private let process: Int32

  /// The clock ticks from the start of the machine to that of the process.
  private let ticks: Int

  /// Nil if the process has ended.
  init?(of process: Int32) {
    // The name of the program, in parentheses, can contain any character.
    guard let bytes = try? FileReader.read("/proc/\(process)/stat", limit: 4096),
      let rest = bytes.split(separator: UInt8(ascii: ")")).last
    else { return nil }
    let fields = String(decoding: rest, as: UTF8.self).split(separator: " ")
    guard fields.count > 19, let ticks = Int(fields[19]) else { return nil }
    self.process = process
    self.ticks = ticks
    halt = fields[0].first.flatMap(HaltReason.init)
  }

  /// The time of the start since 1970, as the clock is set now.
  var startTime: Duration {
    let clock = SystemClock()
    return clock.read(CLOCK_REALTIME) - clock.read(CLOCK_BOOTTIME)
      + .seconds(ticks) / max(1, sysconf(Int32(_SC_CLK_TCK)))
  }

  /// A text that is another one for every start.
  var startID: String { "\(process)@\(ticks)" }
}
