import CorosyncConf

/// A rule by which a fault is left out of a report, because a listed one explains it.
///
/// The rules compare the findings after all checks have run. Faults are also left out elsewhere,
/// without a rule:
///
/// - A ``MachineCheck`` skips what another check reports. No check runs on a machine that is not a
///   node of the cluster, or whose result would depend on a corosync that can't be queried.
/// - The network is not judged on links that a machine can't use, nor in the middle of a move.
/// - ``NetworkDiagnosis`` sets a node aside once one of its steps has explained the trouble.
/// - ``MissingMachine`` reports no failure of ssh for a node behind a fault of the network.
/// - ``Diagnosis/faults(on:)`` lists a fault once if several machines see it.
struct Consequence: Sendable {
  /// Where the explaining fault has to be.
  enum Scope {
    case sameLink, sameMachine, anywhere

    /// The machine that the user has named, or else anywhere.
    case sameReport

    /// Each link of each machine that has answered, so that none of them can reach anything.
    case everyLink
  }

  /// The test for the fault that is left out, and for the fault that explains it.
  let symptom: @Sendable (Cause) -> Bool
  let reason: @Sendable (Cause) -> Bool
  let scope: Scope

  private init(
    _ symptom: @escaping @Sendable (Cause) -> Bool,
    of reason: @escaping @Sendable (Cause) -> Bool, _ scope: Scope
  ) {
    self.symptom = symptom
    self.reason = reason
    self.scope = scope
  }

  private static func kind(_ kinds: Cause.Kind...) -> @Sendable (Cause) -> Bool {
    { kinds.contains($0.kind) }
  }

  private static func trait(_ trait: Cause.Trait) -> @Sendable (Cause) -> Bool {
    { $0.has(trait) }
  }

  /// All rules, each with the symptom, its reason, and where that reason has to be.
  static let table: [Consequence] = [
    // The rules by which files and daemons are judged are those of corosync 3.
    .init({ $0.kind != .corosyncUnsupported }, of: kind(.corosyncUnsupported), .sameMachine),

    // A node that an upgrade keeps out is one of the missing votes.
    .init(trait(.costsQuorum), of: kind(.buildConflict), .anywhere),

    // corosync needs files in /dev/shm for each client.
    .init(kind(.corosyncNotAsked), of: kind(.diskFull, .folderReadOnly), .sameMachine),

    // pmxcfs would wait for ever if no membership forms.
    .init(kind(.pmxcfsWaiting), of: kind(.membersDiffer), .anywhere),

    // The way in which corosync has ended matters only if nothing else explains it.
    .init(trait(.ofStoppedDaemon), of: trait(.explainsStop), .sameMachine),
    .init(kind(.corosyncFailed, .startFailed), of: kind(.corosyncCrashed), .sameMachine),
    .init(kind(.startFailed), of: kind(.corosyncFailed), .sameMachine),
    .init(
      kind(.corosyncNotStarted), of: kind(.corosyncCrashed, .corosyncFailed, .startFailed),
      .sameMachine),

    // Until a change has ended and pmxcfs answers, the files are expected to differ.
    .init({ $0.isOfFiles }, of: kind(.changeUnfinished, .pmxcfsDead, .pmxcfsWaiting), .sameMachine),
    .init({ $0.isSymptomOfEdit }, of: { $0.cure == .unloadedEdit }, .sameMachine),
    .init({ $0.isSymptomOfMove }, of: { $0.isOfRecordedMove }, .anywhere),

    // A move replaces the files, and writes addresses for the names on which machines disagree.
    .init(kind(.addressMissing, .addressTaken), of: kind(.networkRenumbered), .sameLink),
    .init({ $0.isReplacedByMove }, of: kind(.networkRenumbered), .sameMachine),
    .init(kind(.nameDiffers), of: kind(.networkRenumbered), .anywhere),

    .init(kind(.nameUnknown, .fileRefused, .nodeUnknown), of: kind(.nameServerDown), .sameMachine),
    .init(kind(.nodePaused), of: trait(.ofNameServer), .sameMachine),
    .init(kind(.noRoute), of: kind(.interfaceDown, .cableOut), .sameLink),
    .init({ $0.isOfDeadNode }, of: { $0.has(.ofOwnLink) && !$0.sparesSomePeers }, .everyLink),
    .init(kind(.portFiltered), of: kind(.addressOutdated), .sameMachine),
    .init(kind(.bigFramesLost), of: kind(.mtuDiffers), .anywhere),

    .init(trait(.costsQuorum), of: { $0.bringsNodesBack }, .anywhere),
    .init(kind(.quorumForced), of: { $0.bringsNodesBack }, .anywhere),
    .init(trait(.costsQuorum), of: kind(.pacemakerStuck), .sameMachine),
    .init({ $0.cure == .returnOfAbsentNodes }, of: trait(.ofNetwork), .anywhere),
    .init(kind(.repairPending), of: { $0.isRepairable && $0.kind != .repairPending }, .anywhere),
    .init(
      kind(.pacemakerUnsettled, .pacemakerOffline, .pacemakerStarting), of: kind(.noQuorumProvider),
      .anywhere),
    .init(kind(.pacemakerSilent, .pacemakerOffline), of: trait(.blocksJoin), .sameMachine),

    // Most faults make some reads fail; alone, a failed read must not pass for an all-clear.
    .init(kind(.checkFailed), of: { !$0.has(.sparesReads) }, .sameReport),
  ]

