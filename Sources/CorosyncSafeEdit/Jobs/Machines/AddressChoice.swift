package import CorosyncConf

/// The address that each node gets in a network, and the nodes for which that is not certain.
package struct AddressChoice {
  /// A node whose machine does not have exactly one fixed address in the network.
  package struct Ambiguity {
    package let node: String

    /// The address with the node's present host part; nil if it is not among the fixed ones.
    package let chosen: IPAddress?

    /// The other fixed addresses; empty if all of the node's addresses move away or expire.
    package let others: [IPAddress]
  }

  /// The addresses of the user, with those that the machines have reported.
  package private(set) var source: LinkAddresses
  package private(set) var ambiguities: [Ambiguity] = []

  /// The offline nodes that could not be asked, with the addresses that their host parts give them.
  package private(set) var derived: [(node: String, address: IPAddress)] = []

  /// The offline nodes that could not be asked, and have no host part.
  package private(set) var unknownOffline: [String] = []

  /// The members that could not be asked, and have no host part.
  package private(set) var unknownMembers: [UnreachableNode] = []

  package init(completing wanted: LinkAddresses, with found: AddressesInNetwork) {
    let live = found.live
    // The edit reports a node that does not exist.
    let given = wanted.given.keys.compactMap { try? live.nodeID(of: $0) }
    let open = live.nodeIDs.subtracting(given).sorted()
    source = wanted
    for id in open {
      let fixed = found.fixedAddresses(of: id)
      if fixed.count == 1 { source.given["\(id)"] = "\(fixed[0])" }
    }

    let withoutHostPart = Set(source.nodesWithoutHostPart(in: live).map(\.label))
    unknownMembers = found.unreachable.filter { withoutHostPart.contains($0.label) }
    // The edit also reports why host parts give no addresses.
    let byHostPart = (try? source.addresses(in: live))?.compactMapValues { IPAddress($0) } ?? [:]
    for id in open where source.given["\(id)"] == nil {
      guard let label = live.node(id)?.label else { continue }
      if !found.addresses(of: id).isEmpty {
        let fixed = found.fixedAddresses(of: id)
        let chosen = fixed.first { $0 == byHostPart[id] }
        ambiguities.append(
          Ambiguity(node: label, chosen: chosen, others: fixed.filter { $0 != chosen }))
      } else if found.offline.contains(id), found.machines[id] == nil {
        if let address = byHostPart[id] { derived.append((label, address)) }
        if withoutHostPart.contains(label) { unknownOffline.append(label) }
      }
    }
  }
}
