import CorosyncConf

/// The machines of a cluster that ssh reaches, whether they are members or not.
///
/// It does not say from which of them it was made, so all nodes make the same plan from it.
struct Survey {
  /// The machines that have answered, sorted by their labels.
  var machines: [SurveyedMachine]

  /// The nodes whose machines were not found, or could not be read.
  var unreachable: [UnreachableNode]

  /// The machines of which only the basic facts and the diagnostics could be read.
  ///
  /// They can be checked, but not repaired.
  var partlyRead: [SurveyedMachine] = []

  /// Those addresses of the missing nodes at which something answers.
  var answeringAddresses: Set<IPAddress> = []

  /// The failures of corosync-qnetd, by the names of its hosts; empty unless the survey has measured.
  var qnetdFailures: [String: Cause] = [:]

  subscript(label: String) -> SurveyedMachine? { machines.first { $0.label == label } }

  /// The machines that neither have left the cluster nor belong to another one.
  var possibleNodes: [SurveyedMachine] { machines.filter { [.own, .blank].contains($0.kinship) } }

  /// The highest `config_version` that any journal has as verified; nil if there is none.
  var lastVerifiedVersion: UInt64? {
    let lastChanges = possibleNodes.compactMap { machine in
      machine.facts.changes.first { $0.result == .verified }
    }
    return lastChanges.map { Configuration(ofClusterNode: $0.new).version }.max()
  }

  /// Returns the nodes of a file whose machines were not found.
  func absentNodes(of file: Configuration) -> [Node] {
    file.nodes.filter { self[$0.label] == nil }
  }

  /// Returns the addresses of a node, without host names that don't resolve.
  func addresses(of node: Node) -> [IPAddress] {
    node.addresses.texts.compactMap((machines.first?.names ?? [:]).address)
  }

  /// True if nothing answers at the addresses of a missing node.
  func isSilent(_ node: Node) -> Bool {
    // The firewall of Proxmox VE lets a node answer only at its management address.
    let isOfProxmox = machines.contains { $0.facts.proxmox != nil }
    if isOfProxmox, unreachable.contains(where: { $0.label == node.label && $0.showsLife }) {
      return false
    }
    let addresses = addresses(of: node)
    return !addresses.isEmpty && answeringAddresses.isDisjoint(with: addresses)
  }

  /// True if a daemon can't decrypt packets that may come from a node.
  func failsToDecrypt(_ node: Node) -> Bool {
    let senders = addresses(of: node)
    return machines.compactMap(\.diagnostics?.decryptionErrors).contains { errors in
      senders.contains(where: errors.include)
    }
  }

  /// True if any daemon of the cluster has the node as a member.
  func isMember(_ node: Node) -> Bool {
    guard let id = node.id?.value else { return false }
    return (machines + partlyRead).contains { machine in
      machine.kinship == .own && !machine.runsExample && machine.memberIDs.contains(id)
    }
  }

  /// False while the daemons disagree about their members, as they do for seconds after a failure.
  var isSettled: Bool {
    let own = machines.filter { $0.kinship == .own }
    return own.allSatisfy { machine in
      guard machine.runsOwnCluster, let cluster = machine.state.cluster else { return true }
      return cluster.members.allSatisfy { id in
        let label = machine.running?.configuration.node(NodeID(rawValue: id))?.label
        guard let other = own.first(where: { $0.label == label }) else { return true }
        return other.state.cluster?.members == cluster.members
      }
    }
  }
}
