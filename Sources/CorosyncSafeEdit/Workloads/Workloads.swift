import CorosyncConf
import CorosyncStore
import SystemPackage

/// The programs that run on top of a machine's corosync, as far as a change of corosync can harm
/// them.
package struct Workloads: Codable, Sendable, Hashable {
  /// The cluster as Pacemaker sees it; nil if it does not run here, or does not answer.
  var pacemaker: PacemakerStatus?

  /// The watchdog that resets the machine if it has no quorum; nil if there is none.
  var watchdog: HAWatchdog?

  /// True if SBD runs with a disk, with which a node needs no quorum to live.
  var hasSBDDisk = false

  /// The lockspaces of DLM, as GFS2 and lvmlockd use them; they don't survive a stop of corosync.
  var lockspaces: [String] = []

  /// True if dlm_controld runs, even without a lockspace.
  var runsDLM = false

  /// The reads that failed, one clause each; the other properties may then lack something.
  var readFailures: [String]?

  /// The reason why a running Pacemaker has given no status; one of the ``readFailures`` has it too.
  var pacemakerFailure: PacemakerQuery.Failure?

  /// Returns the workloads of this machine.
  package static func here() -> Workloads { read(in: WorkloadFileReader()) }

  static func read(in files: WorkloadFileReader) -> Workloads {
    let sbd = SBDSettings(in: files)
    var workloads = Workloads(
      watchdog: HAWatchdog(ProxmoxHAState(in: files), sbd), hasSBDDisk: sbd?.hasDisk == true,
      lockspaces: DLMState.lockspaces(in: files), runsDLM: DLMState.isRunning(in: files))
    if PacemakerFacts.isRunning(in: files) != false {
      do {
        workloads.pacemaker = try PacemakerStatus(output: files.askPacemaker(.status).get())
      } catch {
        workloads.pacemakerFailure = error
      }
    }
    workloads.readFailures = files.failures + [workloads.pacemakerClause].compactMap(\.self)
    return workloads
  }

  private var pacemakerClause: String? {
    pacemakerFailure.map { WorkloadFileReader.failure(of: "Pacemaker's status", $0.description) }
  }

  /// The ``readFailures`` without the ``pacemakerFailure``.
  var fileReadFailures: [String] { (readFailures ?? []).filter { $0 != pacemakerClause } }

  /// Returns the program that starts the workloads of lost nodes here; nil if there is none.
  static func manager(in files: WorkloadFileReader) -> String? {
    if PacemakerFacts.isRunning(in: files) == true { return "Pacemaker" }
    if !ProxmoxHAState(in: files).nodesOfResources.isEmpty { return "Proxmox VE HA" }
    // If a file can't be read, a manager can't be ruled out. The text ends with a comma, because
    // it is the subject of a longer sentence.
    return files.failures.first.map { "a resource manager, if there is one (\($0))," }
  }

  /// Returns the members of corosync that are known not to take over resources.
  ///
  /// `isWantedHere` tells if Pacemaker should run on this node, and is called only if it does not.
  func membersOfflineInPacemaker(in state: ClusterState, isWantedHere: () -> Bool) -> Set<NodeID> {
    if let pacemaker { return state.joinedIDs.filter { !pacemaker.isOnline($0.rawValue) } }
    return pacemakerFailure != nil || isWantedHere() ? [state.localNode] : []
  }

  /// The workloads in a few words each; empty if there are none.
  package var descriptions: [String] {
    [
      pacemaker?.description, watchdog?.description, hasSBDDisk ? "disk-based SBD" : nil,
      lockspaces.isEmpty ? nil : "DLM (\(counted(lockspaces.count, "lockspace")))",
      readFailures?.first.map { "unknown workloads: \($0)" },
    ].compactMap(\.self)
  }
}

// MARK: Stopping corosync

extension Workloads {
  /// The checks of the workloads, by the names with which `--force` overrides them.
  package enum CheckID: String, CaseIterable {
    case watchdogArmed = "watchdog-armed"
    case dlmRunning = "dlm-running"
    case pacemakerUnsettled = "pacemaker-unsettled"
    case resourcesDisrupted = "resources-disrupted"
    case sbdMissing = "sbd-missing"
  }

  /// The ``readFailures`` as objections.
  var readObjections: [Objection] {
    (readFailures ?? []).map { Objection(WorkloadsUnknownHazard.hazard(readFailure: $0)) }
  }

  /// Why a sudden end of corosync could reset or fence the machine, as one clause; nil if it can't.
  var reasonAgainstKill: String? {
    if let failure = readFailures?.first { return "its workloads are unknown: \(failure)" }
    if hasSBD { return "SBD runs there" }
    if watchdog != nil { return "a watchdog is armed there" }
    return runsDLM || !lockspaces.isEmpty ? "DLM runs there" : nil
  }

