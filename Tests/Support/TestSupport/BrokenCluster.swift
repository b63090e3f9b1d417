/// A cluster after some mishaps, chosen by a seed, for the simulation and for the lab.
///
/// To bring a cluster into this state:
///
/// 1. Start all nodes with ``Content/older``, and wait until they are members. If there is a ``past``,
///    start them with ``Content/ancestor`` instead, and run its command.
/// 2. Give each node its ``Machine/reloadedContent``, and reload once. On pmxcfs, write
///    ``sharedFile`` as well.
/// 3. Change the addresses, cut the cables and add the ``filters``. Stop each daemon unless it
///    ``Machine/keepsRunning``.
/// 4. Start those that have ``Machine/runs``, with that content and ``Machine/runningKey``. A daemon
///    may fail to start, or exit when it meets a higher version.
/// 5. Put each ``Machine/file`` and ``Machine/key`` in place, and stop services and ssh.
public struct BrokenCluster: Sendable, Equatable {
  /// The range of states that seeds lead to.
  public enum Variety: Sendable {
    /// Damaged files, keys, daemons and cables; the seeds of regression tests depend on this set.
    case basic
    /// Also a past, firewalls, disabled services, clones, udpu, and other nodes, votes and links.
    case full
    /// The same states, some of them with host names in `ringX_addr`, or with a dead machine.
    case unfriendly
    /// Also missing routes, interfaces that are down, a dead name server, a new address on one
    /// machine, an empty disk, and a node that another tool has removed. Only the simulation has these.
    case wide
    /// An invalid file or a filter, beside a fault whose usual cure it can defeat.
    case paired
  }

  /// A command that was run before the mishaps, and that is in the journals.
  public enum Past: String, Sendable, CaseIterable {
    case keyRenewed, linkMoved
    /// The last machine was stopped and removed; it has kept its files.
    case nodeRemoved
  }

  /// A rule that drops the packets from one machine to another, on all links.
  public struct Filter: Sendable, Hashable {
    public let source: Int
    public let target: Int

    /// True if only corosync's ports are closed.
    public let passesPings: Bool
  }

  public enum Service: String, Sendable { case corosync, pacemaker }

  /// A content of corosync.conf; ``Texts`` has the text.
  ///
  /// After a ``Past``, versions 4 to 6 are 20 higher.
  public enum Content: String, Sendable, CaseIterable {
    /// Version 5, which the cluster ran before the mishaps.
    case current
    /// Version 4, with another token.
    case older
    /// Version 6, with another token.
    case newer
    /// The current content with one more setting, and the same version.
    case edited
    /// Version 6, with the new addresses on all links.
    case renumbered
    /// Version 1, from before the ``Past``.
    case ancestor
    /// Version 6, with a node that has no machine.
    case moreNodes
    /// Version 6, in which the first node has three votes.
    case moreVotes
    /// Version 6, without the last node, and without `two_node`.
    case fewerNodes
    /// Version 6, without link 1.
    case fewerLinks
    /// The current content without `config_version`.
    case unversioned
    /// The current content without a closing brace.
    case broken
    /// Version 6, which is well formed, but has `totem.version` 3.
    case invalid
    /// Version 9 of the cluster `other`, whose only node is this machine, with nodeid 1.
    case foreign
    /// Debian's example: cluster `debian`, nodeid 1 at 127.0.0.1, no version and no encryption.
    case example
  }

  /// A key file; the other key is different on each machine.
  public enum Key: String, Sendable {
    case right
    case other
    case missing
    /// The key from before ``Past/keyRenewed``.
    case retired
    /// A key that was copied to all machines by hand.
    case new
  }

  /// The state of a machine's NIC on one link.
  public enum Link: String, Sendable {
    case working
    /// The NIC has no address of the cluster, neither old nor new.
    case addressLost
    case cableCut
    case interfaceDown
    /// The NIC has its address, but the machine has no route to the network.
    case routeLost
    /// The NIC has the address of ``Texts/newAddress(for:)`` in place of the old one.
    case moved
  }

  /// The addresses that all machines have; ``Texts/newAddress(for:)`` gives the new ones.
  public enum Addresses: String, Sendable {
    case old
    case oldAndNew
    case new
  }

  /// One node, whose nodeid is its position, counted from 1.
  public struct Machine: Sendable, Equatable {
    /// The content of `/etc/corosync/corosync.conf`; nil if the file is missing.
    public var file: Content? = .current

