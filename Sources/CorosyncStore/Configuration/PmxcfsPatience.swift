import Synchronization

/// Lets the reads of this process wait for `/etc/pve` beyond their usual limit.
///
/// A healthy pmxcfs stands still while corosync forms a membership, or while a slow disk syncs its
/// database. Most commands give up early anyway. Those that would draw a wrong conclusion from
/// that, or abandon begun work, ask for patience.
package enum PmxcfsPatience {
  /// Says whether to go on with a wait that has lasted for a time.
  package typealias Condition = @Sendable (_ waited: Duration) -> Bool

  /// The end of a wait for a call or a probe.
  enum Ending<Value> {
    case answered(Value)

    /// `isConfirmedHang` is true if the wait has outlasted any stall, and nothing explains it.
    case silent(isConfirmedHang: Bool)

    var value: Value? { if case .answered(let value) = self { value } else { nil } }
  }

  private struct Grant {
    let condition: Condition

    /// A program that links this library may live on after the work that needed the patience.
    let expiry = ContinuousClock.now + .seconds(300)
  }

  /// The longest silence that counts as a stall; one of 7.6 seconds was seen on slow disks.
  package static let longestStall = Duration.seconds(15)

  /// The limit of a wait, whatever its condition says.
  static let limit = Duration.seconds(30)

  /// The time between two checks of the condition.
  private static let interval = Duration.milliseconds(250)

  private static let current = Mutex<Grant?>(nil)

  private static var condition: Condition? {
    guard let grant = current.withLock({ $0 }), grant.expiry > .now else { return nil }
    return grant.condition
  }

  static var isGranted: Bool { condition != nil }

  /// Extends the waits that follow, each for as long as a condition holds.
  ///
  /// The patience ends with the first wait that gets no answer, so that the waits don't add up.
  package static func grant(while condition: @escaping Condition) {
    current.withLock { $0 = Grant(condition: condition) }
    PmxcfsProbe.forgetHangs()
  }

  static func withdraw() { current.withLock { $0 = nil } }

  /// Waits for a reply for the usual time, and then for as long as the granted condition holds.
  static func wait<Value>(for reply: ThreadReply<Value>, usually usualLimit: Duration)
    -> Ending<Value>
  {
    let ending = wait(for: reply, usually: usualLimit, then: condition)
    if ending.value == nil { withdraw() }
    return ending
  }

  static func wait<Value>(
    for reply: ThreadReply<Value>, usually usualLimit: Duration, then condition: Condition?
  ) -> Ending<Value> {
    let start = ContinuousClock.now
    if let value = reply.wait(until: start + usualLimit) { return .answered(value) }
    guard let condition else { return .silent(isConfirmedHang: false) }
    while case let waited = ContinuousClock.now - start, waited < limit {
      guard condition(waited) else { return .silent(isConfirmedHang: waited >= longestStall) }
      if let value = reply.wait(until: .now + interval) { return .answered(value) }
    }
    return .silent(isConfirmedHang: false)
  }
}
