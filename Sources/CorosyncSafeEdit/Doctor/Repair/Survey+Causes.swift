import CorosyncConf
import FoundationEssentials

/// The faults that a survey shows, and that no repair can correct.
extension Survey {
  typealias Finding = DoctorReport.Finding

  /// Returns the nodes of a file whose machines were not found.
  func absentNodes(of file: Configuration) -> [Node] {
    file.nodes.filter { node in !machines.contains { $0.label == node.label } }
  }

  /// A corosync that this build of the program can't ask, and that may have quorum; nil for none.
  var unaskedDaemon: Finding? {
    machines.first(where: \.state.isUnasked).map { machine in
      let cause = Cause(
        kind: .corosyncNotAsked,
        message: "corosync is running, but this build of corosync-edit can't query it",
        advice: "use the full build, from the package or \"make install\"")
      return Finding(node: machine.label, cause: cause)
    }
  }

  /// A change that must end before a repair may begin; nil if there is none.
  var workInProgress: Finding? {
    // A change that has cost the quorum is about to be rolled back by its guards.
    for machine in machines where machine.runsOwnCluster {
      let cause: Cause
      switch machine.facts.openChange {
      case .inProgress:
        cause = Cause(
          kind: .changeUnfinished,
          message: "a change is in progress, or is waiting for confirmation",
          advice: "try again when it has finished: see \(here: "corosync-edit status")")
      case .unconfirmed where machine.isQuorate:
        cause = Cause(
          kind: .changeUnfinished, message: "a change was neither confirmed nor rolled back",
          commands: [machine.state.line("corosync-edit recover")])
      case .unconfirmed, .stalled, nil: continue
      }
      return Finding(node: machine.label, cause: cause)
    }
    return nil
  }

  /// Returns a member without ssh if only that could tell the right file or key; nil otherwise.
  func memberThatMustBeAsked(for target: RepairTarget, _ key: KeyChoice?) -> Finding? {
    guard let working = target.working,
      let member = unreachable.first(where: { working.unreachedMembers.contains($0.label) })
    else { return nil }
    let runsNewerFile = working.machines.contains {
      $0.facts.highestMemberVersion ?? 0 > working.version
    }
    let keys = machines.filter { $0.kinship == .own }.compactMap { $0.key(for: target.file) }
    let isKeyDisputed = key?.isInUse == false && Set(keys.map(\.checksum)).count > 1
    guard runsNewerFile || isKeyDisputed else { return nil }
    let needed = runsNewerFile ? "the newest configuration" : "the key that the members use"
    let cause = Cause(
      kind: .machineAway,
      message: "only this member can tell \(needed): \(member.failure)", advice: member.solution)
    return Finding(node: member.label, cause: cause)
  }

  /// The causes if no machine has a file with which corosync starts.
  var causesWithoutFile: [Finding] {
    let fromNode = "if it belongs to a cluster: \(here: "corosync-edit doctor --fix --from NODE")"
    let own = machines.map { machine in
      let cause =
        if machine.kinship == .separated {
          Cause(kind: .nodeSeparated, message: "it was separated from its cluster")
        } else if machine.state.file == nil {
          Cause(
            kind: .fileMissing, message: "\(escaped(machine.state.path)) is missing",
            advice: fromNode)
        } else if machine.file?.isExample == true, machine.file?.nodes.isEmpty == false {
          Cause(
            kind: .exampleRuns, message: "it has only the example configuration", advice: fromNode)
        } else {
          Cause(
            kind: .fileRefused, message: "corosync rejects its file, and no node has a valid one",
            advice: "correct it on one node, then repair again: "
              + "\(machine.state.line("corosync-edit edit --here"))")
        }
      return Finding(node: machine.label, cause: cause)
    }
    return own.uniqued(on: \.cause.kind) + unreachable.map { finding(for: $0, isMember: false) }
  }

