/// The input of a hazard rule: a configuration, the one that replaces it, and the running cluster.
public struct HazardSubject: Sendable {
  /// The configuration before the change.
  public let old: Configuration
  /// The configuration that replaces the old one.
  public let new: Configuration

  /// The running cluster; nil if it could not be asked, so that only the files count.
  public let cluster: ClusterState?

  /// Facts about the host of the daemon that was asked; nil if they are unknown.
  public let host: HostFacts?

  /// Facts and choices beyond the file, for the rules that check the new file.
  public let options: RuleOptions

  /// True if the change reaches the nodes only through the shared file of Proxmox VE.
  package var changesOnlySharedFile = false

  /// The offline nodes for whose host names the members use different addresses.
  ///
  /// No address suits all members, so a change in steps removes these nodes and adds them again.
  package var disputedNodes: Set<NodeID> = []

  /// Creates a subject from a change and what is known of the cluster and this host.
  public init(
    from old: Configuration, to new: Configuration, cluster: ClusterState? = nil,
    host: HostFacts? = nil, options: RuleOptions = RuleOptions()
  ) {
    self.old = old
    self.new = new
    self.cluster = cluster
    self.host = host
    self.options = options
  }

  /// Returns the change from a configuration to the same result, without the facts about the host.
  func withoutHost(from old: Configuration) -> HazardSubject {
    var subject = HazardSubject(from: old, to: new, cluster: cluster, options: options)
    subject.disputedNodes = disputedNodes
    return subject
  }

  /// The nodes that only the old file has, in the order of that file.
  ///
  /// Nodes that get another id are not among them, and there are none if the whole node list is
  /// removed: other rules find these changes.
  var removedNodes: [Node] {
    guard !new.nodes.isEmpty else { return [] }
    let formerNodes = NodeMatcher(old.nodes)
    let renumbered = new.nodes.compactMap { formerNodes.first(like: $0)?.id?.value }
    return old.nodes(notIn: new.nodeIDs.union(renumbered))
  }
}

/// Changes of a link that both files have.
extension HazardSubject {
  /// The links that both files have, lowest first.
  var keptLinks: [LinkNumber] { old.links.filter(new.links.contains) }

  /// Returns true if a link has to be removed and added again, since the daemons refuse its change
  /// or apply only half of it.
  func replaces(_ link: LinkNumber) -> Bool {
    let before = old.nodesByID
    let isMoved = new.nodesByID.contains { id, node in
      guard !disputedNodes.contains(id), let former = before[id]?.addresses[link],
        let address = node.addresses[link]
      else { return false }
      return isAddress(address.value, otherThan: former.value, of: id, on: link)
    }
    return isMoved || changesTransport(of: link) || changesPort(of: link)
  }

  /// Returns true if the address of a node on a link changes for the daemons.
  ///
  /// The daemons look host names up again and compare the result with the address in use. So a name
  /// whose address has changed counts as a change, but replacing an address by a name for the same
  /// address doesn't. A name that can't be looked up equals only itself. Source: the daemon's
  /// `check_things_have_not_changed`.
  func isAddress(
    _ after: String, otherThan before: String, of node: NodeID?, on link: LinkNumber
  ) -> Bool {
    if let address = IPAddress(after), address == IPAddress(before) { return false }
    let running = node.flatMap { cluster?.address(of: $0, on: link) }
    guard let left = running ?? old.address(of: before, options.resolver),
      let right = new.address(of: after, options.resolver)
    else { return before != after }
    return left != right
  }

  /// Returns true if a link gets another `knet_transport`.
  ///
  /// An unknown value changes nothing: at that key the daemon stops reading the settings of links,
  /// without an error.
  func changesTransport(of link: LinkNumber) -> Bool {
    let after = new.transportName(of: link)
    return ["udp", "sctp"].contains(after) && old.transportName(of: link) != after
  }

  func changesPort(of link: LinkNumber) -> Bool { old.port(of: link) != new.port(of: link) }
}

extension Configuration {
  /// Returns the `knet_transport` of a link as written, or its default.
  func transportName(of link: LinkNumber) -> String { interfaces[link]?.transport?.value ?? "udp" }
}

/// Facts about the host of a daemon that its configuration file does not contain.
public struct HostFacts: Sendable, Hashable {
  /// The key file that a configuration uses.
  public struct KeyFile: Sendable, Hashable {
    /// The content of a key file, as far as it matters.
    public enum Content: Sendable, Hashable {
      /// A readable file with this number of bytes.
      case bytes(Int)
      /// An unreadable file, with the reason.
      case unreadable(String)
    }

    /// The path of the file.
    public let path: String
    /// The content of the file.
    public let content: Content