    /// The content that corosync runs; nil if it is stopped.
    public var runs: Content? = .current

    /// True if corosync was restarted after the cables were cut, and has met nobody before.
    public var wasRestarted = false

    public var key = Key.right

    /// The key that corosync has read; not the right one only if it ``wasRestarted``.
    public var runningKey = Key.right

    /// The state of each link, by its number.
    public var links: [Link]

    /// True if ssh to and from the machine works; it does not use the links of corosync.
    public var hasSSH = true

    /// True if corosync-qdevice is stopped even if corosync runs.
    public var isDeviceStopped = false

    /// The service that is stopped and disabled on purpose; nil for none.
    public var disabledService: Service?

    /// The position of the machine whose host name this one has; nil if it has its own.
    public var cloneOf: Int?

    /// True for the machine of ``Past/nodeRemoved``.
    public var isRemoved = false

    /// True if the machine never comes back.
    public var isDead = false

    /// What a dead machine would still run if it were only unplugged; nil for nothing.
    var lastRan: Content?

    /// False if corosync-qdevice has lost its certificates.
    public var hasCertificates = true

    /// True if the daemon from before the mishaps still runs.
    public var keepsRunning: Bool { runs != nil && !wasRestarted }

    /// The content that the node loads in the last reload before the mishaps.
    public var reloadedContent: Content { keepsRunning ? runs ?? .current : .current }
  }

  public let seed: UInt64
  public let variety: Variety
  public let isOnPmxcfs: Bool

  /// True if Pacemaker is enabled on all nodes; it runs wherever corosync ``Machine/keepsRunning``.
  public let hasPacemaker: Bool

  /// True if there is a quorum device with one vote and the algorithm ffsplit.
  public let hasDevice: Bool
  public let hasTwoNode: Bool

  /// The number of links, 1 or 2.
  public let linkCount: Int

  public private(set) var past: Past?

  /// False if no file has a `config_version`, as with pcs.
  public var hasVersions = true

  /// True if the files have host names for the old addresses; ``Texts/hosts`` resolves them.
  public internal(set) var usesHostNames = false

  /// True if those names are only in DNS, and the name server does not answer.
  public internal(set) var isNameServerDead = false

  /// True for udpu, which has no encryption.
  public private(set) var usesUdpu = false

  /// True if Pacemaker has `no-quorum-policy=freeze`, so that resources run on without quorum.
  public private(set) var freezesResources = false

  public internal(set) var filters: [Filter] = []

  /// True if `chmod` has changed the ctime of all key files.
  public internal(set) var areKeysTouched = false
  public internal(set) var isDeviceHostDown = false

  public var machines: [Machine]
  public internal(set) var addresses = Addresses.old

  /// The content of `/etc/pve/corosync.conf`; nil on a plain cluster.
  ///
  /// It is `current`, `older`, or an edit that the reload has refused. A machine that has moved to
  /// another cluster has that cluster's file there.
  public internal(set) var sharedFile: Content?

  /// The mishaps in the order in which they happened, with the position of the machine.
  public internal(set) var history: [String] = []

  public init(seed: UInt64, _ variety: Variety = .full) {
    var random = SplitMix64(seed: seed ^ 0xB20C_E2C1)
    self.seed = seed
    self.variety = variety
    let count = random.pick(variety == .paired ? [2, 2, 2, 3, 3, 4] : [2, 2, 3, 3, 3, 3, 4, 4, 5])
    isOnPmxcfs = random.chance(30)
    hasPacemaker = !isOnPmxcfs && random.chance(40)
    hasDevice = count.isMultiple(of: 2) && random.chance(40)
    hasTwoNode = count == 2 && !hasDevice && random.chance(isOnPmxcfs ? 30 : 90)
    linkCount = random.chance(30) ? 2 : 1
    let healthy = Machine(links: Array(repeating: .working, count: linkCount))
    machines = Array(repeating: healthy, count: count)
    sharedFile = isOnPmxcfs ? .current : nil
    if variety != .basic { chooseKindAndPast(using: &random) }
    if variety == .paired {
      sufferPair(using: &random)
    } else {
      sufferAnyMishaps(using: &random)
    }
    if variety == .unfriendly || variety == .wide {
      usesHostNames = random.chance(40) || isNameServerDead
      if random.chance(15) { switchOff(random.number(0...count - 1)) }
    }
    if past == .nodeRemoved {
      var removed = healthy
      removed.file = .ancestor
      removed.runs = nil
      removed.isRemoved = true
      machines.append(removed)
    }
  }

