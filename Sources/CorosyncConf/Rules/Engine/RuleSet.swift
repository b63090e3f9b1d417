/// The rules that check a configuration.
public struct RuleSet: Sendable {
  /// The rules in the order in which they are applied.
  public let rules: [any Rule.Type]

  /// Creates a set of rules.
  public init(_ rules: [any Rule.Type]) { self.rules = rules }

  /// The ids of all rules, in their order.
  public var ids: [RuleID] { rules.flatMap { $0.ids } }

  /// Returns these rules without those that have any of the ids.
  public func without(_ ids: Set<RuleID>) -> RuleSet {
    RuleSet(rules.filter { ids.isDisjoint(with: $0.ids) })
  }

  /// Returns only those rules that have any of the ids.
  public func only(_ ids: Set<RuleID>) -> RuleSet {
    RuleSet(rules.filter { !ids.isDisjoint(with: $0.ids) })
  }

  /// Returns the rule with a name; nil if this set has none.
  public func rule(_ id: RuleID) -> (any Rule.Type)? { rules.first { $0.ids.contains(id) } }

  /// Returns the rule with a name, from all rules; nil if there is none.
  public static func rule(_ id: RuleID) -> (any Rule.Type)? { standard.rule(id) }

  /// Returns the effect of the repairs for findings with a name; nil if no rule has it.
  package static func repair(of id: RuleID) -> RuleRepair? {
    id == LayoutRule.withoutRepair ? .byHand : rule(id)?.repair
  }

  /// Returns the stage at which the fault of a finding first shows; nil if this set has no such
  /// rule.
  public func stage(of id: RuleID) -> RuleStage? { rule(id)?.stage }

  /// Returns the findings of all rules about a configuration, by position.
  public func check(
    _ configuration: Configuration, replacing base: Configuration? = nil,
    options: RuleOptions = RuleOptions()
  ) -> [Diagnostic] {
    check(RuleSubject(configuration, base: base, options: options))
  }

  /// Returns the findings of all rules about a subject, by position; no message shows a secret.
  ///
  /// Findings that only follow from another finding are left out. So are repairs that have to wait
  /// for another repair or for a decision. If corosync reads some lines differently than they were
  /// meant, the rest of the file is checked as if those lines were corrected.
  public func check(_ subject: RuleSubject) -> [Diagnostic] {
    let checksLayout = rules.contains { $0 is LayoutRule.Type }
    let findings =
      if checksLayout {
        self.findings(about: subject, CorrectedLayout.PassKind.allCases[...])
      } else {
        self.findings(about: subject)
      }
    return findings.withAllowedRepairs(in: subject.document)
  }

  /// Returns the findings about the file as it is, except those about its layout.
  private func findings(about subject: RuleSubject) -> [Diagnostic] {
    var findings: [Diagnostic] = []
    for rule in rules where rule != LayoutRule.self {
      for finding in rule.check(subject) { findings.append(finding) }
    }
    findings = findings.sortedByPosition()
    let cause =
      findings.first { $0.rule == UnrelatedFileRule.foreign }
      ?? findings.first { UnreadableTextRule.ids.contains($0.rule) }
    if let whole = cause ?? findings.first(where: \.rule.isAboutWholeText) { return [whole] }
    guard findings.contains(where: { $0.rule == SectionsGrownTogetherRule.id }) else {
      return findings.withRepairsThatFit(subject.configuration.document)
    }
    return findings.filter { !Self.countingRules.contains($0.rule) }.map {
      $0.rule == SectionsGrownTogetherRule.id ? $0 : $0.withoutFixIts
    }.withRepairsThatFit(subject.configuration.document)
  }
}

