import CorosyncConf
import CorosyncRuntime

extension DevicePreflight {
  /// Returns the objections to settings, all of which `--force` can override.
  ///
  /// `cluster` is the running cluster if it gets its first device, else nil.
  static func objections(
    to settings: DeviceSettings, addedTo cluster: (any ClusterRuntime)?,
    on machine: any MachineEnvironment
  ) throws(RuntimeError) -> [Objection] {
    let ofSettings =
      [objectionToHost(in: settings)].compactMap(\.self)
      + objectionsToPrograms(in: settings, on: machine)
    guard let cluster else { return ofSettings }
    return [try objectionToRunningOption(of: cluster, on: machine)].compactMap(\.self) + ofSettings
  }

  private static func objectionToHost(in settings: DeviceSettings) -> Objection? {
    guard let host = settings.host, settings.hostAddresses.isEmpty, Resolver.canLookUp(host)
    else { return nil }
    return Objection(
      forcedBy: CheckID.host,
      "the host name \"\(redacted(host))\" does not resolve on this machine, so corosync-qdevice "
        + "could not connect",
      advice: "use its IP address, or a name that resolves on every node")
  }

  private static func objectionsToPrograms(
    in settings: DeviceSettings, on machine: any MachineEnvironment
  ) -> [Objection] {
    settings.heuristics.commands.compactMap { command in
      let parsed = HeuristicsCommand(command.line.utf8)
      guard parsed.flaw == nil,
        let path = parsed.words.first.map({ String(decoding: $0, as: UTF8.self) }),
        !machine.isExecutable(path)
      else { return nil }
      let problem = machine.changeTime(of: path) != nil ? "is not executable" : "does not exist"
      return Objection(
        forcedBy: CheckID.program,
        "the program \"\(escaped(path))\" of exec_\(escaped(command.name)) \(problem)"
          + " on this machine, so the heuristics would fail",
        advice: "install it on every node first, or correct the path")
    }
  }

  /// Returns an objection if corosync runs with an option that excludes a device.
  ///
  /// votequorum keeps such an option from its start, even if the file no longer has it.
  private static func objectionToRunningOption(
    of cluster: any ClusterRuntime, on machine: any MachineEnvironment
  ) throws(RuntimeError)
    -> Objection?
  {
    guard let status = try cluster.runningQuorum() else { return nil }
    let options: [(flag: QuorumStatus.Flags, name: String)] = [
      (.autoTieBreaker, "auto_tie_breaker"), (.lastManStanding, "last_man_standing"),
      (.allowDownscale, "allow_downscale"),
    ]
    guard let option = options.first(where: { status.flags.contains($0.flag) })?.name else {
      return nil
    }
    return Objection(
      forcedBy: CheckID.runningOption,
      "\(option) is incompatible with a quorum device, and stays in effect until corosync is "
        + "restarted",
      advice: wayToRemove(option, on: machine))
  }

  /// Returns the advice on removing an option.
  ///
  /// Until the device takes over from a tie breaker, the cluster is weaker, which has to be forced.
  private static func wayToRemove(_ option: String, on machine: any MachineEnvironment) -> String {
    let removal: ShellCommand = "corosync-edit unset \("quorum.\(option)")"
    guard option == "auto_tie_breaker" else {
      return "first remove it: \(here: removal.appending(["--restart"]))"
    }
    guard let files = machine.workloadFiles(), SBDSettings(in: files)?.hasDisk == false else {
      return "without it, an even split leaves no quorum, so add the device right after this: "
        + "\(here: removal.forcing([RuleID.noNodeCanFail]).appending(["--restart"]))"
    }
    let commands = ShellCommand(inOrder: [
      removal.forcing([RuleID.noNodeCanFail, .sbdNeedsTieBreaker, .tieBreakerPending]),
      "corosync-edit restart --all",
    ])
    return "without it, diskless SBD resets all nodes in an even split, so add the device right "
      + "after this: \(here: commands)"
  }
}
