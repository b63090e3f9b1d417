/// A change after which the present members are no longer quorate.
///
/// The daemons accept it, and the cluster stops what it runs. Source: votequorum.c
/// `votequorum_refresh_config`, `recalculate_quorum`.
enum QuorumLostHazard: HazardRule {
  static let ids: [Hazard.ID] = [.quorumLost]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let state = subject.cluster, state.quorum?.isQuorate == true else { return [] }
    let keepsLocalNode = subject.new.node(state.localNode) != nil
    guard keepsLocalNode else { return [] }
    let cluster = QuorumCluster(loading: subject.new, over: subject.old, seen: state)
    guard let verdict = cluster.verdicts.first, !verdict.isQuorate else { return [] }
    let need =
      if verdict.waitsForAll {
        "they wait for all \(verdict.expectedVotes)"
      } else {
        "\(verdict.quorum) are needed"
      }
    return [
      hazard(
        "the cluster loses quorum: the members have \(counted(verdict.votes, "vote")), and \(need) "
          + "after the change",
        advice: advice(state, subject),
        at: subject.new.quorum.expectedVotes?.range)
    ]
  }

  private static func advice(_ state: ClusterState, _ subject: HazardSubject) -> String {
    let change = NewQuorumDangerFinder(subject)
    if change.newVerdictWithoutQuorum != nil { return change.advice }
    if !state.joinedIDs.isSuperset(of: subject.old.nodeIDs) {
      let hasDeadDevice = subject.new.quorum.device != nil && state.isDeviceDead
      return
        "start the offline nodes first, or remove all permanently failed nodes in the same change"
        + (hasDeadDevice ? ", if necessary with the quorum device" : "")
    }
    if subject.old.nodes.count == 1, QuorumSettings(subject.new).needsTwoNode {
      // Both halves of a Proxmox VE cluster with two_node could write to /etc/pve.
      if subject.new.document.isOfProxmox == true {
        return "\"pvecm add\" makes this change as the second node joins; if that has begun, "
          + "override this, and quorum returns once corosync runs there"
      }
      return
        "set \"two_node: 1\" in the quorum section when adding the second node, as \"corosync-edit "
        + "node add\" does"
    }
    return
      "change fewer votes at a time, or override this and start corosync on the new nodes "
      + "immediately"
  }
}
