import CorosyncStore

extension [ICMPPingProbe] {
  /// Collects the answers to one round of pings, for 100 ms or until `isDone`.
  func awaitAnswers(until isDone: () -> Bool) {
    _ = SystemClock().poll(every: .milliseconds(5), within: .milliseconds(100)) { () -> Bool? in
      for ping in self { ping.collect() }
      return isDone() ? true : nil
    }
  }
}