  /// Returns the faults that a plan leaves; `repaired` are the machines that it may touch.
  func remainingCauses(
    after plan: RepairPlan, _ target: RepairTarget, _ repaired: [SurveyedMachine]
  ) -> [Finding] {
    let members = Set(machines.filter(\.runsOwnCluster).flatMap { $0.state.cluster?.members ?? [] })
    var findings = absentNodes(of: target.file).map { node in
      let failure =
        unreachable.first { $0.label == node.label }
        ?? UnreachableNode(label: node.label, reason: "it has no address", advice: nil)
      return finding(for: failure, isMember: members.contains { $0 == node.id?.value.rawValue })
    }
    for machine in repaired {
      var causes = machine.faults(with: target.file)
      if causes.isEmpty, !plan.machines.contains(where: \.startsCorosync) {
        causes += separation(of: machine, from: repaired, target.file).map { [$0] } ?? []
      }
      let pacemaker = machine.state[.pacemaker]
      if pacemaker.isEnabled, !pacemaker.isRunning, machine.isQuorate,
        plan[machine.label]?.startedServices.contains(.pacemaker) != true
      {
        causes.append(machine.stoppedPacemaker)
      }
      findings += causes.map { Finding(node: machine.label, cause: $0) }
    }
    if let machine = repaired.first(where: { $0.state.job != nil && $0.repairRecord == nil }),
      let job = machine.state.job
    {
      let cause = Cause(
        kind: .changeUnfinished, message: "\(job)",
        commands: [machine.state.line("corosync-edit recover")])
      findings.append(Finding(node: machine.label, cause: cause))
    }
    if (plan.causes + findings).allSatisfy({ !$0.isBlocking }), plan.machines.isEmpty,
      target.working == nil
    {
      let cause = Cause(kind: .notQuorate, message: "the cluster has no quorum")
      findings.append(Finding(node: nil, cause: cause))
    }
    return findings
  }

  private func finding(for node: UnreachableNode, isMember: Bool) -> Finding {
    let cause = Cause(
      kind: isMember ? .notAsked : .machineAway,
      message: isMember ? "its files were not checked: \(node.failure)" : node.failure,
      advice: node.solution)
    return Finding(node: node.label, cause: cause)
  }

  /// Returns the cause if a machine has the right files, and is still not in the largest partition.
  private func separation(
    of machine: SurveyedMachine, from all: [SurveyedMachine], _ file: Configuration
  ) -> Cause? {
    func size(_ machine: SurveyedMachine) -> Int { machine.state.cluster?.members.count ?? 0 }
    let members = machine.state.cluster?.members ?? []
    let others = all.filter { other in
      other.state.cluster.map { !members.contains($0.node) } ?? false
    }
    guard !machine.isQuorate, others.contains(where: { $0.isQuorate || size($0) >= size(machine) })
    else { return nil }
    return Cause(
      kind: .networkCut,
      message: "corosync has the right configuration and key, but does not reach "
        + list(others.map { escaped($0.label) }),
      advice: "check cables, switches and firewalls for UDP port "
        + list(file.links.map { "\(file.port(of: $0))" }))
  }
}

extension SurveyedMachine {
  fileprivate var stoppedPacemaker: Cause {
    guard isPacemakerHeldBack else {
      return Cause(
        kind: .pacemakerStopped, message: "Pacemaker is enabled, but is not running",
        advice: "unless it was stopped on purpose, run there: systemctl start pacemaker")
    }
    return Cause(
      kind: .pacemakerStopped, message: "Pacemaker is stopped, because it would fence absent nodes",
      advice: "repair again when they are back, or else run there: systemctl start pacemaker")
  }

  /// Returns a fault for each link whose address is missing, or is on an interface that is down.
  func linkFaults(with file: Configuration) -> [Cause] {
    node(in: file)?.addresses.compactMap { link, text in
      facts.names.address(of: text.value).flatMap { AddressCheck.fault(of: $0, on: link, state) }
    } ?? []
  }

  /// Returns the faults of its links and of pmxcfs.
  fileprivate func faults(with file: Configuration) -> [Cause] {
    var causes = linkFaults(with: file)
    if facts.proxmox?.isMounted == false {
      causes.append(
        Cause(
          kind: .pmxcfsStopped, message: "pmxcfs is not running, or does not respond",
          commands: [state.line("systemctl restart pve-cluster")]))
    }
    return causes
  }
}
