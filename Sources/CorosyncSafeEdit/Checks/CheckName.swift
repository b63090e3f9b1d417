import CorosyncConf

/// The name of a check, a rule or a hazard, as `--force` takes it.
///
/// Any string is a valid name, because another node or a stored record can have names that this
/// version does not know. The public API, the messages and the records use plain strings.
struct CheckName: RawRepresentable, Hashable, Comparable, Sendable, ExpressibleByStringLiteral {
  let rawValue: String

  init(rawValue: String) { self.rawValue = rawValue }
  init(stringLiteral name: String) { rawValue = name }

  /// Creates the name of a rule, a hazard, or a case of an enumeration of checks.
  init(_ id: some RawRepresentable<String>) { rawValue = id.rawValue }

  /// Returns the checks that the public API, a message or a record names.
  static func set(of names: some Sequence<String>) -> Set<CheckName> {
    Set(names.map { CheckName(rawValue: $0) })
  }

  static func < (left: CheckName, right: CheckName) -> Bool { left.rawValue < right.rawValue }
}

// MARK: The checks of the running cluster

extension CheckName {
  static let quorum = CheckName(Preflight.Check.quorum)
  static let members = CheckName(Preflight.Check.members)
  static let version = CheckName(Preflight.Check.version)
  static let links = CheckName(Preflight.Check.links)
  static let resourcesDisrupted = CheckName(Workloads.CheckID.resourcesDisrupted)
}

// MARK: Checks that belong to no enumeration

extension CheckName {
  /// The new file was made from an older content than the current one.
  static let base: CheckName = "base"

  /// A node is left only with addresses that a reboot may remove.
  static let addressNotPersistent: CheckName = "address-not-persistent"

  /// The cluster is renamed, but GFS2 or shared volume groups have stored its name.
  static let clusterNameOnDisk: CheckName = "cluster-name-on-disk"

  /// csync2 would copy a new key to a host that is not a node.
  static let csync2CopiesKey: CheckName = "csync2-copies-key"

  /// The machine of an added node has a CIB that would replace the cluster's.
  static let foreignCIB: CheckName = "foreign-cib"

  /// A node is left only with links on one NIC.
  static let linksShareNIC: CheckName = "links-share-nic"

  /// Pacemaker would wait for an added node whose machine is not ready.
  static let nodeBlocksRecovery: CheckName = "node-blocks-recovery"

  /// `two_node` is enabled while Pacemaker has fencing disabled.
  static let twoNodeWithoutFencing = CheckName(RuleID.twoNodeWithoutFencing)

  /// The absent nodes can be quorate without this partition.
  static let otherPartition = CheckName(rawValue: ExpectedVotesPreflight.otherPartition)

  /// The file has several hard links.
  static let hardLinks: CheckName = "hard-links"

  /// The `corosync -t` of a node refuses the new file.
  static let daemonRefuses = CheckName(rawValue: CorosyncTestModeRun.name)

  /// A new link loses packets or is slow.
  static let linkQuality = CheckName(rawValue: NewLinkTrial.checkName)

  /// `knet_mtu` is above the path MTU.
  static let knetMTUTooHigh: CheckName = "knet-mtu-too-high"

  /// The path MTU could not be measured.
  static let knetMTUUnmeasured: CheckName = "knet-mtu-unmeasured"

  /// The new file lists a node of Proxmox VE that was separated.
  static let nodeSeparated: CheckName = "node-separated"

  /// Host names take too long to resolve.
  static let slowNameLookup = CheckName(rawValue: ReloadPause.checkName)
}

// MARK: Rules and hazards that a change treats specially

extension CheckName {
  static let addressNotHere = CheckName(RuleID.addressNotHere)
  static let configVersionShadowed: CheckName = "config-version-shadowed"
  static let duplicateAddress: CheckName = "duplicate-address"
  static let quorumLost = CheckName(RuleID.quorumLost)
  static let rollbackNeedsQuorum = CheckName(RuleID.rollbackNeedsQuorum)

  /// The hazards that don't apply if all nodes change at the same time.
  static let harmlessTogether = Set(Hazard.ID.harmlessTogether.map { CheckName($0) })

  /// The hazards that don't apply to a change with a restart.
  static let avoidedByRestart = Set(Hazard.ID.avoidedByRestart.map { CheckName($0) })

  /// The checks that don't apply to work that has begun.
  static let ofNewChangesOnly = preventive.union(Hazard.ID.ofNewChangesOnly.map { CheckName($0) })
}

extension Set<CheckName> {
  var rawValues: Set<String> { Set<String>(map(\.rawValue)) }

  /// Returns true if forcing these checks overrides an objection.
  func overrides(_ objection: Objection) -> Bool {
    objection.isForcible && contains(CheckName(rawValue: objection.id))
  }
}
