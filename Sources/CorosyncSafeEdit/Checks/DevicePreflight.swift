import CorosyncConf
import CorosyncRuntime
import Glibc

/// Checks on this node before a quorum device is added to the running cluster, or its settings are
/// changed.
package enum DevicePreflight {
  /// The names of the checks, for `--force`.
  package enum CheckID: String, CaseIterable {
    case certificates = "device-certificates"
    /// The running daemon has an option in effect that excludes a device.
    case runningOption = "device-option-running"
    case host = "device-host-unknown"
    case hostUnreachable = "device-host-unreachable"
    case package = "device-package-missing"
    case program = "device-program-missing"
    /// The qnetd host has signed a certificate for another cluster of the same name.
    case nameTaken = "device-name-taken"
  }

  /// Returns the objections to settings, all of which `--force` can override.
  ///
  /// `cluster` is the running cluster if it gets its first device, else nil.
  static func objections(
    to settings: DeviceSettings, addedTo cluster: (any ClusterRuntime)? = nil
  ) throws(RuntimeError) -> [Objection] {
    let ofSettings =
      [objectionToHost(in: settings)].compactMap(\.self) + objectionsToPrograms(in: settings)
    guard let cluster else { return ofSettings }
    return [try objectionToRunningOption(of: cluster)].compactMap(\.self) + ofSettings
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

  private static func objectionsToPrograms(in settings: DeviceSettings) -> [Objection] {
    settings.heuristics.commands.compactMap { command in
      let parsed = HeuristicsCommand(command.line.utf8)
      guard parsed.flaw == nil,
        let path = parsed.words.first.map({ String(decoding: $0, as: UTF8.self) }),
        access(path, X_OK) != 0
      else { return nil }
      let problem = access(path, F_OK) == 0 ? "is not executable" : "does not exist"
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
  private static func objectionToRunningOption(of cluster: any ClusterRuntime) throws(RuntimeError)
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
      advice: wayToRemove(option))
  }

  /// Returns the advice on removing an option; diskless SBD makes that harder for the tie breaker.
  private static func wayToRemove(_ option: String) -> String {
    guard option == "auto_tie_breaker", SBDSettings(in: WorkloadFileReader())?.hasDisk == false
    else { return "remove quorum.\(option) with a rolling restart of corosync (--restart)" }
    let forced = [RuleID.sbdNeedsTieBreaker, .tieBreakerPending].flatMap { ["--force", "\($0)"] }
    let commands = ShellCommand(inOrder: [
      "corosync-edit unset \("quorum.\(option)") \(forced)",
      "corosync-edit restart --all",
    ])
    return "without it, diskless SBD resets all nodes in an even split, so add the device right "
      + "after this: \(here: commands)"
  }
}
