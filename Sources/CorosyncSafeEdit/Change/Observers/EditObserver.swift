/// A receiver of questions and events during a change.
public protocol EditObserver: Sendable {
  /// Returns true to carry out a change, a reload, a restart, a job or a repair that passes all checks.
  ///
  /// It is asked again if the cluster changes meanwhile, and the plan then has something new. A
  /// dry run does not ask, and neither does a restart that was part of a confirmed plan.
  func confirm(_ plan: ChangePreview) -> Bool

  /// Returns true to continue with the next step, after all previous ones were verified.
  ///
  /// It is also asked once before an unfinished change or job is finished, confirmed or rolled back.
  func goOn(with step: SeriesStep) -> Bool

  /// Receives an event; the change waits until this function returns.
  func report(_ event: EditEvent)

  /// The reason to abort the change, as one clause; nil, the default, to continue.
  ///
  /// The editor reads this before it writes the file, while the cluster loads the new content, and
  /// between steps. A change that has been written by then is rolled back.
  var interruption: String? { get }

  /// True to receive ``EditEvent/stillWaiting(_:)``; false by default, since it takes more requests
  /// to corosync.
  var showsWaits: Bool { get }
}

extension EditObserver {
  public var interruption: String? { nil }
  public var showsWaits: Bool { false }
}

/// An observer that agrees to every change that passes all checks and ignores all events.
public struct SilentObserver: EditObserver {
  /// Creates the observer.
  public init() {}

  public func confirm(_ plan: ChangePreview) -> Bool { true }
  public func goOn(with step: SeriesStep) -> Bool { true }
  /// Ignores the event.
  public func report(_ event: EditEvent) {}
}
