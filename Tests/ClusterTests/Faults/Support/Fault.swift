import Glibc
import TestSupport
import Testing

/// A call of the main thread that fails.
struct Fault {
  let call: TraceCall

  /// The name of the error, such as `ENOSPC`.
  let error: String

  /// True if the call comes before the live file has the new content.
  let isBefore: Bool

  var place: String { "\(error) of \(call.name) \(call.number): \(call.text)" }

  /// Runs a change in which this call fails; nil if the run did not reach the call.
  func strike(_ change: TokenChange, offset: Int) throws -> CommandResult? {
    let file = change.bench.folder["trace"]
    unlink(file)
    let number = max(1, call.number + offset)
    let strace =
      ["strace", "-y", "-s", "0", "-o", file, "-e", "trace=\(call.name)"]
      + ["-e", "inject=\(call.name):error=\(error):when=\(number)"]
    let result = try CommandProcess.run(change.bench.prefix + strace + change.command)
    let calls = Trace(file: file).calls
    guard let injected = calls.first(where: { $0.text.contains("(INJECTED)") }),
      injected.isSameStep(as: call)
    else { return nil }
    return result
  }

  /// Checks the result of the change.
  func check(_ change: TokenChange, _ result: CommandResult) {
    let standing = change.bench.content
    // No failure is accepted here: the change has to succeed without these calls.
    if isOptional {
      #expect(result.status == 0, "\(place): \(result)")
      #expect(standing == change.new, "\(place): \(result)")
      return
    }
    checkMessage(result)
    if isBefore {
      #expect(result.status == 2, "\(place): \(result)")
      #expect(standing == change.old, "\(place): \(result)")
      #expect(change.bench.temporaries == [], "\(place): \(result)")
    } else {
      #expect([0, 4].contains(result.status), "\(place): \(result)")
      #expect((standing == change.new) == (result.status == 0), "\(place): \(result)")
      let version = TokenChange.version(of: standing)
      #expect(result.output.contains("config_version \(version)"), "\(place): \(result)")
    }
  }

  /// True for calls on which nothing depends.
  ///
  /// They note who holds the lock, search for files of dead programs, or show that this program is
  /// alive. libc reads the time zone even for a time in UTC.
  private var isOptional: Bool {
    let path = call.paths.last ?? ""
    return switch call.name {
    case "write": path.hasSuffix("/lock")
    case "openat": (isBefore && call.text.contains("\".\"")) || path == "/etc/localtime"
    case "flock": path.contains(".corosync-edit.")
    default: false
    }
  }

  /// Expects that the message names the call, the path and the error.
  private func checkMessage(_ result: CommandResult) {
    let message = TraceCall.withoutNumbers(result.errors)
    let name = call.name.hasSuffix("at") ? String(call.name.dropLast(2)) : call.name
    let names = name == "open" ? [name, "opendir"] : [name]
    let paths = call.paths.filter { $0.contains("/state-#") || $0.contains("/etc") }
    // For a rename this is the first path, and for an open the path that is opened.
    let path = (name == "rename" ? paths.first : paths.last) ?? ""
    let isNamed = names.contains { message.contains("cannot \($0) \"\(path)\"") }
    #expect(isNamed && message.contains("(\(error))"), "\(place): \(result)")
  }
}
