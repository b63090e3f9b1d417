/// An observer that asks one question before each change, reload or job, and ignores all events.
///
/// ```swift
/// let observer = AskingObserver { plan in
///   print("\(plan)\n\nContinue?")
///   return readLine() == "y"
/// }
/// ```
///
/// It is asked again if the cluster changes meanwhile, and the plan then has something new. A
/// dry run does not ask.
public struct AskingObserver: EditObserver {
  private let agrees: @Sendable (ChangePreview) -> Bool

  /// Creates the observer; `agrees` gets the plan, and returns true to carry it out.
  public init(_ agrees: @escaping @Sendable (ChangePreview) -> Bool) { self.agrees = agrees }

  public func confirm(_ plan: ChangePreview) -> Bool { agrees(plan) }
  public func goOn(with step: SeriesStep) -> Bool { true }

  /// Ignores the event.
  public func report(_ event: EditEvent) {}
}
