import CorosyncConf
import CorosyncStore

/// A comparison of all members with the file; encodes as the JSON of `corosync-edit verify`.
///
/// It has all that the command prints.
public struct VerifyReport: Sendable, Encodable {
  /// A reason why the cluster does not run the file, or is not known to.
  public struct Problem: Sendable, CustomStringConvertible {
    /// The kinds of problems; later versions may add more.
    public enum Kind: Sendable {
      /// No working interface of this machine has the address of one of its links.
      case address
      /// A node of the file is not a member.
      case nodeAway
      /// A version, a value, a link or the quorum is not as the file says, or is not known.
      case runningState
      /// The pmxcfs of a member is not in the cluster.
      case pmxcfs
      /// A link between two other members is down.
      case linkBetweenOthers
      /// A node has another file or key file.
      case otherFile
      /// A job has begun and has not ended, a change has stopped partway, or the
      /// rollback of an unconfirmed change is held.
      case unfinishedJob
      /// A member could not be asked for its files or its links.
      case notChecked
    }

    /// The kind of the problem.
    public let kind: Kind

    /// The other node that has or reports the problem; nil if no single one is known.
    public var node: String?

    /// The problem as one clause.
    public let description: String

    /// The reasons why the node is offline; nil for other problems, and if its machine was not asked.
    package var joinCheck: JoinFailureReasons?

    /// True if the ``Doctor`` may find the cause of the problem.
    var isForDoctor: Bool {
      let isJobOfOtherNode = kind == .unfinishedJob && node != nil
      return [.otherFile, .pmxcfs, .linkBetweenOthers].contains(kind) || isJobOfOtherNode
    }
  }

  /// All problems; empty if the cluster runs the file.
  public internal(set) var problems: [Problem]

  /// The members whose files could not be compared; each is one of the ``problems``.
  public let notAsked: [UnreachableNode]

  package let path: String
  package let file: [UInt8]

  /// The comparison on this node.
  package let running: ClusterComparison
  package let others: [OtherNode]

  /// The counters of the links from this node.
  package let linkCounters: [LinkCounters]

  /// The members between which the links could not be checked.
  package internal(set) var linksNotChecked: [String] = []

  /// The work that has begun on this node, and has not ended; nil if there is none.
  var unfinishedWork: UnfinishedWork?

  /// True if there are no ``problems``.
  public var isVerified: Bool { problems.isEmpty }

  /// The members that were asked, and whose corosync or corosync-qdevice needs a restart.
  public var restartNeeded: [String] {
    let labels = others.filter { $0.comparison?.needsRestart == true }.map(\.label)
    guard running.needsRestart else { return labels }
    let own = running.configuration.node(running.state.localNode)?.label
    return [own ?? "nodeid \(running.state.localNode)"] + labels
  }

  /// True if the cluster has no quorum or a node is offline.
  package var isCritical: Bool {
    let lacksQuorum = running.state.quorum?.isQuorate == false
    return lacksQuorum || !running.away.isEmpty
  }

  /// True if the ``Doctor`` may find the cause of a problem.
  package var isForDoctor: Bool {
    if !running.away.isEmpty || problems.contains(where: \.isForDoctor) { return true }
    return running.verification.failures.contains { failure in
      switch failure {
      case .linkDown, .notQuorate, .deviceSilent, .memberLost, .memberVersion: true
      default: false
      }
    }
  }

  /// True if some problems may only be the result of an edit that was never loaded.
  package var mayHaveUnloadedEdits: Bool {
    let hasOtherVersion = running.state.joined.contains { member in
      let version = member.configVersion ?? 0
      return version != running.verification.version
    }
    return hasOtherVersion || hasOtherValues || running.copyFault != nil
      || problems.contains { $0.kind == .otherFile }
  }

  /// True if a daemon has values that its file does not have, as after `corosync-cmapctl -s`.
  package var hasOtherValues: Bool {
    running.verification.failures.contains { failure in
      switch failure {
      case .keyDiffers, .keyNotInFile: true
      default: false
      }
    }
  }

  /// Encodes the report; the problems are in the field `failures`.
  public func encode(to encoder: any Encoder) throws {
    let json: JSONObject = [
      "verified": isVerified, "file": path, "configVersion": running.verification.version,
      "failures": problems.map(\.description), "notAsked": notAsked.map(\.label),
      "restartNeeded": restartNeeded,
      "linksNotChecked": linksNotChecked,
      "unfinished": unfinishedWork.map { UnfinishedWorkAdvisor($0).json },
      "members": running.state.members.map { MemberJSON($0, in: running.configuration) },
    ]
    try json.encode(to: encoder)
  }
}
