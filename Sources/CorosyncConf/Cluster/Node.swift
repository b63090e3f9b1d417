/// A section `nodelist.node`: one machine of the cluster.
///
/// The values are as written, without defaults.
public final class Node: Sendable {
  /// The most nodes that a cluster can have, since corosync has room for no more addresses on a
  /// link.
  ///
  /// Source: totem.h `PROCESSOR_COUNT_MAX`.
  package static let highestCount = 384

  /// The number of the node in the daemon's map, from 0 in the order of the file.
  ///
  /// A section without keys has a number too, but is not among the nodes.
  public let position: Int

  /// `nodeid`; nil if it is missing or 0, which is the same to the daemon.
  ///
  /// With udp and udpu, corosync derives a missing one from the node's address. Configurations that
  /// are read from a running cluster have that one here.
  public let id: Sourced<NodeID>?

  /// True if ``id`` is derived from the node's address.
  package let hasDerivedID: Bool

  /// `name`, which must be the host name of the machine.
  public let name: Sourced<String>?

  /// `ring0_addr` to `ring7_addr`, the lowest link first, each link once.
  let linkAddresses: [NodeAddress]

  /// Other keys that the daemon reads as addresses, such as `ring8_addr` and `ring00_addr`.
  let strayAddresses: [NodeAddress]

  /// `quorum_votes`; nil if it is missing, and the node then has 1 vote.
  public let votes: Sourced<UInt32>?

  /// True if the node has neither a name nor an address on link 0.
  ///
  /// A daemon needs one of the two to find its own node in the list.
  let isUnfindable: Bool

  /// The addresses of the node as written, by link: `ringX_addr`.
  ///
  /// Each one can also be a host name.
  public var addresses: NodeAddresses { NodeAddresses(all: linkAddresses) }

  /// The votes of the node: `quorum_votes`, or 1 if it is missing.
  package var voteCount: UInt32 { votes?.value ?? 1 }

  /// The name of the node in messages: its `name`, its id or its position.
  public var label: String {
    if let name { return Secrets.hidden(inValue: name.value) }
    if let id { return "nodeid \(id.value)" }
    return "number \(position + 1)"
  }

  /// The escaped ``label``, in quotes if it is a name.
  package var quotedLabel: String { name == nil ? label : "'\(escaped(label))'" }

  /// The node as the subject of a message: `node uno`, or without a name `node 1`.
  package var mention: String {
    if name == nil, let id { return "node \(id.value)" }
    return "node \(escaped(label))"
  }

  /// The ``mention`` with the name in quotes, as findings have it.
  package var quotedMention: String { name == nil ? mention : "node \(quotedLabel)" }

  init(position: Int, _ keys: ArraySlice<Projection.Entry>, derivation: NodeIDDerivation?) {
    var id: Sourced<NodeID>?
    var name: Sourced<String>?
    var votes: Sourced<UInt32>?
    var addresses: [NodeAddress] = []
    var strays: [NodeAddress] = []
    addresses.reserveCapacity(2)
    for index in keys.indices {
      guard case .node(_, let key) = keys[index].place else { continue }
      let range = keys[index].origin.range
      switch (key, keys[index].value) {
      case (.id, .uint32(let number)):
        id = number == 0 ? nil : Sourced(NodeID(rawValue: number), range: range)
      case (.votes, .uint32(let number)): votes = Sourced(number, range: range)
      case (.name, let value): name = Sourced(value.text, range: range)
      case (.address(let link, isPlain: true), let value):
        addresses.removeAll { $0.link == link }
        let place = addresses.prefixCount { $0.link < link }
        addresses.insert(NodeAddress(link, Sourced(value.text, range: range)), at: place)
      case (.address(let link, isPlain: false), let value):
        strays.append(NodeAddress(link, Sourced(value.text, range: range)))
      default: break
      }
    }
    self.position = position
    let derived = id == nil ? derivation?.id(for: addresses) : nil
    self.id = id ?? derived
    hasDerivedID = derived != nil
    self.name = name
    self.votes = votes
    linkAddresses = addresses
    strayAddresses = strays
    isUnfindable = addresses.first?.link != 0 && name?.range == nil
  }

  /// The nodes in the daemon's map, by position.
  static func all(in projection: Projection, derivation: NodeIDDerivation?) -> [Node] {
    let keys = projection.entries(prefix: "nodelist.node.")
    var nodes: [(position: Int, keys: Range<Int>)] = []
    nodes.reserveCapacity(projection.instances.count)
    for index in keys.indices {
      guard case .node(let position, _) = keys[index].place else { continue }
      if let last = nodes.last, last.position == position, last.keys.upperBound == index {
        nodes[nodes.count - 1].keys = last.keys.lowerBound..<index + 1
      } else {
        nodes.append((position, index..<index + 1))
      }
    }
    // The map sorts the positions as text.
    nodes.sort { $0.position < $1.position }
    let areDistinct = zip(nodes, nodes.dropFirst()).allSatisfy { $0.position < $1.position }
    if areDistinct { return nodes.map { Node(position: $0, keys[$1], derivation: derivation) } }
    // A key that is written with dots can spell the same position in another way: 01 for 1.
    return Dictionary(grouping: nodes, by: \.position).sorted { $0.key < $1.key }
      .map { Node(position: $0, $1.flatMap { keys[$0.keys] }[...], derivation: derivation) }
  }
}

/// An address of a node on a link, with its meaning to the daemon.
final class NodeAddress: Sendable {
  /// The number of the link, as the daemon reads it.
  let link: UInt32

  let text: Sourced<String>
  let meaning: IPOrHostName

  /// True if the address is easily misread: see ``IPOrHostName/read(_:)``.
  let isOdd: Bool

  var range: Range<Int> { text.range }
  var value: String { text.value }
  var linkNumber: LinkNumber { LinkNumber(rawValue: UInt8(truncatingIfNeeded: link)) }

  /// A hash that all spellings of an address share; nil for a text that is not all ASCII.
  var code: UInt64? {
    guard case .address(let address) = meaning else { return value.caselessCode }
    let number = address.unmapped.number
    return UInt64(number >> 64).mixed(with: UInt64(truncatingIfNeeded: number))
  }

  init(_ link: UInt32, _ text: Sourced<String>) {
    self.link = link
    self.text = text
    (meaning, isOdd) = IPOrHostName.read(text.value)
  }
}

/// The addresses of a node as written, the lowest link first.
public struct NodeAddresses: Sendable, Sequence {
  let all: [NodeAddress]

  /// The address on a link, as written in the file; nil if there is none.
  public subscript(link: LinkNumber) -> Sourced<String>? {
    all.first { $0.link == link.rawValue }?.text
  }

  /// The links on which the node has an address, lowest first.
  public var keys: [LinkNumber] { all.map(\.linkNumber) }

  /// The addresses as written in the file, the lowest link first.
  public var values: [Sourced<String>] { all.map(\.text) }

  /// The same as ``values``, without their places in the file.
  package var texts: [String] { all.map(\.value) }

  public func makeIterator() -> [(key: LinkNumber, value: Sourced<String>)].Iterator {
    all.map { ($0.linkNumber, $0.text) }.makeIterator()
  }

  /// Returns the result of `transform` for each address, by link.
  public func mapValues<Value>(
    _ transform: (Sourced<String>) throws -> Value
  ) rethrows -> [LinkNumber: Value] {
    Dictionary(uniqueKeysWithValues: try all.map { ($0.linkNumber, try transform($0.text)) })
  }
}
