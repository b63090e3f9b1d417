import CorosyncConf

/// The circumstances of one change, which can differ between the changes of one command.
///
/// They begin as the caller's ``EditOptions``. From then on, the parts of a change read `checks` and
/// `confirmWithin` only here, in ``EditContext/perChange``.
struct PerChangeOptions: Sendable {
  var role = ChangeRole.command

  var checks = CheckPolicy()

  /// The checks that don't refuse this change, for any reason.
  var forced: Set<CheckName> { checks.forced }

  /// The request for which the cluster is being read; nil once it has a plan.
  var unplannedRequest: EditRequest?

  /// The seconds in which the user must confirm this change; nil for no confirmation.
  var confirmWithin: Int?

  /// True if a series on Proxmox VE has begun through the local copies, and must not leave that way.
  var needsOwnCopies = false

  /// The highest `config_version` of the copies that other nodes keep in place of the shared file;
  /// 0 if there are none.
  var highestCopyVersion: UInt64 = 0

  /// The highest `config_version` of the edits that the change replaces; 0 if there are none.
  var usedVersion: UInt64 = 0

  /// True if the nodes may have different files, which the change all replaces.
  var acceptsDifferentFiles = false

  /// True if the user has agreed that the change may cost the quorum.
  var acceptsLossOfQuorum: Bool { forced.contains(.quorumLost) }
}

extension PerChangeOptions {
  init(_ options: EditOptions, role: ChangeRole = .command) {
    self.init(role: role, checks: options.checks, confirmWithin: options.confirmWithin)
    checks.waive(role.waivedChecks)
    acceptsDifferentFiles = options.unifiesFiles
    // A node may have a file that its daemon has not loaded yet. Such a file is replaced too.
    if acceptsDifferentFiles { checks.waive([.version]) }
  }
}