  /// Creates a healthy plain cluster for `adjust` to break; the seed is only that of the run.
  public init(nodes: Int, links: Int = 1, seed: UInt64, _ adjust: (inout Self) -> Void) {
    self.seed = seed
    variety = .unfriendly
    (isOnPmxcfs, hasPacemaker, hasDevice, hasTwoNode) = (false, false, false, nodes == 2)
    linkCount = links
    machines = Array(
      repeating: Machine(links: Array(repeating: .working, count: links)), count: nodes)
    adjust(&self)
  }

  /// The same cluster, but its dead machine is only unplugged, so that corosync still runs there.
  public var withDeadMachineUnplugged: BrokenCluster {
    var cluster = self
    for (index, machine) in machines.enumerated() where machine.lastRan != nil {
      cluster.machines[index].runs = machine.lastRan
      cluster.history.replace(["dead \(index + 1)"], with: ["unplugged \(index + 1)"])
    }
    return cluster
  }

  /// Leaves a machine of which nothing answers.
  private mutating func switchOff(_ index: Int) {
    history.append("dead \(index + 1)")
    machines[index].isDead = true
    machines[index].lastRan = machines[index].runs
    machines[index].runs = nil
    machines[index].hasSSH = false
    machines[index].links = Array(repeating: .cableCut, count: linkCount)
  }

  /// True unless `two_node` or the quorum device needs exactly these nodes and votes.
  var hasPlainQuorum: Bool { !hasDevice && !hasTwoNode }

  private mutating func chooseKindAndPast(using random: inout SplitMix64) {
    freezesResources = hasPacemaker && random.chance(40)
    hasVersions = isOnPmxcfs || random.chance(75)
    usesUdpu = !isOnPmxcfs && linkCount == 1 && random.chance(10)
    let possible = Past.allCases.filter { past in
      switch past {
      case .keyRenewed, .linkMoved: hasVersions && !usesUdpu
      case .nodeRemoved: hasPlainQuorum && (3...4).contains(machines.count)
      }
    }
    if !possible.isEmpty, random.chance(30) { past = random.pick(possible) }
  }
}

extension BrokenCluster: CustomStringConvertible {
  public var description: String {
    var traits = ["\(machines.count) nodes", linkCount == 1 ? "1 link" : "\(linkCount) links"]
    if let sharedFile { traits.append("pmxcfs with the \(sharedFile) file") }
    if hasPacemaker { traits.append("Pacemaker") }
    if hasDevice { traits.append("quorum device") }
    if hasTwoNode { traits.append("two_node") }
    if let past { traits.append(past.rawValue) }
    if !hasVersions { traits.append("no config_version") }
    if usesHostNames { traits.append("host names") }
    if usesUdpu { traits.append("udpu") }
    if freezesResources { traits.append("freeze") }
    traits += filters.map { "no packets from \($0.source + 1) to \($0.target + 1)" }
    if addresses != .old { traits.append("addresses \(addresses)") }
    let lines = machines.enumerated().map { index, machine in "  node \(index + 1): \(machine)" }
    let head = "state \(seed): \(traits.joined(separator: ", "))"
    return ([head, "  after: \(history.joined(separator: ", "))"] + lines).joined(separator: "\n")
  }
}

extension BrokenCluster.Machine: CustomStringConvertible {
  public var description: String {
    var facts = ["file \(file?.rawValue ?? "missing")"]
    facts.append(runs.map { "\(wasRestarted ? "restarted with" : "runs") \($0)" } ?? "stopped")
    if key != .right { facts.append("key file \(key)") }
    if runs != nil, runningKey != key { facts.append("running key \(runningKey)") }
    for (number, link) in links.enumerated() where link != .working {
      facts.append("link \(number) \(link)")
    }
    if let disabledService { facts.append("\(disabledService) disabled") }
    if let cloneOf { facts.append("host name of node \(cloneOf + 1)") }
    if !hasSSH { facts.append("no ssh") }
    if isDeviceStopped { facts.append("corosync-qdevice stopped") }
    return facts.joined(separator: ", ")
  }
}