extension RuleSet {
  /// Returns the findings about the lines that `steps` correct, and about the corrected file.
  ///
  /// If the corrections remove no refusal of corosync, the uncorrected file is checked instead.
  private func findings(
    about subject: RuleSubject, _ steps: ArraySlice<CorrectedLayout.PassKind>
  ) -> [Diagnostic] {
    guard let step = steps.first else { return findings(about: subject) }
    let asRead = findings(about: subject, steps.dropFirst())
    let document = subject.configuration.document
    if asRead.contains(where: \.rule.isAboutWholeText) { return asRead }
    guard step.mayBeNeeded(subject), let layout = CorrectedLayout(document, step) else {
      return asRead
    }
    let asMeant = layout.inPlace(findings(about: subject.about(layout.document), steps.dropFirst()))
    let left = refusals(among: asMeant)
    let solved = refusals(among: asRead).subtracting(left)
    let line = { (range: Range<Int>) in document.lineIndex(at: range.lowerBound) }
    if solved.isEmpty {
      let lines = Set(layout.faults.map { line($0.range) })
      let rest = asRead.filter { $0.severity == .error || !lines.contains(line($0.range)) }
      return (rest + warnings(layout.faults)).sortedByPosition().withRepairsThatFit(document)
    }
    // Only a fault in a value can count as accepted: one in a name or brace affects other lines too.
    let lines = Set(solved.map { line($0.range) })
    let isTaken = { (fault: CorrectedLayout.Fault) in
      let place = line(fault.range)
      return document.isWellFormed && !lines.contains(place)
        && place.map { document.lines[$0].value.contains(fault.range.lowerBound) } ?? false
    }
    // A fault of many lines is reported once, even if corosync accepts some of them.
    let refused = LayoutRule.joinedKinds(of: layout.faults).intersection(
      layout.faults.filter { !isTaken($0) }.map(\.kind))
    let taken = layout.faults.filter { isTaken($0) && !refused.contains($0.kind) }
    let areAllTaken = taken.count == layout.faults.count
    let errors = LayoutRule.findings(
      layout.faults.filter { areAllTaken || !isTaken($0) || refused.contains($0.kind) }, .error)
    // Further faults of layout on a corrected line are reported only once the file is corrected.
    let places = Set(layout.faults.map { line($0.range) })
    let others = asMeant.filter {
      !LayoutRule.ids.contains($0.rule) || !places.contains(line($0.range))
    }
    let remaining = warnings(areAllTaken ? [] : taken)
    return (errors + remaining + others).sortedByPosition()
  }

  /// Returns warnings about faults; none if this set only has rules for what the daemon refuses.
  private func warnings(_ faults: [CorrectedLayout.Fault]) -> [Diagnostic] {
    rules.allSatisfy { $0.stage.isDaemonRefusal } ? [] : LayoutRule.findings(faults, .warning)
  }

  private func refusals(among findings: [Diagnostic]) -> Set<RefusalLocation> {
    Set(
      findings.lazy.filter {
        $0.severity == .error && stage(of: $0.rule)?.isDaemonRefusal ?? false
      }.map { RefusalLocation(rule: $0.rule, range: $0.range.lowerBound..<$0.range.lowerBound) })
  }

  private struct RefusalLocation: Hashable {
    let rule: RuleID
    let range: Range<Int>
  }
}

extension Sequence<Diagnostic> {
  /// Returns the findings, without repairs if the file has unreadable lines: it is then unclear
  /// what belongs together.
  package func withRepairsThatFit(_ document: Document) -> [Diagnostic] {
    document.isWellFormed ? Array(self) : map(\.withoutFixIts)
  }
}

// MARK: All rules

extension RuleSet {
  /// All rules.
  public static let standard = RuleSet(general + quorum + keys)

  /// The rules about what the daemon itself refuses.
  public static let daemonOnly = RuleSet(standard.rules.filter { $0.stage.isDaemonRefusal })

  /// The rules about votes, quorum and its device.
  public static let quorumOnly = RuleSet(quorum)

  /// The ids of the advice rules whose findings depend on the number of nodes, votes and links.
  static let countingRules = Set(
    (quorum + [ManyNodesRule.self, LinkWithoutInterfaceRule.self]).filter { $0.stage == .advice }
      .flatMap { $0.ids })

