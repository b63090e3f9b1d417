import TestSupport
import Testing

extension JobTests {
  /// The Ansible example, run on two clusters.
  struct PlaybookTests {
    private static let playbook = Repository.path("Examples/ansible/corosync.yml")
    private let clusters: [LabCluster]
    private let inventory: String
    private let folder: CommandFolder

    init() throws {
      clusters = [try LabCluster(["--ssh"]), try LabCluster(["--ssh"])]
      folder = try CommandFolder()
      var lines = ["clusters:", "  hosts:"]
      for (number, cluster) in clusters.enumerated() {
        try cluster.install()
        // Both clusters have the same addresses, each in its own networks.
        let words = cluster.prefix("dos").map { "'\($0)'" }.joined(separator: " ")
        let ssh = try folder.write(
          "ssh\(number)", "#!/bin/sh\nexec \(words) ssh \"$@\"\n", mode: 0o755)
        lines.append(
          "    cluster\(number): {ansible_host: 10.10.0.1, ansible_ssh_executable: \(ssh)}")
      }
      lines += ["  vars:", "    ansible_user: root", "    corosync_keys: {totem.token: 5432}", ""]
      inventory = try folder.write("inventory.yml", lines.joined(separator: "\n"))
    }

    /// Runs the playbook; returns the number of hosts that changed, and the output.
    private func play(_ options: String...) throws -> (changed: Int, output: String) {
      let variables = [
        "ANSIBLE_PIPELINING": "True", "ANSIBLE_SSH_ARGS": "-o ControlMaster=no",
        "ANSIBLE_NOCOLOR": "1", "ANSIBLE_LOCAL_TEMP": folder["ansible"], "HOME": folder.path,
      ]
      let result = try CommandProcess.run(
        ["ansible-playbook", "-i", inventory, Self.playbook] + options,
        environment: CommandProcess.plainEnvironment.merging(variables) { $1 })
      #expect(result.status == 0, "\(result)")
      return (result.output.matches(of: /changed=1\b/).count, "\(result)")
    }

    private func tokens() throws -> [Bool] {
      try clusters.map { cluster in
        try cluster.commonFile().contains("token: 5432\n")
      }
    }

    @Test func bringsClustersToTheWantedStateOnce() throws {
      defer { for cluster in clusters { cluster.takeDown() } }
      let check = try play("--check")
      #expect(check.changed == 2, "\(check)")
      #expect(try tokens() == [false, false])
      let first = try play()
      #expect(first.changed == 2, "\(first)")
      #expect(try tokens() == [true, true])
      let second = try play()
      #expect(second.changed == 0, "\(second)")
    }
  }
}
