import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// The reasons to wait longer than usual if `/etc/pve` does not answer.
///
/// Each call applies to the reads that this process makes afterwards: see `PmxcfsPatience`.
package enum PmxcfsWait {
  /// Waits while corosync forms a membership, for a command that reports the result of that.
  package static func allowForNewMembership() {
    grant { _ in MembershipFormation.here.isRecent }
  }

  /// Also outlasts a stall, for a diagnosis that would otherwise advise a restart of pmxcfs.
  static func allowForSecondLook() {
    grant { waited in MembershipFormation.here.isRecent || waited < PmxcfsPatience.longestStall }
  }

  /// Outlasts a stall during a change that has begun, while the cluster is as it was `before`.
  ///
  /// After a loss the change has to be rolled back, and a watchdog may be running.
  static func allowForStall(of cluster: any ClusterRuntime, whileAs before: ClusterState) {
    grant { waited in
      guard waited < PmxcfsPatience.longestStall,
        let state = try? cluster.state(within: .seconds(2))
      else { return false }
      return state.hasLostNothing(since: before)
    }
  }

  private static func grant(while condition: @escaping PmxcfsPatience.Condition) {
    if PmxcfsProbe.isMounted { PmxcfsPatience.grant(while: condition) }
  }
}

extension ClusterState {
  /// True if quorum and all members of an earlier state remain, and none is about to be lost.
  func hasLostNothing(since before: ClusterState) -> Bool {
    let hasLostQuorum = before.quorum?.isQuorate == true && quorum?.isQuorate == false
    guard !hasLostQuorum, before.joinedIDs.isSubset(of: joinedIDs) else { return false }
    // A member without a connected link stays in the list until the token has timed out.
    return Dictionary(grouping: links, by: \.peer).values.allSatisfy { linksToPeer in
      linksToPeer.contains(where: \.isConnected)
    }
  }
}
