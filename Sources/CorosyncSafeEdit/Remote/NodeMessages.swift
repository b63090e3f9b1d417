import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// The protocol between this program and the one on another node.
///
/// Each message is a line of JSON. Each request has a number, which its reply repeats.
enum NodeProtocol {
  /// The version of the protocol, which increases with every incompatible change.
  static let version = 3

  /// The length limit of a line in bytes, enough for two files in base64.
  static let lineLimit = 4 * ConfigurationFile.sizeLimit
}

/// A request to a node.
enum NodeTask: Codable, Hashable, Sendable {
  /// Send the node's file, with its record of changes.
  case look
  /// Send the key file that the node's configuration uses.
  case sendKey
  /// Compare the running cluster, as the node sees it, with the node's file.
  case verify
  /// Write the files of a cluster, which the machine will join.
  case join(NodeFiles)
  /// Rename the configuration and key file of a node that was removed.
  case leave
  /// Check a content on the node.
  case check(NodeCandidate)
  /// Record a change with all its contents, without changing the file.
  case stage(NodeStaging)
  /// Write the new content, which every node has recorded.
  case place
  /// Make all nodes of the cluster load their files.
  case reload
  /// Check that the cluster, as the node sees it, runs the current content of the file.
  case prove
  /// Write the old content back.
  ///
  /// If `isPlaced` is true, it gets a higher `config_version`, because a node may have loaded the
  /// new content.
  case goBack(isPlaced: Bool)
  /// Record that the change is final.
  case stand
  /// Let the node's guard wait this long for the user's confirmation.
  case awaitWord(seconds: Int)
  /// Close the change, whose result every node knows.
  case close
  /// Close the record of a series of changes that has ended.
  case endSeries(String)
  /// Pass the user's decision to the guard of a change.
  case word(UserDecision, entry: String)
  /// Carry out a request as a machine; as part of a job, only if no later program has taken it over.
  case machine(MachineTask, of: JobRecord.Run? = nil)
}

struct NodeRequest: Codable, Hashable, Sendable {
  let number: Int
  let task: NodeTask
}

struct NodeReply: Codable, Hashable, Sendable {
  let number: Int
  let answer: NodeAnswer
}

/// The answer of a node to a request.
enum NodeAnswer: Codable, Hashable, Sendable {
  case view(NodeView)
  /// The objections to a content, with the checksum of the key file that it would use.
  case objections([Objection], keyFile: String?)
  case key(Data)
  case sight(NodeSight)
  /// The request was carried out, with warnings.
  case done(doubts: [String])
  case proof(NodeLoadResult)
  case machine(ParticipantState)
  /// The output of a script, or the content of a file.
  case output(Data)
  /// The request was refused, for this reason.
  case refused(String)
  /// The request was refused because another program is working on the file.
  case busy

  /// The reason of a refusal; nil for other answers.
  var refusal: String? { if case .refused(let reason) = self { reason } else { nil } }

  /// The node's file and records; nil for other answers.
  var view: NodeView? { if case .view(let view) = self { view } else { nil } }

  /// True if the request was carried out.
  var isDone: Bool { if case .done = self { true } else { false } }

  /// The message for an answer that does not fit the request.
  static let makesNoSense = "it gave an unexpected answer"
}

/// The first message of the program on a node.
struct NodeGreeting: Codable, Hashable, Sendable {
  let version: Int

  /// The nodeid in the running cluster; nil if no corosync runs on the machine.
  let node: UInt32?

  /// The reason why the program can't work on the node; nil if it can.
  let problem: String?

  /// The way to type a command on the node; nil if the program there is too old to say so.
  var shell: MachineShell? = .here
}

/// The file of a node, with its record of changes.
struct NodeView: Codable, Hashable, Sendable {
  let file: Data

  let addresses: [String]

  /// The checksum of the key file that the configuration uses; nil if it uses none.
  let keyFile: String?

  /// The number for the node's next change.
  let nextNumber: Int

  /// The highest `config_version` that the rollback of a recorded change may have used; 0 if there
  /// is none.
  let highestVersion: UInt64

  /// The unfinished change of all nodes; nil if there is none.
  let open: NodeOpenChange?

  /// The unfinished series of changes; nil if there is none.
  var series: NodeOpenSeries?
}

/// An unfinished change of all nodes, as one node reports it.
struct NodeOpenChange: Codable, Hashable, Sendable {
  let entry: String

  /// The number of seconds in which the user can still confirm the change; nil if the change waits
  /// for no confirmation.
  let secondsForWord: Int?

  /// True if the node's guard has the change, because the program that made it is gone.
  let isGuarded: Bool

  let isNew: Bool

  /// True if the guard has nothing left to do.
  let isAtRest: Bool

  /// The process that holds the change; nil if the node has an older release of this program.
  let process: Int32?
}

/// The state of the running cluster as one node reports it.
public struct NodeSight: Codable, Hashable, Sendable {
  /// The `config_version` that the node's corosync has loaded; nil if its configuration has none.
  public let version: UInt64?

  /// True if the node sees a quorum; nil if no quorum provider is loaded.
  public let isQuorate: Bool?

  /// The nodeids of the members that the node sees, including its own, in ascending order.
  public let members: [UInt32]

  /// The differences between the node's file and its running configuration, one clause each; empty
  /// if there are none.
  public internal(set) var messages: [String]
}

/// The files that a machine needs to join a cluster.
struct NodeFiles: Codable, Hashable, Sendable {
  let configuration: Data

  /// The content of the key file; nil if it is copied in another way or not used.
  let key: Data?

  /// The command that adds the node, for the journal of the machine.
  let command: String
}

struct NodeCandidate: Codable, Hashable, Sendable {
  let bytes: Data
  let forced: [String]
}

/// The contents of a change, which every node records before any file is changed.
struct NodeStaging: Codable, Hashable, Sendable {
  let entry: String
  let bytes: Data
  let wayBackVersion: UInt64
  let command: String
  let user: UInt32
  let login: String?
  let forced: [String]

  /// The time limit for the cluster to load the new content, in seconds.
  let proofSeconds: Int

  /// The nodeid of the node that started the change.
  let starter: UInt32

  let members: [UInt32]

  /// True if the user has to confirm the change after it is verified.
  let needsWord: Bool

  /// The series to which the change belongs; nil if it is a single change.
  var series: NodeSeries?

  /// The id of the job to which the change belongs; nil for none.
  var job: String?
}

/// A series of changes as a node sends it to the others, which all record it until it ends.
struct NodeSeries: Codable, Hashable, Sendable {
  let id: String

  /// The content of the record.
  let record: Data

  init(_ series: ChangeSeries) { (id, record) = ("\(series.id)", Data(series.text)) }
}

/// An unfinished series of changes, as one node reports it.
struct NodeOpenSeries: Codable, Hashable, Sendable {
  let id: String
  let purpose: String

  /// True if a program on that node is working on the series.
  let isHeld: Bool
}

struct NodeLoadResult: Codable, Hashable, Sendable {
  /// The reasons why the cluster does not run the content; empty if it does.
  var reasons: [String]

  /// True if one more reload is needed, because the pings still follow the old token timeout.
  var needsReload: Bool
  var doubts: [String]
}
