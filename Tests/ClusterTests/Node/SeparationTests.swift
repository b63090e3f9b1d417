import TestSupport
import Testing

/// Nodes with the real pmxcfs are made to stand alone.
@Suite(.serialized, .needsLab, .needsPmxcfs)
struct SeparationTests {
  private static func removal(of node: String) -> String {
    "node remove \(node) --stop --with-files"
  }
  private static func separation(of node: String) -> String {
    "corosync-edit \(removal(of: node)) --yes"
  }

  /// Leaves out the file in which every change notes who has the lock.
  private static let checksums = """
    cd /etc/pve && find . -type f ! -name '.*' ! -name corosync.conf ! -name corosync.conf.bak \
      ! -name 'lrm_status*' |
    grep -vx ./priv/corosync-edit/lock | sort | xargs sha256sum
    """

  /// Starts nodes that have a guest each; uno's is an HA resource.
  private func cluster(of count: Int) throws -> LabCluster {
    let file = try LabCluster.configuration(["--nodes", "\(count)"])
      .replacing(/\ *two_node: 1\n/, with: "")
    let lab = try LabCluster.withSSH(["--like-hosts", "--nodes", "\(count)"], file: file)
    for (index, node) in ClusterTests.nodes.prefix(count).enumerated() {
      let guests = "/etc/pve/nodes/\(node)/qemu-server"
      try lab.require("mkdir -p \(guests) && echo 'name: \(node)' >\(guests)/10\(index).conf")
    }
    try lab.require("mkdir /etc/pve/ha && echo 'vm: 100' >/etc/pve/ha/resources.cfg")
    return lab
  }

  private func expectAlone(
    _ node: String, in lab: LabCluster, sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    let script = """
      set -ex
      for round in before after; do
        echo $round >/etc/pve/probe
        grep -x 'name: \(node)' /etc/pve/nodes/\(node)/qemu-server/*.conf
        for file in pve/corosync.conf pve/ha/resources.cfg corosync/corosync.conf corosync/authkey
        do test ! -e /etc/$file; done
        test "$(systemctl is-active corosync)" = inactive
        systemctl is-active pve-cluster && systemctl restart pve-cluster
      done
      sqlite3 "$(ls /var/lib/corosync-edit/replaced/*/config.db | head -1)" 'select name from tree' |
        grep -x corosync.conf
      test ! -e /var/lib/corosync-edit/job/record
      corosync-edit guard
      corosync-edit doctor
      for command in status history recover; do
        corosync-edit $command 2>/run/said || echo "exit $?" >>/run/said
        grep 'stands alone' /run/said
        grep -x 'exit 2' /run/said
      done
      """
    try lab.require(script, on: node, sourceLocation: sourceLocation)
  }

  @Test func oneOfThreeIsSeparatedOnceItSharesNothing() throws {
    let lab = try cluster(of: 3)
    defer { lab.takeDown() }
    try lab.require("echo 'nfs: nas' >/etc/pve/storage.cfg")
    try lab.require(Self.separation(of: "tres"), status: 1, prints: "pvesm set nas --nodes uno,dos")
    try lab.require("echo '  nodes uno,dos' >>/etc/pve/storage.cfg")
    let guest = "/etc/pve/nodes/tres/qemu-server/200.conf"
    try lab.require("echo 'scsi0: nas:200/a.raw' >\(guest)")
    try lab.require(Self.separation(of: "tres"), status: 1, prints: "[guest-volumes]")
    try lab.require("echo 'nvmeof: san' >>/etc/pve/storage.cfg; echo 'sata0: san:nvme-1' >\(guest)")
    let said = try lab.require(Self.separation(of: "tres"), status: 1, prints: "[guest-volumes]")
    #expect(said.contains("[shared-storage]"), "\(said)")
    try lab.require("echo '  nodes uno,dos' >>/etc/pve/storage.cfg")
    try lab.require("rm \(guest) && corosync-edit set totem.token=3500 --yes")
    try lab.require("mkdir /run/dependents; echo active >/run/dependents/pve-ha-crm", on: "tres")
    let before = try lab.require(Self.checksums)
    try lab.require(Self.separation(of: "tres"), prints: "/etc/pve/nodes/tres")
    try expectAlone("tres", in: lab)
    try lab.require("grep -x active /run/dependents/pve-ha-crm", on: "tres")
    for node in ["uno", "dos"] { #expect(try lab.require(Self.checksums, on: node) == before) }
    try lab.require("corosync-edit verify && touch /etc/pve/probe")

    try lab.require("corosync-edit recover --back", prints: "pvecm add")
    for (node, change) in [("uno", "last"), ("dos", "last"), ("uno", "1")] {
      try lab.require(
        "corosync-edit restore \(change) --yes", on: node, status: 1, prints: "pvecm add")
    }
    try lab.require("corosync-edit restore 1 --only-this --yes")
    // Without the record of the separation, the missing file is a fault.
    try lab.require(
      "rm -r /var/lib/corosync-edit/replaced; corosync-edit doctor", on: "tres", status: 1)
  }

  @Test(.verySlow) func theHintForAPeerWithoutThePackageCanBePasted() throws {
    let lab = try cluster(of: 3)
    defer { lab.takeDown() }
    let folder = try lab.labFolder
    try lab.require("mv \(folder)/bin/corosync-edit \(folder)/")
    let refusal = try lab.require("\(folder)/\(Self.separation(of: "tres"))", on: "tres", status: 1)
    let hint = try #require(
      refusal.firstMatch(of: /run on (?<node>\w+): (?<line>\/.*)/), "\(refusal)")
    try lab.require("\(hint.line) --dry-run", on: String(hint.node))
  }

