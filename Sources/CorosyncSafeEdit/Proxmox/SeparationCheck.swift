import CorosyncConf

/// The checks before a node of Proxmox VE stands alone, by the names with which `--force` overrides
/// them.
enum SeparationCheck: String, CaseIterable {
  case guestVolumes = "guest-volumes"
  case volumesUnknown = "volumes-unknown"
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
      let referral = Referral("to find out if it can be restarted now")
      return [Objection(message: absence.message, referral: referral)]
    }
    var objections = readFailures.map { failure in
      Objection(WorkloadsUnknownHazard.hazard(readFailure: failure))
    }
    if !others.isEmpty {
      objections += guestsOnSharedStorage.map { $0.objection(isWritable: isWritable) }
      objections += objectionsToUnjudgedVolumes
      objections += sharedStorages.map { $0.objection(leaving: others, isWritable: isWritable) }
      objections += [cephObjection].compactMap(\.self)
    }
    return objections + objectionsOfHA(isWritable: isWritable)
  }

  /// The objections to the volumes of guests that may or may not be shared with the cluster.
  private var objectionsToUnjudgedVolumes: [Objection] {
    func objection(_ message: String, advice: String) -> Objection {
      Objection(forcedBy: SeparationCheck.volumesUnknown, message, advice: advice)
        .risking("if a volume is shared, both sides can write to it")
    }
    return (guests ?? []).flatMap(\.warnings).map { warning in
      objection(
        warning, advice: "first migrate the guest, or remove that volume from its configuration")
    }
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
    if !haGuests.isEmpty {
      var objection = Objection(
        forcedBy: SeparationCheck.haGuests,
        "it has the HA guests \(list(haGuests.map { escaped($0) }))",
        advice: isWritable ? adviceForHAGuests : "make sure that no other node has taken them over")
      objection.risk = "the cluster's HA manager may start them too, on the same disks"
      objections.append(objection)
    }
    if isWatchdogOpen {
      var objection = Objection(
        forcedBy: SeparationCheck.haWatchdog, "its HA watchdog is open",
        advice: "it closes 10 minutes after the last HA guest has left, except on the HA master; "
          + "to close it now, run on that node: \(ProxmoxHACommand.stopServices)")
      objection.risk = "the watchdog resets the machine if it is still open when corosync stops"
      objections.append(objection)
    }
    return objections
  }

  private var adviceForHAGuests: String {
    let former = Set(formerHAGuests ?? [])
    if let guest = haGuests.first(where: { !former.contains($0) }) {
      return "first migrate them, or take each out of HA: \(ProxmoxHACommand.remove(guest))"
    }
    if isHADisarmed == true {
      return "they were taken out of HA, but a disarmed manager keeps them; run this, and wait "
        + "30 s: \(ProxmoxHACommand.arm)"
    }
    return "they were taken out of HA, but only a running manager drops them; run this, and wait "
      + "30 s: \(ProxmoxHACommand.startManager)"
  }
}

extension GuestVolumes {
  /// The guest with its ``shared`` volumes, as one clause.
  var sharingMessage: String {
    "\(guest) has \(list(shared.map { escaped($0) })) on the cluster's shared storage"
  }

  fileprivate func objection(isWritable: Bool) -> Objection {
    var objection = Objection(
      forcedBy: SeparationCheck.guestVolumes, sharingMessage,
      advice: isWritable
        ? "first migrate the guest, or move its volumes to a local storage; unused disks and "
          + "snapshots count too"
        : "make sure that no other node runs the guest, override this, and then move its volumes "
          + "to a local storage")
    objection.risk =
      "a running guest goes on writing to the cluster's storage, and can't start without it"
    return objection
  }

  /// The notes about volumes that don't refuse a separation, one clause each.
  var notes: [String] {
    sharedISOImages.map { image in
      "\(guest) has the ISO image \(escaped(image)) mounted; eject it if the node gives up that "
        + "storage"
    }
  }

  /// The warnings about volumes that could not be judged, one clause each.
  var warnings: [String] {
    unknown.map { volume in
      "\(guest) has \(escaped(volume)) on a storage that storage.cfg lacks, which may be shared"
    }
  }
}
