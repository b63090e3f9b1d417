/// A new `mcastport` for a link that exists before and after.
///
/// The daemons accept it. With knet, connected links keep their port and links that connect later
/// use the new port, so that a node that joins later can't reach the others. With udpu, all nodes
/// lose the token and form the cluster again on the new port. With udp, nothing happens before the
/// next start. Source: the daemon's `totemknet_member_add`, `totemudpu_iface_check`; a lab of
/// 3.1.7.
enum LinkPortChangedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.linkPortChanged]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let old = subject.old
    let new = subject.new
    return subject.keptLinks.filter(subject.changesPort).map { link in
      let oldPort = old.port(of: link)
      let newPort = new.port(of: link)
      return hazard(
        "the port of link \(link) changes from \(oldPort) to \(newPort): \(effect(in: old))",
        advice: advice(in: old), at: new.interfaces[link]?.port?.range)
    }
  }

  private static func effect(in old: Configuration) -> String {
    switch old.totem.transport {
    case .udpu:
      "the nodes lose the token and form a new membership without the nodes that have the old file"
    case .udp:
      "the nodes keep the old port until they restart, and a node that restarts on its own can't "
        + "reach the others"
    case .knet, nil:
      "links that are up keep the old port, and a node that joins later can't reach the others"
    }
  }

  private static func advice(in old: Configuration) -> String {
    switch old.totem.transport {
    case .udpu: "make the change while all nodes are online and have the new file"
    case .udp: "stop corosync on all nodes, and start it with the new file"
    case .knet, nil:
      "remove the link from all nodes in one change, and add it again with the new port in the next"
    }
  }
}