    /// The permission bits of the file; nil if they are unknown.
    public let permissions: UInt32?

    /// Creates a key file from what was found at its path.
    public init(path: String, content: Content, permissions: UInt32? = nil) {
      self.path = path
      self.content = content
      self.permissions = permissions
    }

    /// The lowest number of bytes that the daemon accepts.
    package static let minimum = 128

    /// The reason why the daemon can't use the file, as the end of a sentence; nil if it can.
    package var fault: String? {
      switch content {
      case .unreadable(let reason): "can't be read (\(escaped(reason)))"
      case .bytes(let count) where count < Self.minimum:
        "has \(counted(count, "byte")), but corosync needs \(Self.minimum)"
      case .bytes: nil
      }
    }
  }

  /// The key file; nil if the new configuration needs none, or if nobody read it.
  public let keyFile: KeyFile?

  /// The faults that keep the daemon from reading the files of `uidgid.d`, a clause for each.
  public let uidgidFaults: [String]

  /// The host as a node of the cluster; nil if the host is not a node, or if its node is unknown.
  public let machine: Machine?

  /// The file names of the installed plugins of libknet; nil if they are unknown.
  package var knetPlugins: [String]?

  /// The paths that the new configuration needs at a start, and that a reboot removes.
  package var volatilePaths: [String] = []

  /// This machine as a node of the running cluster.
  public struct Machine: Sendable, Hashable {
    /// The id of the node.
    public let node: NodeID

    /// The addresses of the machine's interfaces; empty if they are unknown.
    public let addresses: [IPAddress]

    /// The host name, as `uname -n` prints it; nil if it is unknown.
    package var hostName: String?

    /// The names under which the machine's Pacemaker knows nodes; nil if it does not run.
    package var namesInPacemaker: [NodeID: String]?

    /// The fencing timeouts in the CIB, in seconds by their names; nil if no CIB was read.
    package var timeoutsInPacemaker: [String: Int64]?

    /// The addresses that Pacemaker moves between the nodes.
    package var floatingAddresses: Set<IPAddress> = []

    /// The watchdog that resets the machine if it has no quorum; nil if there is none.
    package var watchdog: HAWatchdog?

    /// True if SBD runs with a disk.
    package var hasSBDDisk = false

    /// The uses that Proxmox VE has for nodes, by their names.
    package var usesInProxmox: [String: NodeUsesInProxmox] = [:]

    /// The machine's DLM; nil if it has no lockspaces.
    package var dlm: DLMState?

    /// The reads that failed while these facts were gathered, one clause each.
    package var workloadReadFailures: [String] = []

    /// Creates a machine from its node id and the addresses of its interfaces.
    public init(node: NodeID, addresses: [IPAddress]) {
      self.node = node
      self.addresses = addresses
    }
  }

  /// Creates facts about a host; all of them may be missing.
  public init(keyFile: KeyFile? = nil, uidgidFaults: [String] = [], machine: Machine? = nil) {
    self.keyFile = keyFile
    self.uidgidFaults = uidgidFaults
    self.machine = machine
  }
}

/// The connections that a change removes between the local node and the members that stay.
struct ConnectionsLostByChange {
  /// The members that stay and are connected now.
  private(set) var peers: Set<NodeID> = []

  /// The peers that lose all their connected links.
  private(set) var cutOff: Set<NodeID> = []

  /// The removed links that are connected to at least one peer.
  private(set) var links: Set<LinkNumber> = []

  /// The remaining links that are connected to at least one peer.
  private(set) var remaining: Set<LinkNumber> = []

  init(_ subject: HazardSubject) {
    let before = subject.old.nodesByID
    let after = subject.new.nodesByID
    guard let cluster = subject.cluster, let own = after[cluster.localNode] else { return }
    for (id, connected) in cluster.connectedLinks where before[id] != nil {
      guard let node = after[id] else { continue }
      let kept = connected.filter { node.addresses[$0] != nil && own.addresses[$0] != nil }
      peers.insert(id)
      if kept.isEmpty { cutOff.insert(id) }
      links.formUnion(connected.subtracting(kept))
      remaining.formUnion(kept)
    }
  }
}

/// Returns links in words: `link 0`, `links 0, 1 and 2`.
package func text(of links: some Collection<LinkNumber>) -> String {
  (links.count == 1 ? "link " : "links ") + list(links.sorted().map(\.description))
}

/// Returns names in words: `uno, dos and tres`.
package func list(_ names: [String], _ word: String = "and") -> String {
  guard let last = names.last, names.count > 1 else { return names.first ?? "" }
  return names.dropLast().joined(separator: ", ") + " \(word) " + last
}
