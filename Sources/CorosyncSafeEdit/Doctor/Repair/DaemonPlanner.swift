import CorosyncConf

/// Decides what becomes of the corosync of each repairable machine.
///
/// Only an observation stops or reloads a daemon: it runs another configuration, or it is seen to use
/// another key. A key file that is merely newer than the daemon is none.
struct DaemonPlanner {
  enum Decision {
    case keep, start

    /// With the objections of ``ChangePlan``, if a member of the working partition gets other settings.
    case reload([Objection] = [])
    case restart([Objection] = [])

    /// A fault of the network keeps the machine out, so a start or restart would not help.
    case cutOff

    /// corosync is stopped and disabled on purpose.
    case disabled
  }

  let survey: Survey
  let contents: RunningContents
  let target: RepairTarget
  let key: KeyChoice?
  let goal: RepairGoal
  let machines: [SurveyedMachine]

  private var file: Configuration { target.file }

  func decision(for machine: SurveyedMachine) -> Decision {
    guard let running = machine.running else { return decision(forStopped: machine) }
    if goal.startsCold { return .restart() }
    if target.hasMember(machine) { return decision(forMember: machine, running) }
    return decision(forOutsider: machine)
  }

  private func decision(forStopped machine: SurveyedMachine) -> Decision {
    if isDisabledOnPurpose(.corosync, on: machine) { return .disabled }
    if hasUnreachableQuorum { return .cutOff }
    // Without a quorate partition to disturb, the daemon can wait for the network.
    if target.working == nil { return .start }
    return isCutOff(machine) ? .cutOff : .start
  }

  /// Decides for a daemon that runs outside of the working partition.
  private func decision(forOutsider machine: SurveyedMachine) -> Decision {
    // knet binds its ports only when corosync starts.
    if machine.runs(file), hasUnboundLink(machine) { return .restart() }
    if isStuckBehindNetworkFault(machine) { return .cutOff }
    if machine.isQuorate, goal.keepsOnlyPartition(of: target) { return .restart() }
    if isCutOff(machine) || hasUnreachableQuorum { return .cutOff }

    if !machine.runs(file) || machine.isQuorate { return .restart() }
    let seesAllNodes = machine.memberIDs.count >= file.nodes.count
    if machine.facts.usesOldAddresses, !seesAllNodes { return .restart() }
    return usesOtherKey(machine) ? .restart() : .keep
  }

  private func hasUnboundLink(_ machine: SurveyedMachine) -> Bool {
    guard let diagnostics = machine.diagnostics else { return false }
    return !diagnostics.unboundLinks(of: file).isEmpty
  }

  // MARK: Members

  private func decision(forMember machine: SurveyedMachine, _ running: RunningConfiguration)
    -> Decision
  {
    if goal.awaitsMembers { return .keep }
    if machine.runs(file) {
      let mustReload = mustReloadKey(machine) || mustRestoreMap(machine)
      return mustReload ? .reload() : .keep
    }
    let loaded = contents.content(runBy: machine.label)?.file ?? running.configuration
    // It is no change for the daemon if a moved host name is replaced with the address in use.
    let keptNames = Set(file.hostNames)
    let replaced = machine.locations(in: loaded).filter { name in
      name.isOutdated && !keptNames.contains(name.written)
    }
    let change = HazardSubject(
      from: loaded.pinning(replaced), to: file,
      cluster: machine.clusterState, host: machine.hostFacts)
    let verdict = ChangePlan.verdict(onCopy: Plan(change, rules: .standard.besidesSplit))
    let objections = verdict.objections.map { objection in
      guard objection.id == RuleID.quorumLost.rawValue else { return objection.on(machine.label) }
      // The usual advice, to start the other nodes first, could cause a split brain here.
      return Objection(
        node: machine.label, id: objection.id, message: objection.message,
        advice: "choose a time at which it may be down until the other nodes have joined",
        isForcible: objection.isForcible)
    }
    return verdict.needsRestart ? .restart(objections) : .reload(objections)
  }

  /// True if a refused reload has damaged a member's map, and all members can safely reload.
  ///
  /// Until a reload is accepted, programs that read the map find neither the deleted keys nor their node.
  private func mustRestoreMap(_ member: SurveyedMachine) -> Bool {
    guard let running = member.running, running.isDamaged, let working = target.working else {
      return false
    }
    let areAllReached = working.unreachedMembers.isEmpty
    // corosync refuses a reload once a host name resolves to another address than the one in use.
    let wouldRefuseReload = working.machines.contains(where: \.facts.usesOldAddresses)
    return areAllReached && !wouldRefuseReload
  }

  private func mustReloadKey(_ member: SurveyedMachine) -> Bool {
    guard let key, !key.isInUse else { return false }
    // Members use one key, so of two different key files at least one is not loaded. An interrupted
    // repair may have made the files equal without the reload.
    if member.key(for: file)?.checksum != key.checksum || member.hasInterruptedRepair {
      return true
    }
    return machines.contains { other in
      keyInUse(on: other) == key.checksum && other.hasKeyMismatch(with: member)
    }
  }

  // MARK: Keys

