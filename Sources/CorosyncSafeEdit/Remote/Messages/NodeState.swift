import CorosyncConf
import FoundationEssentials

/// The picture of a node that a ``Read`` returns.
///
/// The parts differ in cost, so only those that were asked for are read. Each can fail alone.
struct NodeState: Codable, Sendable {
  /// The basic facts of the machine, with those of its own parts that were asked for.
  var machine: Fetched<MachineState> = .notAsked

  /// The file that a change would replace, with its record of changes.
  var files: Fetched<NodeFileAndOpenChanges> = .notAsked

  /// What the daemon reports of its members, links and votes.
  var cluster: Fetched<ClusterState> = .notAsked

  /// The comparison of the running cluster with that file.
  var comparison: Fetched<NodeComparison> = .notAsked
  var runningKeys: Fetched<RunningKeys> = .notAsked

  /// Nil if there is no such change.
  var unattendedChange: Fetched<UnattendedEntry?> = .notAsked

  /// True if a command on the machine has the ``TurnLock``.
  var hasTurn: Fetched<Bool> = .notAsked

  /// The state of Pacemaker that a job has stored; nil if there is none.
  var pacemakerSnapshot: Fetched<PacemakerSnapshot?> = .notAsked
  var separationFacts: Fetched<SeparationFacts> = .notAsked
  var repairFacts: Fetched<RepairFacts> = .notAsked
}

/// An open change on which neither its program nor a guard is working.
struct UnattendedEntry: Codable, Sendable {
  let entry: String

  /// The name under which `history` lists the change.
  let name: String
}

/// The keys that a daemon has loaded; see ``RunningConfiguration``.
struct RunningKeys: Codable, Hashable, Sendable {
  /// The keys, written as a file.
  let file: Data

  /// True if corosync has refused its last reload, so that ``file`` may lack keys.
  var isDamaged = false

  /// The settings that corosync is seen to use; nil unless the keys are damaged.
  var observed: ObservedSettings?
}

extension RunningKeys {
  init(_ running: RunningConfiguration) {
    self.init(
      file: Data(running.keys.document.bytes), isDamaged: running.isDamaged,
      observed: running.observed)
  }
}

extension Result where Success == NodeState, Failure == NodeRefusal {
  /// Returns a part that was asked for, or the reason why it could not be read.
  subscript<Value>(part: KeyPath<NodeState, Fetched<Value>>) -> NodeAnswer<Value> {
    flatMap { $0[keyPath: part].result.mapError { NodeRefusal($0.message) } }
  }
}
