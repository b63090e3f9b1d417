import CorosyncConf
import CorosyncReport
import FoundationEssentials
import SystemPackage

/// The check of the quorum device, and of the connection to its host.
enum DeviceCheck: MachineCheck {
  static let subject = "quorum device"
  private static let service = "corosync-qdevice"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    if let note = leftover(on: machine) { return .found([note]) }
    guard let device = machine.configuration?.quorum.device, let diagnostics = machine.diagnostics
    else { return .skipped }
    if let cause = unusableService(for: device, diagnostics, machine) { return .found([cause]) }
    if machine.state.lacksCertificates(for: device) {
      return .found([missingCertificates(for: device, machine)])
    }
    // The vote means nothing if a repair will start corosync anew, or if it runs the example.
    guard let vote = machine.state.quorum?.device, !machine.steps.startsCorosync,
      !machine.runsExample
    else { return .skipped }
    if machine.hasSilencedDevice { return .found([silencedDevice(machine)]) }
    if let settings = diagnostics.outdatedDeviceSettings {
      let isVoting = vote == .cast
      return .problem(
        isVoting ? .restartNeeded : .deviceHostAway,
        "\(service) needs a restart: it still uses \(list(settings))"
          + (isVoting ? "" : ", and the device is not voting"),
        cure: .restart(.ofDevice, on: machine.place))
    }
    switch vote {
    case .cast: return checkStartAtBoot(diagnostics)
    case .missing: return stoppedService(diagnostics, machine)
    case .withheld: return withheldVote(of: device, diagnostics, machine)
    }
  }

  /// Returns the cause with the way to get certificates.
  ///
  /// A setup makes new ones, and so needs all nodes. Otherwise those of a member will do, because
  /// all nodes of a cluster have the same.
  private static func missingCertificates(for device: QuorumDevice, _ machine: MachineCheckInput)
    -> Cause
  {
    var cause = Cause(
      kind: .deviceStopped,
      message: "corosync-qdevice has no certificates, so the device is not voting")
    let source = machine.others.first { $0.isQuorate && $0.state.quorum?.device == .cast }
    let members = source?.memberIDs ?? []
    // Only a member has proved with the cluster's key that it is the node.
    let isMember = machine.state.nodeID.map(members.contains) ?? false
    guard let source, isMember, members != machine.configuration?.nodeIDs else {
      cause.cure = .setUpDevice(host: device.net.host?.value, on: machine.place)
      return cause
    }
    let folder = FilePath(QdeviceStatusReader.certificateFolder)
    let target = "\(machine.place.name):\(folder.removingLastComponent())"
    cause.commands = ["scp -rp \(folder.string) \(target)"]
    cause.place = source.label
    return cause
  }

  /// Returns the cause if corosync-qdevice is masked or not installed, so that no start would work.
  private static func unusableService(
    for device: QuorumDevice, _ diagnostics: MachineDiagnostics, _ machine: MachineCheckInput
  )
    -> Cause?
  {
    guard let unit = diagnostics.services?[service] else { return nil }
    let vote = machine.state.quorum?.device
    let isRunning = vote != nil && vote != .missing
    if unit.isMasked {
      var commands = diagnostics.unmasking(service)
      // Without a running corosync or without certificates, one of our commands has to start it.
      if vote == .missing, !machine.state.lacksCertificates(for: device) {
        commands.append(diagnostics.manager.start(service))
      }
      return Cause(
        kind: isRunning ? .notAtBoot : .deviceStopped, message: "\(service).service is masked",
        commands: commands)
    }
    if unit.isInstalled || isRunning { return nil }
    return Cause(
      kind: .deviceStopped, message: "\(service) is not installed, so the device is not voting",
      commands: diagnostics.installer.map { ["\($0) install \(service)"] } ?? [],
      advice: "install its package")
  }

  /// Returns the cause if the device's votes were taken away to force quorum.
  ///
  /// A reload restores them, but must wait until it no longer ends the quorum.
  private static func silencedDevice(_ machine: MachineCheckInput) -> Cause {
    var cause = Cause(
      kind: .deviceSilent,
      message: "the votes of the quorum device were set to 0 at run time, until the next reload")
    let members = Set((machine.state.cluster?.members ?? []).map { NodeID(rawValue: $0) })
    if let file = machine.configuration, members == file.nodeIDs,
      QuorumSettings(file).canBeQuorate(members, withDevice: false)
    {
      cause.cure = .reload(on: machine.place)
    } else {
      cause.advice = "don't reload corosync before the absent machines are back, or removed"
      cause.isOfDeadDevice = true
    }
    return cause
  }

  private static func checkStartAtBoot(_ diagnostics: MachineDiagnostics) -> CausesOrSkipped {
    guard isDisabled(in: diagnostics), diagnostics.startsCorosyncAtBoot else { return .sound }
    return .problem(
      .notAtBoot, "\(service) is not enabled at boot, although corosync is",
      commands: ["systemctl enable \(service)"])
  }

  private static func isDisabled(in diagnostics: MachineDiagnostics) -> Bool {
    diagnostics.services?[service]?.isDisabledAtBoot == true
  }

  /// Returns the problem that corosync-qdevice does not run, with the way to start it.
  private static func stoppedService(
    _ diagnostics: MachineDiagnostics, _ machine: MachineCheckInput
  ) -> CausesOrSkipped {
    let isDisabled = isDisabled(in: diagnostics)
    let message = "corosync-qdevice is not running, so the device is not voting"
    let isStartedByRepair = machine.steps.startedServices.contains(.device)
    if isStartedByRepair, !isDisabled {
      return .found([.repairable(.deviceStopped, message)])
    }
    let enables = isDisabled && diagnostics.startsCorosyncAtBoot
    let start: ShellCommand =
      enables ? "systemctl enable --now \(service)" : diagnostics.manager.start(service)
    return .problem(.deviceStopped, message, commands: [start])
  }

  /// Finds out why corosync-qdevice runs, but gives no vote.
  private static func withheldVote(
    of device: QuorumDevice, _ diagnostics: MachineDiagnostics, _ machine: MachineCheckInput
  ) -> CausesOrSkipped {
    let host = device.net.host?.value ?? ""
    switch diagnostics.deviceHost {
    case .refused:
      if let failure = machine.qnetdFailures[host] { return .found([failure]) }
      return .problem(
        .deviceHostAway, "corosync-qnetd is not running on \(redacted(host))",
        commands: [diagnostics.manager.start("corosync-qnetd")], place: host)
    case .accepted:
      let logged = diagnostics.lastKnownError(of: service)
      // corosync-qnetd answers wrong settings with an error, but a wrong certificate only hangs up.
      let lastLines = (diagnostics.logged[service] ?? []).suffix(5)
      let hasReceivedError = lastLines.contains { $0.contains("Received") }
      let failsToConnect = diagnostics.isDeviceConnected == false
      if device.usesTLS, failsToConnect, !hasReceivedError {
        return .problem(
          .deviceSilent,
          "corosync-qnetd is reachable, but corosync-qdevice can't connect: probably the "
            + "certificates don't match, or it still holds old ones",
          cure: .setUpDevice(host: device.net.host?.value, on: machine.place))
      }
      return .problem(
        .deviceSilent,
        "the quorum device is not voting for this node"
          + (logged.map { ": \(escaped($0.line))" } ?? ""),
        advice: logged?.advice
          ?? "for details, " + machine.place.advice(toRun: "corosync-edit qdevice show"))
    // The host has not answered the probe, or none could be sent.
    default: return silence(of: host, at: device.net.effectivePort, machine)
    }
  }

  /// Returns a note if a quorum device is still registered, although the file has none.
  private static func leftover(on machine: MachineCheckInput) -> Cause? {
    guard machine.isUpToDate, !machine.isChoiceOpen, !machine.steps.startsCorosync else {
      return nil
    }
    let isRegistered = machine.diagnostics?.hasIdleDevice ?? false
    guard isRegistered, let file = machine.configuration, file.quorum.device == nil else {
      return nil
    }
    return Cause(
      kind: .deviceLeftOver,
      message:
        "a quorum device is still registered, although corosync.conf has none; it gives no vote",
      cure: .removeLeftoverDevice(on: machine.place), isNote: true)
  }

  /// Returns the problem that the qnetd host does not respond.
  private static func silence(of host: String, at port: String, _ machine: MachineCheckInput)
    -> CausesOrSkipped
  {
    if let addresses = machine.diagnostics?.deviceHostAddresses {
      let (silent, answering) = (escaped(addresses.silent), escaped(addresses.answering))
      return .problem(
        .deviceHostAway,
        "the qnetd host \(redacted(host)) answers at \(answering), but corosync-qdevice keeps "
          + "trying \(silent), which does not respond",
        advice: "check the network to \(silent), and that TCP port \(redacted(port)) is open there",
        cure: .byHandOr(.useDeviceAddress(addresses.answering, on: machine.place)))
    }
    let message = "the qnetd host \(redacted(host)) does not respond"
    if let network = machine.address(host).flatMap(machine.formerNetwork) {
      return .problem(
        .deviceHostAway, "\(message): its address is in \(network), which the node has left",
        cure: .moveDevice(isKnownToHaveMoved: true, on: machine.place))
    }
    return .found([
      Cause(
        kind: .deviceHostAway, message: message,
        advice: "check that it is up, and that TCP port \(redacted(port)) is open from this node",
        cure: .byHandOr(.moveDevice(isKnownToHaveMoved: false, on: machine.place)),
        isOfDeadDevice: true)
    ])
  }
}

extension QuorumDevice {
  fileprivate var usesTLS: Bool { !["off", "no", "0"].contains(net.tls?.value.lowercased()) }
}

extension MachineState {
  /// True if corosync-qdevice does not run, and has no certificates with which it could start.
  func lacksCertificates(for device: QuorumDevice) -> Bool {
    let isStopped = quorum?.device ?? .missing == .missing
    return isStopped && device.usesTLS && diagnostics.value?.hasDeviceCertificates == false
  }
}
