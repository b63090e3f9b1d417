/// The meaning of a configuration file to the daemon, as typed values.
///
/// All values come from the map that the daemon makes of the file, so repeated keys and sections
/// are treated as the daemon treats them. A value that the daemon refuses is missing.
public final class Configuration: Sendable {
  /// The parsed file.
  public let document: Document
  /// The keys that the daemon makes of the file.
  package let projection: Projection

  /// The settings of the protocol, from the section `totem`.
  public let totem: Totem

  /// The settings of each link, by its number; a link without settings is missing.
  public let interfaces: [LinkNumber: Interface]

  /// The nodes, in the order of their numbers in the daemon's map.
  public let nodes: [Node]

  /// The addresses of all nodes on links 0 to 7, by node and link.
  let addresses: [NodeAddress]

  /// The votes and the quorum device, from the section `quorum`.
  public let quorum: Quorum

  /// The links on which at least one node has an address, lowest first.
  public let links: [LinkNumber]

  /// The timers in effect.
  public let timers: Timers

  /// True if the daemon uses the nodelist when it starts.
  ///
  /// The first node needs a name or an address on link 0. If it has neither, the daemon continues
  /// as if there were no nodelist. Source: the daemon's `totem_config_read`.
  package let nodeListCounts: Bool

  private let madeIndex = LazyValue<DocumentIndex>()
  private let madeSecrets = LazyValue<Secrets>()
  private let madeNodeSections = LazyValue<[Int: [Int]]>()

  /// Creates a configuration from a parsed file.
  public convenience init(_ document: Document) {
    self.init(document, projection: Projection(document))
  }

  /// Creates a configuration from a parsed file and the projection that was made of it.
  package init(_ document: Document, projection: Projection) {
    self.document = document
    self.projection = projection
    totem = Totem(projection)
    let interfaces = Self.interfaces(in: projection)
    self.interfaces = interfaces
    // Only udp and udpu derive a missing nodeid from the node's address.
    let resolver = totem.transport == .knet ? nil : document.nodeResolver
    let nodes = Node.all(
      in: projection, derivation: resolver.map { NodeIDDerivation(projection, resolver: $0) })
    self.nodes = nodes
    quorum = Quorum(projection)
    addresses = nodes.flatMap(\.linkAddresses)
    // Bit N is set if any node has an address on link N.
    let linkMask = addresses.reduce(0) { mask, address in mask | (1 << address.link) }
    func hasAddresses(_ link: LinkNumber) -> Bool { linkMask & (1 << link.rawValue) != 0 }
    links = LinkNumber.all.filter(hasAddresses)

    // If the first `node` section is empty, the first of `nodes` has a position above 0.
    let usesNodeList = nodes.first.map { $0.position == 0 && !$0.isUnfindable } ?? false
    nodeListCounts = usesNodeList
    // The daemon sets up a link if it has addresses in the nodelist in use, or any settings.
    let linksOfDaemon = LinkNumber.all.filter { link in
      if usesNodeList, hasAddresses(link) { return true }
      return interfaces[link]?.hasKeys == true
    }
    timers = Timers(
      totem: totem, interfaces: interfaces, links: linksOfDaemon,
      membersOfLink0: usesNodeList ? addresses.count { $0.link == 0 } : 0)
  }

  private static func interfaces(in projection: Projection) -> [LinkNumber: Interface] {
    var interfaces: [LinkNumber: Interface] = [:]
    for case .interface(let number) in projection.instances.lazy.map(\.role) {
      let link = LinkNumber(rawValue: number)
      if interfaces[link] == nil { interfaces[link] = Interface(link, projection) }
    }
    return interfaces
  }

  /// An index of the document's sections and keys, made when it is first used.
  public var index: DocumentIndex { madeIndex { DocumentIndex(document, projection.sections) } }

  /// The sections of each node, by the node's position, as indices in ``Document/sections``.
  package var nodeSections: [Int: [Int]] { madeNodeSections { projection.nodeSections } }
}

extension Configuration {
  /// The secrets in the file, found when they are first used.
  package var secrets: Secrets { madeSecrets { Secrets(in: document) } }

