import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// The part of a ``ChangeReview`` that is about a quorum device that is added, changed or removed.
struct DeviceReview {
  private let change: ReviewedChange

  init(_ change: ReviewedChange) { self.change = change }

  var review: ChangeReview {
    var review = ChangeReview()
    switch (change.old.quorum.device, change.new.quorum.device) {
    case (nil, nil): break
    case (nil, let device?): review = reviewOfAddition(of: device)
    case (let old?, let new?):
      let beginsTLS = new.net.usesTLS && !old.net.usesTLS
      review = reviewOfSetup(of: new, replacing: old, beginsTLS ? .ask(about: change) : nil)
      // With ssh, the plan offers to restart corosync-qdevice.
      let canRestart = change.isLoaded && change.reach != nil
      if !canRestart { review.shown.afterwards = tasksToRestart }
    case (let old?, nil):
      if change.work.stopsDevice { break }
      review.shown.daemons = exitOfDevice
      review.shown.afterwards = tasksToStop(old)
    }
    return review
  }
}

// MARK: The start of a new device

extension DeviceReview {
  private func reviewOfAddition(of device: QuorumDevice) -> ChangeReview {
    let readiness = DeviceReadiness.ask(about: change)
    var review = reviewOfSetup(of: device, replacing: nil, readiness)
    let hasFaults = !review.objections.isEmpty || !review.shown.warnings.isEmpty
    if change.mayStartDevice || change.isOnlyReloaded, change.files() != nil, !hasFaults {
      guard let obstacle = obstacleToStart(of: device, readiness) else {
        let start: ChangeReview.DeviceStart = runsOptionAgainstDevice ? .afterRestart : .atOnce
        return ChangeReview(shown: planOfStart(readiness), deviceStart: start)
      }
      if let cost = lossWithoutVote { review.objections = [obstacle.risking(cost)] }
    }
    review.shown.prerequisites = prerequisites(of: device, readiness)
    review.shown.afterwards = tasksToStart(device)
    return review
  }

  /// True if only the restart of this command lets corosync accept a device.
  private var runsOptionAgainstDevice: Bool {
    guard change.restartsCorosync else { return false }
    let faults = try? DevicePreflight.objections(
      to: DeviceSettings(), addedTo: change.cluster, on: change.localMachine)
    return faults?.contains(where: isCuredByRestart) ?? true
  }

  /// Returns the reason why the command can't start the device on all nodes; nil if it can.
  private func obstacleToStart(of device: QuorumDevice, _ readiness: DeviceReadiness) -> Objection?
  {
    func objection(_ reason: String, advice: String) -> Objection {
      Objection(
        forcedBy: DevicePreflight.CheckID.notStarted,
        "the cluster needs the vote of the device, but corosync-qdevice can't be started: \(reason)",
        advice: advice)
    }
    if change.isOnlyReloaded {
      return objection(
        "a reload starts no service",
        advice: "apply the file instead: \(here: "corosync-edit apply \(change.path)")")
    }
    guard change.endsOnAllNodes, change.reach != nil, let state = change.state else {
      return objection(
        "the change is not final on all nodes when this command ends",
        advice: "make it over ssh, without --here and --confirm-within")
    }
    let absent = change.new.nodes(awayFrom: state).map { escaped($0.label) }
    guard absent.isEmpty else {
      return objection(notMembers(absent), advice: "add the device once all nodes are members")
    }
    let unready = change.new.nodes.map(\.label).filter { !readiness.canStart(device, on: $0) }
    if unready.isEmpty { return nil }
    return objection(
      "\(list(unready.map { escaped($0) })) can't be asked, or can't reach corosync-qnetd",
      advice: "check ssh without a password, and TCP port \(device.net.portInEffect) of the host")
  }

  private func planOfStart(_ readiness: DeviceReadiness) -> ShownPlan {
    let nodes = change.new.labels(of: change.new.nodeIDs)
    var shown = ShownPlan()
    shown.daemons = SystemService.device.effects(.start, on: nodes)
    let enabled = nodes.filter(readiness.startingAtBoot.contains).map { escaped($0) }
    if !enabled.isEmpty {
      shown.changes = ["service: enable corosync-qdevice at boot on \(list(enabled))"]
    }
    shown.notes = ["if the device does not vote, it is removed from the file again"]
    return shown
  }
}

// MARK: Faults of the setup

