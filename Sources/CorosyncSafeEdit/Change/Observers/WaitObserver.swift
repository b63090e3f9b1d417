/// An observer that is told more about waits than an ``EditEvent`` says.
package protocol WaitObserver: EditObserver {
  /// False if nobody would see ``isWaiting(for:)``, so that corosync need not be asked for it.
  var showsWaits: Bool { get }

  /// Called when a verification begins to wait for something else.
  func isWaiting(for state: AwaitedState)

  /// Called with the last step of a series, before the user can confirm it.
  func willAwaitConfirmation(of step: EditOutcome)

  /// Called during that wait with the reasons to hold the rollback; they are empty when a hold ends.
  func holdDidChange(to reasons: [String])
}

/// Tells an observer what a verification is waiting for, each time that changes.
struct WaitAnnouncer {
  private let observer: any WaitObserver
  private var latest: AwaitedState?

  /// Nil if the observer does not show waits.
  init?(to observer: any EditObserver) {
    guard let observer = observer as? any WaitObserver, observer.showsWaits else { return nil }
    self.observer = observer
  }

  /// Announces a state; nil leaves the previous one.
  mutating func announce(_ state: AwaitedState?) {
    guard let state, state != latest else { return }
    latest = state
    observer.isWaiting(for: state)
  }
}
