import CorosyncConf
import CorosyncStore

/// The circumstances of one change, which can differ between the changes of one command.
///
/// A mode begins with the user's options. The parts of a change read the mode instead of these.
struct PerChangeOptions: Sendable {
  /// The checks that are overridden: by the user, or because they don't apply to this change.
  var forced: Set<String>

  /// The seconds in which the user must confirm this change; nil for no confirmation.
  var confirmWithin: Int?

  /// The series of which the change is a step; nil for a single change.
  var series: ChangeSeries?

  /// The place of the change in that series.
  var step: Change.Step?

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
  var acceptsLossOfQuorum: Bool { forced.contains(RuleID.quorumLost.rawValue) }

  /// Returns this mode with more checks overridden.
  func forcing(_ names: Set<String>) -> PerChangeOptions {
    var mode = self
    mode.forced.formUnion(names)
    return mode
  }
}

extension PerChangeOptions {
  /// The name for ``acceptsDeadLinks`` in the protocol between the nodes.
  private static let deadLinks = "dead-links"

  init(_ options: EditOptions) {
    self.init(forced: options.forced, confirmWithin: options.confirmWithin)
    acceptsDifferentFiles = options.unifiesFiles
    // A node may have a file that its daemon has not loaded yet. Such a file is replaced too.
    if acceptsDifferentFiles { forced.insert(Preflight.Check.version.rawValue) }
  }

  /// Creates the mode that another node has sent as ``namesForNodes``.
  init(sent names: [String]) {
    self.init(
      forced: Set(names).subtracting([Self.deadLinks]),
      acceptsDeadLinks: names.contains(Self.deadLinks))
  }

  /// The mode as ``ChangeSentToNodes`` sends it.
  var namesForNodes: [String] {
    forced.subtracting([Self.deadLinks]).union(acceptsDeadLinks ? [Self.deadLinks] : []).sorted()
  }
}
