import TestSupport
import Testing

extension JobTests {
  /// The example playbook that makes a cluster match an inventory, run on all hosts at once.
  struct InventoryPlaybookTests {
    private static let hosts = ["uno", "dos", "tres", "cuatro"]

    private let cluster: LabCluster
    private let ansible: AnsibleController

    init() throws {
      cluster = try LabCluster(["--ssh", "--no-start", "--nodes", "4", "--networks", "3"])
      ansible = try AnsibleController(for: cluster)
    }

    @Test func `each change of the inventory is made once`() throws {
      defer { cluster.takeDown() }
      for host in Self.hosts {
        _ = try cluster.run(["sh", "-c", "rm -rf /etc/corosync/*"], on: host)
      }
      try converge(nodes: 1...3, networks: [0])
      try converge(nodes: 1...3, networks: [0, 1])
      try converge(nodes: 1...3, networks: [0, 2])
      #expect(try cluster.value("nodelist.node.0.ring1_addr", on: "tres") == "10.10.2.1")
      try converge(nodes: 1...4, networks: [0, 2])
      try converge(nodes: 1...4, networks: [0, 2], totem: "netmtu: 1400")
      #expect(try cluster.value("totem.netmtu", on: "cuatro") == "1400")
      // This removes the host that has made the changes so far.
      try converge(nodes: 2...4, networks: [0, 2], totem: "netmtu: 1400")
    }

    /// Expects that the playbook changes the cluster, and that a second run does not.
    private func converge(nodes: ClosedRange<Int>, networks: [Int], totem: String = "") throws {
      let hosts = nodes.map { id in
        let addresses = networks.map { "10.10.\($0).\(id)" }
        return "\(Self.hosts[id - 1]): {corosync_nodeid: \(id), corosync_addresses: \(addresses)}"
      }
      try ansible.folder.write(
        "inventory.yml",
        """
        corosync:
          children:
            demo:
              vars: {corosync_cluster: demo, corosync_totem: {\(totem)}}
              hosts: {\(hosts.joined(separator: ", "))}

        """)
      for isFirstRun in [true, false] {
        let output = try ansible.play(Repository.path("Examples/ansible/cluster/site.yml"))
        #expect(output.contains(/changed=[1-9]/) == isFirstRun, "\(output)")
      }
      let verified = try cluster.edit("verify", on: "tres")
      #expect(verified.output.hasPrefix("verified: \(nodes.count) members"), "\(verified)")
    }
  }
}
