import TestSupport
import Testing

extension ClusterTests {
  /// Links and nodes that are added and removed in a running cluster, without losing a member.
  @Suite(.lab("--shared"), .serialized) struct LinkAndNodeTests {
    let lab: LabCluster
    let live: String

    init() throws {
      lab = try LabCluster.ofSuite
      live = try lab.configuration(of: "uno")
    }

    /// The number of times that each of these nodes has joined, as counted by every one of them.
    private func joinCounts(of nodes: ArraySlice<String>) throws -> [String?] {
      try nodes.flatMap { node in
        let lines = try lab.map("runtime.members.", on: node)
        return nodes.indices.map { index in
          lines.first { $0.hasPrefix("runtime.members.\(index + 1).join_count ") }
        }
      }
    }

    private func links(on node: String) throws -> [String] {
      let result = try lab.edit("link", "list", on: node)
      #expect(result.status == 0 && result.output.contains("  pings lost  "), "\(result)")
      return result.lines.prefix { !$0.hasPrefix("statistics since") }
    }

    @Test func aLinkComesIsPreferredAndGoes() throws {
      let before = try CommandFile.text(live)
      let counts = try joinCounts(of: ClusterTests.nodes[...])
      let added = try lab.edit("link", "add", "1", "--network", "10.10.1.0/24", "--yes")
      #expect(added.status == 0, "\(added)")
      // With a shared file the command sees only the links of uno; the others can come a ping later.
      let seenByDos = try poll(within: .seconds(60)) {
        let lines = try links(on: "dos")
        return lines.contains { $0.contains("NOT connected") } ? nil : lines
      }
      #expect(
        seenByDos == [
          "link mode passive, one link at a time; failover order: 0, 1",
          "link 0: priority 1, port 5405, udp",
          "  uno   10.10.0.1  connected, carries the traffic", "  dos   10.10.0.2  this node",
          "  tres  10.10.0.3  connected, carries the traffic",
          "link 1: priority 1, port 5406, udp", "  uno   10.10.1.1  connected",
          "  dos   10.10.1.2  this node", "  tres  10.10.1.3  connected",
        ])
      let set = try lab.edit("link", "set", "1", "--priority", "20", "--yes")
      #expect(set.status == 0, "\(set)")
      let preferred = try links(on: "uno")
      #expect(preferred.first?.hasSuffix("failover order: 1, 0") == true)
      #expect(
        preferred.suffix(2) == [
          "  dos   10.10.1.2  connected, carries the traffic",
          "  tres  10.10.1.3  connected, carries the traffic",
        ])
      let removed = try lab.edit("link", "remove", "1", "--yes")
      #expect(removed.status == 0, "\(removed)")
      let version = try lab.edit("get", "totem.config_version").lines.first ?? ""
      #expect(
        try CommandFile.text(live).replacing("config_version: \(version)\n", with: "version\n")
          == before.replacing(Self.versionLine(of: before), with: "version\n"))
      #expect(try joinCounts(of: ClusterTests.nodes[...]) == counts, "nobody left")
      #expect(counts.count == 9 && !counts.contains(nil))
      #expect(try lab.edit("verify").status == 0)
    }

    private static func versionLine(of text: String) -> String {
      let line = text.split(separator: "\n").first { $0.contains("config_version: ") } ?? ""
      return line.drop { $0 == " " || $0 == "\t" } + "\n"
    }

    /// Commands that would give the local node a wrong address, in every possible way.
    private static let wrongAddresses = [
      ["link", "add", "1", "--network", "10.77.0.0/24"],
      [
        "link", "add", "1", "--addr", "uno=10.10.1.9", "--addr", "dos=10.10.1.2", "--addr",
        "tres=10.10.1.3",
      ],
      ["link", "add", "1", "--network", "10.77.0.0/24", "--no-reload"],
      ["link", "move", "0", "--addr", "uno=10.10.0.9"],
      [
        "set", "nodelist.node[0].ring1_addr=10.10.1.9", "nodelist.node[1].ring1_addr=10.10.1.2",
        "nodelist.node[2].ring1_addr=10.10.1.3",
      ],
    ]

    @Test func addressesThatThisMachineDoesNotHaveAreRefused() throws {
      let before = try CommandFile.identity(of: live)
      let reloads = try lab.reloads(of: "uno")
      for command in Self.wrongAddresses {
        let refused = try lab.edit(command + ["--yes"])
        #expect(refused.status == 1, "\(refused)")
        #expect(refused.errors.contains("[address-not-here]"), "\(refused)")
        #expect(refused.errors.contains("have 10.10.0.1 and 10.10.1.1"), "\(refused)")
      }
      let own = try lab.edit("node", "add", "cuatro", "--addr", "10.10.1.1", "--yes")
      #expect(
        own.status == 1 && own.errors.contains("which is an address of node '"), "\(own)")
      #expect(try CommandFile.identity(of: live) == before)
      #expect(try lab.reloads(of: "uno") == reloads)
    }

    @Test func aNodeThatWasStoppedGoesAndComesBack() throws {
      let rest = ClusterTests.nodes[..<2]
      let counts = try joinCounts(of: rest)
      try lab.stopDaemon("tres")
      let removed = try lab.edit("node", "remove", "tres", "--yes")
      #expect(removed.status == 0, "\(removed)")
      #expect(removed.errors.contains("left to do, for tres:"), "\(removed)")
      #expect(try lab.map("nodelist.node.2.", on: "dos").isEmpty)
      #expect(try lab.edit("verify").status == 0)
      // This node remembers the id of the removed node, and does not use it again.
      let added = try lab.edit("node", "add", "tres", "--addr", "10.10.0.3", "--yes")
      #expect(added.status == 0, "\(added)")
      #expect(try lab.value("nodelist.node.2.nodeid", on: "dos") == "4")
      try lab.startDaemon("tres")
      try lab.waitForMembership()
      let list = try lab.edit("node", "list")
      #expect(
        list.lines == [
          "nodeid  name  votes  state      addresses",
          "     1  uno       1  this node  0=10.10.0.1",
          "     2  dos       1  online     0=10.10.0.2",
          "     4  tres      1  online     0=10.10.0.3",
        ])
      #expect(try joinCounts(of: rest) == counts, "neither of the others left")
      #expect(try lab.edit("verify", on: "tres").status == 0)
    }

    @Test func aNodeOfAnotherNameIsStillFoundByItsAddress() throws {
      let result = try lab.edit("node", "rename", "dos", "due", "--yes", on: "dos")
      #expect(result.status == 0, "\(result)")
      #expect(result.errors.contains("hostnamectl set-hostname due"), "\(result)")
      #expect(try lab.value("nodelist.node.1.name", on: "uno") == "due")
      try lab.stopDaemon("dos")
      try lab.startDaemon("dos")
      try lab.waitForMembership()
      #expect(try lab.edit("node", "rename", "due", "dos", "--yes").status == 0)
    }
  }
}
