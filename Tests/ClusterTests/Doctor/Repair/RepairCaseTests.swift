import TestSupport
import Testing

/// Broken clusters in which a remedy for one node alone does harm or falls short.
@Suite(.serialized, .needsLab) struct RepairCaseTests {
  private let pair = ["uno", "dos"]

  /// The example has nodeid 1 and quorum, but dos is neither uno nor the working partition.
  @Test func aNodeThatStillRunsTheExampleIsRestarted() throws {
    let file = try LabCluster.configuration(["--nodes", "2"])
      .replacing("config_version: 1", with: "")
    let lab = try LabCluster.withSSH(["--nodes", "2", "--no-start"], file: file)
    defer { lab.takeDown() }
    let path = try lab.configuration(of: "dos")
    try CommandFile.write(Array(BrokenCluster.Texts.example.utf8), to: path)
    try lab.startDaemon("dos")
    try CommandFile.write(Array(file.utf8), to: path)
    try lab.startDaemon("uno")
    let daemon = try lab.daemon(of: "uno")

    for node in pair {
      let advice = try lab.require("corosync-edit doctor", on: node, status: 1, prints: "--fix")
      #expect(!advice.contains("ip addr"), "\(advice)")
    }
    let (answer, result) = try lab.repair(on: "uno")
    #expect(result.status == 0 && answer.result == "repaired", "\(result)")
    try lab.expectOneCluster(pair, "\(result)")
    #expect(try lab.files(of: pair) == [file, file])
    #expect(try lab.daemon(of: "uno") == daemon)
  }

