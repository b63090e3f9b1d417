import CorosyncConf
import CorosyncRuntime

extension ClusterJob {
  /// Returns the job that lets corosync-qdevice report often enough for the timeout of a change.
  ///
  /// It runs before the change is written, and has nothing to do if a reload would keep the vote.
  static func shortenDeviceTimeout(for edit: PreparedEdit) -> ClusterJob {
    ClusterJob(subject: ShortenDeviceTimeoutJob.name) { context throws(StepFailure) in
      try ShortenDeviceTimeoutJob.plan(for: edit, context)
    }
  }
}

/// The job that restarts corosync-qdevice with a shorter timeout than corosync uses.
///
/// corosync-qdevice reads its timeout from the map of corosync when it starts. So the map has the
/// new value during the restart, and the former one again afterwards. Reporting too often does no
/// harm, so the change that follows can be reloaded, rolled back, or never made.
struct ShortenDeviceTimeoutJob: Job {
  static let name = "qdevice timeout"

  /// The new timeout, in milliseconds.
  let timeout: UInt32

  /// The names of the nodes in their order; the services of one group are stopped together.
  let groups: [[String]]

  /// The timeout in the map of each node before the job, by its name; missing if it was not set.
  let formerTimeouts: [String: UInt32]

  var steps: [any JobStep] { groups.map { RestartDevicesWithTimeout(job: self, names: $0) } }

  func repeatChecks(_ context: JobContext) throws(StepFailure) {
    try RestartDeviceJob.check(context.cluster().live, context)
  }

  /// Only `recover` prints this, because the command goes on to change the file.
  func summary(on _: [String]) -> String {
    "corosync-qdevice was restarted with a timeout of \(timeout) ms; repeat the command to change "
      + "the file"
  }

  func summaryOfUndoing(_ context: JobContext) -> String? {
    "the file is unchanged, but corosync-qdevice may be running with the new timeout; to see the "
      + "state: \(here: "corosync-edit qdevice show")"
  }

  fileprivate static func plan(for edit: PreparedEdit, _ context: JobContext) throws(StepFailure)
    -> JobPlan
  {
    try context.reachMembers()
    guard let device = edit.candidate.quorum.device else { return nothingToDo }
    // A device that gives no vote has none to lose, and may need the rest of the change to get one.
    let silent = try context.silentDevices(on: context.members).map(\.node)
    let voting = context.members.filter { !silent.contains($0.name) }
    let tooSlow = try context.deviceStatuses(on: voting).filter { _, status in
      status.timeout.map(device.losesVote) ?? false
    }.map(\.machine)
    if tooSlow.isEmpty { return nothingToDo }
    try RestartDeviceJob.check(edit.live, context)

    // The restart also applies settings that the cluster has loaded earlier.
    let pendingKeys = try context.outdatedDevices(on: tooSlow, besides: edit.live).flatMap(\.keys)
    let job = ShortenDeviceTimeoutJob(
      timeout: device.effectiveTimeout,
      groups: RestartDeviceJob.groups(of: tooSlow.map(\.name), applying: pendingKeys),
      formerTimeouts: try context.timeoutsInMaps(of: tooSlow))
    var shown = ShownPlan()
    shown.notes = ["corosync-qdevice gets the new timeout before the reload, to keep its vote"]
    return JobPlan(job: job, shown: shown)
  }

  private static var nothingToDo: JobPlan {
    JobPlan(job: RestartDeviceJob(groups: []), whyUnchanged: "the device reports often enough")
  }
}

extension JobContext {
  /// Returns `quorum.device.timeout` of the machines' corosync by their names, where it is set.
  fileprivate func timeoutsInMaps(of machines: [Participant]) throws(StepFailure)
    -> [String: UInt32]
  {
    var timeouts: [String: UInt32] = [:]
    for (machine, output) in zip(machines, try outputs(of: DeviceTask.readTimeout, on: machines)) {
      let digits = String(decoding: output, as: UTF8.self).prefix(while: \.isNumber)
      timeouts[machine.name] = UInt32(digits)
    }
    return timeouts
  }
}

/// The step that restarts corosync-qdevice on nodes with the new timeout, and waits for its vote.
private struct RestartDevicesWithTimeout: StoppingStep {
  let job: ShortenDeviceTimeoutJob
  let names: [String]

  var title: String {
    "restart corosync-qdevice on \(list(names.map { escaped($0) })) with the new timeout"
  }

  func daemons(_ context: JobContext) -> [DaemonEffect] {
    SystemService.device.effects(.restart(ofGroupWith: names.count), on: names)
  }

  func stoppedMachines(_ context: JobContext) -> [Participant] {
    context.members.filter { names.contains($0.name) }
  }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    let machines = stoppedMachines(context)
    let statuses = try context.deviceStatuses(on: machines).map(\.status)
    let haveNewTimeout = statuses.allSatisfy { $0.timeout == job.timeout }
    guard haveNewTimeout, try context.silentDevices(on: machines).isEmpty else { return false }
    let inMaps = try context.timeoutsInMaps(of: machines)
    return machines.allSatisfy { inMaps[$0.name] == job.formerTimeouts[$0.name] }
  }

  func run(_ context: JobContext) throws(StepFailure) {
    let machines = stoppedMachines(context)
    try context.stop(.device, on: machines)
    try context.perform(DeviceTask.setTimeout(milliseconds: job.timeout), on: machines)
    try context.perform(ControlService(.device, .start), on: machines)
    try context.wait { () throws(StepFailure) in try context.silentDevices(on: machines) }
    try restoreMaps(context)
  }

  /// A service that has the new timeout keeps it, because another restart would interrupt its vote.
  func undo(_ context: JobContext) throws(StepFailure) {
    try restoreMaps(context)
    try context.perform(ControlService(.device, .start), on: stoppedMachines(context))
  }

  private func restoreMaps(_ context: JobContext) throws(StepFailure) {
    for machine in stoppedMachines(context) {
      let former = job.formerTimeouts[machine.name]
      try context.perform(DeviceTask.setTimeout(milliseconds: former), on: [machine])
    }
  }
}
