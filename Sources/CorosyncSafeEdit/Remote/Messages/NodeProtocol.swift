import CorosyncStore

/// The protocol between this program and the one on another node.
///
/// Each message is a line of JSON. Each request has a number, which its reply repeats.
///
/// Both ends must have the same version. A program that links this library starts the installed
/// `corosync-edit` as its agent, and the two are upgraded at different times.
enum NodeProtocol {
  /// The version of the protocol, which increases with every change of a message.
  static let version = 10

  /// The length limit of a line in bytes, enough for two files in base64.
  static let lineLimit = 4 * ConfigurationFile.sizeLimit
}

struct NodeTaskEnvelope: Codable, Hashable, Sendable {
  let number: Int
  let task: NodeTask
}

struct NodeAnswerEnvelope: Codable, Hashable, Sendable {
  let number: Int
  let answer: NodeAnswer
}

/// The first message of the program on a node.
struct NodeGreeting: Codable, Hashable, Sendable {
  let version: Int

  /// The nodeid in the running cluster; nil if no corosync runs on the machine.
  let node: UInt32?

  /// The reason why the program can't work on the node; nil if it can.
  let problem: String?

  /// The way to type a command on the node; nil if the program there is too old to say so.
  var shell: ShellCommandPrefix? = .here

  /// Nil if the program there is too old to send it.
  var hostName: String? = CorosyncStore.hostName()

  /// True if the node's pmxcfs does not respond; nil means false.
  var isPmxcfsDead: Bool?
}
