import CorosyncConf

/// The check of the votes that the machine sees.
enum QuorumCheck: MachineCheck {
  static let subject = "quorum"

  static func causes(_ machine: MachineCheckInput) -> [Cause]? {
    guard let quorum = machine.state?.daemon?.quorum else { return nil }
    if quorum.isQuorate { return [] }
    let ending = machine.state?.proxmox == nil ? "" : ", and /etc/pve is read-only"
    if quorum.waitsForAll {
      return [
        Cause(
          kind: .waitsForAll,
          message: "there is no quorum until all nodes have been seen once (wait_for_all)\(ending)",
          advice: "start them; if they stay off: corosync-cmapctl -s "
            + "quorum.cancel_wait_for_all u8 1")
      ]
    }
    let device = machine.configuration.flatMap { QuorumSettings($0).votesOfDevice } ?? 0
    let rescue = QuorumRescue(
      votes: quorum.votes, uncastVotes: quorum.device == "cast" ? 0 : device)
    let preparation =
      rescue.isBlockedByDevice(isWaiting: false)
      ? "on each node that is left: \(QuorumRescue.silencingDevice); then: " : ""
    return [
      Cause(
        kind: .notQuorate,
        message:
          "the cluster has \(counted(quorum.votes, "vote")) of \(quorum.expected), and needs "
          + "\(quorum.needed)\(ending)",
        advice:
          "bring the other nodes back; if they are gone for good: \(preparation)\(rescue.command)")
    ]
  }
}
