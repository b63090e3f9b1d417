import CorosyncConf

/// The keys of nodes and links.
///
/// The map numbers the nodes by their positions. So whichever node the refused file lacks, the map
/// loses its last one.
extension KeyRecovery {
  var nodes: [Correction] {
    var unusedPosition = (file.nodes.map(\.position).max() ?? -1) + 1
    var corrections: [Correction] = []
    for (id, seen) in observed.nodes.sorted(by: { $0.key < $1.key }) {
      let node = file.node(NodeID(rawValue: id)) ?? nodeWithoutID(at: seen.addresses)
      let prefix = "nodelist.node.\(node?.position ?? unusedPosition)"
      if node == nil { unusedPosition += 1 }
      var values: [CmapKey: String] = [:]
      if node?.id?.value.rawValue != id { values["\(prefix).nodeid"] = "\(id)" }
      for (link, address) in seen.addresses
      where node?.addresses[LinkNumber(rawValue: link)] == nil {
        values["\(prefix).ring\(link)_addr"] = address
      }
      if let votes = seen.votes, votes != node?.votes?.value ?? 1 {
        values["\(prefix).quorum_votes"] = "\(votes)"
      }
      corrections.append(Correction(values))
    }
    return corrections
  }

  private func nodeWithoutID(at addresses: [UInt8: String]) -> Node? {
    file.nodes.first { node in
      (node.id == nil || node.hasDerivedID)
        && node.addresses.texts.contains(where: addresses.values.contains)
    }
  }

  var links: [Correction] {
    let ports = observed.ports.filter { file.port(of: LinkNumber(rawValue: $0.key)) != $0.value }
    return ports.map { Correction("totem.interface.\($0.key).mcastport", $0.value) } + linkChoice
  }

  /// No key shows the priorities in use, but the active link has the highest one.
  private var linkChoice: [Correction] {
    guard let active = observed.activeLinks, (file.totem.linkMode?.value ?? "passive") == "passive"
    else { return [] }
    guard active.count == 1, let link = active.first.map(LinkNumber.init(rawValue:)) else {
      return [Correction(["totem.link_mode": "active"], standingFor: .linkMode)]
    }
    let priority = file.priority(of: link)
    // Of two links with the same priority, knet takes the one with the lower number.
    let preferred = file.links.filter { (file.priority(of: $0), link) > (priority, $0) }
    guard let highest = preferred.map(file.priority(of:)).max() else { return [] }
    return [Correction("totem.interface.\(link).knet_link_priority", min(highest + 1, 255))]
  }
}
