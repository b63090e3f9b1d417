import CorosyncConf

/// A problem that one node sees after a reload.
///
/// The names of the properties and cases are part of the protocol between the nodes.
struct LoadProblem: Codable, Hashable, Sendable {
  /// A fault between the node and a peer, which other nodes may report too.
  enum PathFault: Codable, Hashable, Sendable {
    case memberLost
    case linkDown(UInt8)

    /// The link is connected, but loses packets or is slow.
    case poorLink(UInt8)

    var link: LinkNumber? {
      switch self {
      case .memberLost: nil
      case .linkDown(let link), .poorLink(let link): LinkNumber(rawValue: link)
      }
    }
  }

  struct Path: Codable, Hashable, Sendable {
    let fault: PathFault
    let peer: UInt32

    /// What is known about the cause, with its leading colon; empty if nothing is.
    var explanation = ""
  }

  /// The problem as the node sees it, in one clause.
  let message: String

  /// Nil if the problem is not one of the path to another node.
  private(set) var path: Path?

  init(_ message: String, on path: Path? = nil) {
    self.message = message
    self.path = path
  }

  init(_ failure: Verification.Failure, in configuration: Configuration, explanation: String = "") {
    let version = configuration.configVersion ?? 0
    message = failure.message(in: configuration, version: version) + explanation
    switch failure {
    case .memberLost(let peer): path = Path(fault: .memberLost, peer: peer.rawValue)
    case .linkDown(let link, let peer):
      path = Path(fault: .linkDown(link.rawValue), peer: peer.rawValue, explanation: explanation)
    default: break
    }
  }

  /// Returns the problem with advice at its end.
  func advising(_ advice: String) -> LoadProblem {
    var path = path
    path?.explanation += "; \(advice)"
    return LoadProblem("\(message); \(advice)", on: path)
  }
}
