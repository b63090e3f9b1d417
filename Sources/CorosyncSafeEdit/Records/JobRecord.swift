import CorosyncConf
import FoundationEssentials

/// The record of an unfinished job, of which every machine of the job has a copy.
///
/// All machines get the record before the first step, and lose it after the last one. The members
/// are the last to get it and the first to lose it, so if one of them lacks it, the job has not
/// begun or is over.
struct JobRecord: Codable, Hashable, Sendable {
  /// A machine on which a job works.
  struct Participant: Codable, Hashable, Sendable {
    let name: String
    let id: UInt32
    let addresses: [String]

    /// True if the machine was a member of the cluster when the job began.
    let isMember: Bool

    init(_ node: Node, isMember: Bool) {
      name = node.label
      id = node.id?.value.rawValue ?? 0
      self.isMember = isMember
      addresses = node.addresses.texts
    }

    /// Creates a machine that is no member, and that may be missing from every file.
    init(outsider name: String, id: NodeID?, addresses: [String]) {
      self.name = name
      self.id = id?.rawValue ?? 0
      self.addresses = addresses
      isMember = false
    }
  }

  /// One program's work on a job.
  struct Run: Codable, Hashable, Sendable {
    let job: String

    /// The number of the run, from 1; a machine takes no more requests from earlier runs.
    var number = 1

    /// The name of the machine on which the program runs.
    var node: String
    var process: Int32
  }

  var run: Run

  /// The name of the job's type, and the job as JSON.
  let kind: String
  var details: Data

  /// The request in a form that is equal if the same is asked for again; never printed.
  let subject: String
  let command: String
  let machines: [Participant]

  /// The checks that the user has overridden for the job, and those that it need not repeat.
  let forced: Set<String>

  /// True once the job can no longer be undone.
  var isPastReturn = false

  /// The ssh targets at which the machines were reached, by their names or nodeids; nil from earlier
  /// programs.
  var logins: [String: String]?

  var id: String { run.job }

  /// The `kind` of a repair's record.
  static let repairKind = "repair"

  /// True for a repair, which holds other changes back only while it runs, or has a move to finish.
  ///
  /// What any other interrupted one leaves is a broken cluster, and no half-done job.
  var isOfRepair: Bool { kind == Self.repairKind }

  /// The machines that show if the job is over: the members, or all machines of a new cluster.
  var witnesses: [Participant] {
    machines.contains(where: \.isMember) ? machines.filter(\.isMember) : machines
  }
}

typealias Participant = JobRecord.Participant
