/// A new node name with a dot on Proxmox VE.
///
/// ``DottedNodeNameRule`` only warns, because a machine that just votes may have such a name.
enum NodeLosesGuestsHazard: HazardRule {
  static let ids: [Hazard.ID] = [.nodeLosesGuests]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard subject.options.profile == .proxmox else { return [] }
    let known = Set(subject.old.nodes.compactMap(\.name?.value))
    return subject.new.nodes.compactMap { node in
      guard let name = node.name, !known.contains(name.value), let dotted = DottedNodeName(name)
      else { return nil }
      return hazard(dotted.message, advice: dotted.advice, at: dotted.range)
    }
  }
}
