import TestSupport
import Testing

/// The first call that is made to fail.
enum FileCallStart {
  /// The first time that the live file is read.
  case reading
  /// The creation of the temporary file beside the live one.
  case writing
}

/// A traced run of a change without faults.
struct ChangeTrace {
  /// All calls except those for memory.
  let calls: [TraceCall]

  /// The calls from the lock to the record of the last stage, as indices in ``calls``.
  let range: Range<Int>

  /// The thread that runs the command.
  let main: Int32

  /// The index in ``calls`` of the call that puts the new content in place.
  let replacement: Int

  /// The number of reloads that the program requested.
  let reloads: Int

  /// Traces some changes and returns the shortest trace, because waits make others longer.
  static func shortest(of count: Int, on bench: EditBench, after former: Int = 0) throws
    -> ChangeTrace
  {
    let traces = try (0..<count).map { index in
      try ChangeTrace(TokenChange(bench, number: 1200 + index, after: former))
    }
    return try #require(traces.min { $0.calls.count < $1.calls.count })
  }

  private init(_ change: TokenChange) throws {
    let file = change.bench.folder["dry"]
    let strace = ["strace", "-f", "-y", "-s", "0", "-o", file]
    let result = try CommandProcess.run(change.bench.prefix + strace + change.command)
    try #require(result.status == 0, "\(result)")
    try #require(change.bench.content == change.new)
    reloads = result.errors.split(separator: "\n").count { $0.hasPrefix("reloading") }
    let calls = Trace(file: file).calls.filter { !$0.isForMemory }
    main = try #require(calls.first).thread
    let lock = try #require(
      calls.firstIndex { $0.name == "flock" && $0.paths.last?.hasSuffix("/lock") ?? false })
    let record = try #require(
      calls.lastIndex { $0.name == "renameat" && $0.paths.last?.hasSuffix("/entry") ?? false })
    let end = try #require(calls[record...].firstIndex { $0.name == "fsync" })
    replacement = try #require(
      calls.firstIndex {
        $0.name == "renameat" && $0.paths.last?.hasSuffix("/corosync.conf") ?? false
      })
    range = lock..<(end + 1)
    self.calls = calls
    try #require(range.contains(replacement))
  }

  /// The calls of the main thread in the range.
  var mainCalls: [TraceCall] { calls[range].filter { $0.thread == main } }

  /// The calls of the main thread in the range that have a lasting effect.
  var mainDeeds: [TraceCall] { mainCalls.filter { !$0.isPassing } }

  /// The calls of the main thread with a lasting effect, from the last reload on.
  var mainDeedsFromLastReload: [TraceCall] {
    let isMessage = { (call: TraceCall) in
      call.name == "write" && call.paths.contains { $0.contains("-output-") }
    }
    // The program announces each reload, and then the proof.
    let announcements = calls[range].indices.filter {
      calls[$0].thread == main && isMessage(calls[$0])
    }
    let start = announcements.suffix(2).first ?? range.lowerBound
    return calls[start..<range.upperBound].filter { $0.thread == main && !$0.isPassing }
  }

  /// The main thread's calls that can fail because of space, permissions or a broken disk.
  ///
  /// They are those on the live file, its folder and the state folder.
  func fileCalls(from start: FileCallStart) -> [TraceCall] {
    let first = calls.firstIndex { call in
      guard call.thread == main, call.name == "openat", let path = call.paths.last else {
        return false
      }
      return start == .reading
        ? path.hasSuffix("/corosync.conf") : path.contains(".corosync-edit.")
    }
    return calls[(first ?? range.upperBound)..<range.upperBound].filter { call in
      call.thread == main && Self.failing.contains(call.name) && !call.isUnlocking
        && call.paths.contains { $0.contains("/state-#") || $0.contains("/etc") }
    }
  }

  private static let failing: Set = [
    "openat", "write", "fsync", "renameat", "mkdir", "fchown", "fchmod", "flock", "unlinkat",
  ]

  /// True if the call comes before the new content is in place.
  func isBeforeReplacement(_ call: TraceCall) -> Bool {
    calls[..<replacement].contains(call)
  }
}
