import TestSupport
import Testing

/// Clusters as people run them: with host names, a firewall, or ssh on a network of its own.
@Suite(.needsLab) struct UnfriendlyClusterTests {
  /// Makes the usual changes, and checks after each that no node has had to rejoin.
  ///
  /// `edit` is a script for sed that moves link 0 to network 1.
  private static func changeLinksAndKey(in lab: LabCluster, edit: String) throws {
    defer { lab.takeDown() }
    let key = try CommandFile.read(lab.keyFile(of: "uno"))
    func change(_ command: String, on desk: String, leavingNetworks networks: [Int]) throws {
      let printed = try lab.require("\(command) --yes", on: desk)
      try lab.expectOneCluster(ClusterTests.nodes, "\(printed)")
      for (number, node) in zip(1..., ClusterTests.nodes) {
        let links = try lab.require("corosync-cfgtool -s", on: node)
        let addresses = links.matches(of: /addr\s*= (\S+)/).map { String($0.1) }
        #expect(addresses == networks.map { "10.10.\($0).\(number)" }, "\(printed)")
        #expect(!links.contains("disconnected"), "\(printed)")
        #expect(try lab.partition(of: node)?.size == 3, "\(printed)")
        #expect(try Set(lab.joinCounts(on: node)) == ["1"], "\(printed)")
      }
    }
    let editor = "VISUAL=\"sed -i '\(edit)'\""
    try change("\(editor) corosync-edit edit --in-steps", on: "uno", leavingNetworks: [1])
    try change(
      "corosync-edit link add 1 --network 10.10.2.0/24", on: "dos", leavingNetworks: [1, 2])
    try change("corosync-edit key renew", on: "uno", leavingNetworks: [1, 2])
    #expect(try CommandFile.read(lab.keyFile(of: "uno")) != key)
    try change(
      "corosync-edit link move 0 --network 10.10.0.0/24", on: "tres", leavingNetworks: [0, 2])
    try lab.require("corosync-edit verify")
  }

  @Suite(.serialized) struct PlainHostNames {
    private func cluster() throws -> LabCluster {
      var file = try LabCluster.configuration()
      for (number, node) in zip(1..., ClusterTests.nodes) {
        file.replace("10.10.0.\(number)", with: node)
      }
      return try LabCluster.withSSH(["--networks", "3"], file: file)
    }

    @Test func changesWithNewNamesLoseNoMember() throws {
      try changeLinksAndKey(in: cluster(), edit: "/ring0_addr/s/$/-1/")
    }

    @Test func changesWithNewAddressesLoseNoMember() throws {
      let edits = zip(1..., ClusterTests.nodes).map { "s/addr: \($1)/addr: 10.10.1.\($0)/" }
      try changeLinksAndKey(in: cluster(), edit: edits.joined(separator: ";"))
    }

    @Test func aNodeIsFoundAtTheAddressThatAnotherNodeKnows() throws {
      let lab = try cluster()
      defer { lab.takeDown() }
      try lab.require("grep -v tres /etc/hosts >/run/hosts && mount --bind /run/hosts /etc/hosts")
      try lab.stopDaemon("tres")
      try lab.require("corosync-edit doctor tres", status: 1, prints: "corosync is not running")
    }
  }

  @Suite(.serialized, .needsPmxcfs)
  struct ProxmoxHosts {
    @Test func changesLoseNoMember() throws {
      let lab = try LabCluster.withSSH(["--like-hosts", "--networks", "3"])
      try changeLinksAndKey(in: lab, edit: "s/10.10.0./10.10.1./")
    }

    /// Starts a cluster in which tres is stopped, and uno has never heard its management address.
    private func clusterThatHasForgottenTres() throws -> LabCluster {
      let lab = try LabCluster.withSSH(["--like-hosts"])
      try lab.require("systemctl stop corosync", on: "tres")
      try lab.require(
        """
        systemctl restart pve-cluster
        until touch /etc/pve/probe; do sleep 0.3; done
        ! grep -F 10.10.8.3 /etc/pve/.members
        """)
      return lab
    }

    @Test func aNodeWithAWrongKeyIsFoundAndRepaired() throws {
      let lab = try clusterThatHasForgottenTres()
      defer { lab.takeDown() }
      try lab.require(
        "head -c 256 /dev/urandom >/etc/corosync/authkey && systemctl start corosync", on: "tres")
      try lab.require("corosync-edit doctor --format json", status: 1, prints: "key-differs")
      let printed = try lab.require("corosync-edit doctor --fix --yes")
      try lab.expectOneCluster(ClusterTests.nodes, "\(printed)")
    }

    @Test func aMachineIsCalledDownOnlyIfNothingAnswers() throws {
      let lab = try clusterThatHasForgottenTres()
      defer { lab.takeDown() }
      func expectReport(with text: String) throws {
        let report = try lab.require("corosync-edit doctor", status: 1, prints: text)
        for part in ["10.10.0.3", "10.10.8.3", "--ssh tres=HOST"] {
          #expect(report.contains(part), "\(report)")
        }
      }
      try lab.ssh("stop", "tres")
      try expectReport(with: "check that sshd is running")
      try lab.cut("tres", network: 8)
      try expectReport(with: "tres: ssh failed")
      try lab.cut("tres", network: 0)
      try expectReport(with: "the machine is down")
    }
  }

  /// Only `--ssh` leads to tres, and only the command that is interrupted has that option.
  @Suite(.serialized) struct RecordedLogins {
    private static let option = "--ssh tres=10.10.2.3"
    private let lab: LabCluster

    init() throws {
      lab = try LabCluster.withSSH(["--networks", "3"])
      try lab.filter(["oifname { tres-0, tres-1 } tcp dport 22 drop"])
    }

    private func finish(with command: String) throws {
      defer { lab.takeDown() }
      let printed = try lab.require("corosync-edit \(command)", on: "dos")
      try lab.expectOneCluster(ClusterTests.nodes, "\(printed)")
    }

    @Test func aJobIsFinished() throws {
      try lab.killJob("key renew \(Self.option)", atStep: 2)
      try finish(with: "recover")
    }

    @Test func aRepairIsFinished() throws {
      try lab.stopDaemon("tres")
      try lab.killJob("doctor --fix \(Self.option)", atSystemctl: "start corosync.service")
      try finish(with: "doctor --fix --yes")
    }

    @Test func aMoveIsFinished() throws {
      try lab.killJob("link move 0 --network 10.10.1.0/24 \(Self.option)", atStep: 2)
      try finish(with: "recover")
    }

    @Test func aRenumberingIsFinished() throws {
      try lab.require("ip addr flush dev net0 && ip addr add 10.10.0.33/24 dev net0", on: "tres")
      try lab.require("until corosync-quorumtool -s | grep -x 'Nodes: *2'; do sleep 0.5; done")
      try lab.killJob("link move 0 --addr tres=10.10.0.33 \(Self.option)", atStep: 2)
      try finish(with: "recover")
    }
  }
}

extension LabCluster {
  /// Runs a command on uno, and kills it when it announces a step.
  func killJob(_ command: String, atStep step: Int) throws {
    let program = try start(
      ["sh", "-c", "exec corosync-edit \(command) --yes --verbose"], on: "uno")
    try program.waitForMessage("step \(step) of")
    program.kill()
    _ = try program.wait()
  }
}
