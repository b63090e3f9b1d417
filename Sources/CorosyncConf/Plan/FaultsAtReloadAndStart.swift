/// The faults of a new file as daemons see them that still run with the old file.
///
/// A running daemon reads the new file with the transport and the IP version that it was started
/// with, whatever the file says, and uses a node list that a start would ignore. Source: the
/// daemon's `remove_ro_entries`, which comes before `totemconfig_configure_new_params`.
struct FaultsAtReloadAndStart {
  /// The faults for which a running daemon refuses the file.
  let refusals: [Diagnostic]

  /// The faults for which only a starting daemon refuses the file.
  let startFaults: [Diagnostic]

  /// The faults that only a running daemon finds, because it keeps some old values.
  ///
  /// Their positions are meaningless.
  let additions: [Diagnostic]

  init(of new: Configuration, over old: Configuration, options: RuleOptions) {
    let faults = Self.errors(in: RuleSubject(new, options: options))
    let seen = Self.seen(new, over: old).map { RuleSubject(reloading: $0, options: options) }
    let refused = (seen.map(Self.errors) ?? faults).filter(Self.isRefused)
    startFaults = faults.without(refused)
    refusals = faults.without(startFaults)
    additions = refused.without(faults)
  }

  /// Returns the faults that prevent a start, without those that the old file has too.
  func newStartFaults(over old: Configuration, options: RuleOptions) -> [Diagnostic] {
    if startFaults.isEmpty { return [] }
    return startFaults.without(Self.errors(in: RuleSubject(old, options: options)))
  }

  private static func errors(in subject: RuleSubject) -> [Diagnostic] {
    RuleSet.daemonOnly.check(subject).filter { $0.severity == .error }
  }

  private static func isRefused(_ finding: Diagnostic) -> Bool {
    switch RuleSet.daemonOnly.stage(of: finding.rule) {
    case .parse, .reload: true
    case .test, .start, .advice, nil: false
    }
  }

  /// Returns the new file with the values that a running daemon keeps.
  ///
  /// Nil if a starting daemon reads the file in the same way as a running one, or if the file can't
  /// be read at all.
  private static func seen(_ new: Configuration, over old: Configuration) -> Configuration? {
    var document = new.document
    let kept: [(ConfigurationPath, String?, String?)] = [
      ("totem.transport", old.totem.transportName?.value, new.totem.transportName?.value),
      ("totem.ip_version", old.totem.ipVersion?.value, new.totem.ipVersion?.value),
    ]
    for (path, before, after) in kept where before != after {
      let reset: any EditOperation =
        if let before { SetKey(path, to: before) } else { UnsetKey(path) }
      guard let changed = try? reset.apply(to: document) else { return nil }
      document = changed
    }
    let isSame = document.bytes == new.document.bytes && new.nodeListCounts
    return isSame ? nil : Configuration(document)
  }
}

extension [Diagnostic] {
  /// Returns the findings that are not among `others`, wherever those are in their file.
  fileprivate func without(_ others: [Diagnostic]) -> [Diagnostic] {
    let identities = Set(others.map { FindingIdentity($0) })
    return filter { !identities.contains(FindingIdentity($0)) }
  }
}
