/// Votes with which diskless SBD resets both halves of a cluster.
///
/// Such an SBD resets the nodes that lose quorum, so exactly one half must keep it. The tie breaker
/// is read only at a start, so it counts only if the daemons have it already. Source: sbd(8); the
/// checks of pcs.
enum SBDNeedsTieBreakerHazard: HazardRule {
  static let ids: [Hazard.ID] = [.sbdNeedsTieBreaker]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard subject.host?.machine?.watchdog?.owner == .sbd else { return [] }
    var old = QuorumSettings(subject.old)
    var new = QuorumSettings(subject.new)
    let advice = advice(for: subject.old)
    // sbd reads the key itself, and doesn't care whether a tie breaker overrides it in votequorum.
    let hadTwoNode = subject.old.quorum.twoNode?.value == true
    let hasTwoNode = subject.new.quorum.twoNode?.value == true
    if hasTwoNode, !hadTwoNode {
      return [
        hazard(
          "with two_node, diskless SBD resets a node that loses its peer, so one failure takes "
            + "down both nodes", advice: advice)
      ]
    }
    if old.tieBreaker == .off || subject.cluster?.quorum?.hasTieBreaker == false {
      old.tieBreaker = .off
      new.tieBreaker = .off
    }
    guard canTie(new), !canTie(old) else { return [] }
    return [
      hazard(
        "if the \(new.members.count) nodes split evenly, both partitions lose quorum, and diskless "
          + "SBD resets all nodes", advice: advice)
    ]
  }

  private static func advice(for old: Configuration) -> String {
    // corosync does not accept a tie breaker together with a device.
    if old.quorum.device != nil { return "keep the quorum device, or first give SBD a disk" }
    if QuorumSettings(old).tieBreaker != .off {
      return "keep auto_tie_breaker in effect, without two_node; if it was set after corosync "
        + "started, first run: \(old.commandToRestartUnderSBD)"
    }
    let setting: ShellCommand = "corosync-edit quorum set auto_tie_breaker=1 wait_for_all=1"
    return "use a quorum device and no two_node, or first run: \(old.restartingUnderSBD(setting))"
  }

  private static func canTie(_ settings: QuorumSettings) -> Bool {
    settings.members.count.isMultiple(of: 2) && settings.device == nil
      && settings.tieBreaker == .off
  }
}
