import TestSupport
import Testing

/// Proxmox VE nodes whose corosync is a member, and whose pmxcfs is not.
@Suite(.serialized, .needsLab, .needsPmxcfs)
struct PmxcfsMembershipTests {
  /// Starts pmxcfs on tres as on a new installation, and gives the node its corosync.conf by hand.
  private func reinstallTres(in lab: LabCluster) throws {
    try lab.require(
      """
      systemctl stop pve-cluster corosync && find /var/lib/pve-cluster -type f -delete &&
      mv /etc/corosync/corosync.conf /run && systemctl start pve-cluster &&
      mv /run/corosync.conf /etc/corosync
      """, on: "tres")
  }

  @Test(arguments: [false, true])
  func localModeIsAFaultUntilTheAdviceIsFollowed(hasCopiedFile: Bool) throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try lab.require("echo cluster >/etc/pve/storage.cfg", on: "dos")
    try reinstallTres(in: lab)
    // With more writes, this database would replace that of the cluster.
    try lab.require("for n in $(seq 200); do echo $n >/etc/pve/storage.cfg; done", on: "tres")
    if hasCopiedFile { try lab.require("cp /etc/corosync/corosync.conf /etc/pve", on: "tres") }

    let (answer, result) = try lab.repair(on: "uno")
    let cause = try #require(answer.remaining.first, "\(result)")
    #expect(answer.result == "incomplete" && result.status == 5, "\(result)")
    #expect(cause.cause == "pmxcfs-local" && cause.node == "tres", "\(result)")
    for node in ["uno", "tres"] {
      let verified = try lab.edit("verify", on: node)
      #expect(verified.status == 1 && verified.output.contains("pmxcfs"), "\(verified)")
    }

