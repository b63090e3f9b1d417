import CorosyncStore
import Glibc

/// The start of a process.
///
/// Source: proc(5).
struct ProcessStart: CustomStringConvertible {
  private let process: Int32

  /// The clock ticks from the start of the machine to that of the process.
  private let ticks: Int

  /// Nil if the process has ended.
  init?(of process: Int32) {
    // The name of the program, in parentheses, can have blanks.
    guard let bytes = try? FileContent.read("/proc/\(process)/stat", limit: 4096),
      let end = bytes.lastIndex(of: UInt8(ascii: ")")),
      let field = bytes[end...].split(separator: UInt8(ascii: " ")).dropFirst(20).first,
      let ticks = Int(String(decoding: field, as: UTF8.self))
    else { return nil }
    (self.process, self.ticks) = (process, ticks)
  }

  /// The time since 1970, as the clock is set now.
  var time: Duration {
    func read(_ clock: clockid_t) -> Duration {
      var time = timespec()
      clock_gettime(clock, &time)
      return .seconds(time.tv_sec) + .nanoseconds(time.tv_nsec)
    }
    return read(CLOCK_REALTIME) - read(CLOCK_BOOTTIME)
      + .seconds(ticks) / max(1, sysconf(Int32(_SC_CLK_TCK)))
  }

  /// A text that is another one for every start.
  var description: String { "\(process)@\(ticks)" }
}
