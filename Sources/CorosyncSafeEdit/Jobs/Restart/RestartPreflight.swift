import CorosyncConf
import FoundationEssentials

/// The checks before members are restarted, for a new job and for a resumed one.
struct RestartPreflight {
  let context: JobContext
  let live: Configuration
  let state: ClusterState

  /// The workloads of all members.
  let workloads: [(machine: Participant, value: Workloads)]

  /// The machines to restart; those of one group are stopped together.
  let groups: [[Participant]]

  let change: RestartChange

  /// True if the job gives all members a new key before it stops them.
  var providesKey = false

  /// True if all members are stopped together.
  var stopsAll: Bool { groups == [context.members] }

  var pacemaker: PacemakerStatus? { workloads.compactMap(\.value.pacemaker).first }

  /// True if another member has no quorum during the restart of one of the machines.
  private var costsQuorum: Bool {
    !stopsAll && !change.machinesCostingQuorum(among: Array(groups.joined()), in: state).isEmpty
  }

  /// Returns all objections to a restart with a file.
  func objections(to file: Configuration) throws(StepFailure) -> [Objection] {
    var objections = objectionsOfCluster(startingWith: change.new)
    // This node does not see the links between two others.
    let hasDeadLink = objections.contains { $0.id == Preflight.Check.links.rawValue }
    if !hasDeadLink { objections += try objectionsOfLinksBetweenOthers() }
    objections += try objectionsOfMachines(to: file)
    objections += objectionsOfWorkloads
    objections += try objectionsOfPacemaker()
    objections += try objectionsOfDependentResources()
    return objections + objectionsOfForecast()
  }

  /// The objections of watchdogs, SBD and DLM.
  var objectionsOfWorkloads: [Objection] {
    let leavesPeer = !stopsAll && change.new.quorum.twoNode?.value == true
    return workloads.flatMap { machine, own in
      let ofStop = own.objectionsToStop(costsQuorum: costsQuorum, leavesTwoNodePeer: leavesPeer)
      // Only a failure to read names its machine, so that equal objections of members are merged.
      var objections = ofStop.map { objection in
        own.readObjections.contains(objection) ? objection.on(machine.name) : objection
      }
      if own.pacemaker != nil, let missing = own.missingSBD(comparedTo: workloads.map(\.value)) {
        objections.append(missing.on(machine.name))
      }
      return objections
    }.uniqued()
  }

  /// Returns an objection for each resource that systemd would stop, maintenance mode or not.
  private func objectionsOfDependentResources() throws(StepFailure) -> [Objection] {
    if pacemaker == nil { return [] }
    let states = try context.states(of: Array(groups.joined()), with: [.dependents])
    return states.flatMap { machine, state in
      state.dependents.required.objectionsToStop.map { $0.on(machine.name) }
    }
  }

  /// Returns the reason why there is no forecast, without which maintenance mode would not end.
  private func objectionsOfForecast() -> [Objection] {
    let machines = workloads.filter { $0.value.pacemaker != nil }.map(\.machine)
    do {
      // The forecast itself is not needed yet, only the proof that one can be made.
      if !machines.isEmpty { _ = try context.forecast(on: machines) }
      return []
    } catch {
      return error.reasons
    }
  }

  /// Returns the checks of the running cluster that fail.
  private func objectionsOfCluster(startingWith file: Configuration) -> [Objection] {
    var findings = Preflight.findings(live: live, candidate: live, in: state, needsQuorum: false)
    // Nodes that all start anew need not have loaded the file.
    if stopsAll { findings.removeAll { $0.check == .version } }
    let checks = findings.map(Objection.init)
    let offline = file.nodes(awayFrom: state).map { escaped($0.label) }
    let isQuorate = state.quorum?.isQuorate == true
    guard stopsAll, isQuorate, !offline.isEmpty else { return checks }
    if membersAreQuorateAfterColdStart(with: file) { return checks }
    let waiting = Objection(
      message: "after the restart, the members would not be quorate without \(list(offline))",
      advice: "first bring all nodes back online")
    return checks + [waiting]
  }

  private func objectionsOfLinksBetweenOthers() throws(StepFailure) -> [Objection] {
    try context.states(of: context.members).flatMap { machine, seen -> [Objection] in
      guard let state = seen.cluster?.state else { return [] }
      return Preflight.findings(live: live, candidate: live, in: state)
        .filter { $0.check == .links }.map { Objection($0).on(machine.name) }
    }
  }

  private func membersAreQuorateAfterColdStart(with file: Configuration) -> Bool {
    let isDeviceVoting = state.quorum?.device == .cast
    // A device that does not vote now is taken not to vote afterwards either.
    return QuorumSettings(file).canBeQuorate(
      state.joinedIDs, withDevice: isDeviceVoting, after: .coldStart)
  }

