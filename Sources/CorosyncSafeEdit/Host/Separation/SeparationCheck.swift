import CorosyncConf

/// The checks before a node of Proxmox VE stands alone, by the names with which `--force` overrides
/// them.
enum SeparationCheck: String, CaseIterable {
  case sharedStorage = "shared-storage"
  case cephDaemon = "ceph-daemon"
  case stillCounted = "still-counted"
  case haGuests = "ha-guests"
  case haWatchdog = "ha-watchdog"
}

extension SeparationFacts {
  /// Returns the objections to separating the node.
  ///
  /// `others` are the other nodes of its file. The last node shares nothing with anybody.
  /// `isWritable` is true if the cluster can still change the node's `/etc/pve`.
  func objections(leaving others: [String], isWritable: Bool) -> [Objection] {
    if let absence = pmxcfs?.absence, [.dead, .stopped].contains(absence) {
      return [Objection(message: absence.message, advice: "run: systemctl restart pve-cluster")]
    }
    var objections = readFailures.map { failure in
      Objection(WorkloadsUnknownHazard.hazard(readFailure: failure))
    }
    if !others.isEmpty {
      objections += sharedStorages.map { $0.objection(leaving: others, isWritable: isWritable) }
      objections += [cephObjection].compactMap(\.self)
    }
    return objections + objectionsOfHA(isWritable: isWritable)
  }

  private var cephObjection: Objection? {
    if cephDaemons.isEmpty { return nil }
    var objection = Objection(
      forcedBy: SeparationCheck.cephDaemon,
      "it has the Ceph daemons \(list(cephDaemons.map { escaped($0) }))",
      advice: "first destroy them with pveceph: the OSDs one at a time, then the others")
    objection.risk = "they stay in the Ceph cluster, with a ceph.conf that is no longer updated"
    return objection
  }

  private func objectionsOfHA(isWritable: Bool) -> [Objection] {
    var objections: [Objection] = []
    if let first = haGuests.first {
      var objection = Objection(
        forcedBy: SeparationCheck.haGuests,
        "it has the HA guests \(list(haGuests.map { escaped($0) }))",
        advice: isWritable
          ? "first migrate them, or take each out of HA: \(command: "ha-manager remove \(first)")"
          : "make sure that no other node has taken them over")
      objection.risk = "the cluster's HA manager may start them too, on the same disks"
      objections.append(objection)
    }
    if isWatchdogOpen {
      var objection = Objection(
        forcedBy: SeparationCheck.haWatchdog, "its HA watchdog is open",
        advice: "it closes 10 minutes after the last HA guest has left, except on the HA master; "
          + "to close it now, run on that node: systemctl stop pve-ha-lrm pve-ha-crm")
      objection.risk = "the watchdog resets the machine if it is still open when corosync stops"
      objections.append(objection)
    }
    return objections
  }
}

extension SeparationFacts.Storage {
  fileprivate func objection(leaving others: [String], isWritable: Bool) -> Objection {
    let staying = others.filter { nodes.isEmpty || nodes.contains($0) }
    let change: ShellCommand =
      if staying.isEmpty {
        "pvesm set \(id) --disable 1"
      } else {
        "pvesm set \(id) --nodes \(staying.joined(separator: ","))"
      }
    var objection = Objection(
      forcedBy: SeparationCheck.sharedStorage,
      "storage.cfg gives it the shared storage \(escaped(id)) (\(escaped(type)))",
      advice: isWritable
        ? "first move its guests' disks off that storage, then run: \(command: change)"
        : "make sure that no other machine uses that storage, or revoke this machine's access on "
          + "the storage server")
    objection.risk = "storage locks don't work between clusters, so both can overwrite a disk"
    return objection
  }
}
