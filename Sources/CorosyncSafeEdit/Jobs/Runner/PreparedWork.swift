/// The work for a ``ClusterJob``, checked and ready to run.
package protocol PreparedWork {
  /// The effects that the user should know, one clause each.
  var notes: [String] { get }

  /// The change of the file; nil if there is no single one.
  var edit: PreparedEdit? { get }

  /// False if there is nothing to do.
  var hasWork: Bool { get }

  /// Does the work; throws if it is refused, and nothing was changed.
  func run() throws(SafeEditError) -> JobOutcome
}
