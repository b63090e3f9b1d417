import CorosyncConf

/// The network of a cluster as its nodes have seen it at the same time.
struct NetworkMeasurements {
  /// A node whose corosync runs, or may run.
  struct Node {
    let id: UInt32
    let label: String

    /// True for the machine on which this program runs.
    var isHere = false

    /// The node's own view; nil if it could not be asked.
    var watch: LinkMeasurement?

    /// The ids of the members that it sees; nil if it could not be asked.
    var members: [UInt32]?
    var interfaces: [NetworkInterface] = []
    var endpoints: [LinkEndpoint] = []
    var packetFilter = PacketFilterEvidence()
    var firewall: FirewallTool?

    /// The seconds since each reload that it has logged.
    var reloadAges: [Double] = []

    var repeatedLogLines: [RepeatedLogLine] = []

    /// The seconds for which its links and members have not changed; nil if no log shows that.
    var secondsUnchanged: Double?

    /// The way to run a command there; nil if it could not be asked.
    var place: CommandPlace?

    /// True if it could not be asked, and may be the sender of packets that can't be decrypted.
    var mayHaveOtherKey = false

    /// The reason why it could not be asked; nil if it has answered, or if ssh was not tried.
    var sshFailure: UnreachableNode?

    /// The name for messages.
    var name: String { escaped(label) }

    /// The labels to print before a message about the node.
    ///
    /// Only this machine needs one: messages call it "this machine", and other nodes by their
    /// names.
    var subjects: [String] { isHere ? [label] : [] }
  }

  /// Two nodes on one link, with what each has seen of the other.
  struct NodePairSamples {
    let first: Node
    let second: Node

    /// What `first` has seen of `second`, and the reverse; at least one of the two exists.
    let forth: PathSample?
    let back: PathSample?

    var ids: Set<UInt32> { [first.id, second.id] }
    var samples: [PathSample] { [forth, back].compactMap(\.self) }

    /// Returns a node's view of the other one.
    func sample(of id: UInt32) -> PathSample? { id == first.id ? forth : back }

    /// Returns true if the packets of one node arrive at the other; nil if that is not known.
    func delivers(from id: UInt32) -> Bool? {
      let ofReceiver = id == first.id ? back : forth
      if let ofReceiver, Self.isConclusive(ofReceiver) { return ofReceiver.isHeard }

      guard let ofSender = sample(of: id), Self.isConclusive(ofSender) else { return nil }
      // A path works if both directions do. So if the sender hears its peer, the state of the path
      // is that of the sender's direction.
      return ofSender.isHeard ? ofSender.works : nil
    }

    /// True if a sample shows whether corosync's packets pass.
    private static func isConclusive(_ sample: PathSample) -> Bool {
      if sample.isToldByDaemon { return true }
      // A firewall may let this program's probes through and still drop corosync's packets, so
      // only a path on which nothing is answered proves anything.
      return !sample.isAnswered
    }
  }

  var nodes: [Node]

  /// The UDP port of each link.
  var ports: [UInt8: Int] = [:]

  /// False for udp and udpu, with which corosync knows only its members, and no links.
  var isKnet = true
  var usesMulticast = false

  /// The highest good time for an answer, in milliseconds.
  var latencyLimit = 5.0

  /// True if the corosync of every node in the file has answered, and none has quorum.
  var isKnownToLackQuorum = false

  /// The incidents of the last minutes, and the present time in seconds since 1970.
  var incidents: [Incident] = []
  var now = 0.0

  var paths: [PathSample] { nodes.flatMap { $0.watch?.paths ?? [] } }
  var links: [UInt8] { Set(paths.map(\.link)).sorted() }

  func node(_ id: UInt32) -> Node? { nodes.first { $0.id == id } }

  /// Returns the pairs of which at least one node has seen the other on a link.
  func pairs(on link: UInt8) -> [NodePairSamples] {
    // For each node, its samples by the id of the peer.
    let views = nodes.map { node in
      let paths = node.watch?.paths ?? []
      return paths.filter { $0.link == link }.keyed(by: \.peer)
    }
    var pairs: [NodePairSamples] = []
    for first in nodes.indices {
      for second in nodes.indices.dropFirst(first + 1) {
        let pair = NodePairSamples(
          first: nodes[first], second: nodes[second], forth: views[first][nodes[second].id],
          back: views[second][nodes[first].id])
        if !pair.samples.isEmpty { pairs.append(pair) }
      }
    }
    return pairs
  }

  /// Returns the dead paths to a node on which several devices answer ARP, and not all are its own.
  func pathsWithSeveralAnswers(to node: Node) -> [PathSample] {
    let own = node.interfaces.compactMap(\.hardwareAddress)
    return paths.filter { path in
      path.peer == node.id && !path.works && path.remoteDevices.count > 1
        && !path.remoteDevices.isSubset(of: own)
    }
  }

  /// True if a node could not be asked, and no other node hears its corosync.
  func isSilent(_ node: Node) -> Bool {
    node.watch == nil && !paths.contains { $0.peer == node.id && $0.isHeard }
  }
}