  /// A copy without secrets, for showing what the file means.
  package var withoutSecrets: Configuration {
    if secrets.isEmpty { return self }
    return Configuration(document.withContent(secrets.hidden(inAll: document.bytes)))
  }
}

extension Configuration {
  /// The ids of the nodes that have one.
  package var nodeIDs: Set<NodeID> { Set(nodes.compactMap(\.id?.value)) }

  /// Returns the name of a node for messages: its name in the file, or its nodeid if it has none.
  package func label(of id: NodeID) -> String {
    node(id).map { escaped($0.label) } ?? "nodeid \(id)"
  }

  /// The node with this id; nil if there is none, or if `id` is nil.
  package func node(_ id: NodeID?) -> Node? {
    id.flatMap { id in nodes.first { $0.id?.value == id } }
  }

  /// Returns the nodes with one of these ids, in the order of the file.
  package func nodes(in ids: Set<NodeID>) -> [Node] {
    nodes.filter { node in
      guard let id = node.id?.value else { return false }
      return ids.contains(id)
    }
  }

  /// Returns the nodes that have another id than these, in the order of the file.
  package func nodes(notIn ids: Set<NodeID>) -> [Node] { nodes(in: nodeIDs.subtracting(ids)) }
}

extension Configuration {
  /// The settings of logging, from the section `logging`.
  public var logging: Logging { Logging(projection) }

  /// The UDP port of a link: `mcastport`, or the daemon's default for the link's number.
  public func port(of link: LinkNumber) -> Int {
    let interface = interfaces[link]
    if let port = interface?.port?.value, port != 0 { return Int(port) }
    let step = interface?.broadcast?.value == "yes" ? 2 : 1
    return 5405 + step * Int(link.rawValue)
  }

  /// Returns the timers that would be in effect with another number of nodes.
  package func timers(forNodeCount count: Int) -> Timers {
    Timers(totem: totem, interfaces: interfaces, links: links, membersOfLink0: count)
  }

  /// The priority of a link in effect: 1 if `knet_link_priority` is missing or 0.
  ///
  /// With the default `link_mode`, the connected link with the highest priority carries the traffic.
  public func priority(of link: LinkNumber) -> Int {
    max(1, Int(interfaces[link]?.priority?.value ?? 1))
  }

  /// True if a link runs over SCTP, which only knet can do: `knet_transport`.
  package func usesSCTP(on link: LinkNumber) -> Bool {
    totem.transport == .knet && interfaces[link]?.transport?.value == "sctp"
  }
}

/// Paths for completion in a shell, written like ``ConfigurationPath``; those of secrets are left
/// out.
extension Configuration {
  /// The paths of the keys in the file, in the order of the file.
  package var presentPaths: [String] {
    index.pathsOfKeys.filter { !Secrets.hides($0.last.name) }.map(\.description)
  }

  /// The paths of the keys that the file can have, for each of its nodes, links and other repeated
  /// sections.
  ///
  /// Keys that should no longer be used are left out.
  package var possiblePaths: [String] {
    let keys = Catalogue.keys.filter { $0.isForFiles && !$0.isSecret && !$0.section.isEmpty }
    var sectionPaths: [String: [String]] = [:]
    for section in Set(keys.map(\.section)) { sectionPaths[section] = paths(ofSection: section) }

    var keyPaths: [String] = []
    for key in keys {
      for name in Catalogue.spellings(of: key.name) {
        keyPaths += sectionPaths[key.section, default: []].map { section in "\(section).\(name)" }
      }
    }
    return keyPaths
  }

  /// The path of each section that matches `names`, a path without selectors.
  ///
  /// A link has a path even if it has no section.
  private func paths(ofSection names: String) -> [String] {
    guard let kind = RepeatableSection(names: names),
      let path = try? ConfigurationPath(parsing: names)
    else { return [names] }
    if names == "totem.interface" {
      return Set(links).union(interfaces.keys).sorted().map { "\(names)[linknumber=\($0)]" }
    }
    return index.distinguish(index.sections(names), of: path, kind).map(\.description)
  }
}
