import CorosyncConf
import CorosyncRuntime
import CorosyncSafeEdit
import Glibc

/// Checks on this node before a quorum device is added to the running cluster, or its settings are
/// changed.
struct DeviceChecks {
  /// The names of the checks, for `--force`.
  enum Name: String, CaseIterable {
    case certificates = "device-certificates"
    /// The running daemon has an option in effect that excludes a device.
    case runningOption = "device-option-running"
    case host = "device-host-unknown"
    case program = "device-program-missing"
  }

  /// The folder in which corosync-qdevice looks for its certificates.
  static let database = "/etc/corosync/qdevice/net/nssdb"

  let workspace: Workspace
  let output: OutputOptions

  /// Checks the settings; prints the objections and throws, unless `--force` overrides them all.
  ///
  /// A file that no daemon here uses may be meant for other machines. The objections are then only
  /// returned, as warnings.
  ///
  /// `isNew` is true if the cluster has no device yet. `getsCertificates` is true if the command
  /// itself makes missing certificates.
  func require(
    _ settings: DeviceSettings, isNew: Bool = false, getsCertificates: Bool = false,
    _ change: ChangeOptions
  ) throws -> [String] {
    let ofSettings = Self.host(settings) + Self.programs(settings)
    guard change.reachesCluster(of: workspace) else {
      return ofSettings.map { "warning: \($0.headline)" }
    }
    let ofCertificates = isNew && !getsCertificates ? Self.certificates(settings) : []
    let ofNode = isNew ? try ofCertificates + runningOption() : []
    try refuse(ofNode + ofSettings, forced: change.overridden.force)
    return []
  }

  private func refuse(_ all: [Objection], forced: [String]) throws {
    let objections = all.filter { !$0.isOverridden(by: forced) }
    if objections.isEmpty { return }
    try output.printFailure(workspace.path, objections.map(\.message))
    output.console.complain(objections.flatMap(\.lines))
    throw Failure(.refused, "the change is refused; nothing was written")
  }

  private static func host(_ settings: DeviceSettings) -> [Objection] {
    guard let host = settings.host, settings.hostAddresses.isEmpty, HostNames.canLookUp(host)
    else { return [] }
    return [
      Objection(
        id: Name.host.rawValue,
        message:
          "the host \"\(redacted(host))\" is not known on this machine, and corosync-qdevice would "
          + "not reach it",
        advice: "give its address, or a name that every node can look up", isForcible: true)
    ]
  }

  private static func programs(_ settings: DeviceSettings) -> [Objection] {
    settings.heuristics.commands.compactMap { command in
      let words = HeuristicsCommand(command.line.utf8)
      guard words.flaw == nil,
        let path = words.words.first.map({ String(decoding: $0, as: UTF8.self) }),
        access(path, X_OK) != 0
      else { return nil }
      return Objection(
        id: Name.program.rawValue,
        message: "the program \"\(escaped(path))\" of exec_\(escaped(command.name)) "
          + (access(path, F_OK) == 0 ? "can't be run" : "is not there")
          + " on this machine, and a command that fails counts against its node",
        advice: "install it on every node first, or give its right path", isForcible: true)
    }
  }

  private static func certificates(_ settings: DeviceSettings) -> [Objection] {
    // NSS has two formats of its database.
    let files = ["cert9.db", "cert8.db"].map { "\(database)/\($0)" }
    if settings.encryption == .off || files.contains(where: { access($0, R_OK) == 0 }) { return [] }
    return [
      Objection(
        id: Name.certificates.rawValue,
        message:
          "there are no certificates in \(database), so corosync-qdevice does not "
          + "start on this node",
        advice: "make them with corosync-qdevice-net-certutil, or give --tls off", isForcible: true)
    ]
  }

  /// Returns an objection if corosync runs with an option that excludes a device.
  ///
  /// votequorum keeps such an option from its start, even if the file no longer has it.
  private func runningOption() throws -> [Objection] {
    guard case .status(let status) = try workspace.runningQuorum() else { return [] }
    let options: [(QuorumStatus.Flags, String)] = [
      (.autoTieBreaker, "auto_tie_breaker"), (.lastManStanding, "last_man_standing"),
      (.allowDownscale, "allow_downscale"),
    ]
    guard let option = options.first(where: { status.flags.contains($0.0) })?.1 else { return [] }
    return [
      Objection(
        id: Name.runningOption.rawValue,
        message:
          "corosync runs with \(option), which excludes a quorum device, and keeps it until it "
          + "is restarted",
        advice: "remove quorum.\(option) and restart corosync on all nodes, one after the other",
        isForcible: true)
    ]
  }
}
