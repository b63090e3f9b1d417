/// A new address of a node that Pacemaker moves between the nodes.
///
/// The link works until the address moves. Pacemaker also takes the address away when quorum is
/// lost, so the link can't bring quorum back.
enum AddressFloatsHazard: HazardRule {
  static let ids: [Hazard.ID] = [.addressFloats]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let floating = subject.host?.machine?.floatingAddresses, !floating.isEmpty else {
      return []
    }
    let before = Set(subject.old.nodes.flatMap(\.addresses.texts))
    return subject.new.nodes.flatMap { node in
      node.addresses.compactMap { link, address in
        guard !before.contains(address.value),
          let found = subject.new.address(of: address.value, subject.options.resolver),
          floating.contains(found)
        else { return nil }
        return hazard(
          "link \(link) of \(node.quotedMention) would use \(found), a floating IP address "
            + "managed by Pacemaker",
          advice: "use a static address of that node", at: address.range)
      }
    }
  }
}
