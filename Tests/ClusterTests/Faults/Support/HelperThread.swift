import TestSupport

/// A second thread of the program, which waits for work from the main thread.
///
/// strace counts the calls of each thread separately, but takes one number for all of them. So the
/// main thread is stopped after a call, the gate, while the helper waits. Then only the helper is
/// traced, and its calls are counted from there.
struct HelperThread {
  /// The number of older threads that still run at the gate, besides the main one.
  let ordinal: Int

  /// The call after which the main thread is stopped.
  let gate: TraceCall

  /// The helper's calls in the range after the gate, with their numbers counted from the gate.
  ///
  /// If one call is repeated many times, for example to read all keys of a map, only the first and
  /// the last are here. The others leave nothing else behind.
  let points: [(call: TraceCall, number: Int)]

  /// The number of calls in the range that the C library makes before the thread does anything.
  let startup: Int

  /// All helper threads of a run.
  static func all(in trace: ChangeTrace) -> [HelperThread] {
    let ended = Set(trace.calls.filter { $0.name == "exit" }.map(\.thread))
    let threads = inOrderOfCreation(Set(trace.calls.map(\.thread)), after: trace.main)
    return threads.enumerated().compactMap { index, thread in
      HelperThread(thread, ordinal: threads[..<index].count { !ended.contains($0) }, in: trace)
    }
  }

  /// Returns the threads besides the main one, the oldest first.
  ///
  /// Their first calls may come in any order. Their ids rise, but may wrap around.
  static func inOrderOfCreation(_ threads: some Sequence<Int32>, after main: Int32) -> [Int32] {
    let ids = threads.sorted()
    return ids.filter { $0 > main } + ids.filter { $0 < main }
  }

  private init?(_ thread: Int32, ordinal: Int, in trace: ChangeTrace) {
    let own = trace.calls.indices.filter { trace.calls[$0].thread == thread }
    let range = trace.range
    guard let first = own.first, let last = own.last, last >= range.lowerBound else { return nil }
    let isOlder = first < range.lowerBound
    let waits = own.filter {
      trace.calls[$0].name == "read" && trace.calls[$0].text.contains("[eventfd]")
    }
    let waiting = isOlder ? waits.last { $0 < range.lowerBound } : waits.first
    let gate = isOlder ? range.lowerBound : Self.creation(before: first, in: trace)
    guard let waiting, let gate else { return nil }
    var counts: [String: Int] = [:]
    var points: [(call: TraceCall, number: Int)] = []
    for index in own where index >= waiting && index < range.upperBound {
      let call = trace.calls[index]
      // The call in which the helper waits is repeated when the tracing begins, so it counts too.
      counts[call.name, default: 0] += 1
      if index > waiting { points.append((call, counts[call.name] ?? 0)) }
    }
    self.ordinal = ordinal
    self.gate = trace.calls[gate]
    let texts = [nil] + points.map { $0.call.text } + [nil]
    self.points = points.enumerated().filter { index, _ in
      Set(texts[index...(index + 2)]).count > 1
    }.map(\.element)
    startup = isOlder ? 0 : own.count { $0 <= waiting }
  }

  /// The call that creates a thread, given the first call of that thread.
  private static func creation(before first: Int, in trace: ChangeTrace) -> Int? {
    trace.calls[..<first].lastIndex { $0.thread == trace.main && $0.name.hasPrefix("clone") }
  }
}
