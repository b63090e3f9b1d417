import CorosyncConf

/// The circumstances of one change, which can differ between the changes of one command.
///
/// They begin as the caller's ``EditOptions``. From then on, the parts of a change read `forced`,
/// `alreadyChecked` and `confirmWithin` only here, in ``EditContext/perChange``.
struct PerChangeOptions: Sendable {
  var role = ChangeRole.command

  /// The checks that the caller has overridden.
  ///
  /// Read this where overriding also permits an action, such as giving up an edit or an offline node.
  let forcedByCaller: Set<CheckName>

  /// The checks that don't apply to this change.
  var waived: Set<CheckName> = []

  /// The checks that don't refuse this change, for any reason.
  var forced: Set<CheckName> { forcedByCaller.union(waived).union(role.waivedChecks) }

  /// The checks that have run for the work of which this change is a part.
  var alreadyChecked: AlreadyChecked = []

  /// The seconds in which the user must confirm this change; nil for no confirmation.
  var confirmWithin: Int?

  /// True if links that don't connect are only a warning.
  var acceptsDeadLinks = false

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
  /// The name for ``acceptsDeadLinks`` in the protocol between the nodes.
  private static let deadLinks = "dead-links"

  init(_ options: EditOptions, role: ChangeRole = .command) {
    self.init(
      role: role, forcedByCaller: options.forcedChecks, alreadyChecked: options.alreadyChecked,
      confirmWithin: options.confirmWithin)
    acceptsDifferentFiles = options.unifiesFiles
    // A node may have a file that its daemon has not loaded yet. Such a file is replaced too.
    if acceptsDifferentFiles { waived = CheckName.waivedForSync.union([.version]) }
  }

  /// Creates the options that another node has sent as ``namesForNodes``.
  init(sent names: [String]) {
    let alreadyChecked = AlreadyChecked(among: Set(names))
    let forced = Set(names).subtracting(alreadyChecked.encodedNames).subtracting([Self.deadLinks])
    self.init(
      forcedByCaller: CheckName.set(of: forced), alreadyChecked: alreadyChecked,
      acceptsDeadLinks: names.contains(Self.deadLinks))
  }

  /// These options as ``StageChange`` sends them.
  var namesForNodes: [String] {
    var names = encoded(forced).subtracting([Self.deadLinks])
    if acceptsDeadLinks { names.insert(Self.deadLinks) }
    return names.sorted()
  }

  /// Returns the names with which a message forces these checks, and passes ``alreadyChecked`` on.
  func encoded(_ checks: Set<CheckName>) -> Set<String> {
    checks.rawValues.union(alreadyChecked.encodedNames)
  }

  /// Turns off the checks that do not apply to a rollback.
  mutating func waiveChecksForRollback() {
    waived.formUnion(EditOptions.checksWaivedForRollback)
    alreadyChecked = .all
  }
}
