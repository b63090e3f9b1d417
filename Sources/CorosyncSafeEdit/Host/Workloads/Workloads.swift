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

  /// Returns the workloads of this machine.
  package static func here() -> Workloads {
    let files = WorkloadFileReader()
    let sbd = SBDSettings(in: files)
    return Workloads(
      pacemaker: .here(), watchdog: HAWatchdog(ProxmoxHAState(in: files), sbd),
      hasSBDDisk: sbd?.hasDisk == true,
      lockspaces: files.names(in: "/sys/kernel/dlm"))
  }

  /// Returns the program that starts the workloads of lost nodes here; nil if there is none.
  static func manager(in files: WorkloadFileReader) -> String? {
    if PacemakerFacts.isRunning { return "Pacemaker" }
    return ProxmoxHAState(in: files).nodesOfResources.isEmpty ? nil : "the HA of Proxmox VE"
  }

  /// The workloads in a few words each; empty if there are none.
  package var descriptions: [String] {
    [
      pacemaker?.description, watchdog?.description, hasSBDDisk ? "SBD with a disk" : nil,
      lockspaces.isEmpty ? nil : "DLM (\(counted(lockspaces.count, "lockspace")))",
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
  }

  /// Returns the objections of the watchdog and of DLM to stopping corosync for a moment.
  ///
  /// `costsQuorum` is true if the other nodes run on without quorum meanwhile.
  func objectionsToStop(costsQuorum: Bool) -> [Objection] {
    var objections: [Objection] = []
    func object(_ check: CheckID, _ message: String, advice: String) {
      objections.append(Objection(forcedBy: check, message, advice: advice))
    }
    switch watchdog?.owner {
    case .proxmoxHA:
      object(
        .watchdogArmed, "HA is armed, and resets a node whose corosync is not back within a minute",
        advice: ProxmoxHAState.wayToDisarm)
    case .sbd where costsQuorum:
      object(
        .watchdogArmed, "the other nodes lose quorum meanwhile, and SBD without a disk resets them",
        advice: "stop all nodes together: corosync-edit restart --all")
    case .sbd, nil: break
    }
    if !lockspaces.isEmpty {
      object(
        .dlmRunning,
        "DLM has the lockspaces \(list(lockspaces.map { escaped($0) })), and gets a node fenced "
          + "whose corosync stops",
        advice: "first stop the resources that use them, such as GFS2 and shared volume groups")
    }
    return objections
  }
}

extension HAWatchdog {
  /// Returns the watchdog that resets a machine if it has no quorum; nil if there is none.
  init?(_ ha: ProxmoxHAState, _ sbd: SBDSettings?) {
    if ha.isArmed {
      self = .proxmoxHA
    } else if let sbd, !sbd.hasDisk {
      self.init(.sbd, seconds: sbd.watchdogSeconds)
    } else {
      return nil
    }
  }
}
