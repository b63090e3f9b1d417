import CorosyncConf
import CorosyncStore

/// The choice of the files through which a change reaches the nodes of Proxmox VE.
///
/// Usually these are their local copies, as ``FilesOfAllNodes``: no node gets its file late, and each
/// can roll back without quorum. ``SharedFileUpdate`` follows. If that is not possible, the shared
/// file is replaced as ``OneFile``, and pmxcfs copies it.
struct ProxmoxFileChoice: ReadsLocalNode {
  let localNode: LocalNode
  let members: OtherMemberReader
  let wait: OpenChangeWait
  let forced: Set<CheckName>

  /// The reason why a change has to go through the shared file.
  struct Obstacle {
    let reason: Objection

    /// True if a local copy differs from the shared file, which suggests an edit by hand.
    var isDifferentCopy = false
  }

  /// The overridden checks after which the shared file could not follow the copies.
  private static let needSharedFile: Set<CheckName> = [.quorumLost, .configVersionShadowed]

  /// Returns the reason why the copies can't be changed; nil if nothing is in the way.
  func obstacle() throws(SafeEditError) -> Obstacle? {
    let state = try clusterState()
    guard let (group, missing) = try members.connect(in: state)
    else { return nil }
    if let node = missing.first {
      // A node whose corosync has just died counts as a member for some more seconds. After these,
      // the checks of the change name it.
      let hasLeft = node.isReached && !node.isPmxcfsDead && hasLostMember(since: state)
      return hasLeft ? nil : Obstacle(reason: Objection(message: node.description))
    }
    let views = try wait.states(of: group)
    members.reach?.keep(group)
    if let name = forced.intersection(Self.needSharedFile).min()?.rawValue {
      return Obstacle(reason: Objection(id: name, message: "the check \(name) is overridden"))
    }
    let live = try liveConfiguration()
    guard ProxmoxVersion(firstIn: live.document.bytes)?.value == live.configVersion else {
      let message = "Proxmox VE and corosync read different config_versions from the file"
      return Obstacle(reason: Objection(message: message))
    }
    if plansFromRunningFile { return nil }
    let bytes = live.document.bytes
    let firstDifferent = zip(group, views).first { _, view in !view.file.elementsEqual(bytes) }
    guard let (node, _) = firstDifferent else { return nil }
    let message = "the local copy on \(escaped(node.label)) differs from the shared file"
    return Obstacle(reason: Objection(message: message), isDifferentCopy: true)
  }

  /// Waits for at most ten seconds until a member has left; returns true if one has.
  private func hasLostMember(since state: ClusterState?) -> Bool {
    let members = state?.joinedIDs ?? []
    let hasLeft = try? cluster?.wait(within: .seconds(10)) { !members.isSubset(of: $0.joinedIDs) }
    return hasLeft == true
  }
}
