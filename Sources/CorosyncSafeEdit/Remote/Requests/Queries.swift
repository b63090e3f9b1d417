import CorosyncConf
import FoundationEssentials

// The requests that only read. An agent answers them with its `NodeReader`, which can't write.

/// Returns parts of the state of a node.
struct Read: NodeRequest {
  typealias Reply = NodeState

  /// The parts of a ``NodeState``, and those of its ``MachineState``.
  enum Part: String, Codable, Sendable {
    case files, cluster, comparison, runningKeys, unattendedChange, hasTurn
    case pacemakerSnapshot, separationFacts

    /// The basic facts of the machine, which come with all of the following parts too.
    case machine

    /// ``MachineState/jobFolder`` and ``MachineState/hasOpenChange``.
    case job
    case workloads, dependents
  }

  var parts: [Part]

  /// The services whose states are wanted.
  var services: [SystemService] = []

  /// The paths of key files; nil to leave ``MachineState/keyChecksums`` out.
  var keys: [String]?

  /// The seconds for which the logs are read; nil to leave ``MachineState/diagnostics`` out.
  var logAge: Double?

  /// Nil to leave ``NodeState/repairFacts`` out.
  var repairFacts: RepairFacts.Request?

  init(_ parts: Part...) { self.parts = parts }

  var limit: Duration {
    let slowParts = parts.count { $0 == .workloads || $0 == .dependents }
    return .seconds(logAge == nil ? 60 : 90) * (1 + slowParts + (repairFacts == nil ? 0 : 1))
  }

  var awaited: AwaitedReply { logAge == nil ? .state : .work("the test of the links") }
}

extension Read {
  init(repairFacts: RepairFacts.Request) {
    self.init()
    self.repairFacts = repairFacts
  }

  /// Creates the request for the job folder, and for other parts of a ``MachineState``.
  init(services: [SystemService], keys: [String]? = nil, with parts: [Part] = []) {
    self.init()
    self.parts = [.job] + parts
    self.services = services
    self.keys = keys
  }
}

/// Returns a key file, which is never printed.
struct ReadKey: NodeRequest {
  typealias Reply = Data

  /// Nil for the one that the node's configuration uses.
  var path: String?
}

/// Returns the owner and mode of a file.
struct ReadAccess: NodeRequest {
  typealias Reply = PortableFileAccess

  let path: String
}

/// Returns what the rollback of the node's unfinished change or series would cost.
struct JudgeRollback: NodeRequest {
  typealias Reply = RollbackHarm

  /// The nodes that say that they run the new content, whether or not corosync knows that.
  var loadedBy: Set<NodeID> = []

  var awaited: AwaitedReply { .state }
}

/// Returns how far the daemon has got with joining the nodes of a file.
struct ReadJoinProgress: NodeRequest {
  typealias Reply = JoinProgress

  let file: Data
}

/// Returns the copies that ``CopyNodeFiles`` has made under a name.
struct ReadSeparationBackup: NodeRequest {
  typealias Reply = SeparationBackup

  let name: String
}

/// The directory with the copies of a node's files from before its separation.
struct SeparationBackup: Codable, Sendable {
  let path: String
  let isComplete: Bool
}

/// Waits until pmxcfs has joined a quorate corosync; returns false if that times out.
struct AwaitPmxcfs: NodeRequest {
  typealias Reply = Bool

  var awaited: AwaitedReply { .work("pmxcfs to join") }
}

// MARK: The network

/// Returns the end of a link for each of the addresses that the machine has.
struct ReadEndpoints: NodeRequest {
  typealias Reply = [LinkEndpoint]

  let requests: [LinkEndpoint.Request]
}

/// Returns the lowest latency of the running links to each other node, in milliseconds.
struct ReadLatencies: NodeRequest {
  typealias Reply = [UInt32: Double]

  var awaited: AwaitedReply { .probes }
}

struct LookUpNames: NodeRequest {
  typealias Reply = NameLookups

  let request: NameLookups.Request
}

/// Tests paths from the node to others; returns the results in their order.
struct ProbePaths: NodeRequest {
  typealias Reply = [PathProbe.Result]

  let paths: [PathProbe.Ends]

  var awaited: AwaitedReply { .probes }
}

/// Tests whether paths from the node to others carry packets of a size.
struct ProbeMTU: NodeRequest {
  typealias Reply = [PathMTUProbe.Result]

  let paths: [PathProbe.Ends]
  let size: Int

  var awaited: AwaitedReply { .probes }
}
