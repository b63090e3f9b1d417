import CorosyncConf

/// The builds of corosync in a surveyed cluster whose file means different things to them.
///
/// The members of the working partition decide what is in effect. Without one, the largest group of
/// machines that can run together does; of two equal ones, that which allows more, as corosync 3.1 did.
struct ClusterBuilds: Sendable {
  /// The file, as the deciding machines read it.
  let file: Configuration

  /// The build of those machines; nil if no machine can run the file.
  private let build: Release.Build?
  private let startsCold: Bool

  /// False if no machine has the key that a build needs which always encrypts.
  private let hasKey: Bool

  /// The labels of the deciding machines.
  let deciding: [String]

  /// Returns nil if all builds of the machines treat the file as corosync 3.1 does.
  init?(_ survey: Survey, file: Configuration, working: Partition?, startsCold: Bool) {
    let machines = survey.possibleNodes
    let releases = machines.flatMap { [$0.state.runningRelease, $0.state.installedRelease] }
    guard releases.contains(where: { $0?.hasOnlyKnet == true }), file.upgradeTask != nil else {
      return nil
    }
    let encrypted = file.read(by: .standard)
    let hasKey = encrypted.keyPath == nil || machines.contains { $0.key(for: encrypted) != nil }
    var groups: [TrafficSettings: (build: Release.Build, labels: [String])] = [:]
    for machine in (startsCold ? nil : working?.machines) ?? machines {
      let keepsRunning = machine.state.isRunning && !startsCold
      let release = keepsRunning ? machine.state.currentRelease : machine.state.installedRelease
      guard let release, keepsRunning || hasKey || !release.isAlwaysEncrypted,
        let settings = file.read(by: release.build).trafficSettings
      else { continue }
      groups[settings, default: (release.build, [])].labels.append(machine.label)
    }
    let largest = groups.values.max { first, second in
      (first.labels.count, first.build) < (second.labels.count, second.build)
    }
    self.file = file.read(by: largest?.build ?? .udpu)
    self.hasKey = hasKey
    self.startsCold = startsCold
    build = largest?.build
    deciding = largest?.labels ?? []
  }

  /// Returns the conflict that a machine has once its corosync starts anew; nil if it has none.
  func conflictAtStart(of machine: MachineState) -> BuildConflict? {
    guard let release = machine.installedRelease else { return nil }
    if let conflict = BuildConflict(of: release, with: file, besides: build) { return conflict }
    let lacksKey = release.isAlwaysEncrypted && !hasKey && build == nil
    return lacksKey ? BuildConflict(withoutKeyFor: release) : nil
  }

  /// Returns the conflict of a machine's running corosync; nil if it has none.
  func conflictWhileRunning(of machine: MachineState) -> BuildConflict? {
    BuildConflict(of: machine.runningRelease, with: file, besides: build)
  }

  /// True if a machine could join the others only with a start, for which its build rules it out.
  func leavesOut(_ machine: SurveyedMachine) -> Bool {
    guard conflictAtStart(of: machine.state) != nil else { return false }
    // A cold start must stop every daemon, so a running one refuses it; see ``DaemonPlanner``.
    if startsCold { return !machine.state.isRunning }
    return !deciding.contains(machine.label) && !isRunningAlike(machine)
  }

  private func isRunningAlike(_ machine: SurveyedMachine) -> Bool {
    machine.runs(file) && conflictWhileRunning(of: machine.state) == nil
  }
}
