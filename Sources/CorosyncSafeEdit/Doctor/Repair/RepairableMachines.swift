import CorosyncConf

/// The machines that a repair may touch, and the reasons why it leaves the others alone.
struct RepairableMachines {
  private(set) var machines: [SurveyedMachine] = []

  /// The nodes of the cluster that have to wait until the user has fixed an outside cause.
  private(set) var waiting: [SurveyedMachine] = []

  /// The reasons why machines don't belong to the cluster, by their labels.
  private(set) var exclusions: [String: Cause] = [:]

  /// The reasons why nodes can't take the cluster's file or key, by their labels.
  ///
  /// The ``waiting`` nodes have none, because a ``MachineCheck`` explains their faults.
  private(set) var obstacles: [String: Cause] = [:]

  private let target: RepairTarget
  private let key: KeyChoice?

  /// The names of the nodes that can't be asked, if they may have quorum together; otherwise empty.
  private var possibleCluster: [String] = []

  private var file: Configuration { target.file }

  init(
    _ survey: Survey, target: RepairTarget, key: KeyChoice?, builds: ClusterBuilds?,
    forced: Set<CheckName>
  ) {
    self.target = target
    self.key = key
    if target.working == nil, !forced.contains(.members) {
      possibleCluster = unaskedNodesWithQuorum(in: survey).map { escaped($0.label) }
    }
    var able: [SurveyedMachine] = []
    for machine in survey.machines {
      if let cause = survey.removal(concerning: machine) ?? machine.exclusion(from: target, key) {
        exclusions[machine.label] = cause
      } else if !canRun(on: machine) || builds?.leavesOut(machine) == true {
        let isNode = machine.state.fileFault == nil && machine.node(in: file) != nil
        if isNode { waiting.append(machine) }
      } else if let cause = obstacle(on: machine) ?? uncertainty(about: machine) {
        obstacles[machine.label] = cause
      } else {
        able.append(machine)
      }
    }
    let core = mostConnected(among: able)
    machines = able.filter { !reachesOnlySome(of: core, from: $0) }
    waiting += able.filter { reachesOnlySome(of: core, from: $0) }
  }

  /// Returns the nodes that can't be asked if they have enough votes for quorum; otherwise none.
  private func unaskedNodesWithQuorum(in survey: Survey) -> [Node] {
    // A corosync that does not answer may have quorum, just like one that ssh does not reach.
    let silent = survey.machines.filter { $0.state.isRunning && $0.running == nil }
    let unasked = survey.absentNodes(of: file) + silent.compactMap { $0.node(in: file) }
    let ids = Set(unasked.compactMap(\.id?.value))
    return QuorumSettings(file).canBeQuorate(ids, withDevice: true) ? unasked : []
  }

  /// False if the machine has a fault that the user has to correct first.
  private func canRun(on machine: SurveyedMachine) -> Bool {
    let state = machine.state
    guard state.hasCorosync, state.fileFault == nil, machine.node(in: file) != nil else {
      return false
    }
    if state.unsupportedRelease != nil { return false }
    let isKeyLost = file.keyPath != nil && key == nil
    if isKeyLost { return false }
    let lacksAllAddresses = machine.links(in: file).isEmpty
    if lacksAllAddresses, !target.hasMember(machine) { return false }
    guard state.isRunning else { return !state[.corosync].isMasked }
    let doesDaemonAnswer = state.cluster != nil && machine.running != nil
    return doesDaemonAnswer
  }

  /// Returns the reason why the machine can't take the cluster's file, or would not run with it.
  private func obstacle(on machine: SurveyedMachine) -> Cause? {
    if let cause = machine.state.endByPacemaker { return cause }
    if let refusal = machine.refusal {
      let couldKeepOwnFile =
        target.working == nil && machine.state.bytes != file.document.bytes
        && machine.file?.isUsable == true
      guard couldKeepOwnFile else {
        return Cause(kind: .fileRefused, message: refusal, advice: "correct that")
      }
      return Cause(
        kind: .fileRefused, message: refusal,
        advice: "that is the file of \(escaped(target.source)); correct it there",
        cure: .byHandOr(.keepFile(of: machine.label)))
    }
    guard let fault = machine.state.diskFault, machine.state.bytes != file.document.bytes else {
      return nil
    }
    return Cause(
      kind: .folderReadOnly, message: "corosync.conf can't be written: \(escaped(fault))",
      advice: "correct that")
  }

  /// Returns the members of the working partition, and the largest group of other machines that
  /// shares a working link with all of them.
  private func mostConnected(among machines: [SurveyedMachine]) -> [SurveyedMachine] {
    let members = target.working?.machines ?? []
    let others = machines.filter { !target.hasMember($0) }
    let linksOfAllMembers = file.links.filter { link in
      members.allSatisfy { $0.workingLinks(in: file).contains(link) }
    }
    let groups = linksOfAllMembers.map { link in
      others.filter { $0.workingLinks(in: file).contains(link) }
    }
    let largestGroup = groups.max { $0.count < $1.count } ?? []
    return members + largestGroup
  }

  /// True if a machine's working links reach some of the others, but not all.
  ///
  /// All members must reach each other, so such a node would push others out when it joins.
  private func reachesOnlySome(of others: [SurveyedMachine], from machine: SurveyedMachine) -> Bool
  {
    if target.hasMember(machine) { return false }
    let links = machine.workingLinks(in: file)
    let reached = others.count { !$0.workingLinks(in: file).isDisjoint(with: links) }
    return reached > 0 && reached < others.count
  }

  /// Returns the reason to leave a machine's nodelist, votes and key alone: the ``possibleCluster``
  /// may be running with them.
  private func uncertainty(about machine: SurveyedMachine) -> Cause? {
    guard !possibleCluster.isEmpty else { return nil }
    let hasOtherKey = machine.key(for: file).map { $0.checksum != key?.checksum } ?? false
    let hasOtherNodes =
      machine.configurations.first.map { own in
        !ConfigurationDifference(from: own, to: file, in: ["nodelist", "quorum"]).changes.isEmpty
      } ?? false
    guard hasOtherKey || hasOtherNodes else { return nil }
    return Cause(
      kind: .fileDiffers,
      message: "its nodes, votes or key differ from those of \(escaped(target.source)), and "
        + "\(list(possibleCluster)) may have quorum with either",
      cure: .repairWithoutAbsentNodes)
  }
}
