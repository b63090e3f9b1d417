/// A cluster as a command leaves it, before anybody does a task; its ``Resilience`` follows from this.
///
/// It begins with what a file says. Callers add what they know of the daemons and the machines.
package struct ClusterOutlook: Sendable {
  /// What keeps two partitions from running the same resources.
  package enum Fencing: Sendable {
    /// Nothing is known to run on top, or it is unknown how that fences.
    case unknown
    case ofPacemaker
    case disabledInPacemaker

    /// Proxmox VE fences only a node without quorum.
    case ofProxmox
  }

  /// One node's end of a link.
  package struct Link: Sendable {
    /// The NICs below the route to each other node; no entry if they are unknown.
    package var ports: [NodeID: Set<String>]

    /// True if the next boot applies the address; nil if that is unknown.
    package var lasts: Bool?

    package init(ports: [NodeID: Set<String>] = [:], lasts: Bool? = nil) {
      self.ports = ports
      self.lasts = lasts
    }
  }

  package struct Machine: Sendable {
    /// False for a node that is only listed; one that is merely down counts as back.
    package var isThere = true
    package var links: [Link]
  }

  /// The settings that the daemons run, and those that they read at their next start.
  private(set) var runs: QuorumSettings
  private(set) var startsWith: QuorumSettings

  /// The highest expected votes so far; nil unless the daemons track them.
  private(set) var trackedVotes: UInt32?

  /// False if the quorum device, should there be one, gives no vote.
  package var hasDeviceVote = true
  package var nodes: [NodeID: Machine]
  package var fencing = Fencing.unknown

  /// Takes a cluster whose daemons have started with a file.
  package init(_ file: Configuration) {
    let settings = QuorumSettings(file)
    let link = Link()
    let machine = Machine(links: file.links.map { _ in link })
    self.init(settings, each: machine)
  }

  /// Takes a running cluster; `started` has the values with which its daemon has started.
  package init(_ file: Configuration, startedWith started: Configuration?, seen: ClusterState?) {
    self.init(file)
    if let started { runs = runs.withStartOptions(of: QuorumSettings(started)) }
    runs = runs.withOptions(of: seen?.quorum)
    hasDeviceVote = seen?.isDeviceDead != true
    let expected = max(runs.count.expectedVotes, seen?.quorum?.expectedVotes ?? 0)
    trackedVotes = runs.tracksExpectedVotes ? expected : nil
  }

  private init(_ settings: QuorumSettings, each machine: Machine) {
    runs = settings
    startsWith = settings
    nodes = Dictionary(settings.members.map { ($0.id, machine) }) { first, _ in first }
  }

  /// Returns this cluster after it has loaded a file; nothing is known of the links then.
  ///
  /// `restarting` is nil without a restart. A node that restarts alone takes the tracked votes over
  /// from the others.
  package func loading(_ file: Configuration, restarting: Restart.Manner?) -> ClusterOutlook {
    var after = ClusterOutlook(file)
    if restarting == nil { after.runs = after.runs.withStartOptions(of: runs) }
    if restarting != .allStopped { after.trackedVotes = trackedVotes }
    after.hasDeviceVote = runs.device == nil || hasDeviceVote
    after.fencing = fencing
    return after
  }
}

// MARK: Less redundancy that is asked for

extension ClusterOutlook {
  /// True if this cluster is a new one, or comes from giving up a node, a link, the device or
  /// `two_node`.
  func asksForLess(than former: ClusterOutlook) -> Bool {
    let (old, new) = (former.startsWith, startsWith)
    let growsFromOne = old.members.count < 2 && new.members.count > old.members.count
    return growsFromOne || !old.ids.isSubset(of: new.ids) || linkCount < former.linkCount
      || old.device != nil && new.device == nil || old.twoNode && !new.twoNode
  }

  private var linkCount: Int { nodes.values.map(\.links.count).max() ?? 0 }

  /// The simplest cluster of this size: one vote and one link each, lasting addresses, no options,
  /// and a device that votes if this one has any.
  var plain: ClusterOutlook {
    var settings = QuorumSettings(members: startsWith.members.map { QuorumMember($0.id) })
    settings.device = startsWith.device
    settings.device?.votes = startsWith.device?.algorithm == .ffsplit ? 1 : nil
    var plain = ClusterOutlook(settings, each: Machine(links: [Link(lasts: true)]))
    plain.fencing = fencing
    return plain
  }
}
