/// New values that make corosync-qdevice exit: refused heuristics, or votes that don't fit ffsplit.
///
/// Heuristics take effect at the reload, on every node at once. If corosync-qdevice refuses a
/// value, it exits and the device's votes are gone. The algorithm stays the same until
/// corosync-qdevice is started again. After each reload, ffsplit checks the votes that votequorum
/// counts: the device and every node must have 1. Source: corosync-qdevice's qdevice-cmap.c
/// `qdevice_cmap_heuristics_event`; qdevice-net-algo-ffsplit.c `check_vqinfo_validity`.
enum DeviceEndedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.deviceEnded]

  private static let section = "quorum.device.heuristics"

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let old = subject.old.quorum.netDevice, let new = subject.new.quorum.netDevice
    else { return [] }
    return ofHeuristics(old.heuristics, new.heuristics, subject.new.document.release)
      + ofVotes(subject, to: new)
  }

  private static func ofHeuristics(
    _ old: Heuristics, _ new: Heuristics, _ release: Release
  ) -> [Hazard] {
    let settings = [
      ("mode", old.mode, new.mode), ("timeout", old.timeout, new.timeout),
      ("sync_timeout", old.syncTimeout, new.syncTimeout), ("interval", old.interval, new.interval),
    ]
    return settings.compactMap { name, former, value in
      guard let value, value.value != former?.value,
        let key = Catalogue.key(name, inSection: section),
        key.constraint(.refusedByQdevice, brokenBy: value.value, in: release) != nil
      else { return nil }
      return hazard(
        "corosync-qdevice refuses \"\(redacted(value.value))\" for \(section).\(name), so it exits "
          + "on all nodes at the reload and its votes are lost",
        advice: "run \"corosync-edit explain \(section).\(name)\" for the valid values",
        at: value.range)
    }
  }

  private static func ofVotes(_ subject: HazardSubject, to new: QuorumDevice) -> [Hazard] {
    let before = QuorumSettings(subject.old)
    guard before.device?.algorithm == .ffsplit, (before.votesOfDevice ?? 1) == 1,
      before.members.allSatisfy({ $0.votes == 1 })
    else { return [] }
    let otherAlgorithm = new.net.algorithm.flatMap { $0.value == "ffsplit" ? nil : $0 }
    // Without `votes`, the cause is the setting from which the device's votes are computed.
    let cause = new.votes?.range ?? otherAlgorithm?.range ?? new.model.range
    var voters: [(name: String, votes: UInt32, range: Range<Int>?)] = [
      ("the device", QuorumSettings(subject.new).votesOfDevice ?? 1, cause)
    ]
    voters += subject.new.nodes.map {
      ($0.quotedMention, $0.voteCount, $0.votes?.range)
    }
    return voters.filter { $0.votes != 1 }.map { voter in
      hazard(
        "corosync-qdevice exits on all nodes at the reload, and its votes are lost: with ffsplit, "
          + "\(voter.name) must have 1 vote, not \(voter.votes)",
        advice: advice(for: otherAlgorithm, in: subject.new), at: voter.range)
    }
  }

  /// Returns the advice on votes; `algorithm` replaces ffsplit, and is nil if that stays.
  private static func advice(for algorithm: Sourced<String>?, in file: Configuration) -> String {
    let setup = (file.commandToSetUpDeviceAgain ?? "corosync-edit qdevice setup HOST")
      .appending(["--algorithm", algorithm?.withoutSecret ?? "lms"])
    let replacement = "run \"corosync-edit qdevice remove --with-service\", then \"\(setup)\""
    if algorithm != nil { return replacement }
    return "keep 1 vote for the device and every node; or \(replacement)"
  }
}