  /// Returns the findings that no other one explains.
  ///
  /// `machines` are the labels of those that have answered, and `links` those of the cluster.
  /// `named` is the only machine that will be reported, if there is one.
  static func removing(
    from findings: [Diagnosis.Finding], machines: [String], links: [LinkNumber], named: String?
  )
    -> [Diagnosis.Finding]
  {
    let faults = findings.filter { !$0.cause.isNote }
    // Each rule, with the faults that can serve as its reason.
    let rules = table.map { rule in (rule: rule, reasons: faults.filter { rule.reason($0.cause) }) }
    return findings.filter { finding in
      let isExplained = rules.contains { rule, reasons in
        guard !reasons.isEmpty, rule.symptom(finding.cause) else { return false }
        if rule.scope == .everyLink { return cover(links, of: machines, reasons) }
        return reasons.contains { rule.scope.connects($0, to: finding, named: named) }
      }
      return !isExplained
    }
  }

  /// True if each of the machines has one of the reasons on each of the links.
  private static func cover(
    _ links: [LinkNumber], of machines: [String], _ reasons: [Diagnosis.Finding]
  ) -> Bool {
    machines.allSatisfy { label in
      let affected = reasons.filter { $0.node == label }.compactMap(\.cause.link)
      return Set(affected).isSuperset(of: links)
    }
  }
}

extension Consequence.Scope {
  /// True if a reason is near enough to a symptom to explain it.
  ///
  /// `everyLink` needs all reasons together, so the caller judges that scope.
  fileprivate func connects(
    _ reason: Diagnosis.Finding, to symptom: Diagnosis.Finding, named: String?
  ) -> Bool {
    // A symptom without machines is one of the whole cluster, and so of each machine.
    let shareMachine =
      symptom.machines.isEmpty || !symptom.machines.isDisjoint(with: reason.machines)
    return switch self {
    case .anywhere, .everyLink: true
    case .sameReport: named.map(reason.machines.contains) ?? true
    case .sameMachine: shareMachine
    case .sameLink: shareMachine && symptom.cause.link == reason.cause.link
    }
  }
}

extension Cause {
  /// True if a repair would replace a file or key, or load one.
  fileprivate var isOfFiles: Bool {
    guard has(.ofFiles) else { return false }
    return isRepairable || cure == .unloadedEdit
  }

  /// True if an unloaded edit can explain the cause; the edit's own finding must not hide itself.
  var isSymptomOfEdit: Bool { has(.symptomOfEdit) && cure != .unloadedEdit }

  fileprivate var isReplacedByMove: Bool {
    // A move replaces only those files that a repair could replace.
    if has(.ofFiles), !isOfFiles { return false }
    return has(.endedByMove)
  }

  fileprivate var isSymptomOfMove: Bool {
    // The unfinished move is the reason for the symptoms, and must not hide itself.
    if isOfRecordedMove { return false }
    return has(.symptomOfMove) || isReplacedByMove
  }

  /// True if the cure lets absent nodes rejoin, which restores quorum too.
  fileprivate var bringsNodesBack: Bool {
    if cure == .move { return true }
    if case .restart(.withoutMembership, _) = cure { return true }
    return isRepairable && has(.blocksJoin)
  }
}