  /// Returns the reasons why a member would not stop, or would not start with a file and join.
  private func objectionsOfMachines(to file: Configuration) throws(StepFailure) -> [Objection] {
    let conflicts = try objectionsOfBuilds()
    guard conflicts.isEmpty else { return conflicts }
    let keyPath = providesKey ? nil : try keyPathAtStart(of: file)
    let states = try context.states(
      of: context.members, services: [.corosync], keys: keyPath.map { [$0] } ?? [])
    let ownKeys = states.first { $0.machine == context.here }?.state.keys
    let ofStates = states.flatMap { machine, state in
      objections(of: machine, state, to: file, needsKey: keyPath != nil, ownKeys: ownKeys)
    }
    // corosync reads the key file in its test, so the step that writes the key makes the test.
    return providesKey ? ofStates : ofStates + Self.objectionsOfTestRuns(to: file, context)
  }

  /// Returns an objection for each restarted node whose installed corosync conflicts with the others.
  func objectionsOfBuilds() throws(StepFailure) -> [Objection] {
    let file = change.new
    guard file.upgradeTask != nil else { return [] }
    let states = try context.states(of: context.members)
    // In a rolling restart, a node meets the builds that are running now.
    let builds = states.compactMap {
      stopsAll ? $0.state.installedRelease : $0.state.runningRelease
    }
    .map(\.build)
    return states.filter { groups.joined().contains($0.machine) }.compactMap { machine, state in
      BuildConflict(of: state.installedRelease, with: file, besides: builds.max())?
        .objection(on: machine.name, to: file)
    }
  }

  /// True if the members could not form a cluster after they have all started anew with a file.
  func installedBuildsRefuse(_ file: Configuration) throws(StepFailure) -> Bool {
    guard file.upgradeTask != nil else { return false }
    let releases = try context.states(of: context.members).compactMap(\.state.installedRelease)
    let mostLenient = releases.map(\.build).max()
    return releases.contains { BuildConflict(of: $0, with: file, besides: mostLenient) != nil }
  }

  /// Returns the path of the key file that the installed builds read; nil if they need none.
  private func keyPathAtStart(of file: Configuration) throws(StepFailure) -> String? {
    guard file.upgradeTask != nil else { return file.keyPath }
    let builds = try context.states(of: context.members).compactMap(\.state.installedRelease?.build)
    return (builds.min().map(file.read(by:)) ?? file).keyPath
  }

  /// Returns an objection for each member whose `corosync -t` refuses a file.
  static func objectionsOfTestRuns(to file: Configuration, _ context: JobContext) -> [Objection] {
    let testRuns = context.answers(
      of: context.members, to: CheckFile(file: Data(file.document.bytes)))
    return testRuns.failures().map { failure in
      Objection(
        node: failure.node, id: CorosyncTestModeRun.name, message: failure.message, isForcible: true
      )
    }
  }

  /// Checks the files, service, plugins and addresses of a member; `ownKeys` are this node's.
  private func objections(
    of machine: Participant, _ state: MachineState, to file: Configuration,
    needsKey: Bool, ownKeys: [String: String]?
  ) -> [Objection] {
    var objections: [Objection] = []
    func object(_ message: String, _ advice: String) {
      objections.append(Objection(node: machine.name, message: message, advice: advice))
    }
    func refer(_ message: String) {
      let referral = Referral.cause(on: machine.name)
      objections.append(Objection(node: machine.name, message: message, referral: referral))
    }
    let lacksKey = needsKey && state.keys.isEmpty
    if let unreadable = state.unreadableFile {
      object(unreadable.message, unreadable.advice)
    } else if state.bytes != live.document.bytes {
      refer("it has a different file from this node")
    } else if lacksKey || state.keys != ownKeys {
      refer("its key file is missing, or differs from this node's")
    }
    if !state[.corosync].isRunning {
      object("its corosync was not started as a service", "stop it there, and start the service")
    }
    objections += state.missingPlugins(for: file).map { $0.on(machine.name) }
    let assigned = state.ipAddresses
    let inFile = file.node(machine.nodeID)?.addresses.texts ?? []
    for address in inFile.compactMap({ IPAddress($0) }) where !assigned.contains(address) {
      object("it does not have the address \(address)", "add it to one of its interfaces first")
    }
    return objections
  }

  /// Returns the reasons why Pacemaker could stop resources or fence a node.
  private func objectionsOfPacemaker() throws(StepFailure) -> [Objection] {
    let states = try context.states(of: context.members, services: [.pacemaker])
    // Pacemaker can't settle until this restart has given corosync a quorum provider.
    let addsProvider = state.quorum == nil && change.new.quorum.provider != nil
    var objections: [Objection] = []
    if let pacemaker, !addsProvider { objections = pacemaker.objections }
    for (member, own) in zip(states, workloads) {
      let isServiceRunning = member.state[.pacemaker].isRunning
      let responds = own.value.pacemaker != nil
      if isServiceRunning == responds { continue }
      objections.append(
        Objection(
          node: member.machine.name,
          message: "its Pacemaker does not respond, or was not started as a service",
          advice: "to see its state there: crm_mon -1"))
    }
    guard stopsAll else { return objections }
    // After a stop of all nodes, Pacemaker does not know that a node has left in good order.
    for node in pacemaker?.nodes ?? [] where !node.isOnline && !node.isUnclean {
      objections.append(
        Objection(
          id: Workloads.CheckID.pacemakerUnsettled.rawValue,
          message:
            "\(escaped(node.name)) is offline in Pacemaker, which would fence it after the restart",
          advice: "first start Pacemaker there", isForcible: true))
    }
    return objections
  }
}
