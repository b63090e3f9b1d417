/// The faults of a new file as daemons see them that still run with the old file.
///
/// A running daemon reads the new file with the transport and the IP version that it was started
/// with, whatever the file says, and uses a node list that a start would ignore. Source: the
/// daemon's `remove_ro_entries`, which comes before `totemconfig_configure_new_params`.
struct ReloadFindings {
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
    guard let seen = Self.seen(new, over: old) else {
      refusals = faults.filter { Self.isRefused($0) }
      startFaults = faults.filter { !Self.isRefused($0) }
      additions = []
      return
    }
    let identities = Set(faults.map { FindingIdentity($0) })
    let subject = RuleSubject(reloading: seen, options: options)
    let seenFaults = Self.errors(in: subject).filter { Self.isRefused($0) }
    let seenIdentities = Set(seenFaults.map { FindingIdentity($0) })
    refusals = faults.filter { Self.isRefused($0) && seenIdentities.contains(FindingIdentity($0)) }
    startFaults = faults.filter {
      !Self.isRefused($0) || !seenIdentities.contains(FindingIdentity($0))
    }
    additions = seenFaults.filter { !identities.contains(FindingIdentity($0)) }
  }

  /// Returns the faults that prevent a start, without those that the old file has too.
  func newStartFaults(over old: Configuration, options: RuleOptions) -> [Diagnostic] {
    if startFaults.isEmpty { return [] }
    let former = Self.errors(in: RuleSubject(old, options: options))
    let identities = Set(former.map { FindingIdentity($0) })
    return startFaults.filter { !identities.contains(FindingIdentity($0)) }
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
    let kept = [
      ("transport", old.totem.transportName?.value, new.totem.transportName?.value),
      ("ip_version", old.totem.ipVersion?.value, new.totem.ipVersion?.value),
    ]
    for (name, before, after) in kept where before != after {
      guard let path = ConfigurationPath([.init("totem"), .init(name)]) else { return nil }
      do {
        document =
          if let before { try SetKey(path, to: before).apply(to: document) } else {
            try UnsetKey(path).apply(to: document)
          }
      } catch {
        return nil
      }
    }
    let isSame = document.bytes == new.document.bytes && new.nodeListCounts
    return isSame ? nil : Configuration(document)
  }
}
