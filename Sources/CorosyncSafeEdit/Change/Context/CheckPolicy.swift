/// The checks that are forced, waived or already done for a change.
struct CheckPolicy: Sendable {
  /// The checks that the caller has overridden.
  ///
  /// Read this where overriding also permits an action, such as giving up an edit or an offline node.
  var forcedByCaller: Set<CheckName> = []

  /// The checks that don't apply to this change.
  private var waived: Set<CheckName> = []

  /// The checks that have run for the work of which this change is a part.
  var alreadyChecked: AlreadyChecked = []

  /// True if links that don't connect are only a warning.
  var acceptsDeadLinks = false

  /// The nodes that are not members; those that get the new file need no override.
  var stoppedNodes = StoppedNodes()

  /// The checks that don't refuse this change, for any reason.
  var forced: Set<CheckName> { forcedByCaller.union(waived) }

  mutating func waive(_ checks: Set<CheckName>) { waived.formUnion(checks) }

  /// Turns off the checks that do not apply to a rollback.
  mutating func waiveForRollback() {
    waive(EditOptions.checksWaivedForRollback)
    alreadyChecked = .all
  }
}

// Messages and records hold a policy as one set of names.
extension CheckPolicy {
  /// The name for ``acceptsDeadLinks`` in the protocol between the nodes.
  private static let deadLinks = "dead-links"

  /// The names of ``forced`` and ``alreadyChecked``.
  var encodedNames: Set<String> { encodedNames(forcing: forced) }

  /// Returns the names with which a message forces these checks, and passes ``alreadyChecked`` on.
  func encodedNames(forcing checks: Set<CheckName>) -> Set<String> {
    // Only this node has asked the stopped nodes, so it alone judges their absence.
    let judgedHere: Set<CheckName> = stoppedNodes.recipients.isEmpty ? [] : [.members]
    return checks.union(judgedHere).rawValues.union(alreadyChecked.encodedNames)
  }

  /// Adds the ``encodedNames`` of a message or a record.
  mutating func add(encodedNames names: Set<String>) {
    let checked = AlreadyChecked(among: names)
    alreadyChecked.formUnion(checked)
    forcedByCaller.formUnion(CheckName.set(of: names.subtracting(checked.encodedNames)))
  }

  /// This policy as ``StageChange`` sends it.
  var namesForNodes: [String] {
    var names = encodedNames.subtracting([Self.deadLinks])
    if acceptsDeadLinks { names.insert(Self.deadLinks) }
    return names.sorted()
  }

  /// Creates the policy that another node has sent as ``namesForNodes``.
  init(sent names: [String]) {
    add(encodedNames: Set(names).subtracting([Self.deadLinks]))
    acceptsDeadLinks = names.contains(Self.deadLinks)
  }
}
