import CorosyncConf
import FoundationEssentials

/// The step that gives all members the same key, before a restart turns encryption on.
///
/// That is the key which some of them have, or else a new one. No running daemon reads the key file,
/// so it may stay after a rollback.
struct ProvideKey: JobStepWithoutUndo {
  let path: String

  /// The file with which the members will start.
  let file: Data
  let title = "copy the key to all members"

  /// Returns the step for a restart with a new file; nil if the members need no key, or have one.
  static func needed(from old: Configuration, to new: Configuration, _ context: JobContext)
    throws(StepFailure) -> ProvideKey?
  {
    guard let path = new.keyPath(newAfter: old) else { return nil }
    let step = ProvideKey(path: path, file: Data(new.document.bytes))
    if try step.isDone(context) { return nil }
    _ = try step.holder(context)
    return step
  }

  /// Returns a member that has a key; throws if there are different ones, since none may be lost.
  private func holder(_ context: JobContext) throws(StepFailure) -> Participant? {
    let holders = try context.states(of: context.members, keys: [path])
      .filter { !$0.state.keys.isEmpty }
    guard Set(holders.map(\.state.keys)).count <= 1 else {
      throw StepFailure(
        "\(list(holders.map { escaped($0.machine.name) })) have different keys in \(redacted(path))",
        advice:
          "no corosync uses these files yet, so move them away on all nodes, or on all but one")
    }
    return holders.first?.machine
  }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    let keys = Set(try context.states(of: context.members, keys: [path]).map(\.state.keys))
    return keys.count == 1 && !keys.contains([:])
  }

  func run(_ context: JobContext) throws(StepFailure) {
    let key = try context.key(at: path, on: holder(context)) ?? context.newKey
    try context.perform(PutKey(key: Data(key), path: path), on: context.members)
    try context.refuse(
      RestartPreflight.objectionsOfTestRuns(to: Configuration(ofClusterNode: file), context))
  }
}
