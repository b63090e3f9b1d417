package import CorosyncConf

/// A file, and the cluster that runs it, if there is one.
package struct FileWithClusterState {
  package let path: String

  /// The configuration without its secrets.
  package let configuration: Configuration
  package let state: ClusterState?

  /// The reason why there is no ``state``; nil if there is one.
  package let reason: String?

  /// The counters of the links from this node; empty without knet, or without a ``state``.
  package let linkCounters: [LinkCounters]

  /// The link mode and the priorities: those of corosync if it runs, otherwise those of the file.
  package let selection: LinkSelection

  /// The addresses of this machine; nil if they were not read.
  private let ownAddresses: [IPAddress]?

  /// The number of members that can fail at once; nil without quorum or without a ``state``.
  package var toleratedFailures: Int? { liveQuorum?.toleratedFailures }

  /// The quorum of the members; nil without a ``state``.
  package var liveQuorum: LiveQuorum? {
    (runningVotes ?? state.map { RunningVotes(of: configuration, in: $0) })?.live
  }

  /// The members that would take over no resources, because they are not online in Pacemaker.
  ///
  /// Empty without Pacemaker, and if it was not asked.
  package var offlineInPacemaker: Set<NodeID> = []

  /// The votes that the members run; nil if only the file and the ``state`` are known.
  var runningVotes: RunningVotes?

  package init(
    path: String, configuration: Configuration, state: ClusterState?, reason: String?,
    linkCounters: [LinkCounters] = [], selection: LinkSelection? = nil,
    ownAddresses: [IPAddress]? = nil
  ) {
    self.path = path
    self.ownAddresses = ownAddresses
    self.configuration = configuration
    self.reason = reason
    self.state = state?.addingLinks(of: linkCounters)
    self.linkCounters = linkCounters
    self.selection = selection ?? LinkSelection(of: configuration)
  }

  /// The links with addresses in the file, and those that only corosync has; sorted.
  package var links: [LinkNumber] {
    Set(configuration.links + selection.configuration.links).sorted()
  }

  /// The links that carry the traffic from this node to each other one: one in passive mode, else
  /// all that are connected.
  ///
  /// A node for which that is unknown has no entry.
  package var activeLinks: [NodeID: Set<LinkNumber>] {
    (state?.connectedLinks ?? [:]).compactMapValues(selection.active)
  }

  /// Returns the priority of a link as corosync has it, or the file's if corosync lacks the link.
  package func priority(of link: LinkNumber) -> Int {
    (selection.links.contains(link) ? selection.configuration : configuration).priority(of: link)
  }

  /// Returns the configuration with the addresses of a link: the file, unless only corosync has them.
  package func configuration(of link: LinkNumber) -> Configuration {
    linksNotInFile.contains(link) ? selection.configuration : configuration
  }

  /// The ways in which corosync chooses links differently from the file, one clause each.
  package var linkDifferences: [String] {
    guard configuration.totem.transport == .knet else { return [] }
    let unlisted = linksNotInFile.map { "corosync runs link \($0), which the file does not have" }
    guard selection.isKnown else {
      let unknown = "corosync refused its last reload, so the link priorities in use are unknown"
      return links.count > 1 ? unlisted + [unknown] : unlisted
    }
    var differences = unlisted
    for link in configuration.links where priority(of: link) != configuration.priority(of: link) {
      differences.append(
        "link \(link) runs with priority \(priority(of: link)), but the file has "
          + "\(configuration.priority(of: link))")
    }
    let written = LinkSelection(of: configuration).mode
    if selection.mode != written {
      differences.append(
        "corosync runs with link_mode \(redacted(selection.mode)), but the file has "
          + redacted(written))
    }
    return differences
  }

  private var linksNotInFile: [LinkNumber] { links.filter { !configuration.links.contains($0) } }

  /// The links on which this node has an address that no interface of this machine has, sorted.
  package var linksWithoutAddress: [LinkNumber] {
    guard let state, let ownAddresses else { return [] }
    let viewpoint = NodeLocation.Viewpoint(
      node: state.localNode, inUse: state.addressesInUse, resolver: nil,
      interfaces: ownAddresses)
    return configuration.locations(seenFrom: [viewpoint]).filter { $0.lostAddress != nil }
      .map(\.link)
  }
}
