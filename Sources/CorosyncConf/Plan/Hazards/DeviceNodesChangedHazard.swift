/// The addition or removal of nodes while the cluster has a quorum device.
///
/// One reload is enough, and the device can stay in the file: corosync-qdevice reads the new node
/// list and sends it to corosync-qnetd. The daemon computes the device's votes again if the file
/// does not have them. A new node needs certificates, and corosync-qdevice must run on it. Source:
/// corosync-qdevice's qdevice-cmap.c; votequorum.c `votequorum_readconfig`.
enum DeviceNodesChangedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.deviceNodesChanged]
  static let kind = Hazard.Kind.notice

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard subject.old.quorum.netDevice != nil, let device = subject.new.quorum.netDevice
    else { return [] }
    let added = subject.new.nodes(notIn: subject.old.nodeIDs)
    let removed = subject.removedNodes
    if added.isEmpty, removed.isEmpty { return [] }
    var sentences: [String] = []
    if !added.isEmpty {
      let have = added.count == 1 ? "has" : "have"
      sentences.append(
        "\(labels(added)) \(have) no vote from the quorum device until corosync-qdevice has "
          + "certificates and is running there")
    }
    if !removed.isEmpty {
      sentences.append("stop and disable corosync-qdevice on \(labels(removed))")
    }
    return [
      hazard(
        sentences.joined(separator: "; "),
        advice: "afterwards run \"corosync-edit qdevice show\" on each node",
        at: device.model.range)
    ]
  }

  private static func labels(_ nodes: [Node]) -> String {
    list(nodes.map(\.quotedLabel))
  }
}
