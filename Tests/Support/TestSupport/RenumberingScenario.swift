/// A cluster whose machines get new addresses before its file does, with the user who finishes that.
///
/// The simulation and real clusters play the same scenarios, with the same judge.
public struct RenumberingScenario: Sendable, CustomStringConvertible {
  public enum Addresses: CaseIterable, Sendable {
    /// Unused addresses in the same network.
    case unused

    /// Each machine gets the old address of the next one, and the last one that of the first.
    case rotated

    /// Addresses in another network, in which the other machines have one too.
    case otherNetwork
  }

  /// What has happened to the renumbered machines since.
  public enum Daemon: Sendable {
    case untouched, stopped, restarted

    /// Its file was corrected by hand, and corosync was restarted with it.
    case corrected
  }

  /// The machines whose `/etc/hosts` has the new addresses.
  public enum Hosts: CaseIterable, Sendable {
    case outdated, corrected, correctedOnMovedMachines
  }

  /// The user's first command.
  public enum Command: CaseIterable, Sendable { case advised, linkMove, apply, edit }

  public var nodeCount = 3
  public var linkCount = 1
  public var isOnPmxcfs = false
  public var hasTwoNode = false

  /// The state of the host names in `ringX_addr`; nil if the file has IP addresses.
  public var hosts: Hosts?

  /// The position of a machine that is switched off for good; nil for none.
  public var dead: Int?

  /// The position of a machine that has kept its addresses, and was restarted; nil for none.
  public var restartedBystander: Int?

  // Only real clusters have these.
  public var usesIPv6 = false
  public var hasPacemaker = false
  public var hasDevice = false

  /// The positions of the renumbered machines, from 0.
  public var moved = [2]

  /// The links on which they are renumbered.
  public var links = [0]
  public var addresses = Addresses.unused
  public var daemon = Daemon.untouched

  /// The position of the machine on which the user works.
  public var desk = 0
  public var command = Command.advised

  /// The number of the step in which the first command is killed; nil if it is not.
  public var killedStep: Int?

  /// True if the user then repeats the command, and does not ask `doctor`.
  public var repeatsCommand = false

  /// Creates the scenario in which the last of three machines has a new address.
  public init(_ adjust: (inout Self) -> Void = { _ in }) { adjust(&self) }

  /// Draws a scenario that may have host names and a dead node.
  public init(seed: UInt64) {
    self.init(withAddressesFrom: seed)
    var random = SplitMix64(seed: ~seed)
    hosts = random.pick([nil, nil, .corrected] + Hosts.allCases)
    if random.chance(30) || hosts != nil && daemon == .corrected { daemon = .restarted }
    // With corrected names, there is nothing to edit.
    if hosts != nil, command == .edit { command = .apply }
    if random.chance(25) {
      let victim = random.pick((0..<nodeCount).filter { $0 != desk })
      dead = victim
      moved = moved == [victim] ? [desk] : moved.filter { $0 != victim }
      if nodeCount == 2 || addresses == .rotated && moved.count == 1 { addresses = .unused }
    }
    let bystanders = living.filter { !moved.contains($0) }
    if hosts == .corrected, !bystanders.isEmpty, random.chance(30) {
      restartedBystander = random.pick(bystanders)
    }
  }

  /// Draws a scenario for a real cluster, whose user only follows advice.
  public init(forLabFrom seed: UInt64) {
    self.init(seed: seed)
    var random = SplitMix64(seed: seed ^ 0x1AB)
    isOnPmxcfs = random.chance(35)
    hasPacemaker = !isOnPmxcfs && random.chance(45)
    usesIPv6 = random.chance(35)
    hasDevice = nodeCount.isMultiple(of: 2) && !hasTwoNode && random.chance(50)
    command = .advised
    killedStep = nil
  }

  /// Draws a scenario with IP addresses and living nodes; the seeds of regression tests depend on it.
  public init(withAddressesFrom seed: UInt64) {
    var random = SplitMix64(seed: seed)
    nodeCount = random.number(2...5)
    linkCount = random.number(1...2)
    isOnPmxcfs = random.chance(50)
    hasTwoNode = nodeCount == 2 && random.chance(50)
    let count = random.pick([1, 1, nodeCount, random.number(1...nodeCount)])
    moved = Array((0..<nodeCount).shuffled(using: &random).prefix(count)).sorted()
    links = linkCount == 1 ? [0] : random.pick([[0], [1], [0, 1]])
    addresses = random.pick(Addresses.allCases)
    if addresses == .rotated && count == 1 || addresses == .otherNetwork && links.count > 1 {
      addresses = .unused
    }
    // A machine that is still a member has no reason to be touched.
    daemon =
      links.count < linkCount
      ? .untouched : random.pick([.untouched, .untouched, .stopped, .corrected])
    desk = random.number(0...(nodeCount - 1))
    command = random.pick(Command.allCases)
    killedStep = random.chance(60) ? random.number(1...6) : nil
    repeatsCommand = random.chance(50)
  }

