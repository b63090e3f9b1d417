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
    // One id of `LayoutRule` has no repair, unlike the rule's other ids.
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
    // `LayoutRule` is not applied like the other rules, because its corrections change the text
    // that they check.
    let checksLayout = rules.contains { $0 is LayoutRule.Type }
    let findings =
      if checksLayout {
        self.findings(about: subject, correcting: CorrectedLayout.PassKind.allCases[...])
      } else {
        self.findings(about: subject)
      }
    return findings.withAllowedRepairs(in: subject.document)
  }

  /// Returns the findings about the file as it is, except those about its layout.
  func findings(about subject: RuleSubject) -> [Diagnostic] {
    var findings = findingsOfEachRule(about: subject).sortedByPosition()
    if let cause = Self.findingAboutWholeText(among: findings) { return [cause] }
    if let meant = MeantSyntax(subject.document), rules.contains(where: { $0 is SyntaxRule.Type }) {
      let remaining = findingsOfEachRule(about: subject.about(meant.document))
      findings = meant.removingConsequences(from: findings, remaining: remaining)
    }
    if findings.contains(where: { $0.rule == SectionsGrownTogetherRule.id }) {
      // Until the sections are split, the counts of nodes and links are wrong, and other repairs
      // have to wait.
      findings = findings.filter { !Self.countingRules.contains($0.rule) }.map { finding in
        finding.rule == SectionsGrownTogetherRule.id ? finding : finding.withoutFixIts
      }
    }
    return findings.withRepairsThatFit(subject.configuration.document)
  }

  private func findingsOfEachRule(about subject: RuleSubject) -> [Diagnostic] {
    var findings: [Diagnostic] = []
    for rule in rules where rule != LayoutRule.self {
      for finding in rule.check(subject) { findings.append(finding) }
    }
    return findings
  }

  /// Returns the finding that makes all others pointless, such as a wrong encoding; nil if there is
  /// none.
  private static func findingAboutWholeText(among findings: [Diagnostic]) -> Diagnostic? {
    // If there are several, the most basic one counts: another program's file, then unreadable
    // text.
    if let foreign = findings.first(where: { $0.rule == UnrelatedFileRule.foreign }) {
      return foreign
    }
    if let unreadable = findings.first(where: { UnreadableTextRule.ids.contains($0.rule) }) {
      return unreadable
    }
    return findings.first(where: \.rule.isAboutWholeText)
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
    (quorum + [ManyNodesRule.self, LinkWithoutInterfaceRule.self, InterfaceWithoutLinkRule.self])
      .filter { $0.stage == .advice }.flatMap { $0.ids })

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
    LinkWithoutInterfaceRule.self, InterfaceWithoutLinkRule.self,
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
    PingTimeoutLowRule.self, SlowFailoverRule.self, PacketSizeRule.self, ValueEndsDaemonRule.self,
    TimerTooHighRule.self, FencedWhileFormingRule.self, DiffersFromGuideRule.self,
    // The node list.
    NodeListMissingRule.self, NodeListIgnoredRule.self, NodeUnfindableRule.self,
    LocalNodeMissingRule.self, NodeIDMissingRule.self, NodeIDNeedsIPv4Rule.self,
    DuplicateNodeIDRule.self, DuplicateNodeIDUnseenRule.self, NodeNameMissingRule.self,
    NodeUnnamedRule.self, DuplicateNodeNameRule.self, NodeNameUnusableRule.self,
    DottedNodeNameRule.self, TooManyNodesRule.self, ManyNodesRule.self, NodeListRepeatedRule.self,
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