extension DeviceReview {
  private func reviewOfSetup(
    of device: QuorumDevice, replacing old: QuorumDevice?, _ readiness: DeviceReadiness?
  ) -> ChangeReview {
    var review = ChangeReview()
    // An editor that reads no files of its machine can't judge the setup.
    guard change.files() != nil else { return review }
    var faults: [Objection] = []
    if change.isLoaded {
      // The machine of an added node may be set up after the file is written.
      faults += readiness?.objections(to: device, on: change.old.nodes.map(\.label)) ?? []
      faults += [objection(toHostOf: device.net, replacing: old?.net)].compactMap(\.self)
    }
    let cluster = old == nil && change.isLoaded ? change.cluster : nil
    do {
      faults += try DevicePreflight.objections(
        to: settings(of: device, differingFrom: old), addedTo: cluster, on: change.localMachine)
    } catch {
      review.shown.warn(["could not check that corosync accepts a quorum device: \(error)"])
    }
    faults.removeAll(where: isCuredByRestart)
    if let cost = lossWithoutVote {
      review.objections = faults.map { $0.risking(cost) }
    } else {
      review.shown.warn(faults.map(\.headline))
    }
    return review
  }

  /// Returns an objection if the host, port or IP version is new, and accepts no connection from this node.
  private func objection(toHostOf net: QuorumDeviceNet, replacing old: QuorumDeviceNet?)
    -> Objection?
  {
    let port = net.portInEffect
    let isSameTarget =
      net.host?.value == old?.host?.value && port == old?.portInEffect
      && net.forcedFamily == old?.forcedFamily
    guard let host = net.host?.value, !isSameTarget, let reader = change.localNode.host else {
      return nil
    }
    let addresses = IPAddress(host).map { [$0] } ?? reader.resolver?.addresses(of: host) ?? []
    // A name that does not resolve has its own objection.
    if addresses.isEmpty { return nil }
    let usable = addresses.filter { net.forcedFamily == nil || $0.family == net.forcedFamily }
    guard usable.isEmpty || reader.acceptsConnection(usable, port) == false else { return nil }
    return Objection(
      forcedBy: DevicePreflight.CheckID.hostUnreachable,
      "this node can't reach corosync-qnetd at \(redacted(host)), TCP port \(port), so the device "
        + "could not vote",
      advice: "check the address, start corosync-qnetd there, and open that port in the firewalls")
  }

  /// Returns those of the settings that ``DevicePreflight`` judges, and that are new.
  private func settings(of device: QuorumDevice, differingFrom old: QuorumDevice?) -> DeviceSettings
  {
    var settings = DeviceSettings()
    if let host = device.net.host?.value, host != old?.net.host?.value,
      let resolver = change.localNode.setup.machine?.resolver, Resolver.canLookUp(host)
    {
      settings.host = host
      settings.hostAddresses = resolver.addresses(of: host)
    }
    settings.heuristics.commands = device.heuristics.commands.sorted { $0.key < $1.key }
      .filter { name, line in line.value != old?.heuristics.commands[name]?.value }
      .map { name, line in DeviceHeuristics.Command(name, line.value) }
    return settings
  }

  /// What a device without a vote would cost, as one clause; nil if its faults are only warnings.
  ///
  /// Tools write the file before they set the device up, which is fine if the cluster can do without it.
  private var lossWithoutVote: String? {
    let before = change.subject.outlook
    var voting = before.loading(change.new, restarting: .allStopped)
    voting.hasDeviceVote = true
    var silent = voting
    silent.hasDeviceVote = false
    // A new file has to do what it says, but one that the cluster has run must only be no worse.
    let failure = silent.weaknesses(addedSince: change.isRestoring ? before : voting)
      .failure(causing: .quorum, in: change.new)
    let hasVote = change.old.quorum.device != nil && change.state?.hasDeviceVote == true
    if hasVote, failure != nil || !change.isRestoring {
      return "the device can lose its vote, at the latest when corosync-qdevice restarts"
    }
    return failure.map { "until the device votes, the others lose quorum \($0)" }
  }

  private func isCuredByRestart(_ fault: Objection) -> Bool {
    change.restartsCorosync && fault.id == DevicePreflight.CheckID.runningOption.rawValue
  }
}

// MARK: Tasks

