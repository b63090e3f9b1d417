import CorosyncConf

/// The check that the running and the installed corosync use the file as the other nodes do.
enum BuildCheck: MachineCheck {
  static let subject = "build"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    // The list of checks that have passed is long enough without this rare one.
    guard let builds = machine.builds, let task = builds.file.upgradeTask else { return .skipped }
    let running = builds.conflictWhileRunning(of: machine.state)
    guard let installed = builds.conflictAtStart(of: machine.state) else {
      guard let running else { return .skipped }
      return .found([.repairable(.buildConflict, running.message("running"))])
    }
    if machine.state.isRunning, running == nil {
      return .problem(
        .upgradeUnprepared,
        "a restart would take the node out of the cluster: \(installed.message())",
        cure: .prepareUpgrade(task, on: machine.place))
    }
    var cause = Cause(
      kind: .buildConflict, message: installed.message() + versions(builds, machine))
    addCure(to: &cause, task, builds, machine)
    return .found([cause])
  }

  /// Returns the releases of the deciding machines, after a semicolon; empty if there are none.
  private static func versions(_ builds: ClusterBuilds, _ machine: MachineCheckInput) -> String {
    let deciding = machine.others.filter { builds.deciding.contains($0.label) }
    let releases = deciding.compactMap(\.state.currentRelease).uniqued().sorted()
    guard !releases.isEmpty else { return "" }
    let names = list(
      builds.file.nodes.map(\.label).filter(builds.deciding.contains).map { escaped($0) })
    return "; \(names) \(deciding.count == 1 ? "has" : "have") \(list(releases.map(\.description)))"
  }

  private static func addCure(
    to cause: inout Cause, _ task: UpgradeTask, _ builds: ClusterBuilds,
    _ machine: MachineCheckInput
  ) {
    if let member = machine.target?.working?.machines.first {
      cause.cure = .catchUpWithUpgrade(
        task, on: member.place,
        hasPacemaker: member.state.pacemaker?.isRunning == true)
      return
    }
    let ids = builds.file.nodes.filter { builds.deciding.contains($0.label) }.compactMap(
      \.id?.value)
    let isEveryNodeKnown = machine.others.count + 1 >= builds.file.nodes.count
    if machine.startsAnyDaemon,
      QuorumSettings(builds.file).canBeQuorate(Set(ids), withDevice: true, after: .coldStart)
    {
      // A repair starts the other nodes first, which can then change the file.
      cause.cure = .postponed
    } else if !isEveryNodeKnown {
      cause.advice = "run doctor on a node that is still a member, or reach all nodes with ssh"
    } else if machine.state.isRunning || machine.state.installedRelease?.isAlwaysEncrypted != true {
      cause.advice = "install the same build of corosync on all nodes"
    } else {
      cause.cure = .convertStoppedNode(
        on: machine.place, besidesRunning: machine.others.contains(where: \.state.isRunning))
    }
  }
}
