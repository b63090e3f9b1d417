public import ArgumentParser
public import CorosyncConf
import CorosyncSafeEdit

/// The options for the nodes' addresses on a link.
struct AddressOptions: ParsableArguments {
  @Option(
    name: .customLong("addr"),
    help: ArgumentHelp(
      "The address of a node, by its name or nodeid; may be given several times. A host name is "
        + "replaced by its address.",
      valueName: "node=address"))
  var addresses: [String] = []

  @Option(
    help: ArgumentHelp(
      "The network for all nodes without --addr. Their host parts come from another link.",
      valueName: "address/bits"),
    transform: network(of:))
  var network: IPNetwork?

  @Option(
    help: ArgumentHelp(
      "The link that the host parts come from. Default: the lowest one that is one network of this size.",
      valueName: "link"))
  var hostPartOf: LinkNumber?

  @Flag(help: "Write host names to the file, not their addresses.")
  var keepNames = false

  var isEmpty: Bool { addresses.isEmpty && network == nil }

  func validate() throws {
    if hostPartOf != nil, network == nil {
      throw ValidationError("--host-part-of needs --network")
    }
    _ = try pairs()
  }

  /// The addresses, and notes for the user about them.
  ///
  /// Host names are looked up here, unless `--keep-names` is given. Nodes that can be reached are
  /// asked for their address in the network.
  func source(
    _ workspace: TargetFile, _ nodes: HereOrSSHOptions
  ) throws -> (addresses: LinkAddresses, notes: [String]) {
    var given: [String: String] = [:]
    for (node, address) in try pairs() {
      given[node] = keepNames ? address : try HostNameLookup.address(of: address)
    }
    var notes: [String] = []
    if let network {
      if let reach = nodes.reach(for: workspace.console), workspace.cluster != nil {
        let configuration = try workspace.configuration()
        let ids = given.keys.compactMap { try? configuration.nodeID(of: $0) }
        for (id, address) in try Self.addresses(in: network, workspace, reach)
        where !ids.contains(id) {
          given["\(id)"] = address
        }
      } else {
        notes = [
          "note: the other nodes were not asked for their addresses in "
            + "\(network); if one has another, give it with --addr NODE=ADDRESS"
        ]
      }
    }
    return (LinkAddresses(given: given, network: network, hostPartLink: hostPartOf), notes)
  }

  /// The addresses of machines in a network, by node id.
  ///
  /// A machine is left out unless it has exactly one address in the network; the checks of the
  /// change report such machines later.
  private static func addresses(
    in network: IPNetwork, _ workspace: TargetFile, _ reach: NodeReach
  ) throws -> [NodeID: String] {
    guard let state = try workspace.clusterState(), state.joined.count > 1 else { return [:] }
    let others = try workspace.editor(EditOptions(reach: reach))
      .otherNodes(seesCluster: false).nodes
    let machines =
      others.map { ($0.id, $0.addresses) } + [(state.localNode, NetworkInterface.addresses())]
    let floating = PacemakerFacts.here()?.floatingAddresses ?? []
    let live = try workspace.configuration()
    workspace.console.note(note(ifMissing: network, on: machines, of: live))
    return machines.reduce(into: [:]) { found, machine in
      let fitting = machine.1.filter { network.contains($0) && !floating.contains($0) }
      if fitting.count == 1 { found[machine.0] = "\(fitting[0])" }
    }
  }

  /// Names the machines without an address in a network, and the unused networks that all have.
  private static func note(
    ifMissing network: IPNetwork, on machines: [(NodeID, [IPAddress])], of live: Configuration
  ) -> [String] {
    let lacking = machines.filter { !$0.1.contains(where: network.contains) }
      .compactMap { live.node($0.0).map { escaped($0.label) } }.sorted()
    if lacking.isEmpty { return [] }
    let used = live.nodes.flatMap(\.addresses.values).compactMap { IPAddress($0.value) }
    let others = (machines.last?.1 ?? [])
      .filter { $0.family == network.address.family && !$0.isLoopback && !$0.isLinkLocal }
      .compactMap { IPNetwork(containing: $0, prefixLength: network.prefixLength) }
      .filter { other in
        !used.contains(where: other.contains)
          && machines.allSatisfy { $0.1.contains(where: other.contains) }
      }
    return ["note: no address in \(network) was found on \(list(lacking))"]
      + others.map { "  all machines have one in another network: --network \($0)" }
  }

  /// Parses a network, whose host part must be zero: `10.20.20.0/24`, not `10.20.20.5/24`.
  private static func network(of text: String) throws -> IPNetwork {
    guard let network = IPNetwork(text) else {
      throw ValidationError("\"\(text)\" is not a network such as 10.20.20.0/24 or fd00:20::/64")
    }
    guard IPAddress(text.prefix { $0 != "/" }) == network.address else {
      throw ValidationError("\"\(text)\" is an address in \(network); give the network itself")
    }
    return network
  }

  private func pairs() throws -> [(String, String)] {
    var nodes: Set<String> = []
    return try addresses.map { text in
      guard let (node, address) = nameAndValue(text) else {
        throw ValidationError("--addr takes NODE=ADDRESS, not \"\(text)\"")
      }
      guard nodes.insert(node).inserted else {
        throw ValidationError("--addr gives node \"\(node)\" two addresses")
      }
      return (node, address)
    }
  }
}

extension LinkNumber: ExpressibleByArgument {}
