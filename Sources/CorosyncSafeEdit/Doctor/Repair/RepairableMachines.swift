import CorosyncConf

/// The machines that a repair may touch, and the reasons why it leaves the others alone.
struct RepairableMachines {
  private(set) var machines: [SurveyedMachine] = []
  private(set) var causes: [DoctorReport.Finding] = []

  private let all: [SurveyedMachine]
  private let target: RepairTarget
  private let key: KeyChoice?

  /// The names of the unreachable nodes if they may be a working cluster; otherwise empty.
  private var possibleCluster: [String] = []

  private var file: Configuration { target.file }

  init(_ survey: Survey, target: RepairTarget, key: KeyChoice?, forced: Set<String>) {
    all = survey.machines
    self.target = target
    self.key = key
    // A corosync that does not answer may have quorum, just like one that ssh does not reach.
    let silent = survey.machines.filter { $0.state.isRunning && $0.running == nil }
    let absent = survey.absentNodes(of: file) + silent.compactMap { $0.node(in: target.file) }
    if target.working == nil, !forced.contains(Preflight.Check.members.rawValue),
      QuorumSettings(file).canBeQuorate(Set(absent.compactMap(\.id?.value)), withDevice: true)
    {
      possibleCluster = absent.map { escaped($0.label) }
    }
    let obstacles = survey.machines.map { exclusion(of: $0) ?? obstacle(on: $0) }
    let core = mostConnected(among: zip(survey.machines, obstacles).filter { $1 == nil }.map(\.0))
    for (machine, obstacle) in zip(survey.machines, obstacles) {
      if let cause = obstacle ?? gap(between: machine, and: core) ?? doubt(about: machine) {
        causes.append(DoctorReport.Finding(node: machine.label, cause: cause))
      } else {
        machines.append(machine)
      }
    }
  }

  /// Returns the reason why the machine is not a node that may get the cluster's files.
  private func exclusion(of machine: SurveyedMachine) -> Cause? {
    guard let node = machine.node(in: file) else { return absence(of: machine) }
    if machine.kinship == .separated || machine.kinship == .foreign {
      return separation(of: node, on: machine)
    }
    if target.hasMember(machine) { return nil }
    if machine.links(in: file).isEmpty { return missingAddress(of: node, on: machine) }
    let hasKey = key != nil && machine.key(for: file)?.checksum == key?.checksum
    guard machine.kinship == .blank, !hasKey, node.name != nil, !machine.state.hasName(of: node)
    else { return nil }
    return Cause(
      kind: .nodeUnknown,
      message: "the machine at its address has neither the cluster's files nor its host name",
      advice: "if \"\(escaped(machine.state.hostName))\" is this node, correct its host name")
  }

  /// Returns the cause for a node whose machine has left the cluster.
  private func separation(of node: Node, on machine: SurveyedMachine) -> Cause {
    let isForeign = machine.kinship == .foreign
    let state =
      if !isForeign {
        "was separated from the cluster"
      } else if machine.configurations.first?.nodes.count == 1 {
        "is configured as a cluster of its own"
      } else {
        "belongs to another cluster"
      }
    let removal: ShellCommand = "corosync-edit node remove \(node.nameOrID ?? node.label)"
    var advice = "to leave it out, run on a member: \(command: removal)"
    if isForeign, machine.facts.proxmox == nil {
      advice =
        "to bring it back, stop corosync there, move its corosync.conf away, and repair again; "
        + advice
    }
    return Cause(kind: .nodeSeparated, message: "it \(state), and is left alone", advice: advice)
  }

  /// Returns the reason why the file has no node for a machine.
  private func absence(of machine: SurveyedMachine) -> Cause {
    guard machine.kinship == .own, let own = machine.configurations.first,
      let node = machine.node(in: own)
    else {
      return Cause(
        kind: .nodeUnknown, message: "no node of the cluster has its host name or addresses",
        advice: "if it is a node, restore its host name and address",
        isNote: machine.kinship == .foreign)
    }
    if own.version > file.version {
      return Cause(
        kind: .nodeUnknown,
        message: "it is a node only in an edit that the members have not loaded",
        advice: "apply that edit on a member, then repair again")
    }
    let options = node.addresses.flatMap { ["--addr", "\($0.key)=\($0.value.value)"] }
    return Cause(
      kind: .nodeRemoved, message: "it was removed from the cluster, and is left alone",
      advice: "to add it again, run on a member: "
        + "\(command: "corosync-edit node add \(node.label) \(options) --start")",
      isNote: true)
  }

