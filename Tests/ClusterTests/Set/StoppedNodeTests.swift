import FoundationEssentials
import TestSupport
import Testing

/// A whole file for a node whose corosync is stopped, as a play on all hosts brings it.
@Suite(.needsLab, .serialized) struct StoppedNodeTests {
  private struct Answer: Decodable {
    struct Preview: Decodable {
      struct Task: Decodable {
        let isPrerequisite: Bool
        let place: String
        let text: String
      }
      let tasks: [Task]
      let changes: [String]
    }
    let result: String
    let reasons: [String]
    let warnings: [String]?
    let preview: Preview?
  }

  private let folder: CommandFolder

  init() throws { folder = try CommandFolder() }

  private func apply(
    _ content: String, _ options: [String] = ["--yes"], on node: String = "tres", in lab: LabCluster
  ) throws -> Answer {
    let path = try folder.write("wanted.conf", content)
    let result = try lab.edit(["apply", path, "--owned", "--json"] + options, on: node)
    return try JSONDecoder().decode(Answer.self, from: Data(result.output.utf8))
  }

  private func expectRefusal(
    of content: String, saying reason: String, in lab: LabCluster,
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    let before = try lab.files()
    let answer = try apply(content, in: lab)
    #expect(answer.result == "failed", "\(answer)", sourceLocation: sourceLocation)
    #expect(
      answer.reasons.last?.contains(reason) == true, "\(answer)", sourceLocation: sourceLocation)
    #expect(try lab.files() == before, sourceLocation: sourceLocation)
  }

  private func setToken(_ token: Int, _ options: String = "", in lab: LabCluster) throws {
    try lab.leavingOut("tres") {
      try lab.require("corosync-edit set totem.token \(token) --force members --yes \(options)")
    }
  }

  @Test func aNodeGetsTheFileOfTheMembersOnlyIfAllRunTheWantedSettings() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let original = try lab.commonFile()
    try lab.stopDaemon("tres")
    try setToken(4000, in: lab)
    try setToken(5000, in: lab)
    let running = try lab.files()[0]
    let wanted = running.replacing(/config_version: \d+/, with: "config_version: 1")

    try expectRefusal(of: original, saying: "with other settings (totem.token: 5000 -> ", in: lab)
    try lab.ssh("stop", "dos")
    try expectRefusal(of: wanted, saying: "not all members", in: lab)
    try lab.ssh("start", "dos")

    let editByHand = "sed -i 's/token: %/token: @/' /etc/corosync/corosync.conf"
    for node in ["uno", "dos"] {
      try lab.require(
        editByHand.replacing("%", with: "5000").replacing("@", with: "6000"), on: node)
    }
    try expectRefusal(
      of: wanted.replacing("token: 5000", with: "token: 6000"), saying: "from what is running",
      in: lab)
    for node in ["uno", "dos"] {
      try lab.require(
        editByHand.replacing("%", with: "6000").replacing("@", with: "5000"), on: node)
    }

    let written = try apply(wanted, ["--yes", "--in-steps", "--restart"], in: lab)
    #expect(written.result == "written" && written.warnings == [], "\(written)")
    #expect(try lab.files()[2] == running)
    #expect(try apply(wanted, in: lab).result == "unchanged")

    try setToken(7000, "--confirm-within 5m", in: lab)
    try expectRefusal(of: try lab.files()[0], saying: "unfinished on uno and dos", in: lab)
    try lab.require("corosync-edit confirm")
    try lab.require("corosync-edit set totem.token 7000 --yes", on: "tres")
    try lab.startDaemon("tres")
    try lab.waitForMembership()
    try lab.commonFile()
  }

  @Test func theAdviceAfterOtherSettingsBringsTheNodeBack() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.stopDaemon("tres")
    try setToken(4000, in: lab)
    let change = "corosync-edit set totem.token 5000 --yes"
    let refusal = try lab.require(change, on: "tres", status: 1)
    let advice = try #require(refusal.firstMatch(of: /run on uno: ([^;]+);/), "\(refusal)").1
    try lab.require("\(advice) --yes")
    try lab.require(change, on: "tres")
    #expect(try lab.commonFile().contains("token: 5000"))
  }

  @Test func aMachineThatTheMembersDoNotListGetsNoFile() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let withNode = try lab.commonFile()
    try lab.require("corosync-edit node remove tres --stop --yes")
    try lab.reinstall("tres")
    try expectRefusal(of: try lab.files()[0], saying: "does not list this machine", in: lab)
    try expectRefusal(of: withNode, saying: "with other settings", in: lab)
  }

  @Test func aFirstFileHasNoWordOfReloadsOrRunningNodes() throws {
    let lab = try LabCluster.withSSH(["--no-start"])
    defer { lab.takeDown() }
    let wanted = try lab.files()[0]
    for node in ClusterTests.nodes { try lab.reinstall(node) }
    let first = try apply(wanted, in: lab)
    #expect(first.result == "written" && first.warnings == [], "\(first)")
    #expect(first.preview?.tasks.isEmpty == true, "\(first)")
    #expect(first.preview?.changes.contains { $0.contains(/reload|restart/) } == false, "\(first)")

    for node in ["uno", "tres"] { try lab.ssh("stop", node) }
    let alone = try apply(wanted, on: "dos", in: lab)
    #expect(alone.result == "written" && alone.warnings?.count == 1, "\(alone)")
    #expect(alone.warnings?.first?.hasPrefix("uno and tres can't be reached") == true, "\(alone)")
  }

  @Test(.enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func onlyUnmetPrerequisitesOfADeviceAreListed() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2", "--qnetd"])
    defer { lab.takeDown() }
    let wanted = try lab.edit("qdevice", "add", "qnetd", "--algorithm=ffsplit", "-o", "-").output
    func prerequisites() throws -> [String] {
      let options = [
        "--dry-run", "--force", "device-package-missing", "--force", "device-certificates",
      ]
      let preview = try #require(try apply(wanted, options, on: "uno", in: lab).preview)
      return preview.tasks.filter(\.isPrerequisite).map { "\($0.place): \($0.text)" }
    }
    #expect(try prerequisites() == [])

    try lab.require("echo LoadState=not-found >/run/units/corosync-qdevice", on: "dos")
    #expect(try prerequisites() == ["on dos: install the package corosync-qdevice"])
    try lab.require("rm -r /run/units/corosync-qdevice /etc/corosync/qdevice", on: "dos")
    let partial = try #require(try prerequisites().first)
    #expect(partial.contains("no certificates were found on dos"))
    try lab.require("rm -r /etc/corosync/qdevice")
    #expect(try prerequisites().map { $0.contains("corosync-qdevice-net-certutil -Q") } == [true])

    try lab.forgetSignedCertificates()
    let setup = try #require(partial.firstRange(of: "corosync-edit qdevice setup"))
    try lab.require("\(partial[setup.lowerBound...]) --yes")
    #expect(try lab.commonFile(of: ["uno", "dos"]).contains("host: qnetd"))
  }
}
