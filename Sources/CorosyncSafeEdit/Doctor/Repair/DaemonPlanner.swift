import CorosyncConf

/// Decides what becomes of the corosync of each repairable machine.
///
/// A daemon is stopped or reloaded only for something that was observed, such as another running
/// configuration or another key. It is not enough that its key file is newer than the daemon.
struct DaemonPlanner {
  enum Decision {
    case keep, start

    /// A reload or restart has objections if it gives a member of the working partition other
    /// settings.
    case reload([Objection] = [])
    case restart([Objection] = [])

    /// A fault of the network keeps the machine out, so a start or restart would not help.
    case cutOff

    /// The machine is cut off, and has quorum in a partition that the user has given up.
    case stop

    /// corosync is stopped and disabled on purpose.
    case disabled

    /// corosync has to restart, but only a loss of power ends it safely.
    case stuck(StallingNode)
  }

  let survey: Survey
  let contents: RunningContents
  let target: RepairTarget

  /// The key that all machines should use; nil if the file needs none, or if no machine has one.
  let key: KeyChoice?
  let goal: RepairGoal

  /// The machines that the repair may touch.
  let machines: [SurveyedMachine]

  /// The builds of corosync; nil if they all make the same of the file.
  let builds: ClusterBuilds?

  private var file: Configuration { target.file }

  func decision(for machine: SurveyedMachine) -> Decision {
    let decision = decision(whateverIsInstalledOn: machine)
    guard case .restart(let objections) = decision,
      let conflict = builds?.conflictAtStart(of: machine.state)
    else { return decision }
    return .restart(objections + [conflict.objection(on: machine.label, to: file)])
  }

  private func decision(whateverIsInstalledOn machine: SurveyedMachine) -> Decision {
    guard let running = machine.running else { return decision(forStopped: machine) }
    if goal.startsCold { return .restart() }
    if target.hasMember(machine) { return decision(forMember: machine, running) }
    let decision = decision(forOutsider: machine)
    guard case .restart = decision, let stalling = stalling(machine), stalling.ending == nil else {
      return decision
    }
    return .stuck(stalling)
  }

