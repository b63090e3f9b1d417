import CorosyncConf
import MemoryFiles
import TestSupport

@testable import CorosyncSafeEdit

/// The names, addresses and cables of machines, which matter when a cluster is broken.
///
/// Other runs take a machine for the node with its number. Here corosync finds its node in the
/// file, and ssh finds a machine by its name or address.
struct Site {
  static let clusterName = "demo"

  /// The address of corosync-qnetd, which every machine reaches.
  static let deviceHost = "192.168.0.100"

  static let nameServerAddress = "192.168.0.53"

  /// The interface of a machine in the network of one link.
  struct NIC: Equatable {
    var addresses: [IPAddress]
    var hasCable = true
    var isUp = true

    /// False if the machine has no route to the network of its addresses.
    var hasRoute = true

    /// The addresses that it should have, and has lost.
    var lostAddresses: [IPAddress] = []

    var passesPackets: Bool { hasCable && isUp && hasRoute }
  }

  enum NameServer {
    case working, dead

    /// The first one is silent, so each lookup takes 5 s.
    case slow
  }

  struct Machine {
    /// The address to which its name resolves, in a network that corosync does not use.
    let managementAddress: IPAddress?
    var nics: [NIC]

    /// The origins of the addresses that are not simply configured.
    var origins: [IPAddress: AddressOrigin] = [:]

    /// The addresses of the host names in `ringX_addr`, from its `/etc/hosts` or from DNS.
    var hosts: [String: String] = [:]

    /// Those of the ``hosts`` that are not in its `/etc/hosts`.
    var namesInDNS: Set<String> = []
    var nameServer = NameServer.working

    /// Those of the ``hosts`` that it can look up now.
    var resolvableHosts: [String: String] {
      nameServer == .dead ? hosts.filter { !namesInDNS.contains($0.key) } : hosts
    }

    /// False if ssh to and from the machine fails for good.
    var hasSSH = true

    /// The position of the machine whose host name it has; nil if it has its own.
    var cloneOf: Int?

    /// True if its node was removed from the cluster.
    var isRemoved = false

    /// True if nobody can bring it back.
    var isDead = false

    /// False if corosync-qdevice has lost the certificates with which the cluster began.
    var hasCertificates = true

    var hasFullDisk = false
    var isPmxcfsHung = false

    /// True if that pmxcfs still answers reads, as it does after a failed write to its database.
    var doesHungPmxcfsAnswer = false
    var hasUnwritableLog = false

    /// True if its switch port drops bursts, so that large messages never arrive.
    var losesMessages = false

    /// True if an interface that is up leads to the network of an address, whose prefix has 24 bits.
    func hasRoute(to address: IPAddress) -> Bool {
      let routed = nics.filter { $0.isUp && $0.hasRoute }.flatMap(\.addresses)
      let network = IPNetwork(containing: address, prefixLength: 24)
      return (routed + [managementAddress].compactMap(\.self)).contains {
        network?.contains($0) == true
      }
    }

    var addresses: [IPAddress] {
      [IPAddress("127.0.0.1"), managementAddress].compactMap(\.self) + nics.flatMap(\.addresses)
    }
  }

  var machines: [Machine]

  /// The members of the partition to which corosync-qnetd gives its vote.
  var deviceChoice: Set<Int> = []

  var isDeviceHostDown = false

  /// True if the host of corosync-qnetd does not even refuse connections.
  var isDeviceHostGone = false

  /// The state of votequorum on each machine; nil in the runs that need only a majority.
  var votequorums: [Int: SimulatedVotequorum]?

  /// True if programs see which addresses share a NIC, and with which settings the daemons started.
  ///
  /// Pacemaker then knows only the listed nodes, and not all machines.
  var isDetailed = false

  var filters: [BrokenCluster.Filter] = []

  /// True if Pacemaker keeps resources running without quorum.
  var freezesResources = false

  /// True if the names of the nodes sort in the opposite order, and so does the nodelist.
  var isReversed = false

  var witness = RepairWitness()

  static func name(of machine: Int) -> String { "node\(machine + 1)" }

  static func name(of machine: Int, isReversed: Bool) -> String {
    isReversed ? "host\(9 - machine)" : name(of: machine)
  }

