/// The work for a ``ClusterJob``, checked and ready to run.
package protocol PreparedWork {
  /// All that the work does, except the details of its ``edit``; this may ask the machines.
  var shownPlan: ShownPlan { get }

  /// The change of the file; nil if there is no single one.
  var edit: PreparedEdit? { get }

  /// False if there is nothing to do.
  var hasWork: Bool { get }

  /// Does the work; throws if it is refused, and nothing was changed.
  func run() throws(SafeEditError) -> JobOutcome
}
