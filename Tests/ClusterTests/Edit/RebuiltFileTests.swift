import TestSupport
import Testing

/// Refused edits by hand that have dropped something, and have left no copy of the running file.
@Suite(.needsLab, .serialized) struct RebuiltFileTests {
  private static let file = "/etc/corosync/corosync.conf"
  private static let newAddresses = "s/ring0_addr: 10.10.0/ring0_addr: 10.10.1/"
  private static let withCipher = "/^totem/a crypto_cipher: aes256"

  /// Edits the file on some nodes with a script for sed, and has the daemons refuse it.
  private func refuse(_ script: String, in lab: LabCluster, on nodes: [String] = ClusterTests.nodes)
    throws
  {
    for node in nodes {
      try lab.require("sed -i -z -E '\(script); \(Self.newAddresses)g' \(Self.file)", on: node)
    }
    _ = try lab.run(["corosync-cfgtool", "-R"])
    try #require(try lab.value("nodelist.local_node_pos", on: "uno") == nil)
  }

  private func withoutNode(_ name: String) -> String { "s/node \\{\\s+name: \(name)[^}]*\\}//" }

  /// Runs `edit` with an editor that applies a script for sed.
  private func edit(_ script: String, in lab: LabCluster) throws -> CommandResult {
    let program = "\(try lab.labFolder)/bin/corosync-edit"
    return try lab.run(
      ["env", "VISUAL=sed -i '\(script)'", program, "edit", "--yes"],
      within: LabCluster.commandLimit)
  }

  @Test func nothingIsWrittenUntilTheUserHasAddedTheCipher() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try refuse("s/crypto_\\w+: \\w+//g", in: lab)
    let edited = try lab.files()

    for command in [["set", "totem.token", "4000"], ["doctor", "--fix"]] {
      let result = try lab.edit(command + ["--yes"])
      let text = result.output + result.errors
      #expect(result.status == 1, "\(result)")
      #expect(text.contains("crypto_cipher") && text.contains("corosync-edit edit"), "\(result)")
    }
    let applied = try lab.edit("apply", Self.file, "--in-steps", "--yes")
    #expect(applied.errors.contains("[encryption-switched-off]"), "\(applied)")
    #expect(try edit("", in: lab).status == 1)
    #expect(try lab.files() == edited)
    #expect(try lab.edit("status").output.contains("cipher unknown, hash sha256 running"))

    let completed = try edit(Self.withCipher, in: lab)
    #expect(completed.status == 0 && completed.errors.contains("[crypto-changed]"), "\(completed)")
    #expect(try lab.commonFile().contains("ring0_addr: 10.10.0.3"))
    #expect(try lab.value("totem.crypto_cipher", on: "tres") == "aes256")
    #expect(try lab.edit("verify").status == 0)
  }

  @Test func aSingleNodeWithAKeyFileMayEncrypt() throws {
    let lab = try LabCluster.withSSH(["--nodes", "1"])
    defer { lab.takeDown() }
    try refuse("s/crypto_\\w+: \\w+//g", in: lab, on: ["uno"])
    let repair = try lab.edit("doctor", "--fix", "--yes")
    #expect(repair.status == 1 && repair.output.contains("crypto_cipher"), "\(repair)")
    #expect(!repair.output.contains("no configuration was found"), "\(repair)")
    #expect(try lab.edit("status").output.contains("unknown encryption running"))
  }

  /// The map can't tell this file from the running one.
  @Test func aFileWhoseAddressesWerePutBackStillLacksTheCipher() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try refuse("s/crypto_\\w+: \\w+//g", in: lab)
    for node in ClusterTests.nodes {
      try lab.require("sed -i 's/10.10.1./10.10.0./' \(Self.file)", on: node)
    }
    let edited = try lab.files()
    let commands = [["set", "totem.token", "4000"], ["set", "totem.config_version", "9"]]
    for command in commands.map({ $0 + ["--yes"] }) + [["reload"]] {
      let result = try lab.edit(command)
      #expect(result.status == 1, "\(result)")
    }
    #expect(try lab.files() == edited)
    #expect(try lab.value("nodelist.local_node_pos", on: "uno") == nil)
  }

  @Test func anOfflineNodeStaysOnceTheUserHasNamedIt() throws {
    let members = ["uno", "dos", "tres"]
    let lab = try LabCluster.withSSH(["--nodes", "4"])
    defer { lab.takeDown() }
    try lab.stopDaemon("cuatro")
    try lab.ssh("stop", "cuatro")
    try refuse(withoutNode("cuatro"), in: lab, on: members)

    let repair = try lab.edit("doctor", "--fix", "--yes")
    #expect(repair.status == 1 && repair.output.contains("nodeid 4"), "\(repair)")
    let completed = try edit("/nodeid: 4/a name: cuatro", in: lab)
    #expect(completed.status == 0, "\(completed)")
    try lab.startDaemon("cuatro")
    try lab.waitForMembership()
    #expect(try lab.value("nodelist.node.3.name", on: "uno") == "cuatro")
  }

  @Test(arguments: ["dos", "tres"])
  func aRepairRecoversALivingNodeAndTheMap(dropped: String) throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try refuse(withoutNode(dropped), in: lab)
    let repair = try lab.edit("doctor", "--fix", "--yes")
    #expect(repair.status == 0, "\(repair)")
    #expect(try lab.commonFile().contains("name: \(dropped)"))
    for node in ClusterTests.nodes {
      #expect(try lab.value("nodelist.local_node_pos", on: node) != nil)
    }
  }

  @Test(
    .needsPmxcfs,
    arguments: [["doctor", "--fix"], ["set", "totem.join", "70"]])
  func aLoadedEditOfTheLocalCopiesIsKept(command: [String]) throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    for node in ClusterTests.nodes {
      try lab.require("sed -i '/^totem/a token: 5000' \(Self.file)", on: node)
    }
    try lab.require("corosync-cfgtool -R")
    let doctor = try lab.edit("doctor")
    #expect(doctor.output.contains("were edited and loaded"), "\(doctor)")
    let result = try lab.edit(command + ["--yes"])
    #expect(result.status == 0, "\(result)")
    try lab.require("grep 'token: 5000' /etc/pve/corosync.conf")
    #expect(try lab.value("totem.token", on: "tres") == "5000")
  }
}
