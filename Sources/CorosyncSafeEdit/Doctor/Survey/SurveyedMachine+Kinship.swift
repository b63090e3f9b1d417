import CorosyncConf

extension SurveyedMachine {
  /// True if the machine has no file because somebody has taken it out of its cluster.
  var isSeparated: Bool {
    guard configurations.isEmpty, state.file == nil, state.fileFault == nil else { return false }
    return facts.hasRemovedFile || facts.proxmox?.isMounted == true
  }

  /// The addresses of all nodes in the files that the machine has, runs or had lately.
  private var knownAddresses: Set<String> {
    let former = journalContents.map(Configuration.init(ofClusterNode:)).filter(\.describesCluster)
    return Set((configurations + former).flatMap(\.nodes).flatMap(\.addresses.texts))
  }

  func kinship(to reference: (machine: SurveyedMachine, file: Configuration)?)
    -> Kinship
  {
    if isSeparated { return .separated }
    guard let own = configurations.first, let (other, file) = reference else { return .blank }
    let hasClusterName = own.totem.clusterName?.value == file.totem.clusterName?.value
    // The first node of a cluster runs alone until it has loaded the file that lists a second one.
    let hasSameFile = hasClusterName && self.file?.isOfSameCluster(as: file) == true
    guard own.isOfSameCluster(as: file) || hasSameFile else { return .foreign }
    if let key = key(for: own), key.checksum == other.key(for: file)?.checksum { return .own }
    if file.keyPath != nil {
      // A test cluster may have the names of the real one, or its private addresses, but not both.
      return hasClusterName && sharesAddresses(with: other, having: file) ? .own : .foreign
    }
    if hasClusterName { return .own }
    // Without a key file to tell them apart, such daemons join each other whatever their names are.
    let hasSameInlineKey = own.totem.crypto.key?.value == file.totem.crypto.key?.value
    return hasSameInlineKey && hasNameAndAddress(in: file) ? .own : .foreign
  }

  private func sharesAddresses(with other: SurveyedMachine, having file: Configuration) -> Bool {
    if !knownAddresses.isDisjoint(with: other.knownAddresses) { return true }
    // After a renumbering the files share no address, but one still has that of the other machine.
    return ([file] + other.configurations).contains { !links(in: $0).isEmpty }
      || configurations.contains { !other.links(in: $0).isEmpty }
  }
}

extension SurveyedMachine {
  /// The evidence that a machine is the node that it takes itself for, from weak to strong.
  ///
  /// Of two machines that claim one node, the one with the weaker evidence is a clone.
  enum Claim: Comparable {
    case addressOfOtherNode, hostName, runningDaemon, ownAddress
  }

  func claim(in files: [Configuration]) -> Claim {
    if files.contains(where: { !links(in: $0).isEmpty }) { return .ownAddress }
    if state.isRunning { return .runningDaemon }
    let listed = files.flatMap(\.nodes).flatMap(\.addresses.texts).compactMap(facts.names.address)
    return Set(listed).isDisjoint(with: state.ipAddresses) ? .hostName : .addressOfOtherNode
  }
}

extension SurveyedMachine {
  /// True if the machine has a file of a cluster, runs as no other node, and has the key with a checksum.
  func hasFiles(of id: NodeID, in cluster: Configuration, key checksum: String?) -> Bool {
    if let runningID = state.nodeID, runningID != id { return false }
    guard let file, file.node(id) != nil else { return false }
    return file.totem.clusterName?.value == cluster.totem.clusterName?.value
      && key(for: cluster)?.checksum == checksum
  }
}