  public var description: String {
    let kill = killedStep.map {
      ", killed in step \($0), \(repeatsCommand ? "repeated" : "advised")"
    }
    var traits = ["\(nodeCount) nodes", "\(linkCount) links"]
    if isOnPmxcfs { traits.append("pmxcfs") }
    if hasPacemaker { traits.append("Pacemaker") }
    if hasTwoNode { traits.append("two_node") }
    if hasDevice { traits.append("quorum device") }
    if usesIPv6 { traits.append("IPv6") }
    if let hosts { traits.append("host names \(hosts)") }
    if let dead { traits.append("\(dead) dead") }
    if let restartedBystander { traits.append("\(restartedBystander) restarted") }
    return
      "\(traits.joined(separator: ", ")); \(moved) on links \(links): \(addresses), \(daemon); "
      + "\(command) on \(desk)\(kill ?? "")"
  }

  /// The positions of the machines that are switched on.
  public var living: [Int] { (0..<nodeCount).filter { $0 != dead } }

  // MARK: Addresses

  private func address(_ prefix: String, _ network: Int, _ host: Int) -> String {
    guard usesIPv6 else { return "\(prefix).\(network).\(host)" }
    return network == 0 ? "fd00:10::\(host)" : "fd00:10:\(network)::\(host)"
  }

  /// Returns the network of ``Addresses/otherNetwork``.
  public func otherNetwork(_ prefix: String) -> String {
    "\(address(prefix, 2, 0))/\(prefixLength)"
  }

  public var prefixLength: Int { usesIPv6 ? 64 : 24 }

  /// Returns the address that a machine had on a link; `prefix` has the first two bytes for IPv4.
  public func oldAddress(of node: Int, on link: Int, _ prefix: String) -> String {
    address(prefix, link, node + 1)
  }

  /// Returns the address that a machine should have in the file.
  public func newAddress(of node: Int, on link: Int, _ prefix: String) -> String {
    let old = oldAddress(of: node, on: link, prefix)
    guard links.contains(link), node != dead || hosts == .corrected else { return old }
    switch (addresses, moved.firstIndex(of: node)) {
    case (.otherNetwork, _): return address(prefix, 2, node + 1)
    case (_, nil): return old
    case (.unused, _): return address(prefix, link, node + 31)
    case (.rotated, let position?):
      return oldAddress(of: moved[(position + 1) % moved.count], on: link, prefix)
    }
  }

  /// Returns the addresses of a machine's interface for a link, after the renumbering.
  public func interface(of node: Int, on link: Int, _ prefix: String) -> [String] {
    let old = oldAddress(of: node, on: link, prefix)
    let new = newAddress(of: node, on: link, prefix)
    return moved.contains(node) || old == new ? [new] : [old, new]
  }

  // MARK: Files

  /// Returns the host name of a machine on a link.
  public static func hostName(of node: Int, on link: Int) -> String { "ring\(link)-\(node + 1)" }

  /// Returns the addresses of the host names on a machine; without one, those before the renumbering.
  public func hostTable(on machine: Int?, _ prefix: String) -> [String: String] {
    guard let hosts else { return [:] }
    let isCorrected = machine.map {
      hosts == .corrected || hosts != .outdated && moved.contains($0)
    }
    let address = isCorrected == true ? newAddress : oldAddress
    var table: [String: String] = [:]
    for node in 0..<nodeCount {
      for link in 0..<linkCount {
        table[Self.hostName(of: node, on: link)] = address(node, link, prefix)
      }
    }
    return table
  }

  /// Returns a file with the host names or addresses from before the renumbering.
  public func formerFile(from text: String, _ prefix: String) -> String {
    replacingAddresses(in: text) { node, link, _ in
      hosts == nil ? oldAddress(of: node, on: link, prefix) : Self.hostName(of: node, on: link)
    }
  }

  /// Returns a file with the new addresses, and with the host names that mean them on all machines.
  public func renumbering(_ text: String, _ prefix: String) -> String {
    replacingAddresses(in: text) { node, link, written in
      let new = newAddress(of: node, on: link, prefix)
      return commonAddress(of: written, prefix) == new ? written : new
    }
  }

  /// Returns the address that a host name has on all living machines; nil if there is none.
  func commonAddress(of name: String, _ prefix: String) -> String? {
    let addresses = living.map { hostTable(on: $0, prefix)[name] }
    return Set(addresses).count == 1 ? addresses[0] : nil
  }

  /// Replaces the values of `ringX_addr`, each of which follows the nodeid of its node.
  func replacingAddresses(
    in text: String, with new: (_ node: Int, _ link: Int, _ written: String) -> String
  ) -> String {
    var node = 0
    return text.replacing(/nodeid: (\d+)|ring(\d)_addr: (\S+)/) { match in
      if let id = match.1.flatMap({ Int($0) }) { node = id - 1 }
      guard let link = match.2.flatMap({ Int($0) }), let written = match.3 else {
        return String(match.0)
      }
      return "ring\(link)_addr: \(new(node, link, String(written)))"
    }
  }
}
