import TestSupport
import Testing

extension JobTests {
  /// Five nodes, each with its own file, and a quorum device.
  ///
  /// Ordinary changes take one command.
  @Suite(.lab("--nodes", "5", "--networks", "3", "--ssh", "--qnetd")) struct FiveNodesTests {
    static let nodes = ["uno", "dos", "tres", "cuatro", "cinco"]

    let lab: LabCluster

    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
    }

    @Test func ordinaryChangesTakeOneCommand() throws {
      for (words, wanted) in [
        ("set totem.token 5000", "token: 5000"),
        ("link add 1 --network 10.10.1.0/24", "ring1_addr: 10.10.1.5"),
        ("link move 0 --network 10.10.2.0/24", "ring0_addr: 10.10.2.5"),
        ("link remove 1", "ring0_addr: 10.10.2.4"),
        ("qdevice add 10.10.1.100 --algorithm lms", "host: 10.10.1.100"),
        ("qdevice remove", "ring0_addr: 10.10.2.4"),
      ] {
        let command = words.split(separator: " ").map { String($0) } + ["--yes"]
        let result = try lab.edit(command, on: Self.nodes.randomElement() ?? "uno")
        #expect(result.status == 0, "\(words): \(result)")
        #expect(try lab.commonFile(of: Self.nodes).contains(wanted), "\(words)")
      }
      for node in Self.nodes {
        #expect(try lab.joinCounts(on: node) == Array(repeating: "1", count: 5))
      }
      try lab.stopDaemon("cinco")
      try lab.waitForMembership()
      let removed = try lab.edit("node", "remove", "cinco", "--yes")
      #expect(removed.status == 0, "\(removed)")
      #expect(try !lab.commonFile(of: Self.nodes.dropLast()).contains("cinco"))
      let added = try lab.edit(
        "node", "add", "cinco", "--addr", "10.10.2.5", "--nodeid", "5", "--with-key", "--yes",
        on: "dos")
      #expect(added.status == 0, "\(added)")
      try lab.startDaemon("cinco")
      try lab.waitForMembership()
      _ = try lab.commonFile(of: Self.nodes)
    }

    /// Removed one by one, the nodes would cost the remaining two their quorum.
    @Test func nodesThatAreGoneForGoodGoInOneChange() throws {
      for node in ["tres", "cuatro", "cinco"] { try lab.stopDaemon(node) }
      // The others see it a moment later.
      _ = try poll(within: .seconds(30)) {
        let members = try lab.map("runtime.members.", on: "uno").filter { $0.hasSuffix("= joined") }
        return members.count == 2 ? true : nil
      }
      let expected = try lab.edit(
        "quorum", "expected", "2", "--yes", "--force", "other-partition")
      #expect(expected.status == 0, "\(expected)")
      let one = try lab.edit("node", "remove", "cinco", "--yes")
      #expect(one.status == 1, "\(one)")
      let start = "remove them together: corosync-edit "
      let advice = try #require(one.errors.split(separator: "\n").first { $0.contains(start) })
      let words = advice.split(separator: start).last?.split(separator: " ").map { String($0) }
      let all = try lab.edit((words ?? []) + ["--yes"])
      #expect(all.status == 0, "\(all)")
      #expect(try !lab.commonFile(of: ["uno", "dos"]).contains("tres"))
    }
  }
}
