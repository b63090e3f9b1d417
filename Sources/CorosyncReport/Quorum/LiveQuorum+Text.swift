package import CorosyncConf

extension LiveQuorum {
  /// What has failed already, one clause each; empty if nothing has.
  package var outages: [String] {
    var clauses: [String] = []
    if !offline.isEmpty {
      clauses.append("\(names(of: offline)) \(offline.count == 1 ? "is" : "are") offline")
    }
    clauses += downLinks.map { "link \($0) to \(names(of: peers(cutOffOn: $0))) is down" }
    if lacksDeviceVote {
      let isVotingHere = state.quorum?.device == .cast
      clauses.append("the quorum device does not vote" + (isVotingHere ? " for all members" : ""))
    }
    if state.quorum?.isQuorate == false {
      clauses.append("\(names(of: [state.localNode])) has no quorum")
    }
    return clauses
  }

  /// The state from which the failures are simulated, as one clause.
  var startingPoint: String {
    outages.isEmpty ? "all nodes are online" : outages.joined(separator: "; ")
  }

  /// The links on which this node does not reach some member, in ascending order.
  var downLinks: [LinkNumber] {
    Set(state.links.map(\.number)).filter { !peers(cutOffOn: $0).isEmpty }.sorted()
  }

  private func peers(cutOffOn number: LinkNumber) -> [NodeID] {
    let down = state.links.filter { $0.number == number && !$0.isConnected }
    return state.joinedIDs.intersection(down.map(\.peer)).sorted()
  }

  private func names(of ids: [NodeID]) -> String {
    let labels = NodeAndRoleLabels(settings)
    return list(ids.map(labels.name))
  }
}
