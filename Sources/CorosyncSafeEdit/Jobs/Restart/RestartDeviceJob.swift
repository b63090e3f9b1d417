import CorosyncConf
import CorosyncRuntime

/// The job that restarts corosync-qdevice where it runs with other settings than the file has.
struct RestartDeviceJob: Job {
  static let name = "qdevice restart"

  /// The names of the nodes in their order; the services of one group are stopped together.
  let groups: [[String]]

  var steps: [any JobStep] { groups.map { RestartDevices(names: $0) } }

  func repeatChecks(_ context: JobContext) throws(StepFailure) {
    try Self.check(context.cluster().live, context)
  }

  func summary(on _: [String]) -> String {
    "corosync-qdevice was restarted on \(list(groups.joined().map { escaped($0) })), and is voting"
  }

  func summaryOfUndoing(_ context: JobContext) -> String? {
    "the file keeps its settings, but the restart of corosync-qdevice is not complete; to "
      + "see the state: \(here: "corosync-edit qdevice show")"
  }
}

extension RestartDeviceJob {
  /// Plans the restarts that a file needs; nil if there are none.
  ///
  /// The file is the result of `edit`, or without one the file that the cluster runs. The members
  /// must have been reached.
  static func plan(after edit: PreparedEdit?, _ context: JobContext) throws(StepFailure)
    -> JobPlan?
  {
    let wanted = if let edit { edit.candidate } else { try context.cluster().live }
    var outdated = try context.outdatedDevices(on: context.members, besides: wanted)
    if edit?.restarts.beginWithDevice == true { outdated.removeAll { $0.keys == ["timeout"] } }
    if outdated.isEmpty { return nil }
    try check(wanted, context)
    let names = outdated.map(\.machine.name)
    let keys = outdated.flatMap(\.keys).uniqued()
    var shown = ShownPlan()
    shown.changes = ["the restart applies the device's \(list(keys))"]
    return JobPlan(job: RestartDeviceJob(groups: groups(of: names, applying: keys)), shown: shown)
  }

  /// Returns the nodes whose services stop together, for a restart that applies some keys.
  static func groups(of names: [String], applying keys: [String]) -> [[String]] {
    // corosync-qnetd refuses a node whose algorithm or tie breaker differs from that of the others.
    let stopsAll = keys.contains("algorithm") || keys.contains("tie_breaker")
    return stopsAll ? [names] : names.map { [$0] }
  }

  static let lossOfQuorum = "the members lose quorum while corosync-qdevice restarts"

  /// Throws if the nodes need the device's vote for quorum, or can't reach the host in the file.
  static func check(_ file: Configuration, _ context: JobContext) throws(StepFailure) {
    let (live, state) = try context.cluster()
    var objections: [Objection] = []
    if needsDeviceVote(live, state) {
      objections.append(
        Objection(
          forcedBy: Preflight.Check.quorum, lossOfQuorum,
          advice: "first bring the offline nodes back"))
    }
    if let objection = try objectionOfClosedPort(in: file, context) { objections.append(objection) }
    try context.refuse(objections)
  }

  /// True if the members are quorate only with the vote of the device.
  static func needsDeviceVote(_ live: Configuration, _ state: ClusterState) -> Bool {
    guard let quorum = state.quorum, quorum.isQuorate, quorum.device == .cast else { return false }
    return !QuorumSettings(live).canBeQuorate(state.joinedIDs, withDevice: false)
  }

  /// Returns an objection if members can't connect to the corosync-qnetd of a file.
  private static func objectionOfClosedPort(in file: Configuration, _ context: JobContext)
    throws(StepFailure) -> Objection?
  {
    guard let net = file.quorum.device?.net, let host = net.host?.value else { return nil }
    let port = net.port.flatMap { UInt16($0.value) } ?? QuorumDeviceNet.defaultPort
    let check = DeviceTask.checkNode(server: host, port: port)
    let outputs = try context.outputs(of: check, on: context.members)
    var names: [String] = []
    for (machine, output) in zip(context.members, outputs) where output.contains("closed".utf8) {
      names.append(escaped(machine.name))
    }
    if names.isEmpty { return nil }
    return Objection(
      message: "\(list(names)) can't reach corosync-qnetd at \(redacted(host)), TCP port \(port)",
      advice: "start it there, or open that port in the firewalls")
  }
}

extension JobContext {
  /// Returns the machines whose corosync-qdevice runs with other values than a file, with those keys.
  func outdatedDevices(
    on machines: [Participant], besides file: Configuration
  ) throws(StepFailure) -> [(machine: Participant, keys: [String])] {
    guard let device = file.quorum.device else { return [] }
    let settings = DeviceSettingsToShow(device, in: file)
    return try deviceStatuses(on: machines).compactMap { machine, status in
      let keys = settings.differences(from: status).map(\.key)
      return keys.isEmpty ? nil : (machine, keys)
    }
  }

  /// Returns the status of corosync-qdevice on those of the machines where it runs.
  func deviceStatuses(
    on machines: [Participant]
  ) throws(StepFailure) -> [(machine: Participant, status: DeviceStatus)] {
    let outputs = try outputs(of: DeviceTask.readStatus, on: machines)
    return zip(machines, outputs).compactMap { machine, output in
      DeviceStatus(output: String(decoding: output, as: UTF8.self)).map { (machine, $0) }
    }
  }
}

/// The step that stops corosync-qdevice on nodes, starts it, and waits for its vote.
private struct RestartDevices: StoppingStep {
  let names: [String]
  var title: String { "restart corosync-qdevice on \(list(names.map { escaped($0) }))" }

  func daemons(_ context: JobContext) -> [DaemonEffect] {
    SystemService.device.effects(.restart(ofGroupWith: names.count), on: names)
  }

  func stoppedMachines(_ context: JobContext) -> [Participant] {
    context.members.filter { names.contains($0.name) }
  }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    let (live, _) = try context.cluster()
    let outdated = try context.outdatedDevices(on: stoppedMachines(context), besides: live)
    let silent = try context.silentDevices(on: stoppedMachines(context))
    return outdated.isEmpty && silent.isEmpty
  }

  func run(_ context: JobContext) throws(StepFailure) {
    try context.stop(.device, on: stoppedMachines(context))
    try context.perform(ControlService(.device, .start), on: stoppedMachines(context))
    do {
      try context.wait { () throws(StepFailure) in
        try context.silentDevices(on: stoppedMachines(context))
      }
    } catch  where context.interruption == nil {
      let host = try context.cluster().live.quorum.device?.net.host?.value ?? "HOST"
      throw StepFailure(
        error.reasons + [
          Objection(
            message: "corosync-qnetd gives no vote with these settings",
            advice: "if it is a new installation, it needs new certificates: "
              + "\(here: "corosync-edit qdevice setup \(host)")")
        ])
    }
  }

  /// The former settings are gone from the file, so this only leaves no service stopped.
  func undo(_ context: JobContext) throws(StepFailure) {
    try context.perform(ControlService(.device, .start), on: stoppedMachines(context))
  }
}
