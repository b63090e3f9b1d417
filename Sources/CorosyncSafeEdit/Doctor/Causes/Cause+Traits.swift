extension Cause {
  /// A fact about a kind of problem, on which a diagnosis or a repair bases a decision.
  enum Trait {
    // MARK: Effects

    /// corosync can't run, or can't join the others; such a problem is printed as an error.
    case blocksJoin

    /// A start of corosync fails, whatever file and key a repair gives the machine.
    case preventsStart

    /// If corosync is not running, this is the reason.
    case explainsStop
    case costsQuorum
    case costsDeviceVote

    /// Some of corosync's messages have to be sent again, and large ones may never arrive.
    case losesMessages

    /// The node does not have the cluster's `/etc/pve`.
    case costsPmxcfs

    /// A repair can't call the cluster whole, although no node is known to be blocked.
    case explainsShortfall

    // MARK: Subjects

    case ofStoppedDaemon
    case ofUnaskedMachine
    case ofNameServer

    /// A machine lacks the address that the file gives it.
    case ofAddress

    /// Packets don't pass.
    case ofNetwork

    /// One machine can't use a link at all.
    case ofOwnLink

    /// corosync.conf or the key file is wrong, or is not loaded.
    case ofFiles

    // MARK: Relations to other problems

    /// Several machines see the same problem, which is listed once.
    case shared

    /// The problem makes no read fail, and so explains no check that could not be made.
    case sparesReads
    /// An edit that was never loaded shows in this way.
    case symptomOfEdit

    /// Machines show this between two steps of a move.
    case symptomOfMove

    /// The move of a renumbered machine corrects this too.
    case endedByMove
  }
}

extension Cause.Kind {
  func has(_ trait: Cause.Trait) -> Bool { traits.contains(trait) }

  private var traits: [Cause.Trait] {
    switch self {
    // The machine and the program.
    case .nameServerDown: [.blocksJoin, .preventsStart, .explainsStop, .ofNameServer]
    case .addressTaken: [.blocksJoin, .explainsStop, .ofAddress, .symptomOfMove]
    case .machineAway: [.blocksJoin, .ofUnaskedMachine]
    case .corosyncUnsupported: [.blocksJoin, .preventsStart]
    case .buildConflict: [.blocksJoin, .explainsStop]
    case .corosyncNotAsked, .corosyncStopped: [.blocksJoin]
    case .corosyncMissing, .pluginMissing, .serviceMasked, .serviceSkipped, .folderMissing,
      .folderReadOnly, .diskFull:
      [.blocksJoin, .preventsStart, .explainsStop]

    // The files that corosync reads when it starts.
    case .changeUnfinished: [.blocksJoin, .shared, .symptomOfMove]
    case .nodeSeparated, .pacemakerOfOtherCluster: [.blocksJoin]
    case .nodeRemoved: [.blocksJoin, .symptomOfMove]
    case .exampleRuns, .fileMissing, .keyMissing, .keyDiffers:
      [.blocksJoin, .explainsStop, .ofFiles]
    case .fileOutdated, .fileDiffers: [.blocksJoin, .explainsStop, .ofFiles, .endedByMove]
    case .nameUnknown, .nameIsLoopback, .nodeUnknown: [.blocksJoin, .preventsStart, .explainsStop]
    case .nameDiffers: [.blocksJoin, .explainsStop, .symptomOfMove]
    case .fileRefused: [.blocksJoin, .explainsStop, .symptomOfEdit]

    // The network interfaces of the machine.
    case .noRoute, .interfaceDown, .cableOut: [.blocksJoin, .ofNetwork, .ofOwnLink]
    case .networkRenumbered: [.blocksJoin, .explainsStop, .ofAddress]
    case .addressMissing:
      [.blocksJoin, .explainsStop, .ofAddress, .ofNetwork, .ofOwnLink, .symptomOfMove]
    case .portTaken: [.blocksJoin, .preventsStart, .explainsStop]

    // Corosync itself.
    case .startLimit, .pacemakerEndedCorosync: [.blocksJoin, .preventsStart, .explainsStop]
    case .corosyncCrashed, .corosyncFailed, .startFailed, .corosyncNotStarted:
      [.blocksJoin, .ofStoppedDaemon, .symptomOfMove]
    case .corosyncSilent, .pacemakerStuck: [.blocksJoin]

    // The network between the machines.
    case .addressOutdated: [.blocksJoin, .endedByMove]
    case .addressRewritten, .portFiltered, .networkCut: [.blocksJoin, .ofNetwork]
    case .multicastLost: [.blocksJoin, .ofNetwork, .losesMessages]

    // Problems with which the cluster works badly.
    case .nameServerSlow: [.ofNameServer]
    case .nodePaused, .mtuDiffers, .linkSlow: []
    case .bigFramesLost, .linkFull, .packetLoss, .linkFlapping, .messagesLost: [.losesMessages]
    case .knetMTUTooHigh: [.shared, .losesMessages]
    case .membersDiffer: [.explainsShortfall, .endedByMove]

    // Proxmox VE.
    case .pmxcfsStopped, .pmxcfsDead, .pmxcfsWaiting, .pmxcfsLocal, .pmxcfsNotJoined: [.costsPmxcfs]
    case .copyOutdated: [.ofFiles, .symptomOfEdit, .endedByMove]
    case .sharedFileUnreadable: [.shared]
    case .hostNameDiffers, .pmxcfsNameOutdated, .managementAddressMissing: []

    // Votes.
    case .noQuorumProvider, .quorumForced, .secondQuorum, .pacemakerUnsettled: [.shared]
    case .deviceStopped: [.costsDeviceVote, .symptomOfMove]
    case .deviceHostAway: [.costsDeviceVote, .shared]
    case .deviceSilent: [.costsDeviceVote]
    case .waitsForAll, .notQuorate: [.costsQuorum, .shared, .symptomOfMove]
    case .sbdMissing, .pacemakerFailed, .pacemakerSilent: [.sparesReads]
    case .pacemakerStopped, .pacemakerOffline: [.symptomOfMove, .sparesReads]

    // Problems that only matter later.
    case .changeMissed: [.sparesReads]
    case .guestsStranded: [.shared, .sparesReads]
    case .notAsked: [.explainsShortfall, .ofUnaskedMachine]
    case .checkFailed, .keyExposed, .clockWrong, .notAtBoot, .pastLoss, .pacemakerStarting:
      [.sparesReads]
    case .repairPending, .outsideService, .releaseOld: []
    case .fileNotLoaded, .versionNotLoaded: [.ofFiles, .symptomOfEdit, .endedByMove]
    case .linkHalfMoved, .linksShareNIC, .bondDiscouraged, .bondDegraded, .addressTransient: []
    case .runningFileLost: [.explainsShortfall]
    case .restartNeeded, .deviceLeftOver, .pacemakerInMaintenance, .csync2HostNotNode,
      .csync2HostMissing, .upgradeUnprepared:
      [.shared]
    case .pingTimersOutdated: [.shared, .symptomOfMove]
    }
  }
}