  /// Returns nil in a move, whose members don't run the file yet.
  func stalling(_ machine: SurveyedMachine) -> StallingNode? {
    goal.awaitsMembers ? nil : StallingNode(machine, beside: target)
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
    // The user has given up this machine's partition, so its quorum ends even if it can't rejoin.
    if machine.isQuorate, goal.keepsOnlyPartition(of: target) {
      let isMove = goal.file != nil
      return !isMove && isCutOff(machine) ? .stop : .restart()
    }
    if isCutOff(machine) || hasUnreachableQuorum { return .cutOff }

    let hasRivalQuorum = machine.isQuorate
    if !machine.runs(file) || hasRivalQuorum { return .restart() }
    if builds?.conflictWhileRunning(of: machine.state) != nil { return .restart() }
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
    // In a move, the members get the file by a change of their own, and not by the repair.
    if goal.awaitsMembers { return .keep }
    if machine.runs(file) {
      let mustReload = mustReloadKey(machine) || mustRestoreMap(machine)
      return mustReload ? .reload() : .keep
    }
    let loaded = contents.content(runBy: machine.label)?.file ?? running.configuration
    let change = HazardSubject(
      from: pinningDroppedNames(in: loaded, on: machine), to: file,
      cluster: machine.clusterState, host: machine.hostFacts)
    let rules = HazardRuleSet.standard.besidesSplit.without(Hazard.ID.ofNewChangesOnly)
    let verdict = ChangePlan.verdict(
      onCopy: Plan(change, rules: rules), restoresNodeIDs: survey.confirmsNodeIDs(of: file))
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

  /// Returns a loaded file with the addresses in use for the moved host names that the target
  /// drops.
  ///
  /// If the target has such an address in place of the name, that is no change for the daemon.
  private func pinningDroppedNames(in loaded: Configuration, on machine: SurveyedMachine)
    -> Configuration
  {
    let namesInTarget = Set(file.hostNames)
    let dropped = machine.locations(in: loaded).filter { location in
      location.isOutdated && !namesInTarget.contains(location.written)
    }
    return loaded.pinning(dropped)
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

  /// True if there are signs that a member has not loaded the chosen key.
  private func mustReloadKey(_ member: SurveyedMachine) -> Bool {
    guard let key, !key.isInUse else { return false }
    // Members use one key, so of two different key files at least one is not loaded.
    let hasOtherKeyFile = member.key(for: file)?.checksum != key.checksum
    if hasOtherKeyFile { return true }
    // An interrupted repair may have made the key files equal, and ended before the reload.
    if member.hasInterruptedRepair { return true }
    // The member may also fail to talk to a daemon that is known to use the chosen key.
    return machines.contains { other in
      keyInUse(on: other) == key.checksum && other.hasKeyMismatch(with: member)
    }
  }

  // MARK: Keys

  /// Returns the checksum of the key that a machine's daemon uses; nil if that is not known.
  private func keyInUse(on machine: SurveyedMachine) -> String? {
    machine.runsOwnCluster ? survey.partition(of: machine).keyInUse(for: file) : nil
  }

  /// True if the daemon of an outsider is seen to use another key than the cluster should.
  private func usesOtherKey(_ machine: SurveyedMachine) -> Bool {
    if let own = keyInUse(on: machine) { return own != key?.checksum }
    let peers = peers(of: machine)
    // If no peer can be asked, the daemon's own log is the only evidence.
    let isAlone = machine.memberIDs.count == 1
    if peers.isEmpty, key != nil, isAlone {
      return survey.absentNodes(of: file).contains(where: survey.failsToDecrypt)
    }
    return peers.contains { usesOtherKey(machine, judgedBy: $0) }
  }

  /// True if the failure of a machine to join a peer shows that the machine's key is the wrong one.
  private func usesOtherKey(_ machine: SurveyedMachine, judgedBy peer: SurveyedMachine) -> Bool {
    // A peer with a wrong key explains the errors by itself.
    if let keyOfPeer = keyInUse(on: peer), keyOfPeer != key?.checksum { return false }
    if machine.hasKeyMismatch(with: peer) { return true }
    let hasLog = machine.diagnostics?.decryptionErrors != nil
    if hasLog { return false }
    // Without a log, the machine's key file is the only evidence.
    let areApart = peer.memberIDs != machine.memberIDs
    let hasOtherKeyFile = machine.key(for: file)?.checksum != key?.checksum
    return areApart && hasOtherKeyFile
  }

  /// True if the key of a daemon is unknown, and a reload would reach only repaired machines.
  func canReloadUnknownKey(on machine: SurveyedMachine) -> Bool {
    guard key != nil, keyInUse(on: machine) == nil else { return false }
    let partition = survey.partition(of: machine)
    let repairableMembers = machines.count(where: partition.contains)
    return repairableMembers == partition.ids.count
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

    // Members keep the addresses that they have resolved, unless a move is about to change them.
    if !goal.awaitsMembers {
      let hasOtherAddresses = peers.contains { machine.disagreesOnAddresses(with: $0, in: file) }
      if hasOtherAddresses { return true }
    }
    // A node can join a partition only if it reaches every member.
    return peers.contains(where: isOutOfReach)
  }

  /// Returns the services that most of the other machines start at boot.
  func servicesAtBoot(besides machine: SurveyedMachine) -> [SystemService] {
    let peers = peers(of: machine)
    return SystemService.stack.reversed().filter { service in
      peers.count { $0.state[service].isEnabled } * 2 > peers.count
    }
  }

  /// True if a service is stopped and disabled on a machine, but enabled on most of the others.
  func isDisabledOnPurpose(_ service: SystemService, on machine: SurveyedMachine) -> Bool {
    let own = machine.state[service]
    if own.isRunning || own.isEnabled || machine.pendingServices.contains(service) { return false }
    return servicesAtBoot(besides: machine).contains(service)
  }
}

extension SurveyedMachine {
  /// The members and votes as its corosync sees them.
  var clusterState: ClusterState? {
    guard let id = state.nodeID else { return nil }
    let quorum = state.quorum.map { votes in
      ClusterState.QuorumState(
        isQuorate: isQuorate, totalVotes: votes.totalVotes, expectedVotes: votes.expectedVotes,
        quorum: votes.quorum, device: votes.device)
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
