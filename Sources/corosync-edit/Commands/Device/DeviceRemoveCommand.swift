import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

struct DeviceRemoveCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "remove", abstract: "Remove the quorum device.",
    discussion: """
      With --with-service, the command then stops and disables corosync-qdevice on every node, and \
      removes its certificates. Without this option you have to do that yourself. The cluster \
      continues with the votes of its nodes. The change is refused if these are too few for \
      quorum. With two nodes, two_node is enabled so that either can stay quorate alone, except on \
      Proxmox VE, or if Pacemaker has fencing disabled.

        corosync-edit qdevice remove --with-service
      """)

  @Flag(help: "Write two_node: 1 even where the command would leave it off.")
  var twoNode = false

  @Flag(help: "Also stop corosync-qdevice on every node, and remove its certificates.")
  var withService = false

  @OptionGroup var ifNeeded: IfNeededOption
  @OptionGroup var options: AllChangeOptions

  func validate() throws {
    guard withService else { return }
    let command = "qdevice remove --with-service"
    try change.refuseForJob(command)
    if change.inSteps || change.oneStepAtATime {
      throw ValidationError("\(command) can't be combined with --in-steps or --one-step-at-a-time")
    }
  }

  func run() throws {
    let target = try TargetFile(files, console, for: change)
    let operation = RemoveDevice(restoringTwoNode: twoNode)
    if withService {
      try removeWithService(operation, from: target)
    } else if ifNeeded.isGiven, operation.isMade(in: try target.configuration().index) {
      // The device is gone already; this reports that there is nothing to do.
      try ChangeFrontEnd(target, change).run(.operations([EditIfNeeded(operation)]))
    } else if try isOnlyRegistered(target) {
      try clearLeftoverDevice(target)
    } else {
      try removeFromFile(operation, of: target)
    }
  }

  private func removeFromFile(_ operation: RemoveDevice, of target: TargetFile) throws {
    // A file that can't be read is reported before any plan is made.
    _ = try target.configuration()
    try frontEnd(for: target).run(.operations([operation]))
  }

  private func frontEnd(for target: TargetFile) -> ChangeFrontEnd {
    var frontEnd = ChangeFrontEnd(target, change)
    frontEnd.action = "Remove the device"
    return frontEnd
  }

  private func removeWithService(_ operation: RemoveDevice, from target: TargetFile) throws {
    let live = try target.configuration()
    let services = change.dryRun ? nil : try reachServices(target)
    // An interrupted run may have removed the device from the file, but not stopped the services.
    let removal = live.quorum.device == nil ? [] : [operation]
    var frontEnd = frontEnd(for: target)
    DeviceServiceStop.announce(on: live.nodeIDs, of: live, in: &frontEnd)
    try frontEnd.run(.operations(removal))
    try services?.run()
  }

  /// True if the file has no device, but the cluster may still have a registered one.
  private func isOnlyRegistered(_ target: TargetFile) throws -> Bool {
    guard change.reachesCluster(of: target), change.nodes.reach(for: console) != nil else {
      return false
    }
    return try target.configuration().quorum.device == nil && target.editor().mayHaveLeftoverDevice
  }

  /// Clears the registration of a device that the file no longer has.
  private func clearLeftoverDevice(_ target: TargetFile) throws {
    /// Runs a change without operations, which prints that the file stays as it is.
    func reportUnchangedFile() throws { try ChangeFrontEnd(target, change).run(.operations([])) }

    var plan = ShownPlan()
    plan.changes = ["unregister the device where corosync-qdevice has died"]
    target.screen.show(plan)
    if change.dryRun { return try reportUnchangedFile() }
    let wasCleared = try reachServices(target).unregister()
    if !wasCleared {
      console.complain([
        "warning: corosync-qdevice may still be running, although the file has no device",
        hintLine("to stop it: \(here: LeftoverDevice.removal)"),
      ])
    }
    if wasCleared, console.format == .text {
      console.output("done: the leftover device is cleared; the file is unchanged")
    } else {
      try reportUnchangedFile()
    }
  }

  private func reachServices(_ target: TargetFile) throws -> DeviceServiceStop {
    guard target.cluster != nil, let reach = change.nodes.reach(for: console) else {
      throw CommandError(
        .daemon,
        target.reasonForNoCluster ?? "ssh to the other nodes is disabled by COROSYNC_EDIT_HERE")
    }
    return DeviceServiceStop(
      services: try DeviceServiceStopper.connect(target.editor(), by: reach), console: console)
  }
}
