import CorosyncStore

/// The protocol between this program and the one on another machine.
///
/// Each message is a line of JSON. Each request has a number, which its reply repeats.
///
/// Both ends must have the same version. A program that links this library starts the installed
/// `corosync-edit` as its agent, and the two are upgraded at different times.
enum NodeProtocol {
  /// The version of the protocol, which increases with every change of a message.
  static let version = 15

  /// The length limit of a line in bytes, enough for two files in base64.
  static let lineLimit = 4 * ConfigurationFile.sizeLimit

  /// What to do about an agent with another version, as one clause.
  static let adviceOnOtherVersion =
    "build the calling program with the release of corosync-edit that is installed, or install the "
    + "release that it was built with"
}

/// The first message of an agent; every version of the protocol has the first two fields.
struct Greeting: Codable, Sendable {
  /// The machine on which the agent runs.
  struct Sender: Codable, Sendable {
    let hostName: String

    /// The way to type a command there.
    let shell: ShellCommandPrefix

    /// The nodeid in the running cluster; nil if the agent was started for a machine.
    var node: UInt32?

    /// The basic facts; nil if the agent was started for a node.
    var report: MachineState?

    /// True if the node's pmxcfs does not respond.
    var isPmxcfsDead = false
  }

  var version = NodeProtocol.version

  /// The reason why the agent can't work; nil if it can.
  var problem: String?

  /// Nil if the caller has another version.
  var sender: Sender?
}

struct RequestEnvelope<Request: NodeRequest>: Encodable {
  let number: Int
  let kind = Request.kind

  /// The job that asks; a machine refuses its requests once a later program has taken it over.
  let job: JobRecord.Run?
  let request: Request
}

struct ReplyEnvelope<Reply: Codable & Sendable>: Codable, Sendable {
  let number: Int
  private let outcome: Outcome

  private enum Outcome: Codable {
    case done(Reply)
    case refused(NodeRefusal)
  }

  init(number: Int, _ answer: NodeAnswer<Reply>) {
    self.number = number
    switch answer {
    case .success(let reply): outcome = .done(reply)
    case .failure(let refusal): outcome = .refused(refusal)
    }
  }

  var answer: NodeAnswer<Reply> {
    switch outcome {
    case .done(let reply): .success(reply)
    case .refused(let refusal): .failure(refusal)
    }
  }
}