  @Test func aFileInTheMountPointIsMovedAsAdvised() throws {
    let lab = try cluster(of: 3)
    defer { lab.takeDown() }
    // This stands for a program that writes to /etc/pve just after the service has stopped.
    let wrapper = "\(try lab.labFolder)/bin/pmxcfs"
    try lab.require(
      """
      printf '#!/bin/sh\\ntouch /etc/pve/probe; exec %s "$@"\\n' "$(command -v pmxcfs)" >/run/pmxcfs
      install /run/pmxcfs \(wrapper)
      """)
    let said = try lab.require(
      Self.separation(of: "tres"), status: 5, prints: "mountpoint is not empty")
    let command = try #require(said.firstMatch(of: /on the console of tres: (.*)/), "\(said)").1
    try lab.require("rm \(wrapper) && \(command)", on: "tres")
    try lab.require("corosync-edit recover")
    try expectAlone("tres", in: lab)
  }

  /// Starts a cluster of one, whose host name then changes from uno to atlas.
  private func renamedNode() throws -> LabCluster {
    let file = try LabCluster.configuration(["--nodes", "1"]).replacing("10.10.0.1", with: "uno")
    let lab = try LabCluster.withSSH(["--pmxcfs", "--nodes", "1"], file: file)
    try lab.require(
      """
      set -e
      mkdir /etc/pve/nodes/uno/qemu-server
      echo 'name: uno' >/etc/pve/nodes/uno/qemu-server/100.conf
      systemctl stop corosync; systemctl stop pve-cluster
      sed s/uno/atlas/g /etc/hosts >/run/hosts; mount --bind /run/hosts /etc/hosts
      hostname atlas; systemctl start pve-cluster
      """)
    return lab
  }

  @Test(arguments: ["uno", "atlas"]) func aRenamedOnlyNodeKeepsItsGuests(name: String) throws {
    let lab = try renamedNode()
    defer { lab.takeDown() }
    let said = try lab.require(Self.separation(of: name))
    let move = try #require(said.firstMatch(of: /move them: (.*)/), "\(said)").1
    try lab.require("\(move) && test -e /etc/pve/nodes/atlas/qemu-server/100.conf")
  }

  @Test func aRenameIsFinishedAsTheDoctorSays() throws {
    let lab = try renamedNode()
    defer { lab.takeDown() }
    let said = try lab.require("corosync-edit doctor", status: 1, prints: Self.removal(of: "atlas"))
    let commands = try #require(said.firstMatch(of: /finish the rename: (.*)/), "\(said)").1
    for command in commands.split(separator: " && ") { try lab.require("\(command) --yes") }
    try lab.require("corosync-edit verify && touch /etc/pve/probe")
  }

  @Test(arguments: ["delnode", "node rm"]) func theHintForARemovalIsAccepted(guess: String) throws {
    let lab = try cluster(of: 3)
    defer { lab.takeDown() }
    try lab.require("systemctl stop corosync; sleep 3", on: "tres")
    let said = try lab.require("corosync-edit \(guess) tres", status: 64)
    let command = try #require(said.firstMatch(of: /remove a node: (.*)/), "\(said)").1
    try lab.require("\(command) --yes")
  }

