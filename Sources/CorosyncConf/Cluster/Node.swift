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

  /// Reads a node from its entries in the map; `derivation` supplies a missing id, if it is given.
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
        // Keeps the addresses sorted by link; a later key for the same link replaces an earlier
        // one.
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
    let hasLink0 = addresses.first?.link == 0
    isUnfindable = !hasLink0 && name == nil
  }

  /// Consecutive entries of the map that belong to the node at one position.
  private struct KeyRun {
    let position: Int
    var indices: Range<Int>
  }

  /// The nodes in the daemon's map, by position.
  static func all(in projection: Projection, derivation: NodeIDDerivation?) -> [Node] {
    let keys = projection.entries(prefix: "nodelist.node.")
    var runs = keyRuns(in: keys, expectedCount: projection.instances.count)
    // The map sorts the positions as text, with 10 before 2.
    runs.sort { $0.position < $1.position }
    let hasOneRunPerNode = zip(runs, runs.dropFirst()).allSatisfy { $0.position < $1.position }
    if hasOneRunPerNode {
      return runs.map { run in
        Node(position: run.position, keys[run.indices], derivation: derivation)
      }
    }
    // A file can set `nodelist.node.01.name` directly. That key belongs to node 1, but the map does
    // not sort it next to the node's other keys, so the runs of each position are joined.
    let runsByPosition = Dictionary(grouping: runs, by: \.position).sorted { $0.key < $1.key }
    return runsByPosition.map { position, runs in
      let keysOfNode = runs.flatMap { keys[$0.indices] }
      return Node(position: position, keysOfNode[...], derivation: derivation)
    }
  }

  private static func keyRuns(in keys: ArraySlice<Projection.Entry>, expectedCount: Int) -> [KeyRun]
  {
    var runs: [KeyRun] = []
    runs.reserveCapacity(expectedCount)
    for index in keys.indices {
      guard case .node(let position, _) = keys[index].place else { continue }
      if let last = runs.last, last.position == position, last.indices.upperBound == index {
        runs[runs.count - 1].indices = last.indices.lowerBound..<index + 1
      } else {
        runs.append(KeyRun(position: position, indices: index..<index + 1))
      }
    }
    return runs
  }
}