  private static let general: [any Rule.Type] = [
    // Text that the daemon's parser refuses.
    UnreadableTextRule.self, SyntaxRule.self, UnrelatedFileRule.self, LayoutRule.self,
    RefusedValueRule.self,
    // The transport and the links.
    TransportUnknownRule.self, LinkModeUnknownRule.self, InterfaceNumberTooHighRule.self,
    LinkNumberTooHighRule.self, KnetTransportUnknownRule.self, LinkAddressMissingRule.self,
    InterfaceWithoutAddressRule.self, NodeWithoutLinkRule.self, LocalNodeWithoutLinkRule.self,
    TTLWithoutMulticastRule.self, LinkPriorityWithoutKnetRule.self, TooManyLinksRule.self,
    PongCountRefusedRule.self, Link0MissingRule.self, UDPWithoutLink0Rule.self,
    PriorityWithoutPassiveRule.self, TransportDeprecatedRule.self, InterfaceRepeatedRule.self,
    LinkWithoutInterfaceRule.self,
    // Addresses of nodes and of sections `interface`.
    AddressInvalidRule.self, InterfaceAddressInvalidRule.self, MulticastAddressMissingRule.self,
    MulticastAddressInvalidRule.self, AddressFamiliesMixedRule.self, DuplicateAddressRule.self,
    AddressOnTwoLinksRule.self, LinksShareNetworkRule.self, LinkAddressesSwappedRule.self,
    AddressUnusableRule.self,
    AddressNotationRule.self, BindnetaddrWithNodeListRule.self, MemberSectionRule.self,
    NozzleUnusableRule.self,
    // Section `totem` and what the host does.
    TotemVersionRule.self, ClusterNameUnusableRule.self, CipherWithoutHashRule.self,
    CryptoWithoutKnetRule.self, KeyTooShortRule.self, LoggingValueUnknownRule.self,
    SubsystemRefusedRule.self, SubsystemUnreachableRule.self, StateDirEmptyRule.self,
    StateDirRelativeRule.self, PriorityInvalidRule.self,
    // Timers and sizes.
    TimerTooLowRule.self, TokenWarningTooHighRule.self, ConsensusBelowJoinRule.self,
    ConsensusTooLowRule.self, TokenLowRule.self, TokenTooHighRule.self, PingTimersRule.self,
    PingTimeoutLowRule.self, PacketSizeRule.self, ValueEndsDaemonRule.self, TimerTooHighRule.self,
    FencedWhileFormingRule.self, DiffersFromGuideRule.self,
    // The node list.
    NodeListMissingRule.self, NodeListIgnoredRule.self, NodeUnfindableRule.self,
    LocalNodeMissingRule.self, NodeIDMissingRule.self, NodeIDNeedsIPv4Rule.self,
    DuplicateNodeIDRule.self, DuplicateNodeIDUnseenRule.self, NodeNameMissingRule.self,
    NodeUnnamedRule.self, DuplicateNodeNameRule.self, NodeNameUnusableRule.self,
    TooManyNodesRule.self, ManyNodesRule.self, NodeListRepeatedRule.self,
  ]

  private static let quorum: [any Rule.Type] = [
    // Section `quorum`.
    QuorumProviderUnknownRule.self, QuorumProviderMissingRule.self,
    TieBreakerWithLastManStandingRule.self, ExpectedVotesDifferRule.self, QuorumTooHighRule.self,
    TwoNodeCountRule.self, TwoNodeMissingRule.self, TwoNodeWithoutWaitRule.self,
    TwoNodeWithTieBreakerRule.self, TwoNodeOnProxmoxRule.self, TieBreakerOddVotesRule.self,
    TieBreakerNodeRule.self,
    LastManStandingRule.self, VotesZeroRule.self, EvenVotesWithoutTieBreakerRule.self,
    VoteTrackingRule.self,
    // The quorum device.
    IncompatibleWithDeviceRule.self, DeviceVotesMissingRule.self, DeviceVotesTooHighRule.self,
    DeviceModelRule.self, DeviceValueRefusedRule.self, DeviceIncompleteRule.self,
    DeviceHostInClusterRule.self, DeviceVotesAndAlgorithmRule.self, DeviceVotesWithLMSRule.self,
    FfsplitWithOddNodesRule.self, DeviceTimersRule.self, HeuristicsWithoutCommandRule.self,
  ]

  private static let keys: [any Rule.Type] = [
    // Keys and sections by their names.
    UnknownKeyRule.self, MisplacedKeyRule.self, UnknownSectionRule.self, ReservedKeyRule.self,
    DottedKeyRule.self, RetiredKeyRule.self, RetiredSectionRule.self, KeyNewerThanReleaseRule.self,
    KeyOfOtherTransportRule.self, SettingUnusedRule.self, ValueIgnoredRule.self,
    DuplicateKeyRule.self, SectionsGrownTogetherRule.self,
    // Lines that the daemon's parser reads differently than they were meant.
    KeyOpensSectionRule.self, ValueCutRule.self, ReadDifferentlyRule.self,
    // Encryption and access.
    TrafficUnprotectedRule.self, KeyWithoutCryptoRule.self, TrafficReadableRule.self,
    HashWeakRule.self, EncryptionOffRule.self, EncryptionImplicitRule.self, KeyInFileRule.self,
    KeyFileMissingRule.self, KeyFileExposedRule.self, KeyRenewalUnfinishedRule.self,
    UnlistedHostsAllowedRule.self, LoadTestStartRule.self, ResourceStopsHostRule.self,
    // The key `config_version`.
    ConfigVersionMissingRule.self, ConfigVersionSignedRule.self, ConfigVersionNotRaisedRule.self,
    ConfigVersionShadowedRule.self,
  ]
}
