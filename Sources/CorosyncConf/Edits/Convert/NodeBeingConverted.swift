/// The name, id and addresses of a node during a conversion.
struct NodeBeingConverted {
  /// The node's position in the file's node list; nil if the node is not from that list.
  private(set) var position: Int?

  var name: String?
  var id: NodeID?
  let addresses: [LinkNumber: String]

  init(_ node: Node) {
    position = node.position
    name = node.name?.value
    id = node.id?.value
    addresses = node.addresses.mapValues(\.value)
  }

  init(_ node: NewNode) {
    name = node.name
    id = node.id
    addresses = Dictionary(uniqueKeysWithValues: zip(LinkNumber.all, node.addresses))
  }

  init(addresses: [LinkNumber: String]) { self.addresses = addresses }

  /// The id; nil if the node has none, or one that is too high for knet.
  var idForKnet: NodeID? {
    guard let id, id.rawValue <= NodeIDAllocator.highest else { return nil }
    return id
  }

  var label: String {
    if let name { return "node \"\(redacted(name))\"" }
    let lowest = addresses.min { $0.key < $1.key }
    return lowest.map { "the node with the address \"\(redacted($0.value))\"" }
      ?? "a node without an address"
  }
}

extension NodeBeingConverted {
  /// Returns the nodes with their addresses on all rings; nil if the file doesn't say which
  /// addresses belong together.
  ///
  /// With several rings, the last byte of the IPv4 addresses must be different for each node and
  /// the same on every ring.
  static func pairing(_ members: [LinkNumber: [String]]) -> [NodeBeingConverted]? {
    let links = members.keys.sorted()
    guard let firstLink = links.first, let firstRing = members[firstLink] else { return [] }
    var rows = firstRing.map { [firstLink: $0] }
    let rowByLastByte = indicesByLastByte(firstRing)
    for link in links.dropFirst() {
      let ring = members[link] ?? []
      guard let rowByLastByte, let indices = indicesByLastByte(ring),
        indices.keys == rowByLastByte.keys
      else { return nil }
      for (lastByte, index) in indices {
        guard let row = rowByLastByte[lastByte] else { continue }
        rows[row][link] = ring[index]
      }
    }
    return rows.map { NodeBeingConverted(addresses: $0) }
  }

  /// Returns the index of each address, by its last byte; nil if two addresses have the same last
  /// byte, or if one is not an IPv4 address.
  private static func indicesByLastByte(_ addresses: [String]) -> [UInt32: Int]? {
    var places: [UInt32: Int] = [:]
    for (place, address) in addresses.enumerated() {
      guard case .v4(let number) = IPAddress(address),
        places.updateValue(place, forKey: number & 0xFF) == nil
      else { return nil }
    }
    return places
  }
}