  /// Returns the reason why a machine has none of the addresses of its node.
  private func missingAddress(of node: Node, on machine: SurveyedMachine) -> Cause {
    let texts = node.addresses.texts
    let names = list(texts.map { redacted($0) }, "or")
    let addresses = texts.compactMap(machine.facts.names.address).filter { !$0.isLoopback }
    if addresses.isEmpty {
      return Cause(
        kind: .nameUnknown, message: "\(names) does not resolve to an address that nodes can reach",
        advice: "correct /etc/hosts or DNS")
    }
    if let other = all.first(where: { $0.state.ipAddresses.contains(where: addresses.contains) }) {
      return Cause(
        kind: .addressTaken, message: "its address \(names) is in use on \(escaped(other.label))",
        advice: "give each machine its own address back")
    }
    return Cause(
      kind: .addressMissing, message: "no interface has its address \(names)",
      advice: "restore the address, or if the nodes have moved, run: "
        + "\(here: "corosync-edit link move LINK --network NETWORK")")
  }

  /// Returns the fault of the machine that the user has to correct first.
  private func obstacle(on machine: SurveyedMachine) -> Cause? {
    let state = machine.state
    if !state.hasCorosync {
      return Cause(
        kind: .corosyncMissing, message: "corosync is not installed", advice: "install it")
    }
    if state.isRunning, state.cluster == nil || machine.running == nil {
      return Cause(
        kind: .corosyncSilent,
        message: "corosync is running, but does not respond", advice: "stop it, then try again")
    }
    if let fault = state.unreadableFile {
      return Cause(kind: .fileRefused, message: fault.message, advice: fault.advice)
    }
    if !state.isRunning, state[.corosync].isMasked {
      return Cause(
        kind: .serviceMasked, message: "the corosync service is masked, and is left alone",
        commands: [state.line("systemctl unmask corosync")])
    }
    if let refusal = machine.refusal {
      return Cause(kind: .fileRefused, message: refusal, advice: "correct that, then try again")
    }
    if file.keyPath != nil, key == nil {
      return Cause(
        kind: .keyMissing, message: "no reachable node has the key file",
        advice: "restore it from a backup, or run corosync-keygen on one node, then try again")
    }
    guard let fault = state.diskFault, state.bytes != file.document.bytes else { return nil }
    return Cause(
      kind: .folderReadOnly, message: "corosync.conf can't be written: \(escaped(fault))",
      advice: "correct that, then try again")
  }

  /// Returns the working members, with the most other machines that one link connects to all of them.
  private func mostConnected(among machines: [SurveyedMachine]) -> [SurveyedMachine] {
    let members = target.working?.machines ?? []
    let others = machines.filter { !target.hasMember($0) }
    let groups = file.links
      .filter { link in members.allSatisfy { $0.workingLinks(in: file).contains(link) } }
      .map { link in others.filter { $0.workingLinks(in: file).contains(link) } }
    return members + (groups.max { $0.count < $1.count } ?? [])
  }

  /// Returns the broken link with which a machine would reach some of the others, but not all.
  ///
  /// All members must reach each other, so such a node would push others out when it joins.
  private func gap(between machine: SurveyedMachine, and others: [SurveyedMachine]) -> Cause? {
    if target.hasMember(machine) { return nil }
    let links = machine.workingLinks(in: file)
    let reached = others.count { !$0.workingLinks(in: file).isDisjoint(with: links) }
    return reached == 0 || reached == others.count ? nil : machine.linkFaults(with: file).first
  }

  /// Returns the reason not to give the machine other votes, addresses or another key.
  private func doubt(about machine: SurveyedMachine) -> Cause? {
    guard !possibleCluster.isEmpty else { return nil }
    let hasOtherKey = machine.key(for: file).map { $0.checksum != key?.checksum } ?? false
    let hasOtherNodes = machine.configurations.first.map { own in
      !ConfigurationDifference(from: own, to: file, in: ["nodelist", "quorum"]).changes.isEmpty
    }
    guard hasOtherKey || hasOtherNodes == true else { return nil }
    return Cause(
      kind: .fileDiffers,
      message: "its nodes, votes or key differ from those of \(escaped(target.source)), and "
        + "\(list(possibleCluster)) may have quorum with either",
      advice: "if those nodes are down: \(here: "corosync-edit doctor --fix --force members")")
  }
}
