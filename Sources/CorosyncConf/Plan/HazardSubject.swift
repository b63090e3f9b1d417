/// The input of a hazard rule: a configuration, the one that replaces it, and the running cluster.
package struct HazardSubject: Sendable {
  /// The configuration before the change.
  package let old: Configuration
  /// The configuration that replaces the old one.
  package let new: Configuration

  /// The running cluster; nil if it could not be asked, so that only the files count.
  package let cluster: ClusterState?

  /// Facts about the host of the daemon that was asked; nil if they are unknown.
  package let host: HostFacts?

  /// Facts and choices beyond the file, for the rules that check the new file.
  package var options: RuleOptions

  /// True if the change reaches the nodes only through the shared file of Proxmox VE.
  package var changesOnlySharedFile = false

  /// True if keys are set by their path, so that a new section may be no more than a typing error.
  package var setsKeysByPath = false

  /// The offline nodes for whose host names the members use different addresses.
  ///
  /// No address suits all members, so a change in steps removes these nodes and adds them again.
  package var disputedNodes: Set<NodeID> = []

  /// The timeout with which this machine's corosync-qdevice runs, in milliseconds; nil if unknown.
  package var runningDeviceTimeout: UInt32?

  /// True if this machine's corosync-qdevice is known to run with the settings of the new file.
  package var deviceRunsNewSettings = false

  /// The file with the values that the daemon has read at its start; nil if the old one has them.
  package var started: Configuration?

  /// Creates a subject from a change and what is known of the cluster and this host.
  package init(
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
    let oldNodes = NodeMatcher(old.nodes)
    // The old ids of the machines that the new file still has, under whatever id.
    let oldIDsOfStayingNodes = new.nodes.compactMap { oldNodes.first(like: $0)?.id?.value }
    return old.nodes(notIn: new.nodeIDs.union(oldIDsOfStayingNodes))
  }
}

/// Changes of a link that both files have.
extension HazardSubject {
  /// The links that both files have, lowest first.
  var keptLinks: [LinkNumber] { old.links.filter(new.links.contains) }

  /// Returns true if a link has to be removed and added again, since the daemons refuse its change
  /// or apply only half of it.
  func replaces(_ link: LinkNumber) -> Bool {
    let oldNodes = old.nodesByID
    let isMoved = new.nodesByID.contains { id, node in
      // A disputed node is removed and added again, so its address needs no new link.
      if disputedNodes.contains(id) { return false }
      guard let oldAddress = oldNodes[id]?.addresses[link], let newAddress = node.addresses[link]
      else { return false }
      return isAddress(newAddress.value, otherThan: oldAddress.value, of: id, on: link)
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
    guard let inUse = running ?? old.address(of: before, options.resolver),
      let afterReload = new.address(of: after, options.resolver)
    else { return before != after }
    return inUse != afterReload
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

/// Returns links in words: `link 0`, `links 0, 1 and 2`.
package func text(of links: some Collection<LinkNumber>) -> String {
  (links.count == 1 ? "link " : "links ") + list(links.sorted().map(\.description))
}

/// Returns names in words: `uno, dos and tres`.
package func list(_ names: [String], _ word: String = "and") -> String {
  guard let last = names.last, names.count > 1 else { return names.first ?? "" }
  return names.dropLast().joined(separator: ", ") + " \(word) " + last
}