  private func keyInUse(on machine: SurveyedMachine) -> String? {
    machine.runsOwnCluster ? survey.partition(of: machine).keyInUse(for: file) : nil
  }

  /// True if the daemon of an outsider is seen to use another key than the cluster should.
  private func usesOtherKey(_ machine: SurveyedMachine) -> Bool {
    if let own = keyInUse(on: machine) { return own != key?.checksum }
    let peers = peers(of: machine)
    // If no peer can be asked, the daemon's own log is the only evidence.
    if peers.isEmpty, key != nil, machine.memberIDs.count == 1 {
      return survey.absentNodes(of: file).contains(where: survey.failsToDecrypt)
    }
    return peers.contains { peer in
      // A peer with a wrong key explains the errors by itself.
      if let theirs = keyInUse(on: peer), theirs != key?.checksum { return false }
      if machine.hasKeyMismatch(with: peer) { return true }
      // Without a log, the key files of the two sides are the only evidence.
      return machine.diagnostics?.decryptionErrors == nil && peer.memberIDs != machine.memberIDs
        && machine.key(for: file)?.checksum != key?.checksum
    }
  }

  /// True if the key of a daemon is unknown, and a reload would reach only repaired machines.
  func canReloadUnknownKey(on machine: SurveyedMachine) -> Bool {
    guard key != nil, keyInUse(on: machine) == nil else { return false }
    let partition = survey.partition(of: machine)
    return machines.count(where: partition.contains) == partition.ids.count
  }

  // MARK: Outside causes

  /// Returns the machines that a machine has to join.
  private func peers(of machine: SurveyedMachine) -> [SurveyedMachine] {
    (target.working?.machines ?? machines).filter { $0.label != machine.label }
  }

  /// True if there is no working partition, but a node still has quorum and can't join the others.
  ///
  /// Daemons that start beside such a node could form a second quorate partition.
  private var hasUnreachableQuorum: Bool {
    guard target.working == nil else { return false }
    let quorate = survey.machines.filter { $0.isQuorate && $0.node(in: file) != nil }
    return quorate.contains { machine in
      let hasLostAddresses = machine.links(in: file).isEmpty
      if hasLostAddresses { return true }
      // A cold start ends its quorum in any case.
      return !goal.startsCold && isCutOff(machine)
    }
  }

  /// True if the members have dropped a machine that they can't reach, and it has not noticed.
  ///
  /// Its own daemon reports working paths then, so only the members' measurements count.
  private func isStuckBehindNetworkFault(_ machine: SurveyedMachine) -> Bool {
    let members = target.working?.members(thatDropped: machine.state) ?? []
    return members.contains { $0.isCutOff(from: machine, with: file) }
  }

  private func isCutOff(_ machine: SurveyedMachine) -> Bool {
    let peers = peers(of: machine)
    func isOutOfReach(_ peer: SurveyedMachine) -> Bool { machine.isCutOff(from: peer, with: file) }

    // Without a partition to join, one peer within reach is enough.
    if target.working == nil { return !peers.isEmpty && peers.allSatisfy(isOutOfReach) }

    // Only a move of the link makes members resolve a host name anew.
    if !goal.awaitsMembers {
      let hasOtherAddresses = peers.contains { machine.disagreesOnAddresses(with: $0, in: file) }
      if hasOtherAddresses { return true }
    }
    // A node can join a partition only if it reaches every member.
    return peers.contains(where: isOutOfReach)
  }

  /// True if a service is stopped and disabled on a machine, but enabled on most of the others.
  func isDisabledOnPurpose(_ service: SystemService, on machine: SurveyedMachine) -> Bool {
    let own = machine.state[service]
    if own.isRunning || own.isEnabled || machine.pendingServices.contains(service) { return false }
    let peers = peers(of: machine)
    let enabledPeers = peers.count { $0.state[service].isEnabled }
    return enabledPeers * 2 > peers.count
  }
}

extension SurveyedMachine {
  /// The members and votes as its corosync sees them.
  var clusterState: ClusterState? {
    guard let id = state.nodeID else { return nil }
    let quorum = facts.votes.map { votes in
      ClusterState.QuorumState(
        isQuorate: isQuorate, totalVotes: votes.total, expectedVotes: votes.expected,
        quorum: votes.needed, device: votes.device.flatMap(ClusterState.DeviceVote.init(rawValue:)))
    }
    let links = (diagnostics?.watch?.paths ?? []).map { path in
      ClusterState.Link(
        peer: NodeID(rawValue: path.peer), number: LinkNumber(rawValue: path.link),
        isConnected: path.works)
    }
    return ClusterState(
      localNode: id, loadedVersion: state.cluster?.version,
      members: memberIDs.sorted().map { .init(id: $0, isJoined: true, configVersion: nil) },
      links: links, quorum: quorum)
  }

  fileprivate var hostFacts: HostFacts? {
    guard let id = state.nodeID else { return nil }
    var machine = HostFacts.Machine(node: id, addresses: state.ipAddresses)
    machine.hostName = state.hostName
    machine.watchdog = workloads.watchdog
    return HostFacts(machine: machine)
  }
}