  @Test func twoNodesBecomeTwoMachines() throws {
    let lab = try cluster(of: 2)
    defer { lab.takeDown() }
    let before = try lab.require(Self.checksums)
    try lab.require(Self.separation(of: "dos"))
    #expect(try lab.require(Self.checksums) == before)
    try lab.require(Self.separation(of: "uno"), status: 1, prints: "[ha-guests]")
    try lab.require(": >/etc/pve/ha/resources.cfg && \(Self.separation(of: "uno"))")
    for node in ["uno", "dos"] { try expectAlone(node, in: lab) }
  }

  @Test func aNodeWhosePeerIsDeadStandsAlone() throws {
    let lab = try cluster(of: 2)
    defer { lab.takeDown() }
    try lab.crash("uno")
    try lab.require("while corosync-quorumtool -s >/dev/null; do sleep 1; done", on: "dos")
    try lab.require(Self.separation(of: "dos"), on: "dos", status: 1, prints: "[still-counted]")
    try lab.require("\(Self.separation(of: "dos")) --force still-counted", on: "dos")
    try expectAlone("dos", in: lab)
  }

  @Test func aClusterWithoutQuorumIsDissolvedAsAdvised() throws {
    let lab = try cluster(of: 3)
    defer { lab.takeDown() }
    try lab.require(": >/etc/pve/ha/resources.cfg")
    for node in ["dos", "tres"] { try lab.cut(node, network: 0) }
    for node in ClusterTests.nodes {
      try lab.require(
        "until corosync-quorumtool -s | grep -x 'Nodes: *1'; do sleep 1; done", on: node)
    }
    try lab.require("corosync-edit node remove uno --yes", status: 1, prints: "dissolve")
    let refusal = try lab.edit(Self.removal(of: "uno").split(separator: " ").map(String.init))
    let advice = try #require(
      refusal.errors.firstMatch(of: /with its own name: (.*)/), "\(refusal)")
    #expect(!refusal.errors.contains("first run on"), "\(refusal)")
    for node in ClusterTests.nodes {
      try lab.require("\(advice.1.replacing("uno", with: node)) --yes", on: node)
      try expectAlone(node, in: lab)
    }
  }

  @Test(arguments: [2, 3]) func aRemovedNodeFollowsTheDoctor(count: Int) throws {
    let lab = try cluster(of: count)
    defer { lab.takeDown() }
    try lab.require("systemctl stop corosync; sleep 3", on: "dos")
    if count == 2 { try lab.require("corosync-edit quorum expected 1 --yes") }
    try lab.require("corosync-edit node remove dos --yes")
    let report = try lab.require(
      "corosync-edit doctor", on: "dos", status: 1, prints: "was removed")
    let command = try #require(report.firstMatch(of: /run: (.*)/), "\(report)").1
    try lab.require("\(command) --yes", on: "dos")
    try expectAlone("dos", in: lab)
  }

  @Test func aLocalPmxcfsThatDoesNotExitIsKilled() throws {
    let lab = try cluster(of: 2)
    defer { lab.takeDown() }
    let folder = try lab.labFolder
    try lab.require(
      """
      install /dev/stdin \(folder)/bin/pmxcfs <<'END'
      #!/bin/sh
      trap '' TERM
      touch /run/ignores-sigterm
      exec \(folder)/pmxcfs "$@"
      END
      """)
    try lab.require(Self.separation(of: "dos"))
    try lab.require("test -e /run/ignores-sigterm", on: "dos")
    try expectAlone("dos", in: lab)
  }

  @Test func aKilledJobIsRolledBackOrFinished() throws {
    let lab = try cluster(of: 2)
    defer { lab.takeDown() }
    let file = unversioned(try lab.commonFile(of: ["uno", "dos"]))
    try lab.killJob(Self.removal(of: "dos"), atSystemctl: "disable corosync.service")
    try lab.require("sleep 5; corosync-quorumtool -s && touch /etc/pve/probe")
    try lab.require("corosync-edit recover --back")
    try lab.require("touch /etc/pve/probe", on: "dos")
    #expect(unversioned(try lab.commonFile(of: ["uno", "dos"])) == file)
    try lab.killJob(Self.removal(of: "dos"), atSystemctl: "start pve-cluster.service")
    try lab.require(
      "corosync-edit recover --back", status: 1, prints: "can no longer be rolled back")
    try lab.require("corosync-edit recover")
    try expectAlone("dos", in: lab)
  }
}
