/// The effects of replacing one configuration by another in a running cluster.
public final class Plan: Sendable {
  /// A changed key and the effect of its change.
  public struct Step: Sendable, Hashable {
    /// The key with its old and new value.
    public let change: ConfigurationDifference.Change
    /// The effect of the change, which includes when the new value is used.
    public let effect: ChangeEffect
  }

  /// A difference as people see it: a node, a link or a single key.
  public struct Item: Sendable {
    /// The kind of the difference.
    public let kind: ConfigurationDifference.Kind

    /// The most dangerous effect of its keys, or of adding, removing or renumbering it.
    public let effect: ChangeEffect

    /// The changed keys, sorted by name; at least one.
    public let steps: [Step]
  }

  /// The `config_version` of the old file; nil if it has none.
  public let oldVersion: UInt64?
  /// The `config_version` of the new file; nil if it has none.
  public let newVersion: UInt64?

  /// One step for each changed key except `config_version`, sorted by the key's name.
  public let steps: [Step]

  /// The changes grouped by node and link, the most dangerous first.
  public let items: [Item]

  /// The dangers of the change, and the reasons why it may be impossible.
  public let hazards: [Hazard]

  /// The faults of the new file for which a running daemon refuses to load it.
  public let refusals: [Diagnostic]

  /// The faults of the new file that keep corosync from starting, though a running daemon loads the
  /// file.
  public let startFaults: [Diagnostic]

  /// The change split into several reloads that avoid hazards, or the reason why it can't be split.
  ///
  /// Nil if one reload is enough, or if the new file has faults for which daemons refuse to load it
  /// or to start. A fault that only prevents a start is ignored if the old file has it too.
  public let migration: Result<Migration, MigrationError>?

  /// The restart of corosync that the change needs to take effect; nil if it needs none.
  public let restart: Restart?

  /// The nodes on which corosync-qdevice must be started or restarted, in the order of the file.
  public let deviceRestart: [Node]

  /// The votes that are needed, and the failures that the cluster survives, before and after.
  public let quorum: QuorumEffect

  /// The votes of the present members, as the old and the new file count them; nil if the running
  /// cluster is unknown.
  public let memberVotes: MemberVotes?

  /// True if the running cluster has a quorum device that is seen to give its votes.
  let hasDeviceVote: Bool

  /// True if some of the ``startFaults`` are not in the old file.
  private let addsStartFault: Bool

  /// The votes of the present members.
  public struct MemberVotes: Sendable, Hashable {
    /// The votes that the old file gives them.
    public let before: UInt32
    /// The votes that the new file gives them.
    public let after: UInt32
  }

  /// Creates the plan for daemons of the version that `new` was read for.
  ///
  /// `cluster` is the running cluster; nil if it could not be asked.
  public convenience init(
    from old: Configuration, to new: Configuration, rules: HazardRuleSet = .standard,
    cluster: ClusterState? = nil
  ) {
    self.init(HazardSubject(from: old, to: new, cluster: cluster), rules: rules)
  }

