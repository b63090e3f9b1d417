/// Tells an observer what a verification is waiting for, each time that changes.
struct WaitAnnouncer {
  private let observer: any EditObserver
  private var latest: AwaitedState?

  /// Nil if the observer does not show waits.
  init?(to observer: any EditObserver) {
    guard observer.showsWaits else { return nil }
    self.observer = observer
  }

  /// Announces a state; nil leaves the previous one.
  mutating func announce(_ state: AwaitedState?) {
    guard let state, state != latest else { return }
    latest = state
    observer.report(.stillWaiting(state.description))
  }
}
