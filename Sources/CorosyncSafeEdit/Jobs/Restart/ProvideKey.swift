import CorosyncConf
import FoundationEssentials

/// The step that gives all members a new key, before a restart turns encryption on.
///
/// No running daemon reads the key file, so it may stay after a rollback.
struct ProvideKey: JobStepWithoutUndo {
  let path: String

  /// The file with which the members will start.
  let file: Data
  let title = "copy a new key to all members"

  /// Returns the step for a restart with a new file; nil if the members need no key, or have one.
  static func needed(from old: Configuration, to new: Configuration, _ context: JobContext)
    throws(StepFailure) -> ProvideKey?
  {
    guard let path = new.keyPath(newAfter: old) else { return nil }
    let step = ProvideKey(path: path, file: Data(new.document.bytes))
    return try step.isDone(context) ? nil : step
  }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    let keys = Set(try context.states(of: context.members, keys: [path]).map(\.state.keys))
    return keys.count == 1 && !keys.contains([:])
  }

  func run(_ context: JobContext) throws(StepFailure) {
    try context.perform(PutKey(key: Data(context.newKey), path: path), on: context.members)
    try context.refuse(
      RestartPreflight.objectionsOfTestRuns(to: Configuration(ofClusterNode: file), context))
  }
}
