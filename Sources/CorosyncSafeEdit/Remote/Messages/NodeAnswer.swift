import FoundationEssentials

/// The answer of a node to a request.
///
/// The names of the cases and of their values are part of the protocol.
indirect enum NodeAnswer: Codable, Hashable, Sendable {
  case view(NodeFileAndOpenChanges)
  /// The objections to a content, with the checksum of the key file that it would use.
  case objections([Objection], keyFile: String?)
  /// The result of each path, in the order of the request.
  case probed([PathProbe.Result])
  /// The result of ``PathMTUProbe/run()``.
  case probedMTU([PathMTUProbe.Result])
  case key(Data)
  /// The keys that the daemon has loaded, written as a file; see ``RunningConfiguration``.
  case runningKeys(Data, isDamaged: Bool, observed: ObservedSettings?)
  case sight(NodeSight)
  /// The request was carried out, with warnings.
  case done(doubts: [String])
  case proof(ClusterLoadAnswer)
  case rollbackHarm(RollbackHarm)
  case machine(JobMachineState)
  /// The output of a script, or the content of a file.
  case output(Data)
  /// The request was refused, for this reason.
  case refused(String)
  /// The request was refused because another program is working on the file.
  case busy

  /// The reason of a refusal; nil for other answers.
  var refusal: String? { if case .refused(let reason) = self { reason } else { nil } }

  /// The node's file and records; nil for other answers.
  var view: NodeFileAndOpenChanges? { if case .view(let view) = self { view } else { nil } }

  /// True if the request was carried out.
  var isDone: Bool { if case .done = self { true } else { false } }

  /// The message for ``busy``.
  static let busyMessage = "another program is working on its file"

  /// The message for an answer that does not fit the request.
  static let makesNoSense = "it gave an unexpected answer"
}

struct ClusterLoadAnswer: Codable, Hashable, Sendable {
  /// The reasons why the cluster does not run the content; empty if it does.
  let failures: [LoadProblem]
  let warnings: [LoadProblem]

  /// True if one more reload is needed, because the pings still follow the old token timeout.
  let needsReload: Bool

  /// Nil without a quorum provider.
  let isQuorate: Bool?

  /// True if the node was seen without quorum at any time during the change; nil means false.
  var hasLackedQuorum: Bool?
}
