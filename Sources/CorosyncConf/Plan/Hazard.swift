/// A reason why a change is dangerous or impossible for a running cluster, or worth a notice.
public struct Hazard: Sendable, Hashable {
  /// The name of a kind of hazard, such as `link-address-changed`; `--force` accepts it.
  public typealias ID = RuleID

  /// The reaction of the daemons to a change, such as refusing the reload.
  public enum Kind: String, Sendable, Hashable {
    /// The daemons refuse the reload, after they have deleted keys from their maps.
    case refusedByReload = "refused-by-reload"
    /// The daemons accept the change without a check, and it harms the running cluster.
    case accepted
    /// The daemons accept the change, and it does no harm but is worth knowing.
    case notice
  }

  /// The name of the hazard, which `--force` accepts.
  public let id: ID
  /// The reaction of the daemons to the change.
  public let kind: Kind

  /// The consequence of the change, in one clause.
  public let message: String

  /// The advice on what to do instead, in one clause.
  public let advice: String

  /// The range of bytes in the new file that causes the hazard; nil if the cause is that something
  /// was removed.
  public let range: Range<Int>?

  /// What happens if the hazard is overridden, in whole sentences; empty if the message says it.
  package internal(set) var risk = ""

  /// True if the advice is to run `doctor`.
  package internal(set) var refersToDoctor = false

  /// Creates a hazard; `advice` says what to do instead.
  public init(
    _ id: ID, _ kind: Kind, _ message: String, advice: String, at range: Range<Int>? = nil
  ) {
    self.id = id
    self.kind = kind
    self.message = message
    self.advice = advice
    self.range = range
  }

  /// True if the change needs a `--force` or another method, such as steps or a restart.
  ///
  /// False for a notice, and for a hazard that a change of all nodes avoids by itself.
  public var isRefused: Bool { kind != .notice && remedy != .simultaneousReload }

  /// True if the hazard also concerns daemons that start with the file, and not only running ones.
  public var concernsStart: Bool { id.concernsStart }

  /// True for a notice that is too serious to be called a note, though it refuses nothing.
  package var isWarning: Bool { id == .splitResetsNodes || id == .timersSlowRollback }

  /// True if the hazard stops a change unless the change is made in several steps.
  public var isRemovedBySteps: Bool { remedy == .steps || remedy == .stepsOrFullStop }
}

/// A check for one kind of danger in the replacement of a configuration by another.
///
/// Most are named for their id: `QuorumLostHazard` finds `quorum-lost`.
package protocol HazardRule: Sendable {
  /// The names of the rule's hazards, such as `link-address-changed`; at least one.
  static var ids: [Hazard.ID] { get }

  /// The reaction of the daemons to what the rule finds; `accepted` by default.
  static var kind: Hazard.Kind { get }

  /// Returns the hazards of a change, in any order.
  ///
  /// Takes time linear in the length of the configurations.
  static func hazards(of subject: HazardSubject) -> [Hazard]
}

extension HazardRule {
  package static var kind: Hazard.Kind { .accepted }

  /// Creates a hazard with the rule's first name.
  static func hazard(_ message: String, advice: String, at range: Range<Int>? = nil) -> Hazard {
    Hazard(ids[0], kind, message, advice: advice, at: range)
  }
}

/// The rules that check a change of a running cluster's configuration.
public struct HazardRuleSet: Sendable {
  /// The rules in the order in which they are applied.
  package let rules: [any HazardRule.Type]

  /// Creates a set of rules.
  package init(_ rules: [any HazardRule.Type]) { self.rules = rules }

  /// All rules.
  public static let standard = HazardRuleSet([
    LinkAddressChangedHazard.self, LinkTransportChangedHazard.self,
    RefusedWithRunningValueHazard.self,
    KeyFileUnusableHazard.self, UidgidFileInvalidHazard.self, AddressNotHereHazard.self,
    LinkAddressUnusableHazard.self, KeyExposedOnProxmoxHazard.self,
    NodeIDChangedHazard.self, NodeListRemovedHazard.self, NodeUnrecognisableHazard.self,
    NodeNameRepeatedHazard.self, NodeRenamedHazard.self, LocalNodeRemovedHazard.self,
    MemberRemovedHazard.self, NodeIdentityChangedHazard.self, KnetPluginMissingHazard.self,
    TieBreakerRemovedHazard.self, DeviceNodesChangedHazard.self, DeviceEndedHazard.self,
    DeviceCertificateOutdatedHazard.self, QuorumLostHazard.self, NeverQuorateHazard.self,
    SplitBrainHazard.self, AllLinksReplacedHazard.self, LastLinkRemovedHazard.self,
    LastLinkOfNodeRemovedHazard.self, WorkingLinkRemovedHazard.self, LinkPortChangedHazard.self,
    TransportChangedHazard.self, EncryptionSwitchedHazard.self, CryptoChangedHazard.self,
    LoadTestHazard.self, KeyNotReadHazard.self, VotesJumpHazard.self, WatchdogTooShortHazard.self,
    SBDNeedsTieBreakerHazard.self, AddressFloatsHazard.self, ProxmoxNodeInUseHazard.self,
    DLMNetworkChangedHazard.self, WorkloadsUnknownHazard.self, RenamedWithHAHazard.self,
    PathNotPersistentHazard.self, ValueBreaksClusterHazard.self, CipherSwitchedAloneHazard.self,
    RollbackTooSlowHazard.self, RollbackNeedsQuorumHazard.self, SplitResetsNodesHazard.self,
    TimersSlowRollbackHazard.self, DeviceWeakensSBDHazard.self, HashWithoutCipherHazard.self,
    DeviceTimeoutLoweredHazard.self, NodeLosesGuestsHazard.self, NoNodeCanFailHazard.self,
    TieBreakerPendingHazard.self, ConsensusTooShortHazard.self, AddedMistakeHazard.self,
    PingTimersJumpHazard.self, DeviceSettingPendingHazard.self, SecauthOverriddenHazard.self,
    NewKeyFileExposedHazard.self, TrackedVotesPendingHazard.self,
  ])

  /// Those of the rules whose hazards also concern daemons that start with the file.
  package var ofStart: HazardRuleSet {
    HazardRuleSet(rules.filter { $0.ids.contains(where: \.concernsStart) })
  }

  /// Returns these rules without those that have any of the ids.
  package func without(_ ids: Set<Hazard.ID>) -> HazardRuleSet {
    HazardRuleSet(rules.filter { ids.isDisjoint(with: $0.ids) })
  }

  /// These rules without those whose hazards arise only in a reload.
  package var besidesReload: HazardRuleSet {
    // A hazard has a remedy if it can be avoided by applying the same file in another way than a
    // plain reload. The others come from the new file itself.
    HazardRuleSet(rules.filter { rule in rule.ids.contains { $0.remedy == nil } })
  }

  /// Returns the hazards of a change, in the order of the rules.
  ///
  /// A warning of `lint` is left out if another hazard is about the same value.
  package func hazards(of subject: HazardSubject) -> [Hazard] {
    rules.flatMap { $0.hazards(of: subject) }.withoutRepeatedMistakes
  }
}
