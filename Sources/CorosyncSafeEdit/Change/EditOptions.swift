public import CorosyncConf
import CorosyncStore

/// The options of a change.
public struct EditOptions: Sendable {
  /// The names of the checks, rules and hazards that the user overrides; ``forcibleNames`` lists
  /// all names.
  public var forced: Set<String> {
    get { checks.forcedByCaller.rawValues }
    set { checks.forcedByCaller = CheckName.set(of: newValue) }
  }

  /// True if the daemon that uses the file should load the new content.
  ///
  /// An unfinished earlier change is loaded and verified in any case.
  public var isLoaded = true

  /// True to run all checks, on all nodes, and write nothing.
  ///
  /// The editor's `recover`, `resume`, `decide` and `leaveToOthers` have no dry run, and throw.
  public var isDryRun = false

  /// The timeout for acquiring a lock, and for another process to finish its change.
  public var lockLimit: Duration = .seconds(30)

  /// The timeout for verifying the new configuration, and again for verifying a rollback.
  ///
  /// If you don't set it, it is 30 seconds, or as long as a rollback can take with the timers of the
  /// cluster if that is longer.
  public var verificationLimit: Duration {
    get { chosenVerificationLimit ?? defaultVerificationLimit }
    set { chosenVerificationLimit = newValue }
  }

  private var chosenVerificationLimit: Duration?
  private var defaultVerificationLimit = Duration.seconds(30)

  /// The number of changes that the journal keeps with their contents.
  public var historyLength = 100

  /// The version of corosync on this node; each of the other nodes uses its own.
  ///
  /// If you don't set it, ``SafeEditor/live(path:command:options:observer:)`` takes the version of
  /// this machine's corosync, and other editors take the newest.
  public var release: Release {
    get { chosenRelease ?? .newest }
    set { chosenRelease = newValue }
  }

  /// The release that was set; nil if none was.
  private(set) var chosenRelease: Release?

  /// The rules that the new content must follow.
  public var rules: RuleSet = .standard

  /// The reader of the files and names that the daemon reads with its configuration; nil to check
  /// none of them.
  package var host: HostReader?

  /// The ssh settings for the other nodes; nil to change only this node's file, or on Proxmox VE
  /// only the shared one.
  ///
  /// Each node then runs `corosync-edit`, which must be installed on this one.
  /// ``SafeEditor/live(path:command:options:observer:)`` sets this unless ``leavesOthers`` is true.
  public var reach: NodeReach?

  /// True if the other nodes have their own files, which stay as they are.
  public var leavesOthers = false

  /// The seconds in which the user must confirm a change of all nodes, or else it is rolled back;
  /// nil for no confirmation.
  public var confirmWithin: Int?

  /// True to accept nodes with different files, which all receive the new content.
  public var unifiesFiles = false

  /// The rules for hazards, which check the effect on a running cluster.
  package var hazardRules: HazardRuleSet = .standard

  /// The setup of the editor's ``LocalNode``.
  ///
  /// It travels with the options so that ``SafeEditor/options`` can be handed to a second editor.
  package var nodeSetup = NodeSetup()

  /// The policy with which each change begins; it holds ``forced``.
  var checks = CheckPolicy()

  /// Creates the default options, which override no checks.
  public init() {}

  /// Creates the default options, with the other nodes reached from a machine.
  init(reachingFrom machine: any MachineEnvironment) {
    reach = NodeReach()
    reach?.machine = machine
    nodeSetup.copyReader = machine.copyReader
    nodeSetup.clusterLog = machine.clusterLog
  }

  /// Returns these options with a default ``verificationLimit`` that is as long as a failed change can
  /// disturb the cluster, but at most an hour.
  func allowing(_ budget: TimeBudget) -> EditOptions {
    var options = self
    let outage = min(budget.outageWithCommand, .seconds(3600))
    options.defaultVerificationLimit = max(defaultVerificationLimit, outage)
    return options
  }

  /// Returns these options with a default ``verificationLimit`` for the timers in the file of a daemon.
  func allowingForTimers(inFileAt path: String?, on machine: any MachineEnvironment) -> EditOptions
  {
    guard let path, let bytes = try? machine.read(path) else { return self }
    let running = Configuration(Document(bytes))
    return allowing(TimeBudget(from: running, to: running))
  }

  /// The names that ``forced`` accepts.
  ///
  /// They are the names of the checks of the cluster, its quorum device and what runs on it, the
  /// hazards and the rules, without rules about files that the daemon can't read. There are also
  /// `base` for a candidate that is older than the file, `hard-links` for a file with several of them,
  /// `link-quality` for a new link that loses packets or is slow, `knet-mtu-too-high` for a
  /// `knet_mtu` above the path MTU, `knet-mtu-unmeasured` for one that can't be measured,
  /// `slow-name-lookup` for host names that take too long to resolve, `node-separated` for a node
  /// that has left a Proxmox VE cluster, and `daemon-refuses` for objections of a node's own corosync.
  /// corosync-edit-checks(8) describes these and the other checks of the machines.
  public static var forcibleNames: Set<String> {
    let rules = RuleSet.standard.rules.filter { $0.stage != .parse }.flatMap { $0.ids }
    let hazards = HazardRuleSet.standard.rules.flatMap { $0.ids }
    let others: Set<CheckName> = [
      .base, .hardLinks, .daemonRefuses, .linkQuality, .knetMTUTooHigh, .knetMTUUnmeasured,
      .slowNameLookup, .nodeSeparated, .otherPartition,
    ]
    return Set(rules.map(\.rawValue)).union(hazards.map(\.rawValue))
      .union(Workloads.CheckID.allCases.map(\.rawValue))
      .union(SeparationCheck.allCases.map(\.rawValue))
      .union(DevicePreflight.CheckID.allCases.map(\.rawValue))
      .union(Preflight.Check.allCases.map(\.rawValue))
      .union(others.union(CheckName.preventive).rawValues)
  }
}

// MARK: Forced checks

extension EditOptions {
  /// The checks that do not apply to a rollback, because the cluster has run its content before.
  ///
  /// These are all checks but the subtracted ones. Those concern the present state: without them a
  /// rollback could split the cluster, cut a node off, or never reach the nodes.
  static let checksWaivedForRollback = CheckName.set(of: forcibleNames)
    .subtracting([.quorum, .members, .otherPartition, .version, .base, .configVersionShadowed])
    .subtracting(hazardsOfRollback.map { CheckName($0) })

  /// The hazards that refuse even a rollback.
  private static let hazardsOfRollback: [Hazard.ID] = [
    .quorumLost, .memberRemoved, .localNodeRemoved, .workingLinkRemoved, .lastLinkRemoved,
    .lastLinkOfNodeRemoved, .allLinksReplaced, .keyFileUnusable, .addressNotHere,
  ]

  /// Turns off the checks that do not apply to a rollback.
  mutating func waiveChecksForRollback() {
    checks.forcedByCaller.formUnion(Self.checksWaivedForRollback)
    checks.alreadyChecked = .all
  }
}