  /// Returns the objections of the watchdog and of DLM to stopping corosync for a moment.
  ///
  /// `costsQuorum` is true if the other nodes run on without quorum meanwhile.
  /// `leavesTwoNodePeer` is true if the other node of a `two_node` cluster keeps running.
  func objectionsToStop(costsQuorum: Bool, leavesTwoNodePeer: Bool = false) -> [Objection] {
    var objections = readObjections
    let stopTogether =
      "make any change without --restart, and stop all nodes together: "
      + "\(here: "corosync-edit restart --all")"
    func object(_ check: CheckID, _ message: String, advice: String) {
      objections.append(Objection(forcedBy: check, message, advice: advice))
    }
    switch watchdog?.owner {
    case .proxmoxHA:
      object(
        .watchdogArmed, "HA is armed, and resets a node whose corosync is not back within a minute",
        advice: ProxmoxHACommand.wayToDisarm)
    case .sbd where costsQuorum:
      object(
        .watchdogArmed, "the other nodes would lose quorum, and diskless SBD would reset them",
        advice: stopTogether)
    case .sbd where leavesTwoNodePeer:
      object(.watchdogArmed, Self.twoNodeReset, advice: stopTogether)
    case .sbd, nil: break
    }
    if !lockspaces.isEmpty {
      object(
        .dlmRunning,
        "DLM has the lockspaces \(list(lockspaces.map { escaped($0) })), so a node is fenced if "
          + "its corosync stops",
        advice: "first stop the resources that use them, such as GFS2 and shared volume groups")
    }
    return objections
  }
}

// MARK: SBD

extension Workloads {
  static let twoNodeReset = "with two_node, diskless SBD resets a node when its peer stops"

  /// The steps that give a machine the cluster's SBD, which then starts with corosync.
  package static let sbdSetup =
    "install sbd, copy /etc/default/sbd or /etc/sysconfig/sbd from a node that runs it, and run: "
    + "systemctl enable sbd"

  /// True if SBD runs, or starts with corosync.
  package var hasSBD: Bool { hasSBDDisk || hasDisklessSBD }
  var hasDisklessSBD: Bool { watchdog?.owner == .sbd }

  /// Returns the objection to running Pacemaker here if other nodes rely on an SBD that it lacks.
  func missingSBD(comparedTo others: [Workloads]) -> Objection? {
    guard !hasSBD, others.contains(where: \.hasSBD) else { return nil }
    return Self.sbdObjection("SBD is not enabled, though other nodes use it")
  }

  /// Returns the objection if SBD would not reset this machine when the members expect it to.
  func unsuitableSBD(comparedTo members: [Workloads]) -> Objection? {
    let withSBD = members.filter(\.hasSBD)
    guard hasSBD, !withSBD.isEmpty else { return missingSBD(comparedTo: members) }
    let differsInDisk = withSBD.allSatisfy { $0.hasSBDDisk != hasSBDDisk }
    if differsInDisk {
      return Self.sbdObjection(
        "SBD_DEVICE is \(hasSBDDisk ? "set" : "unset"), unlike on the members")
    }
    guard let own = watchdog?.seconds, let longest = withSBD.compactMap(\.watchdog?.seconds).max(),
      own > longest
    else { return nil }
    let timeoutsAfterRestart = withSBD.compactMap(\.watchdog?.secondsAfterRestart)
    if timeoutsAfterRestart.contains(where: { $0 >= own }) {
      return Objection(
        forcedBy: CheckID.sbdMissing,
        "SBD_WATCHDOG_TIMEOUT is \(own) s, but the members' sbd may still run with a shorter one, "
          + "because its settings have changed since it started",
        advice: "first restart the members: \(here: "corosync-edit restart")")
    }
    return Self.sbdObjection("SBD_WATCHDOG_TIMEOUT is \(own) s, but \(longest) s on the members")
  }

  private static func sbdObjection(_ problem: String) -> Objection {
    Objection(
      forcedBy: CheckID.sbdMissing, "\(problem); if this node hangs, its resources could run twice",
      advice: "on that node, \(sbdSetup)")
  }
}

extension HAWatchdog {
  /// Returns the watchdog that resets a machine if it has no quorum; nil if there is none.
  init?(_ ha: ProxmoxHAState, _ sbd: SBDSettings?) {
    if ha.isArmed {
      self = .proxmoxHA
    } else if let sbd, !sbd.hasDisk {
      self = sbd.watchdog
    } else {
      return nil
    }
  }
}