  /// Creates the plan for daemons of the version that the subject's new file was read for.
  ///
  /// Only the top-level sections in `sections` are compared; nil compares all.
  package init(
    _ subject: HazardSubject, rules: HazardRuleSet = .standard, in sections: Set<String>? = nil
  ) {
    let old = subject.old
    let new = subject.new
    let difference = ConfigurationDifference(from: old, to: new, in: sections)
    let predictor = ReloadEffectPredictor(subject)
    let items = difference.items.map { Item($0, predictor) }.filter { !$0.isOnlyConfigVersion }
    // Effects sort from the most dangerous to the least.
    self.items = items.sorted { $0.effect < $1.effect }
    steps = items.flatMap(\.steps).sorted { $0.change.name < $1.change.name }
    oldVersion = old.totem.configVersion?.value
    newVersion = new.totem.configVersion?.value

    let faults = FaultsAtReloadAndStart(of: new, over: old, options: subject.options)
    refusals = faults.refusals
    startFaults = faults.startFaults
    hazards = rules.hazards(of: subject)
    addsStartFault = !faults.newStartFaults(over: old, options: subject.options).isEmpty
    let stepsAvoidHazard = hazards.contains { hazard in
      hazard.isRemovedBySteps || Hazard.ID.avoidedByOwnSteps.contains(hazard.id)
    }
    // Steps are pointless if the daemons refuse the new file, or if it adds a fault at their start.
    let needsSteps = stepsAvoidHazard && refusals.isEmpty && !addsStartFault
    migration = needsSteps ? Self.migration(subject, rules) : nil

    restart = Restart(for: steps, of: subject)
    let restartsDevice =
      steps.contains(where: \.effect.isQdeviceRestart) && new.quorum.device != nil
    deviceRestart = restartsDevice ? new.nodes : []
    quorum = QuorumEffect(from: old, to: new, seen: subject.cluster)
    hasDeviceVote = old.quorum.device != nil && subject.cluster?.hasDeviceVote == true
    memberVotes = subject.cluster.map { cluster in
      MemberVotes(
        before: QuorumSettings(old).votes(of: cluster.joinedIDs),
        after: QuorumSettings(new).votes(of: cluster.joinedIDs))
    }
  }

  /// Splits the change into several reloads; nil if a single one turns out to be enough.
  ///
  /// Facts about the host are ignored, because they are the same for all steps.
  private static func migration(
    _ subject: HazardSubject, _ rules: HazardRuleSet
  ) -> Result<Migration, MigrationError>? {
    let change = subject.withoutHost(from: subject.old)
    let result = Result { () throws(MigrationError) in try Migration(change, rules: rules) }
    if case .success(let migration) = result, migration.steps.count == 1 { return nil }
    return result
  }

  /// True if the change is made only in steps, and only if the user asks for steps.
  package var isImpossibleInOneReload: Bool { hazards.contains(where: \.isRemovedBySteps) }

  /// True if no reloads can make the change, but a stop of all nodes can.
  package var needsFullStop: Bool {
    hazards.contains { hazard in
      switch hazard.remedy {
      case .fullStop: true
      case .stepsOrFullStop: !hasWorkingMigration
      case .steps, .automatic, .simultaneousReload, .deviceRestart, .restart, .noWatchdog, nil:
        false
      }
    }
  }

  /// What has to restart to avoid the hazards, in words.
  package var subjectOfRestart: String {
    let stopsAll = needsFullStop || restart?.lowersTrackedVotes == true
    let remedies = stopsAll ? [] : hazards.map(\.remedy)
    if remedies.contains(.restart) { return "corosync" }
    return remedies.contains(.deviceRestart) ? "corosync-qdevice" : "the whole cluster"
  }

  private var hasWorkingMigration: Bool { if case .success? = migration { true } else { false } }

  /// True if the change needs a `--force` or another method, or corosync can't use the new file.
  ///
  /// See ``Hazard/isRefused``. ``isReloadRefused`` tells only what the daemons themselves refuse.
  public var isRefused: Bool {
    !refusals.isEmpty || addsStartFault || hazards.contains(where: \.isRefused)
  }

  /// True if the daemons refuse the reload.
  public var isReloadRefused: Bool {
    !refusals.isEmpty || hazards.contains { $0.kind == .refusedByReload }
  }
}

extension Plan.Item {
  init(_ item: ConfigurationDifference.Item, _ predictor: ReloadEffectPredictor) {
    kind = item.kind
    steps = item.changes.map { Plan.Step(change: $0, effect: predictor.effect(of: $0)) }
    effect =
      switch item.kind {
      case .key: steps.first?.effect ?? .none
      case .nodeRenumbered: .harmful
      case .nodeAdded, .nodeRemoved, .linkAdded, .linkRemoved:
        // The most dangerous effect is the lowest. It is at least `live`, because the reload adds
        // or removes the node or link even if none of its keys has an effect.
        steps.map(\.effect).reduce(ChangeEffect.live) { min($0, $1) }
      }
  }

  fileprivate var isOnlyConfigVersion: Bool { steps.map(\.change.name) == ["totem.config_version"] }
}
