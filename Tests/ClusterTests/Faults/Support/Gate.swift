import Glibc
import TestSupport

/// Stops the main thread of a program after a call while strace attaches to another thread.
struct Gate {
  let helper: HelperThread

  init(_ helper: HelperThread) { self.helper = helper }

  /// Runs a change, and traces its helper thread from the gate on; false if the run did not reach the
  /// gate, because its threads ran in another order.
  func run(_ change: TokenChange, _ strace: [String]) throws -> Bool {
    let file = change.bench.folder["gate"]
    unlink(file)
    let name = helper.gate.name
    // The delay never passes, because it ends with this strace.
    let holding =
      ["strace", "-o", file, "-e", "trace=\(name)"]
      + ["-e", "inject=\(name):delay_exit=120000000:when=\(helper.gate.number)"]
    let program = try CommandProcess(change.bench.prefix + holding + change.command)
    let arrival = poll(within: .seconds(30)) { waitingHelper(of: program.id, file) }
    guard let (process, thread) = arrival else {
      let process = child(of: program.id)
      program.kill()
      _ = try program.wait()
      // Without strace the change goes on, and has to end before the next one.
      let isGone = poll(within: .seconds(60)) { process.map(Self.isGone) ?? true ? true : nil }
      guard isGone != nil else { throw CommandFailure("\(program.arguments) did not end") }
      return false
    }
    let tracer = try CommandProcess(strace + ["-p", "\(thread)"])
    let isAttached = poll(within: .seconds(30)) {
      tracer.errorsSoFar.contains("attached") ? true : nil
    }
    program.kill()
    _ = try program.wait()
    guard isAttached != nil else { throw CommandFailure("\(tracer.arguments) did not attach") }
    _ = try tracer.wait()
    let isGone = poll(within: .seconds(60)) { Self.isGone(process) ? true : nil }
    guard isGone != nil else { throw CommandFailure("\(program.arguments) did not end") }
    return true
  }

  private func child(of tracer: pid_t) -> pid_t? {
    let children = try? CommandFile.text("/proc/\(tracer)/task/\(tracer)/children")
    return children?.split(separator: " ").first.flatMap { pid_t($0) }
  }

  /// The ids of the program and of its helper thread, once the program is stopped and the helper
  /// waits.
  private func waitingHelper(of tracer: pid_t, _ file: String) -> (pid_t, pid_t)? {
    let held = Trace(file: file).calls
    guard held.count == helper.gate.number, let process = child(of: tracer) else { return nil }
    let threads = (try? CommandFile.names(in: "/proc/\(process)/task")) ?? []
    let helpers = HelperThread.inOrderOfCreation(threads.compactMap { pid_t($0) }, after: process)
    guard helpers.count == helper.ordinal + 1, let thread = helpers.last,
      let call = try? CommandFile.text("/proc/\(process)/task/\(thread)/syscall"),
      call.split(separator: " ").first.map(String.init) == Self.read
    else { return nil }
    return (process, thread)
  }

  /// The number of read(2).
  private static var read: String {
    #if arch(x86_64)
    "0"
    #else
    "63"
    #endif
  }

  /// True if the process has ended and no longer holds files.
  private static func isGone(_ process: pid_t) -> Bool {
    guard let status = try? CommandFile.text("/proc/\(process)/status"), !status.isEmpty else {
      return true
    }
    return status.contains("State:\tZ") && status.contains("Threads:\t1\n")
  }
}
