import CorosyncConf

/// The way for a node that wants to stand alone to get out of the nodelist of its former peers.
///
/// Only a quorate node accepts `node remove`.
struct RemovalAdvice {
  private let name: String

  /// The peers that have quorum in this node's cluster.
  private var quorate: [CommandPlace] = []

  /// True if the peers whose quorum is unknown have enough votes for it.
  private let mayHaveUnseenQuorum: Bool

  init(
    for name: String, in file: Configuration,
    answers: [(Node, Result<MachineState, UnreachableNode>)]
  ) {
    self.name = name
    var unknown: Set<NodeID> = []
    for (peer, answer) in answers {
      guard case .success(let state) = answer, state.cluster != nil || !state.isRunning else {
        if let id = peer.id?.value { unknown.insert(id) }
        continue
      }
      let isOfCluster = state.configuration?.isOfSameCluster(as: file) == true
      if isOfCluster, state.cluster?.isQuorate == true {
        quorate.append(CommandPlace(name: peer.label, shell: state.shell))
      }
    }
    mayHaveUnseenQuorum = QuorumSettings(file).canBeQuorate(unknown, withDevice: true)
  }

  /// Returns the advice as one clause; it names the peer with a label if that one has quorum.
  func text(preferring label: String) -> String {
    if let place = quorate.first(where: { $0.name == label }) ?? quorate.first {
      return "first " + place.advice(toRun: "corosync-edit node remove \(name)")
    }
    if mayHaveUnseenQuorum {
      return "only a node with quorum can remove \(escaped(name)); to find one: "
        + "\(here: "corosync-edit doctor")"
    }
    let forced = Cause.separation(of: name).forcing([SeparationCheck.stillCounted.rawValue])
    return "no node has quorum, so none can remove \(escaped(name)); to dissolve the cluster, run "
      + "this on every node, with its own name: \(here: forced)"
  }
}
