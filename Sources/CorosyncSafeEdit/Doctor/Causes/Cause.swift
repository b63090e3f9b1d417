package import CorosyncConf

/// A problem that prevents a machine's corosync from starting or joining, or will do so later.
package struct Cause: Sendable, Hashable {
  /// The known problems, in the order in which they are printed; each has its ``Trait``s.
  package enum Kind: String, Sendable, Hashable, CaseIterable {
    // The machine and the program.
    case nameServerDown = "name-server-down"
    case addressTaken = "address-taken"
    case machineAway = "machine-away"
    case corosyncUnsupported = "corosync-unsupported"
    case corosyncNotAsked = "corosync-not-asked"
    case corosyncMissing = "corosync-missing"
    case buildConflict = "build-conflict"
    case pluginMissing = "plugin-missing"
    case serviceMasked = "service-masked"
    case serviceSkipped = "service-skipped"
    case corosyncStopped = "corosync-stopped"
    case folderMissing = "folder-missing"
    case folderReadOnly = "folder-read-only"
    case diskFull = "disk-full"

    // The files that corosync reads when it starts.
    case changeUnfinished = "change-unfinished"
    case nodeSeparated = "node-separated"
    case nodeRemoved = "node-removed"
    case exampleRuns = "example-runs"
    case fileMissing = "file-missing"
    case fileOutdated = "file-outdated"
    case fileDiffers = "file-differs"
    case keyMissing = "key-missing"
    case keyDiffers = "key-differs"
    case nameUnknown = "name-unknown"
    case nameIsLoopback = "name-is-loopback"
    case nameDiffers = "name-differs"
    case nodeUnknown = "node-unknown"
    case fileRefused = "file-refused"
    case pacemakerOfOtherCluster = "pacemaker-of-other-cluster"

    // The network interfaces of the machine.
    case noRoute = "no-route"
    case networkRenumbered = "network-renumbered"
    case addressMissing = "address-missing"
    case interfaceDown = "interface-down"
    case cableOut = "cable-out"
    case portTaken = "port-taken"

    // Corosync itself.
    case pacemakerEndedCorosync = "pacemaker-ended-corosync"
    case startLimit = "start-limit"
    case corosyncCrashed = "corosync-crashed"
    case corosyncFailed = "corosync-failed"
    case startFailed = "start-failed"
    case corosyncNotStarted = "corosync-not-started"
    case corosyncSilent = "corosync-silent"
    case pacemakerStuck = "pacemaker-stuck"

    // The network between the machines.
    case addressOutdated = "address-outdated"
    case addressRewritten = "address-rewritten"
    case portFiltered = "port-filtered"
    case multicastLost = "multicast-lost"
    case networkCut = "network-cut"

    // Problems with which the cluster works badly.
    case nameServerSlow = "name-server-slow"
    case nodePaused = "node-paused"
    case knetMTUTooHigh = "knet-mtu-too-high"
    case mtuDiffers = "mtu-differs"
    case bigFramesLost = "big-frames-lost"
    case linkFull = "link-full"
    case packetLoss = "packet-loss"
    case linkFlapping = "link-flapping"
    case linkSlow = "link-slow"
    case messagesLost = "messages-lost"
    case membersDiffer = "members-differ"

    // Proxmox VE.
    case pmxcfsStopped = "pmxcfs-stopped"
    case pmxcfsDead = "pmxcfs-dead"
    case pmxcfsWaiting = "pmxcfs-waiting"
    case pmxcfsLocal = "pmxcfs-local"
    case pmxcfsNotJoined = "pmxcfs-not-joined"
    case copyOutdated = "copy-outdated"
    case sharedFileUnreadable = "shared-file-unreadable"
    case hostNameDiffers = "host-name-differs"
    case pmxcfsNameOutdated = "pmxcfs-name-outdated"
    case managementAddressMissing = "management-address-missing"

    // Votes.
    case noQuorumProvider = "no-quorum-provider"
    case deviceStopped = "device-stopped"
    case deviceHostAway = "device-host-away"
    case deviceSilent = "device-silent"
    case waitsForAll = "waits-for-all"
    case notQuorate = "not-quorate"
    case quorumForced = "quorum-forced"
    case secondQuorum = "second-quorum"
    case sbdMissing = "sbd-missing"
    case pacemakerFailed = "pacemaker-failed"
    case pacemakerStopped = "pacemaker-stopped"
    case pacemakerSilent = "pacemaker-silent"
    case pacemakerOffline = "pacemaker-offline"
    case pacemakerUnsettled = "pacemaker-unsettled"

    // Problems that only matter later.
    case changeMissed = "change-missed"
    case guestsStranded = "guests-stranded"
    case notAsked = "not-asked"
    case checkFailed = "check-failed"
    case repairPending = "repair-pending"
    case outsideService = "outside-service"
    case fileNotLoaded = "file-not-loaded"
    case runningFileLost = "running-file-lost"
    case versionNotLoaded = "version-not-loaded"
    case upgradeUnprepared = "upgrade-unprepared"
    case restartNeeded = "restart-needed"
    case pingTimersOutdated = "ping-timers-outdated"
    case deviceLeftOver = "device-left-over"
    case pacemakerInMaintenance = "pacemaker-in-maintenance"
    case pacemakerStarting = "pacemaker-starting"
    case keyExposed = "key-exposed"
    case csync2HostNotNode = "csync2-host-not-node"
    case csync2HostMissing = "csync2-host-missing"
    case clockWrong = "clock-wrong"
    case releaseOld = "release-old"
    case notAtBoot = "not-at-boot"
    case linkHalfMoved = "link-half-moved"
    case linksShareNIC = "links-share-nic"
    case bondDiscouraged = "bond-discouraged"
    case bondDegraded = "bond-degraded"
    case addressTransient = "address-transient"
    case pastLoss = "past-loss"

    static func < (lhs: Kind, rhs: Kind) -> Bool { lhs.rank < rhs.rank }

    private var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }
  }

  package let kind: Kind

  /// The problem, as one clause.
  package let message: String

  /// The commands of other programs that fix this cause and nothing else, in this order.
  package var commands: [ShellCommand] = []

  /// The way to fix it by hand if no command does, as one clause.
  package var advice: String?

  /// The node on which to run the commands; nil for the machine itself.
  package var place: String?
  var cure = Cure.byHand

  /// The link that it concerns; nil if it concerns none, or several.
  var link: LinkNumber?

  /// True if the machine still reaches some nodes on that link, through other NICs.
  var sparesSomePeers = false

  /// The lines that show the problem, such as those of an edit.
  var details: [String] = []

  /// True if the user should know of it, but it is no fault.
  var isNote = false

  /// True if an earlier repair has seen the problem, and only the next one can tell if it persists.
  var isRecalled = false

  /// The way to force quorum; nil unless the problem is a lack of it, and no peer is known to be up.
  var lastResort: Cure?

  /// The other nodes whose failed ssh logins the message reports.
  var unreachedNodes: [String] = []

  /// True if the problem is a node of which nothing answers.
  var isOfDeadNode = false

  /// True if the problem is a quorum device whose host may be lost.
  var isOfDeadDevice = false

  /// True if the problem is that the move of a link is on record, and is not finished.
  var isOfRecordedMove = false

  /// True if the problem is a machine that only a file lists which the members have not loaded.
  var isOfUnloadedNode = false

  /// The unfinished work that is the problem; nil for other problems.
  var work: UnfinishedWork?

  /// True if the problem is that a node still waits to confirm what the others have rolled back.
  var isOfMissedRollback = false

  /// True if a repair corrects the problem; that can be started on any node.
  var isRepairable: Bool { cure == .repair || cure == .byHandOr(.repair) }

  /// True if the user can fix the problem without a command of ours.
  var isOutside: Bool {
    switch cure {
    case .byHand, .startOfPmxcfs, .byHandOr, .wait, .returnOfAbsentNodes: true
    default: false
    }
  }

  func has(_ trait: Trait) -> Bool { kind.has(trait) }
}

extension Cause {
  static let repair = Referral.Target.repair.command

  static let waitForGuards =
    "the running nodes are still ending a change; ask again in a few minutes"

  /// Returns the command that makes a node of Proxmox VE stand alone.
  ///
  /// The command has no `--force`, because the user has to resolve its objections. Only the advice
  /// to dissolve a cluster adds that option.
  static func separation(of node: String) -> ShellCommand {
    "corosync-edit node remove \(node) --stop --with-files"
  }

  /// Returns the problem that something on a machine has given no usable answer.
  static func notChecked(_ subject: String, because reason: String) -> Cause {
    Cause(
      kind: .checkFailed,
      message: "\(subject) could not be checked: \(printable(reason, asOneLine: true))",
      advice: "try again; if it persists, check that machine's load and its logs")
  }

  /// Returns a problem that `doctor --fix` corrects.
  static func repairable(_ kind: Kind, _ message: String) -> Cause {
    Cause(kind: kind, message: message, cure: .repair)
  }
}