extension DeviceReview {
  /// Returns the prerequisites that are not known to be met.
  private func prerequisites(of device: QuorumDevice, _ readiness: DeviceReadiness)
    -> [ShownPlan.Tasks]
  {
    guard let host = device.net.host?.value else { return [] }
    let nodes = change.new.nodes.map(\.label)
    var tasks: [ShownPlan.Tasks] = []
    let withoutPackage = nodes.filter { !readiness.withPackage.contains($0) }
    if nodes.isEmpty || !withoutPackage.isEmpty {
      let install = change.store.isOfProxmox ? "apt install" : "install the package"
      let place =
        readiness.withPackage.isEmpty ? "every node" : list(withoutPackage.map { escaped($0) })
      tasks.append(ShownPlan.Tasks(["\(install) corosync-qdevice"], ", on \(place)"))
    }
    guard device.net.usesTLS else { return tasks }
    if readiness.withCertificates.isEmpty {
      let cluster = change.new.totem.clusterName?.value ?? "CLUSTER"
      let certify: ShellCommand =
        "corosync-qdevice-net-certutil -Q -n \(cluster) \(host) \(nodes)"
      tasks.append(ShownPlan.Tasks([certify.description], ", on one node"))
    } else if !readiness.withCertificates.isSuperset(of: nodes) {
      // corosync-qdevice-net-certutil refuses to run if any node has certificates.
      let names = list(
        nodes.filter { !readiness.withCertificates.contains($0) }.map { escaped($0) })
      let setup: ShellCommand = "corosync-edit qdevice setup \(host)"
      let task = "no certificates were found on \(names); to set the device up: \(here: setup)"
      tasks.append(ShownPlan.Tasks([task], ", on a member"))
    }
    return tasks
  }

  private func tasksToStart(_ device: QuorumDevice) -> [ShownPlan.Tasks] {
    let startsByHand = change.machineOfCluster?.startsCorosyncAtBoot == false
    var steps = [
      "systemctl \(startsByHand ? "start" : "enable --now") corosync-qdevice",
      "the device has no vote until then; \"corosync-edit qdevice show\" shows when it votes",
    ]
    if change.isLoaded, let host = device.net.host?.value {
      steps.append(
        "or, to do all this with the certificates, run once: "
          + "\(here: "corosync-edit qdevice setup \(host)")")
    }
    return onEveryNode(steps)
  }

  /// The steps that bring changed settings into effect; empty if the reload is enough.
  private var tasksToRestart: [ShownPlan.Tasks] {
    let prefix = "quorum.device."
    let keys = change.difference.changes.map(\.name).filter { $0.hasPrefix(prefix) }
      .map { $0.dropFirst(prefix.count) }
    if keys.contains("net.algorithm") || keys.contains("net.tie_breaker") {
      return onEveryNode([
        "systemctl stop corosync-qdevice",
        "once it has stopped on all nodes: systemctl start corosync-qdevice",
        "corosync-qnetd refuses a node that differs from the others in algorithm or tie breaker; "
          + "meanwhile the device has no vote",
      ])
    }
    let isReloadEnough = keys.allSatisfy { $0 == "votes" || $0.hasPrefix("heuristics.") }
    return isReloadEnough ? [] : onEveryNode(["one at a time: systemctl restart corosync-qdevice"])
  }

  /// corosync-qdevice exits by itself once corosync has loaded a file without a device.
  private var exitOfDevice: [DaemonEffect] {
    guard change.isLoaded, let state = change.state, state.quorum?.device != .missing else {
      return []
    }
    return SystemService.device.effects(.stop, on: change.old.labels(of: state.joinedIDs))
  }

  private func tasksToStop(_ device: QuorumDevice) -> [ShownPlan.Tasks] {
    var steps = ["systemctl disable --now corosync-qdevice"]
    if change.old.enablesTwoNode(in: change.new) {
      steps.append("two_node takes effect on a node once corosync-qdevice has exited there")
    }
    var leftovers = "not needed any more: \(QdeviceStatusReader.certificateFolder)"
    if let host = device.net.host?.value {
      let cluster = change.old.totem.clusterName?.value ?? "CLUSTER"
      leftovers += ", and the certificate of \(escaped(cluster)) on \(escaped(host))"
    }
    return onEveryNode(steps + [leftovers])
  }

  private func onEveryNode(_ steps: [String]) -> [ShownPlan.Tasks] {
    [ShownPlan.Tasks(steps, ", on every node")]
  }
}

extension QuorumDeviceNet {
  /// The TCP port of corosync-qnetd.
  var portInEffect: UInt16 { port.flatMap { UInt16($0.value) } ?? Self.defaultPort }

  /// False if `tls` is off, in any of its spellings.
  var usesTLS: Bool { !["off", "no", "0"].contains(tls?.value.lowercased()) }
}