    try lab.require(cause.commands.joined(separator: " && "), on: "tres")
    #expect(try lab.repair(on: "uno").answer.result == "healthy")
    #expect(try lab.edit("verify").status == 0)
    for node in ClusterTests.nodes {
      try lab.require("grep -x cluster /etc/pve/storage.cfg", on: node)
    }
  }

  @Test func theAdviceKeepsTheFilesOfAPmxcfsThatWasKilled() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try reinstallTres(in: lab)
    try lab.require("echo own >/etc/pve/storage.cfg", on: "tres")
    let cause = try #require(try lab.repair(on: "uno").answer.remaining.first)

    // This is how the service stops a pmxcfs that hangs as it exits.
    try lab.require(
      "p=$(cat /run/pve-cluster.pid); kill -KILL $p; tail --pid=$p -f /dev/null", on: "tres")
    try lab.require(cause.commands.joined(separator: " && "), on: "tres")
    try lab.require(
      """
      sqlite3 /var/lib/pve-cluster/config.db.local "select data from tree where name = 'storage.cfg'"
      """, on: "tres", prints: "own")
    #expect(try lab.repair(on: "uno").answer.result == "healthy")
  }

  @Test func theAdviceEndsALocalPmxcfsThatDoesNotExit() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try lab.require("systemctl stop pve-cluster && (trap '' TERM; pmxcfs -l)", on: "tres")
    let cause = try #require(try lab.repair(on: "uno").answer.remaining.first)
    #expect(cause.cause == "pmxcfs-local" && cause.node == "tres")

    try lab.require(cause.commands.joined(separator: " && "), on: "tres")
    #expect(try lab.repair(on: "uno").answer.result == "healthy")
  }

  /// Starts corosync on dos, after it has missed a change, and just after pmxcfs has looked for it.
  private func rejoinDosWithOutdatedPmxcfs(in lab: LabCluster) throws {
    try lab.require("systemctl stop corosync", on: "dos")
    try lab.require("until corosync-quorumtool -s | grep -x 'Nodes: *2'; do sleep 0.2; done")
    try lab.leavingOut("dos") {
      try lab.require("corosync-edit set totem.token 1500 --yes --force members")
    }
    let file = try CommandFile.text(lab.configuration(of: "uno"))
    try lab.require(
      """
      systemctl restart pve-cluster
      cat >/etc/corosync/corosync.conf <<'END'
      \(file)END
      systemctl start corosync
      until corosync-quorumtool -s | grep -x 'Nodes: *3'; do sleep 0.1; done
      """, on: "dos")
  }

  @Test(arguments: ["uno", "dos"])
  func aChangeWaitsForAPmxcfsThatIsAboutToJoin(starter: String) throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try rejoinDosWithOutdatedPmxcfs(in: lab)
    let result = try lab.edit("set", "totem.token", "1600", "--yes", on: starter)
    #expect(result.status == 0 && !result.errors.contains("warning"), "\(result)")
    #expect(try lab.commonFile().contains("token: 1600"))
  }

  @Test func aChangeCanFollowARestartAtOnce() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit restart --yes && corosync-edit set totem.token 4000 --yes")
    try lab.require("grep 'token: 4000' /etc/pve/corosync.conf")
  }

  @Test(arguments: ["restart", "restart --all"])
  func aRestartEndsWithAWritableFileSystem(command: String) throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit \(command) --yes && touch /etc/pve/probe")
    for node in ClusterTests.nodes { try lab.require("touch /etc/pve/probe-\(node)", on: node) }
  }

  @Test func aReloadWaitsForAPmxcfsThatIsAboutToJoin() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try rejoinDosWithOutdatedPmxcfs(in: lab)
    try lab.require("corosync-edit reload", on: "dos")
  }

  @Test func aRecoveryWaitsForTheRecordsThatPmxcfsHasMissed() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try rejoinDosWithOutdatedPmxcfs(in: lab)
    try lab.require("corosync-edit recover && grep 'token: 1500' /etc/pve/corosync.conf", on: "dos")
  }

  /// Runs `body` while the pmxcfs of uno is in a network namespace without corosync's sockets.
  private func withPmxcfsThatCannotJoin(in lab: LabCluster, _ body: () throws -> Void) throws {
    try lab.require("systemctl stop pve-cluster && unshare --net pmxcfs")
    defer { _ = try? lab.require("p=$(cat /run/pve-cluster.pid); kill $p") }
    try body()
  }

  @Test func aPmxcfsThatNeverJoinsIsNotTakenForLostQuorum() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    let file = try lab.commonFile()
    try withPmxcfsThatCannotJoin(in: lab) {
      let printed = try lab.require(
        "corosync-edit set totem.token 4000 --yes", status: 1, prints: "corosync-edit doctor")
      #expect(printed.contains("pmxcfs has not joined") && !printed.contains("quorum expected"))
      #expect(try lab.edit("doctor").output.contains("pmxcfs has not joined"))
    }
    #expect(try lab.commonFile() == file)
  }

  @Test func aRestartWarnsOfAPmxcfsThatNeverJoins() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try withPmxcfsThatCannotJoin(in: lab) {
      try lab.require(
        "corosync-edit restart --yes", prints: "uno: corosync has quorum, but pmxcfs has not joined"
      )
    }
  }

  @Test func aPmxcfsWithoutClusterNameIsNotCalledReadOnly() throws {
    let file = try LabCluster.configuration([]).replacing(/\ *cluster_name:.*\n/, with: "")
    let lab = try LabCluster.withSSH(["--like-hosts"], file: file)
    defer { lab.takeDown() }
    let printed = try lab.require("corosync-edit restart --yes && touch /etc/pve/probe")
    // The plan may only say what every restart does to `/etc/pve`.
    let rest = printed.replacing("read-only on each node for some seconds", with: "")
    #expect(!rest.contains("read-only"), "\(printed)")
  }

  @Test func aMemberWithoutProxmoxIsNoFault() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try lab.require("systemctl stop pve-cluster", on: "tres")
    #expect(try lab.edit("verify").status == 1)
    try lab.require("rm -r /var/lib/pve-cluster", on: "tres")
    try lab.require("corosync-edit verify")
    // Without `/etc/pve`, it knows no address at which the others accept ssh.
    try lab.require("corosync-edit verify --here", on: "tres")
  }
}
