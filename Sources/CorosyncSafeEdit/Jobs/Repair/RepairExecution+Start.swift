import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// The step that starts corosync, and leaves nothing half started.
///
/// A daemon that reaches only some members makes them form new memberships without end. So beside a
/// working partition, one that does not join is stopped again. After a cold start all keep running.
extension RepairExecution {
  func start() throws {
    guard let file = plan.target?.file else { return }
    performSaving(PutPacemakerAside(), on: labels(where: \.putsPacemakerAside))
    var waiting = labels(where: \.startsCorosync)
    while !waiting.isEmpty {
      let group = plan.startsOneByOne ? Array(waiting.prefix(1)) : waiting
      waiting.removeFirst(group.count)
      perform(ControlService(.corosync, .start), on: group)
      startDevices(on: group)
      let started = group.filter { !failed.contains($0) }
      let expected = plan.expectedMembers.filter { !failed.contains($0) && !waiting.contains($0) }
      try supervise(JoinWatch(of: started, with: expected, file, plan), file)
    }
  }

  /// Waits for the started daemons, and stops those that stay outside of the working partition.
  private func supervise(_ newJoin: JoinWatch, _ file: Configuration) throws {
    var join = newJoin
    while !join.started.isEmpty {
      let measured = awaitJoin(&join, file)
      let outsiders = outsiders(in: join, file)
      let disturbing = outsiders.filter(join.halfConnected.contains)
      if disturbing.isEmpty { return try stop(outsiders, after: join, measured, file) }
      // A half-connected daemon also keeps the other ones from joining, so these get more time.
      try stop(disturbing, after: join, measured, file)
      join.leaveOut(disturbing)
    }
  }

  /// Returns how far the daemons of machines have got; a machine that can't be asked is left out.
  private func progress(of labels: [String], _ file: Configuration) -> [String: JoinProgress] {
    let request = ReadJoinProgress(file: Data(file.document.bytes))
    var progress: [String: JoinProgress] = [:]
    for case (let label, .success(let own)) in zip(labels, answers(of: labels, to: request)) {
      progress[label] = own
    }
    return progress
  }

  /// Waits until the started daemons have joined, or can't; returns the measurement that is made if
  /// that takes unusually long.
  private func awaitJoin(_ join: inout JoinWatch, _ file: Configuration) -> Survey? {
    func isDecided() -> Bool {
      join.note(progress(of: join.started, file), at: runner.machine.clock.uptime())
      return join.isComplete || !join.halfConnected.isEmpty
    }
    let usualTime = join.usualTime
    if wait(within: usualTime, until: isDecided) { return nil }

    // Daemons that are still negotiating give no answer, so measuring them would only take long.
    let measured = join.isNegotiating ? nil : try? surveyor.measure()
    let machines = join.expected.compactMap { measured?[$0] }
    let hasReloaded = reloadRejectedKeys(among: machines)
    let isCut = machines.contains { machine in
      machines.contains { peer in
        peer.label != machine.label && machine.isCutOff(from: peer, with: file)
      }
    }
    // If the network is cut, waiting for the full time limit would not help.
    wait(within: isCut ? usualTime : runner.options.verificationLimit, until: isDecided)
    // If a daemon is half connected after the reload, some of its links have come up. The key
    // mismatch in the measurement is then no longer the reason why it has not joined.
    let isMeasurementOutdated = hasReloaded && !join.halfConnected.isEmpty
    return isMeasurementOutdated ? nil : measured
  }

  /// Makes the daemons that turn out to use another key read their key files; true if there are any.
  private func reloadRejectedKeys(among machines: [SurveyedMachine]) -> Bool {
    // The reload would also reach a member whose repair has failed, and load its faulty files.
    guard failed.isDisjoint(with: plan.mayReloadKey) else { return false }
    let outdated = machines.filter { machine in
      plan.mayReloadKey.contains(machine.label) && machines.contains(where: machine.hasKeyMismatch)
    }
    let onePerPartition = outdated.uniqued(on: \.memberIDs).map(\.label)
    failures += answers(of: onePerPartition, to: ReloadPartition()).failures()
    return !outdated.isEmpty
  }

  /// Returns the started machines whose daemons don't see all members of the working partition.
  private func outsiders(in join: JoinWatch, _ file: Configuration) -> [String] {
    let apart = join.started.filter { !join.sees(join.members, on: $0) }
    guard !apart.isEmpty, let working = plan.target?.working else { return [] }
    // A member that has failed meanwhile is no reason to stop a node that the others now need.
    let ofMembers = progress(of: working.machines.map(\.label), file)
    let gone = working.machines.filter { ofMembers[$0.label]?.isRunning != true }
    let members = join.members.subtracting(gone.compactMap(\.state.cluster?.node))
    return apart.filter { !join.sees(members, on: $0) }
  }

  /// Stops the daemons that have not joined, and notes the causes.
  ///
  /// `measured` is the survey that was made while they ran; nil if there is none.
  private func stop(
    _ outsiders: [String], after join: JoinWatch, _ measured: Survey?, _ file: Configuration
  ) throws {
    if outsiders.isEmpty { return }
    perform(ControlService(.device, .stop), on: outsiders.filter(startedDevices.contains))
    let stops = answers(of: outsiders, to: ControlService(.corosync, .stop))
    for case (let label, .success) in zip(outsiders, stops) {
      let message = "corosync did not join all members, and was stopped again"
      fail(label, Objection(node: label, message: message))
    }
    if let measured {
      noteCauses(measured.causes(keepingOut: outsiders, with: file), of: outsiders)
    } else {
      for label in outsiders {
        if let cause = join.missingLinks(of: label, in: survey) { noteCauses([cause], of: [label]) }
      }
    }
    // If a daemon could not be stopped, the next one could form a second quorate partition with it.
    if let failure = stops.failures().first { throw failure }
  }
}

extension Survey {
  /// Returns the faults of the network and of keys for which running daemons have not joined.
  fileprivate func causes(keepingOut labels: [String], with file: Configuration)
    -> [DoctorReport.Finding]
  {
    let ofNetwork = faultsOfNetwork(keepingOut: labels, with: file)
    guard ofNetwork.isEmpty else { return ofNetwork }
    let unloadedKey = Cause(
      kind: .keyDiffers,
      message: "the members can't decrypt its packets, though it has their key file",
      advice: "make ssh work on all members, so that a repair can reload their key files")
    let rejected = labels.compactMap { self[$0] }.filter { machine in
      machines.contains { $0.isQuorate && $0.hasKeyMismatch(with: machine) }
    }
    return rejected.map { DoctorReport.Finding(node: $0.label, cause: unloadedKey) }
  }
}