  func nodeName(of machine: Int) -> String { Self.name(of: machine, isReversed: isReversed) }
  func hostName(of machine: Int) -> String { nodeName(of: machines[machine].cloneOf ?? machine) }

  /// True if a filter drops corosync's packets from one machine to another.
  func drops(from source: Int, to target: Int) -> Bool {
    filters.contains { $0.source == source && $0.target == target }
  }

  /// True if a filter keeps the daemons of two machines apart.
  func separates(_ first: Int, _ second: Int) -> Bool {
    drops(from: first, to: second) || drops(from: second, to: first)
  }

  /// True if a machine has an address on a NIC that passes packets.
  func carries(_ address: IPAddress?, at machine: Int) -> Bool {
    guard let address else { return false }
    return machines[machine].nics.contains { $0.passesPackets && $0.addresses.contains(address) }
  }

  /// True if one of the addresses is on a NIC that passes no packets.
  func hasDeadNIC(between addresses: [String]) -> Bool {
    machines.flatMap(\.nics).contains { nic in
      !nic.passesPackets && nic.addresses.contains { addresses.contains($0.description) }
    }
  }

  /// Returns the machine that answers at a name or an address; nil if none does.
  func machine(at host: String, from source: Int) -> Int? {
    guard let address = IPAddress(machines[source].resolvableHosts[host] ?? host) else {
      return machines.indices.first { nodeName(of: $0) == host }
    }
    if machines[source].addresses.contains(address) { return source }
    return machines.indices.first { target in
      machines[target].managementAddress == address
        || zip(machines[source].nics, machines[target].nics).contains { own, other in
          own.passesPackets && !own.addresses.isEmpty && other.passesPackets
            && other.addresses.contains(address)
        }
    }
  }
}

extension Site {
  /// Creates machines that each have a working NIC in all ``Networks``.
  init(onAllNetworks count: Int) {
    let machines = (0..<count).map { node in
      let addresses = Networks.all.compactMap { IPAddress(Networks.address(of: node, in: $0)) }
      return Machine(
        managementAddress: IPAddress("192.168.0.\(node + 1)"),
        nics: addresses.map { NIC(addresses: [$0]) })
    }
    self.init(machines: machines)
  }
}

extension World.State {
  func hasSSH(from source: Int, to target: Int) -> Bool {
    nodes[target].isUp
      && [source, target].allSatisfy { nodes[$0].hasSSH && site?.machines[$0].hasSSH != false }
  }

  func hasCertificates(_ node: Int) -> Bool {
    site?.machines[node].hasCertificates != false || nodes[node].device.certificates != nil
  }

  /// The nodeid minus one of the daemon on a machine.
  func place(of node: Int) -> Int { site == nil ? node : nodes[node].corosync.place }

  /// Finds a machine in a nodelist as corosync does: by its name, or else by an address of link 0.
  func place(of node: Int, in loaded: Loaded) -> Int? {
    guard let site else { return loaded.votes[node] == nil ? nil : node }
    let own = site.machines[node]
    return loaded.places[site.hostName(of: node)]
      ?? loaded.links[0]?.addresses.filter { own.addresses.contains($0.value) }.keys.min()
  }

  /// Returns the message with which `corosync -t` refuses a content; nil if it accepts it.
  func refusal(of bytes: [UInt8], on node: Int) -> String? {
    guard site != nil else { return nil }
    if bytes.hasWrongTotemVersion {
      return "parse error in config: This totem parser can only parse version 2 configurations."
    }
    if site?.machines[node].hasUnwritableLog == true {
      return
        "parse error in config: Can't open logfile '/var/log/corosync/corosync.log' for reason: "
        + "Read-only file system (30)."
    }
    guard let loaded = load(bytes, on: node) else { return "parser error: Missing closing brace" }
    if let path = loaded.keyPath, nodes[node].files.bytes(at: path) == nil {
      return "Could not open \(path): No such file or directory"
    }
    return place(of: node, in: loaded) == nil ? "No valid name found for local host" : nil
  }

  /// Makes all members read their files at the same moment, as the ordered message does.
  mutating func reloadAtOnce(from node: Int, as reload: Int) {
    let members = nodes[node].corosync.members.sorted().filter { areConnected(node, $0) }
    schedule(.load(members, from: node, reload: reload), after: random.number(500...20_000))
  }
}
