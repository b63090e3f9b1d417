/// A new address for a node on a link that the node has before and after.
///
/// The daemons refuse the reload, on every node. They look names up again and compare the result
/// with the address in use. Source: the daemon's `check_things_have_not_changed`.
enum LinkAddressChangedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.linkAddressChanged]
  static let kind = Hazard.Kind.refusedByReload

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let before = subject.old.nodesByID
    let shifted = ShiftedNodeIDs(subject).affected
    return subject.new.nodes.flatMap { node -> [Hazard] in
      guard let id = node.id?.value, let former = before[id], !shifted.contains(id) else {
        return []
      }
      return node.addresses.compactMap { link, address in
        guard let old = former.addresses[link]?.value,
          subject.isAddress(address.value, otherThan: old, of: id, on: link)
        else { return nil }
        if old == address.value, let used = subject.cluster?.address(of: id, on: link),
          let resolved = subject.new.address(of: old, subject.options.resolver)
        {
          var outdated = hazard(
            "host name \"\(redacted(old))\" of \(node.quotedMention) resolves to "
              + "\(resolved), but corosync uses \(used) on link \(link), so it refuses every reload",
            advice: "for the command that settles this: \(command: "corosync-edit doctor")",
            at: address.range)
          outdated.refersToDoctor = true
          return outdated
        }
        let change =
          if old == address.value {
            "host name \"\(redacted(old))\" now resolves to a different address"
          } else {
            "\"\(redacted(old))\" to \"\(redacted(address.value))\""
          }
        return hazard(
          "the address of \(node.quotedMention) on link \(link) changes (\(change)), which "
            + "a reload refuses",
          advice: advice(link, subject.old.totem.transport), at: address.range)
      }
    }
  }

  /// Returns the advice; only with knet can links be added and removed while corosync runs.
  private static func advice(_ link: LinkNumber, _ transport: Transport?) -> String {
    switch transport {
    case .udp, .udpu:
      "stop corosync on all nodes for the change, or convert the cluster to knet, which can add "
        + "and remove links at runtime"
    case .knet, nil:
      "add a link with the new addresses, wait until it is connected, then remove link \(link); or "
        + "stop corosync on all nodes for the change"
    }
  }
}
