import CorosyncSafeEdit
import Synchronization

/// The changes of dead programs that a command has ended before its own work.
final class SettledChanges: Sendable {
  private let changes = Mutex<[SettledChange]>([])

  func add(_ change: SettledChange) { changes.withLock { $0.append(change) } }

  /// The lines that follow a refusal, whose "nothing was written" is only about the new change.
  var linesAfterRefusal: [String] {
    changes.withLock { $0 }.map { "but before that, \($0.description)" }
  }
}
