/// New values that make corosync-qdevice exit: refused heuristics, or votes that don't fit ffsplit.
///
/// Heuristics take effect at the reload, on every node at once. If corosync-qdevice refuses a
/// value, it exits and the device's votes are gone. The algorithm stays the same until
/// corosync-qdevice is started again. After each reload, ffsplit checks the votes that votequorum
/// counts: the device and every node must have 1. Source: corosync-qdevice's qdevice-cmap.c
/// `qdevice_cmap_heuristics_event`; qdevice-net-algo-ffsplit.c `check_vqinfo_validity`.
enum DeviceEndedRule: HazardRule {
  static let ids: [Hazard.ID] = ["device-ended"]

  private static let section = "quorum.device.heuristics"

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let old = subject.old.quorum.device, old.model.value == "net",
      let new = subject.new.quorum.device, new.model.value == "net"
    else { return [] }
    return ofHeuristics(old.heuristics, new.heuristics, subject.new.document.release)
      + ofVotes(subject, to: new)
  }

  private static func ofHeuristics(
    _ old: Heuristics, _ new: Heuristics, _ release: Release
  ) -> [Hazard] {
    settings(of: old, new).compactMap { setting in
      guard let value = setting.new, value.value != setting.old?.value,
        let key = Catalogue.key(setting.name, inSection: section),
        key.constraint(.refusedByQdevice, brokenBy: value.value, in: release) != nil
      else { return nil }
      return hazard(
        "corosync-qdevice ends on every node at the reload, and its votes are lost: it refuses "
          + "\"\(redacted(value.value))\" for \(section).\(setting.name)",
        advice: "\"corosync-edit explain \(section).\(setting.name)\" tells what it takes",
        at: value.range)
    }
  }

  private struct ChangedSetting {
    let name: String
    let old: Sourced<String>?
    let new: Sourced<String>?
  }

  private static func settings(of old: Heuristics, _ new: Heuristics) -> [ChangedSetting] {
    [
      ChangedSetting(name: "mode", old: old.mode, new: new.mode),
      ChangedSetting(name: "timeout", old: old.timeout, new: new.timeout),
      ChangedSetting(name: "sync_timeout", old: old.syncTimeout, new: new.syncTimeout),
      ChangedSetting(name: "interval", old: old.interval, new: new.interval),
    ]
  }

  private static func ofVotes(_ subject: HazardSubject, to new: QuorumDevice) -> [Hazard] {
    let before = QuorumSettings(subject.old)
    guard before.device?.algorithm == .ffsplit, before.splitVotesOfDevice == nil,
      before.members.allSatisfy({ $0.votes == 1 })
    else { return [] }
    let change = VotesChange(to: new)
    let counted = QuorumSettings(subject.new).splitVotesOfDevice
    return (counted.map { [change.hazard("the device", $0, at: change.placeOfDevice)] } ?? [])
      + subject.new.nodes.filter { $0.voteCount != 1 }.map { node in
        change.hazard("node '\(escaped(node.label))'", node.voteCount, at: node.votes?.range)
      }
  }

  /// Makes the hazards for votes that ffsplit does not accept.
  private struct VotesChange {
    private let device: QuorumDevice

    /// The algorithm that replaces ffsplit; nil if it stays.
    private let algorithm: Sourced<String>?

    init(to new: QuorumDevice) {
      device = new
      algorithm = new.net.algorithm.flatMap { $0.value == "ffsplit" ? nil : $0 }
    }

    /// The range of the value that causes the device's new votes: `votes`, or else the setting from
    /// which they are computed.
    var placeOfDevice: Range<Int> { device.votes?.range ?? algorithm?.range ?? device.model.range }

    func hazard(_ whose: String, _ votes: UInt32, at range: Range<Int>?) -> Hazard {
      DeviceEndedRule.hazard(
        "corosync-qdevice ends on every node at the reload, and its votes are lost: with ffsplit, "
          + "\(whose) must have 1 vote, not \(votes)",
        advice: advice, at: range)
    }

    private var advice: String {
      guard let algorithm else {
        return
          "keep 1 vote for the device and every node; or run \"corosync-edit qdevice remove\", "
          + "then \"corosync-edit qdevice add HOST --algorithm lms\""
      }
      return "run \"corosync-edit qdevice remove\", then "
        + "\"\(command: "corosync-edit qdevice add HOST --algorithm \(algorithm.withoutSecret)")\""
    }
  }
}

extension QuorumSettings {
  /// The votes of the device if ffsplit does not accept them; nil if it does.
  fileprivate var splitVotesOfDevice: UInt32? { votesOfDevice.flatMap { $0 == 1 ? nil : $0 } }
}
