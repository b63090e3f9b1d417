package import CorosyncConf

/// A problem that prevents a machine's corosync from starting or joining, or will do so later.
package struct Cause: Sendable, Hashable {
  /// The known problems, the most important first.
  ///
  /// While an earlier problem exists, later ones either can't be corrected or are only its results.
  package enum Kind: String, Sendable, Hashable, CaseIterable {
    // The machine and the program.
    case machineAway = "machine-away"
    case corosyncNotAsked = "corosync-not-asked"
    case corosyncMissing = "corosync-missing"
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
    case nodeUnknown = "node-unknown"
    case fileRefused = "file-refused"
    case pacemakerOfOtherCluster = "pacemaker-of-other-cluster"

    // The network interfaces of the machine.
    case addressMissing = "address-missing"
    case interfaceDown = "interface-down"
    case cableOut = "cable-out"
    case portTaken = "port-taken"

    // Corosync itself.
    case startLimit = "start-limit"
    case corosyncFailed = "corosync-failed"
    case corosyncNotStarted = "corosync-not-started"
    case corosyncSilent = "corosync-silent"

    // The network between the machines.
    case portFiltered = "port-filtered"
    case networkCut = "network-cut"

    // Proxmox VE.
    case pmxcfsStopped = "pmxcfs-stopped"
    case pmxcfsDead = "pmxcfs-dead"
    case pmxcfsLocal = "pmxcfs-local"
    case copyOutdated = "copy-outdated"
    case sharedFileUnreadable = "shared-file-unreadable"

    // Votes.
    case deviceStopped = "device-stopped"
    case deviceHostAway = "device-host-away"
    case deviceSilent = "device-silent"
    case waitsForAll = "waits-for-all"
    case notQuorate = "not-quorate"
    case pacemakerStopped = "pacemaker-stopped"

    // Problems that only matter later.
    case fileNotLoaded = "file-not-loaded"
    case versionNotLoaded = "version-not-loaded"
    case keyExposed = "key-exposed"
    case clockWrong = "clock-wrong"
    case mtuDiffers = "mtu-differs"
    case releaseOld = "release-old"
    case notAtBoot = "not-at-boot"

    /// True if corosync can't run, or can't join the others, while the problem exists.
    package var isBlocking: Bool { self < .pmxcfsStopped }

    /// True if the problem is a link that is down; a problem at one end of the link may be the
    /// reason.
    var isOfLink: Bool { self == .portFiltered || self == .networkCut }

    /// True if the problem is a difference between the files of nodes, as during every change.
    var isDifferenceOfFiles: Bool {
      [
        .fileOutdated, .fileDiffers, .fileNotLoaded, .versionNotLoaded, .copyOutdated, .keyDiffers,
        .nodeRemoved,
      ].contains(self)
    }

    /// True if several machines can see the same problem.
    var isShared: Bool {
      [
        .portFiltered, .networkCut, .deviceHostAway, .waitsForAll, .notQuorate, .versionNotLoaded,
        .changeUnfinished, .sharedFileUnreadable,
      ].contains(self)
    }

    static func < (lhs: Kind, rhs: Kind) -> Bool { lhs.rank < rhs.rank }

    private var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }
  }

  package let kind: Kind

  /// The problem, as one clause.
  package let message: String

  /// The commands that solve the problem, in this order; empty if none does.
  package var commands: [ShellCommand] = []

  /// The solution if no command helps, as one clause.
  package var advice: String?

  /// The node on which to run the commands; nil for the machine itself.
  package var place: String?

  /// The other end of a link that is down; nil for other problems.
  var peer: String?

  /// True if corosync must be stopped before the commands and started after them, unless it is a
  /// working member.
  var needsRestart = false

  /// True if the commands of the previous cause solve this problem too.
  var isMendedAbove = false
}
