import CorosyncConf

/// A Proxmox VE node whose local copy is so old that it looks like the file of another cluster.
///
/// pmxcfs never replaces a copy that has a higher `config_version` than `/etc/pve/corosync.conf`.
extension SurveyedMachine {
  static let copyContradiction =
    "/etc/corosync/corosync.conf lists other nodes than /etc/pve/corosync.conf"

  private var localFile: Configuration? { running?.configuration ?? file }

  /// True if the two files give the node different peers, and it has joined none of them.
  var contradictsSharedFile: Bool {
    guard let localFile, let sharedFile, sharedFile.describesCluster, memberIDs.count < 2 else {
      return false
    }
    // To regain quorum, people delete all other nodes from the local copy on purpose.
    guard localFile.nodes.count > 1 else { return false }
    let hasSameName = localFile.totem.clusterName?.value == sharedFile.totem.clusterName?.value
    return hasSameName && !localFile.isOfSameCluster(as: sharedFile)
  }

  /// True if one of the other machines is a peer from its `/etc/pve` with its key, and none is a
  /// peer from its local copy.
  func isCopyStale(accordingTo others: [SurveyedMachine]) -> Bool {
    guard contradictsSharedFile, let localFile, let sharedFile else { return false }
    guard hasNameAndAddress(in: sharedFile), let checksum = key(for: sharedFile)?.checksum else {
      return false
    }
    if others.contains(where: { $0.localFile?.isOfSameCluster(as: localFile) == true }) {
      return false
    }
    return others.contains { peer in
      guard let file = peer.localFile, file.isOfSameCluster(as: sharedFile) else { return false }
      return peer.key(for: file)?.checksum == checksum
    }
  }
}
