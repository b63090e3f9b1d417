import TestSupport
import Testing

extension JobTests {
  /// The example role that does the same on every host, whatever its state.
  struct EveryHostPlaybookTests {
    private static let sshFolder = "/run/home/.ssh"
    private static let hosts = ClusterTests.nodes + ["cuatro"]

    private let cluster: LabCluster
    private let ansible: AnsibleController

    init() throws {
      cluster = try LabCluster(["--ssh", "--no-start", "--nodes", "4"])
      ansible = try AnsibleController(for: cluster, sshOptions: "-F /etc/ssh/controller_config")
    }

    @Test func `hosts join on the first day, after missed changes, reinstalled, and later`() throws
    {
      defer { cluster.takeDown() }
      try leaveSSHAccessToRole()
      try ansible.folder.write("authkey", String(repeating: "0123456789abcdef", count: 16))
      for node in Self.hosts { try reinstall(node) }
      // The package of Debian starts its example, and that of RHEL has none.
      try cluster.require("systemctl start corosync", on: "dos")
      try cluster.require("rm /etc/corosync/corosync.conf", on: "tres")
      try converge(token: 3000)
      try converge(token: 4000)

      try cluster.stopDaemon("uno")
      try cluster.leavingOut("uno") {
        for token in [4500, 5000] {
          try cluster.require(
            "corosync-edit set totem.token \(token) --force members --yes", on: "dos")
        }
      }
      try converge(token: 5000, bringingBack: "uno")

      try cluster.stopDaemon("tres")
      try reinstall("tres")
      try converge(token: 5000, bringingBack: "tres")

      try converge(token: 5000, hostCount: 4, bringingBack: "cuatro")
      try cluster.stopDaemon("cuatro")
      try cluster.require("corosync-edit restore last --yes && corosync-edit verify")
    }

    /// Lets only Ansible use the lab's key, so that the nodes need the keys that the role installs.
    private func leaveSSHAccessToRole() throws {
      let folder = "\(try cluster.labFolder)/ssh"
      let client = try CommandFile.text("\(folder)/ssh_config")
      let server = try CommandFile.text("\(folder)/sshd_config")
      let files = [
        "controller_config": client,
        "ssh_config": client.replacing("/etc/ssh/lab_key", with: "\(Self.sshFolder)/id_ed25519")
          .replacing("/dev/null", with: "\(Self.sshFolder)/known_hosts")
          + "  GlobalKnownHostsFile /dev/null\n",
        "sshd_config": server.replacing(
          "lab_key.pub", with: "lab_key.pub \(Self.sshFolder)/authorized_keys"),
      ]
      for (name, text) in files { try CommandFile.write(Array(text.utf8), to: "\(folder)/\(name)") }
      for node in Self.hosts {
        for verb in ["stop", "start"] { try cluster.ssh(verb, node) }
      }
      try cluster.require("ssh -o BatchMode=yes dos true", status: 255)
    }

    private func reinstall(_ node: String) throws {
      try cluster.require("rm -rf \(Self.sshFolder)", on: node)
      try cluster.reinstall(node)
    }

    /// Expects that the playbook makes one cluster, and that a second run changes nothing.
    private func converge(token: Int, hostCount: Int = 3, bringingBack absent: String? = nil) throws
    {
      let names = Array(Self.hosts.prefix(hostCount))
      let hosts = names.enumerated().map { index, name in
        "\(name): {corosync_nodeid: \(index + 1), corosync_addresses: [10.10.0.\(index + 1)]}"
      }
      try ansible.folder.write(
        "inventory.yml",
        """
        corosync:
          children:
            demo:
              vars:
                corosync_cluster: demo
                corosync_totem: {token: \(token)}
                corosync_authkey: \(ansible.folder["authkey"])
                corosync_ssh_dir: \(Self.sshFolder)
                ansible_remote_tmp: /run/home
                ansible_ssh_transfer_method: piped
              hosts: {\(hosts.joined(separator: ", "))}

        """)
      let playbook = Repository.path("Examples/ansible/cluster/every-host.yml")
      let first = try ansible.play(playbook)
      #expect(first.contains(/changed=[1-9]/), "\(first)")
      // The members are asked while the node is still absent, and may say so.
      for warning in first.split(separator: "[WARNING]: ").dropFirst() {
        if hostCount == 4, warning.contains(/^to do for cuatro|even-votes/) { continue }
        #expect(absent.map { warning.hasPrefix("\($0) ") } == true, "\(first)")
      }
      #expect(try cluster.commonFile(of: names).contains("token: \(token)\n"))
      let second = try ansible.play(playbook)
      #expect(!second.contains(/changed=[1-9]|WARNING/), "\(second)")
    }
  }
}
