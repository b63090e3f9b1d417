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
      let writtenVotes = node?.voteCount ?? 1
      if let votes = seen.votes, votes != writtenVotes {
        values["\(prefix).quorum_votes"] = "\(votes)"
      }
      corrections.append(Correction(values))
    }
    return corrections
  }

  private func nodeWithoutID(at addresses: [UInt8: String]) -> Node? {
    file.nodes.first { node in
      let hasWrittenID = node.id != nil && !node.hasDerivedID
      return !hasWrittenID && node.addresses.texts.contains(where: addresses.values.contains)
    }
  }

  var links: [Correction] {
    let ports = observed.ports.filter { file.port(of: LinkNumber(rawValue: $0.key)) != $0.value }
    return ports.map { Correction("totem.interface.\($0.key).mcastport", $0.value) } + linkChoice
  }

  /// No key shows the priorities in use, but the active link has the highest one.
  private var linkChoice: [Correction] {
    let mode = file.totem.linkMode?.value ?? "passive"
    guard let active = observed.activeLinks, mode == "passive" else { return [] }
    guard active.count == 1, let link = active.first.map(LinkNumber.init(rawValue:)) else {
      return [Correction(["totem.link_mode": "active"], standingFor: .linkMode)]
    }
    let priority = file.priority(of: link)
    let preferred = file.links.filter { other in
      let otherPriority = file.priority(of: other)
      // Of two links with the same priority, knet takes the one with the lower number.
      if otherPriority == priority { return other < link }
      return otherPriority > priority
    }
    guard let highest = preferred.map(file.priority(of:)).max() else { return [] }
    return [Correction("totem.interface.\(link).knet_link_priority", min(highest + 1, 255))]
  }
}