  /// `apply` only passes a content to the library, as any other program would.
  @Test(
    arguments: [
      "corosync-edit link move 0 --network 10.10.1.0/24",
      "sed s/10.10.0./10.10.1./ /etc/corosync/corosync.conf | corosync-edit apply - --in-steps",
    ])
  func aLinkMovesOffADeadNetworkWhoseAddressesAreStillThere(command: String) throws {
    let file = try LabCluster.configuration(["--nodes", "2"])
      .replacing("quorum {", with: "quorum {\n    two_node: 1")
    let lab = try LabCluster.withSSH(["--nodes", "2", "--no-start"], file: file)
    defer { lab.takeDown() }
    try lab.split(0, ["dos"])
    for node in pair { try lab.startDaemon(node) }

    let output = try lab.require("\(command) --ssh uno=10.10.1.1 --yes", on: "dos")
    try lab.expectOneCluster(pair, "\(output)")
    #expect(
      unversioned(try lab.commonFile(of: pair))
        == unversioned(file).replacing("10.10.0.", with: "10.10.1."))
  }

  @Test func syncShowsAndKeepsTheEditThatANodeLoses() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let edit = #"sed -i 's/transport: knet/&\n    token: 9000/' /etc/corosync/corosync.conf"#
    try lab.require(edit, on: "dos")
    let files = try lab.files()
    let edited = try lab.checksums(on: "dos")

    let dryRun = try lab.require("corosync-edit sync --from uno --dry-run")
    #expect(dryRun.contains(/\n- +token: 9000/), "\(dryRun)")
    #expect(try lab.files() == files)

    let output = try lab.require("corosync-edit sync --from uno --yes")
    #expect(output.contains(/\n- +token: 9000/), "\(output)")
    #expect(unversioned(try lab.commonFile()) == unversioned(files[0]))
    #expect(Set(try lab.keptChecksums(on: "dos")).isSuperset(of: edited))
  }

  @Test func machinesWithSwappedAddressesAreToldApart() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    for (node, address) in [("dos", "10.10.0.3"), ("tres", "10.10.0.2")] {
      try lab.require("systemctl stop corosync", on: node)
      try lab.require("ip -4 address flush net0 && ip address add \(address)/24 dev net0", on: node)
    }
    try lab.require("ip neighbour flush all")

    let move = "corosync-edit link move 0 --addr dos=10.10.0.3 --addr tres=10.10.0.2"
    for command in ["doctor", "doctor --fix --yes"] {
      try lab.require("corosync-edit \(command)", status: 1, prints: "run: \(move)\n")
    }
    let output = try lab.require("\(move) --yes")
    try lab.expectOneCluster(ClusterTests.nodes, "\(output)")
  }

  @Test func aMistypedClusterNameIsCorrectedEvenWithoutAKey() throws {
    let lab = try LabCluster.withSSH(["--crypto", "none"])
    defer { lab.takeDown() }
    let file = try lab.commonFile()
    let typo = "sed -i 's/cluster_name: .*/&x/' /etc/corosync/corosync.conf"
    try lab.require("systemctl stop corosync && \(typo)", on: "tres")
    try lab.require("corosync-edit doctor --fix --yes", on: "tres")
    #expect(try lab.commonFile() == file)

    // With that name a node still joins, and keeps the name until it restarts.
    try lab.require("\(typo) && systemctl restart corosync", on: "tres")
    try lab.waitForMembership()
    try lab.require("corosync-edit doctor --fix --yes", prints: "restart --if-needed")
    try lab.require("corosync-edit restart --if-needed --yes", on: "tres")
    try lab.expectOneCluster(ClusterTests.nodes, "after the restart")
  }

  @Test func aNodeThatWasCutDownToAClusterOfItsOwnComesBackAsAdvised() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let alone = try lab.commonFile().replacing(/\n\tnode \{\n\t\tname: (dos|tres)[^}]*\}/, with: "")
    try lab.require("systemctl stop corosync")
    try CommandFile.write(Array(alone.utf8), to: lab.configuration(of: "uno"))
    try lab.startDaemon("uno")

    let repair = "corosync-edit doctor --fix --yes"
    for node in ["dos", "tres"] { try lab.require("systemctl stop corosync", on: node) }
    try lab.require(repair, on: "dos", status: 1, prints: "run on uno: corosync-edit node add dos")
    #expect(try lab.daemon(of: "dos").isEmpty)

    for node in ["dos", "tres"] { try lab.startDaemon(node) }
    try lab.require(repair, on: "dos", status: 1, prints: "move its corosync.conf away")
    try lab.require("systemctl stop corosync && mv /etc/corosync/corosync.conf /run")
    let output = try lab.require(repair, on: "dos")
    try lab.expectOneCluster(ClusterTests.nodes, "\(output)")
  }

  @Test func aPortThatOnlyOneNodeHasTakenUpIsNoFirewall() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let interface = #"interface {\n linknumber: 0\n mcastport: 5415\n }"#
    for node in ClusterTests.nodes {
      try lab.require(
        "sed -i 's/transport: knet/&\\n \(interface)/' /etc/corosync/corosync.conf", on: node)
    }
    try lab.require("corosync-cfgtool -R")
    try lab.require("systemctl restart corosync", on: "tres")

    let advice = try lab.require(
      "corosync-edit doctor", status: 1, prints: "restart --all --force members")
    #expect(!advice.contains("blocked"), "\(advice)")
    let output = try lab.require("corosync-edit restart --all --force members --yes")
    try lab.waitForMembership()
    try lab.expectOneCluster(ClusterTests.nodes, "\(output)")
  }

  @Test func theFolderOfAKeyFileIsCreated() throws {
    let file = try LabCluster.configuration()
      .replacing("transport: knet", with: "transport: knet\n    keyfile: /etc/corosync/keys/a.key")
    let lab = try LabCluster.withSSH(["--no-start"], file: file)
    defer { lab.takeDown() }
    try lab.require("install -D -m 0400 /etc/corosync/authkey /etc/corosync/keys/a.key")

    let output = try lab.require("corosync-edit doctor --fix --yes")
    try lab.expectOneCluster(ClusterTests.nodes, "\(output)")
  }

  /// Each daemon has read another key, and the files are equal again.
  @Test func allNodesAreRestartedEvenIfEachIsAlone() throws {
    let lab = try LabCluster.withSSH(["--no-start"])
    defer { lab.takeDown() }
    let key = try CommandFile.read(lab.keyFile(of: "uno"))
    for (number, node) in zip(UInt8(1)..., ClusterTests.nodes) {
      let path = try lab.keyFile(of: node)
      try CommandFile.write(key.map { $0 ^ number }, to: path, mode: 0o400)
      try lab.startDaemon(node)
      try CommandFile.write(key, to: path, mode: 0o400)
    }
    let daemons = try ClusterTests.nodes.map(lab.daemon)

    let output = try lab.require("corosync-edit restart --all --yes")
    try lab.expectOneCluster(ClusterTests.nodes, "\(output)")
    #expect(Set(try ClusterTests.nodes.map(lab.daemon)).isDisjoint(with: daemons))
  }
}
