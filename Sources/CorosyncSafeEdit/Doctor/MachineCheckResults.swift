import CorosyncConf

/// The problems of a machine, with the subjects of the checks.
package struct MachineCheckResults: Sendable {
  /// The checks, in the order in which reports list their subjects.
  static let checks: [any MachineCheck.Type] = [
    InstallationCheck.self, ServiceCheck.self, HungDaemonCheck.self, WritableFolderCheck.self,
    UnfinishedChangeCheck.self, ConfigurationFileCheck.self,
    KeyFileCheck.self, HostNameCheck.self, AddressCheck.self, PortCheck.self,
    LastLogErrorCheck.self,
    ProxmoxCheck.self, DeviceCheck.self, QuorumCheck.self, PacemakerCheck.self, ClockCheck.self,
    MTUCheck.self, KeysOfNewerReleaseCheck.self, PendingRestartCheck.self,
    FixedMTUCheck.self, PmxcfsNameCheck.self,
  ]

  /// The problems, the most important first; empty if there are none.
  package private(set) var causes: [Cause] = []

  /// The subjects of the checks that found no problem.
  package private(set) var sound: [String] = []

  init(_ machine: MachineCheckInput) {
    // After these, all other checks would only give wrong advice.
    if let cause = HungDaemonCheck.missingAnswer(machine) ?? LeftClusterCheck.cause(machine) {
      causes = [cause]
      return
    }
    for check in Self.checks {
      guard case .found(let found) = check.check(machine) else { continue }
      if found.isEmpty { sound.append(check.subject) }
      causes += found
    }
    if causes.contains(where: \.kind.isDifferenceOfFiles),
      let progress = UnfinishedChangeCheck.progress(machine)
    {
      causes.removeAll(where: \.kind.isDifferenceOfFiles)
      if !causes.contains(where: { $0.kind == .changeUnfinished }) { causes.append(progress) }
      sound.removeAll { $0 == UnfinishedChangeCheck.subject }
    }
    if let verdict = machine.verdict { follow(verdict, machine) }
    causes.sort { $0.kind < $1.kind }
    // Problems that only follow from another one are left out.
    if machine.state.isRunning, causes.contains(where: { $0.kind == .pmxcfsDead }) {
      causes.removeAll { [.fileOutdated, .fileDiffers, .fileNotLoaded].contains($0.kind) }
    }
    let reason = causes.first { $0.kind.isBlocking && !$0.kind.isEnding }
    let ending = reason == nil ? causes.first(where: \.kind.isEnding) : nil
    causes.removeAll { $0.kind.isEnding && $0 != ending }
    start(machine)
    for index in causes.indices { causes[index].commands = machine.lines(for: causes[index]) }
  }

  /// Keeps the faults of file, key and daemon only as far as the plan for the cluster confirms them.
  private mutating func follow(_ verdict: SurveyAndPlan.Verdict, _ machine: MachineCheckInput) {
    let planned = verdict.steps?.cause
    // The checks know more details, but only if they have compared with the right file.
    let areChecksRight =
      planned != nil && planned?.kind != .exampleRuns && machine.member?.state.bytes == verdict.file
    if !areChecksRight { causes.removeAll(where: \.isRepairable) }
    if verdict.steps?.replacedFile != nil {
      causes.removeAll {
        [.fileRefused, .fileMissing, .nodeUnknown, .addressMissing].contains($0.kind)
          && !$0.isRepairable
      }
    }
    if verdict.steps?.replacesKey == true {
      causes.removeAll { $0.kind == .keyMissing && !$0.isRepairable }
    }
    // Only running daemons can tell how a change has ended, so `recover` comes after the repair.
    if verdict.steps?.daemon == .start {
      for index in causes.indices where causes[index].kind == .changeUnfinished {
        causes[index] = .repairable(.changeUnfinished, causes[index].message)
      }
    }
    if verdict.steps?.daemon == .restart { causes.removeAll { $0.kind == .restartNeeded } }
    // The way in which corosync has ended says more than that it is not running.
    if let planned, planned.kind != .corosyncNotStarted,
      !causes.contains(where: { $0.isRepairable || $0.kind == planned.kind })
    {
      causes.append(planned)
    }
    if verdict.obstacle?.kind == .addressTaken { causes.removeAll { $0.kind == .addressMissing } }
    if let obstacle = verdict.obstacle, !causes.contains(where: \.kind.isBlocking) {
      causes.append(obstacle)
    }
    if verdict.steps?.replacedFile != nil {
      sound.removeAll { $0 == ConfigurationFileCheck.subject }
    }
    if verdict.steps?.replacesKey == true { sound.removeAll { $0 == KeyFileCheck.subject } }
  }

  /// Adds the command that starts corosync, after all commands that must run before the start.
  private mutating func start(_ machine: MachineCheckInput) {
    let manager = machine.diagnostics?.manager ?? .systemd
    let state = machine.state
    let start = manager == .systemd ? state.systemctl(.start) : manager.start("corosync")
    let blocking = causes.indices.filter { causes[$0].kind.isBlocking }
    // A repair starts corosync by itself.
    if blocking.contains(where: { causes[$0].isRepairable }) { return }
    if machine.state.isRunning {
      // Stopping corosync also stops everything that runs on top of it.
      if machine.isWorkingMember { return }
      let restarting = blocking.filter { causes[$0].needsRestart }
      guard let first = restarting.first, let last = restarting.last else { return }
      let stop: ShellCommand? =
        if manager == .systemd {
          state.systemctl(.stop)
        } else {
          manager.stop("corosync", machine.diagnostics?.process)
        }
      guard let stop else { return }
      causes[first].commands.insert(stop, at: 0)
      causes[last].commands.append(start)
    } else if machine.state.hasCorosync {
      guard let last = blocking.last else {
        causes.insert(machine.repairable(.corosyncNotStarted, "corosync is not running"), at: 0)
        return
      }
      let canStart = blocking.allSatisfy { index in
        let cause = causes[index]
        let hasLocalRemedy = !cause.commands.isEmpty && cause.place == nil
        return [.corosyncFailed, .corosyncCrashed].contains(cause.kind) || hasLocalRemedy
      }
      guard canStart else { return }
      // A plain start could leave the other stopped nodes behind.
      let repair = machine.verdict?.steps?.cause
      if let repair, causes[last].kind.isEnding, causes[last].commands.isEmpty {
        causes[last].commands = repair.commands
        causes[last].isRepairable = true
      } else {
        causes[last].commands.append(start)
      }
    }
  }
}
