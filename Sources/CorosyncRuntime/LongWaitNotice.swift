import Synchronization

/// Tells the user once what the program is waiting for, if the wait takes long.
package struct LongWaitNotice {
  /// The time after which the user is told.
  package static let patience = Duration.seconds(1)

  private static let receiver = Mutex<(@Sendable ([String]) -> Void)?>(nil)

  /// Sets the function that shows the names of what is waited for; without it, nothing is shown.
  ///
  /// The function gets no names when the notice is withdrawn.
  package static func show(by function: @escaping @Sendable (_ names: [String]) -> Void) {
    receiver.withLock { $0 = function }
  }

  /// Shows at once the names of what the program is waiting for.
  package static func tell(_ names: [String]) {
    receiver.withLock { $0 }?(names)
  }

  /// Takes the notice off the screen, before another program asks the user something.
  package static func withdraw() { tell([]) }

  /// The time at which the notice is due; nil after it was shown.
  private var time: Duration?

  /// Begins a wait at `start`; any clock will do, if later calls use the same one.
  package init(from start: Duration) { time = start + Self.patience }

  /// Shows the names of what has not answered yet, if the notice is due.
  package mutating func tell(at now: Duration, _ names: @autoclosure () -> [String]) {
    guard let time, now >= time else { return }
    self.time = nil
    Self.tell(names())
  }
}
