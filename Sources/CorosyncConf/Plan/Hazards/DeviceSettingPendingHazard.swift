/// A new setting of the quorum device on which all nodes must agree.
///
/// corosync-qdevice reads it only at its start. Nodes that ask different hosts can each get a vote,
/// and corosync-qnetd refuses a node whose algorithm or tie breaker differs from that of the others.
/// Source: corosync-qdevice's `qdevice_net_instance_init_from_cmap`; corosync-qnetd's
/// `qnetd_client_msg_received_init_check_new_client`.
enum DeviceSettingPendingHazard: HazardRule {
  static let ids: [Hazard.ID] = [.deviceSettingPending]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let old = subject.old.quorum.netDevice?.net, let new = subject.new.quorum.netDevice?.net,
      subject.old.nodes.count > 1, subject.cluster?.quorum?.device != .missing,
      !subject.deviceRunsNewSettings
    else { return [] }
    let twoVotes = "both halves of a split could get a vote"
    let noVote = "corosync-qnetd would refuse that node"
    let settings: [(name: String, isChanged: Bool, value: Sourced<String>?, harm: String)] = [
      ("host", old.host?.value != new.host?.value, new.host, twoVotes),
      ("port", old.effectivePort != new.effectivePort, new.port, twoVotes),
      ("algorithm", old.effectiveAlgorithm != new.effectiveAlgorithm, new.algorithm, noVote),
      ("tie breaker", tieBreaker(of: old) != tieBreaker(of: new), new.tieBreaker, noVote),
    ]
    guard let setting = settings.first(where: \.isChanged) else { return [] }
    return [
      hazard(
        "corosync-qdevice reads its \(setting.name) only at its start, so after the reboot of one "
          + "node \(setting.harm)",
        advice: "restart corosync-qdevice on all nodes with the change", at: setting.value?.range)
    ]
  }

  private static func tieBreaker(of net: QuorumDeviceNet) -> String {
    net.tieBreaker?.value ?? "lowest"
  }
}

extension HazardSubject {
  /// True if the hazards depend on the settings with which corosync-qdevice runs.
  package var dependsOnRunningDevice: Bool {
    mayLowerDeviceTimeout || !DeviceSettingPendingHazard.hazards(of: self).isEmpty
  }
}
