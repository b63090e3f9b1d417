import TestSupport
import Testing

/// A change of links in a lab, with something planted in its network.
struct RehearsalScenario {
  enum Change: String, CaseIterable {
    case add = "link add --network 10.10.1.0/24"
    case move = "link move 0 --network 10.10.1.0/24"
    case moveOneNode = "link move 0 --addr tres=10.10.0.33"
  }

  enum Obstacle: CaseIterable {
    case closedInput, closedOutput, occupiedPort, smallMTU
    case routerWithSmallMTU, onlyReplies, droppedPings
  }

  /// The second address of tres on network 0.
  static let spareAddress = "10.10.0.33"

  let change: Change
  let obstacle: Obstacle
  let node: String
  let address: String
  let port: Int

  /// Returns scenarios of which every third is harmless; the obstacles take turns.
  static func generate(_ count: Int, using random: inout SplitMix64) -> [RehearsalScenario] {
    (0..<count).map { index in
      let isHarmless = index % 3 == 2
      let obstacle = Obstacle.allCases[isHarmless ? (index / 3 + 4) % 7 : index % 4]
      while true {
        let number = random.number(1...3)
        let addresses =
          (0...2).map { "10.10.\($0).\(number)" } + (number == 3 ? [spareAddress] : [])
        let scenario = RehearsalScenario(
          change: random.pick(Change.allCases), obstacle: obstacle,
          node: ClusterTests.nodes[number - 1],
          address: random.pick(addresses), port: random.number(5405...5408))
        if scenario.isUseful, scenario.isFault != isHarmless { return scenario }
      }
    }
  }

  private var isOldAddress: Bool { address.hasPrefix("10.10.0.") && address != Self.spareAddress }

  private var isNewAddress: Bool {
    change == .moveOneNode ? address == Self.spareAddress : address.hasPrefix("10.10.1.")
  }

  /// False if the obstacle would hit the running link, or could never matter.
  private var isUseful: Bool {
    switch obstacle {
    case .closedInput, .closedOutput, .occupiedPort: !isOldAddress || port != 5405
    case .smallMTU: !isOldAddress
    case .routerWithSmallMTU, .onlyReplies, .droppedPings: change != .moveOneNode
    }
  }

  /// The ports that the change needs on the address, as links.md lists them.
  private var neededPorts: [Int] {
    if isNewAddress { return change == .add ? [5406] : [5405, 5406] }
    guard isOldAddress, change != .add else { return [] }
    return change == .moveOneNode && node != "tres" ? [5406, 5407] : [5407]
  }

  /// True if the obstacle breaks a path that can be rehearsed.
  var isFault: Bool {
    switch obstacle {
    case .closedInput, .closedOutput:
      // corosync has port 5405 on the nodes that keep their addresses.
      neededPorts.contains(port) && (change != .moveOneNode || port != 5405)
    case .occupiedPort: neededPorts.contains(port)
    case .smallMTU: isNewAddress
    case .routerWithSmallMTU, .onlyReplies, .droppedPings: false
    }
  }

  func plant(in lab: LabCluster) throws {
    switch obstacle {
    case .closedInput: try lab.addFirewall("ip daddr \(address) udp dport \(port) drop", on: node)
    case .closedOutput:
      try lab.addFirewall("ip saddr \(address) udp dport \(port) reject", hook: "output", on: node)
    case .occupiedPort:
      let program = """
        import os, socket, time
        holder = socket.socket(type=socket.SOCK_DGRAM)
        holder.bind(("\(address)", \(port)))
        child = os.fork()
        print(child) if child else time.sleep(300)
        """
      try lab.require("/usr/bin/python3 -c '\(program)' >/run/holder 2>&1 </dev/null", on: node)
    case .smallMTU: try lab.filter(["ip daddr \(address) ip length gt 1400 drop"])
    case .routerWithSmallMTU:
      try lab.requireOnSwitch(
        """
        cd /proc/sys/net/ipv4; echo 1 >ip_forward; echo 0 | tee conf/*/send_redirects
        ip address replace 10.10.1.254/32 dev net1; ip route replace 10.10.1.0/24 dev net1 mtu lock 1400
        """)
      try lab.requireOnEachNode("ip route add 10.10.1.0/25 via 10.10.1.254")
    case .onlyReplies:
      for node in ClusterTests.nodes { try lab.addFirewall(LabCluster.onlyRepliesRules, on: node) }
    case .droppedPings: try lab.filter(["icmp type echo-request drop"])
    }
  }

  func remove(from lab: LabCluster) throws {
    switch obstacle {
    case .closedInput, .closedOutput: try lab.require("nft delete table inet test", on: node)
    case .occupiedPort: try lab.require("kill $(cat /run/holder)", on: node)
    case .smallMTU, .droppedPings: try lab.filter([])
    case .routerWithSmallMTU:
      try lab.requireOnEachNode("ip route del 10.10.1.0/25; ip route flush cache")
    case .onlyReplies: try lab.requireOnEachNode("nft delete table inet test")
    }
  }
}
