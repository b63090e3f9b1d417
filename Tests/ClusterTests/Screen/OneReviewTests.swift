import TestSupport
import Testing

/// A change has the same findings and tasks whether its own command, `apply` or a program makes it.
@Suite(.serialized) struct OneReviewTests {
  private struct Answer: Decodable, Equatable {
    struct Preview: Decodable, Equatable {
      struct Task: Decodable, Equatable {
        let isPrerequisite: Bool
        let place: String
        let text: String
      }
      let warnings: [String]
      let notes: [String]
      let effects: [String]
      let tasks: [Task]
    }
    let preview: Preview

    var taskTexts: String { preview.tasks.map(\.text).joined(separator: "\n") }
  }

  /// Each operation starts from the cluster that the one before it has left.
  ///
  /// No machine answers at the address of the added node, so no login can show more of it.
  private static let operations = [
    "link add 1 --network 10.10.1.0/24", "link set 1 --priority 5", "link set 1 --port 5420",
    "link move 1 --network 10.10.2.0/24", "link move 0 --swap 1", "link remove 1",
    "node rename tres drei", "node rename drei tres", "quorum set --votes uno=2 --votes dos=2",
    "quorum set --votes uno=1 --votes dos=1",
    "node add cuatro --addr 10.10.2.9 --votes 0", "node remove cuatro",
    "quorum set wait_for_all=1",
    "qdevice add qnetd --algorithm lms --tls off", "qdevice set --keep-active off",
    "qdevice remove",
  ]

  private static let file = "/run/new.conf"

  private func answer(of script: String, in lab: LabCluster) throws -> Answer {
    try decode(Answer.self, try lab.run(["sh", "-c", script]))
  }

  private func asLibrary(_ verb: String, in lab: LabCluster) throws -> String {
    let program = try CommandProcess.path(ofProduct: "async-call")
    return "PATH=\(try lab.labFolder)/bin:$PATH \(program) \(verb) \(Self.file)"
  }

  /// Returns what `apply` says about the prepared file, after checking that the library agrees.
  private func reviewOfFile(in lab: LabCluster) throws -> Answer {
    let apply = "corosync-edit apply \(Self.file) --owned --in-steps --dry-run"
    let ofApply = try answer(of: "\(apply) --json", in: lab)
    let ofLibrary = try answer(of: asLibrary("preview", in: lab), in: lab)
    #expect(ofLibrary.preview.tasks == ofApply.preview.tasks)
    #expect(ofLibrary.preview.warnings == ofApply.preview.warnings)
    #expect(ofLibrary.preview.notes == ofApply.preview.notes)
    return ofApply
  }

  /// Compares the three routes of an operation, and returns their common answer.
  @discardableResult
  private func compareRoutes(of operation: String, in lab: LabCluster) throws -> Answer {
    let ofCommand = try answer(of: "corosync-edit \(operation) --dry-run --json", in: lab)
    try lab.require("rm -f \(Self.file); corosync-edit \(operation) --output \(Self.file)")
    #expect(try reviewOfFile(in: lab) == ofCommand, "\(operation)")
    return ofCommand
  }

  @Test func everyOperationIsListed() throws {
    let groups = ["link", "node", "quorum", "qdevice"]
    let names = try LabCluster.commands(withOption: "in-steps").filter { name in
      groups.contains { name.hasPrefix("\($0) ") }
    }
    #expect(names.contains("link add"))
    let unlisted = names.filter { name in !Self.operations.contains { $0.hasPrefix(name) } }
    #expect(unlisted == [])
  }

  @Test(.needsLab, .enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func allOperationsHaveOneReview() throws {
    let lab = try LabCluster.withSSH(["--networks", "3", "--qnetd"])
    defer { lab.takeDown() }
    for operation in Self.operations {
      try compareRoutes(of: operation, in: lab)
      // The added node never joins.
      try lab.require("corosync-edit \(operation) --yes --force members")
    }
  }

  @Test(.needsLab) func theDescriptionOfAPreviewIsThePlanOfTheCommand() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("corosync-edit link move 0 --network 10.10.1.0/24 --output \(Self.file)")
    let plan = try lab.planOfDryRun("corosync-edit apply \(Self.file) --owned --in-steps")
    let description = try lab.require(asLibrary("describe", in: lab))
    #expect(LabCluster.comparableLines(of: description + "\n").starts(with: plan), "\(description)")
  }

  @Test(.needsLab, .enabled(if: LabCluster.pacemakerObstacle == nil, "needs Pacemaker"))
  func underPacemakerAnAddedNodeIsWarnedOfItsCIB() throws {
    let lab = try LabCluster.withSSH(["--pacemaker"])
    defer { lab.takeDown() }
    // With fencing or a vote, a machine that does not answer would be refused.
    try lab.require(
      "crm_attribute -n stonith-enabled -v false && "
        + "until grep -q stonith-enabled /var/lib/pacemaker/cib/cib.xml; do sleep 0.2; done")
    let added = try compareRoutes(of: "node add cuatro --addr 10.10.0.9 --votes 0", in: lab)
    #expect(added.preview.warnings.contains { $0.contains("CIB of its own") }, "\(added)")
    #expect(added.taskTexts.contains("/var/lib/pacemaker/cib"), "\(added)")

    // While Pacemaker runs, every route refuses a rename unless it is forced.
    let options = "--force node-renamed --dry-run --json"
    let renamed = try answer(of: "corosync-edit node rename tres drei \(options)", in: lab)
    try lab.require("sed 's/name: tres/name: drei/' /etc/corosync/corosync.conf >\(Self.file)")
    #expect(try answer(of: "corosync-edit apply \(Self.file) \(options)", in: lab) == renamed)
    #expect(renamed.taskTexts.contains("in the CIB"), "\(renamed)")
  }

  @Test(.needsLab, .enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func aDeviceWithoutCertificatesHasOneReview() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2", "--qnetd"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit quorum set two_node=1 --yes; rm -r /etc/corosync/qdevice")
    func prepare(_ host: String) throws {
      let add = "corosync-edit qdevice add \(host) --algorithm ffsplit"
      try lab.require("\(add) --dry-run", status: 1)
      try lab.require("cp /etc/corosync/corosync.conf \(Self.file); \(add) -y -f \(Self.file)")
    }
    try prepare("witness.invalid")
    try lab.require(
      "corosync-edit apply \(Self.file) --owned --yes", status: 1, prints: "device-host-unknown")
    try prepare("10.10.0.100")
    let apply = "corosync-edit apply \(Self.file) --owned"
    try lab.require("\(apply) --yes", status: 1, prints: "[device-certificates]")
    try lab.require("! { \(asLibrary("preview", in: lab)); }", prints: "certificates")
    let forced = "\(apply) --force device-certificates"
    let answer = try answer(of: "\(forced) --dry-run --json", in: lab)
    #expect(answer.preview.warnings.contains { $0.contains("certificates") }, "\(answer)")
    #expect(answer.preview.tasks.contains { $0.isPrerequisite && $0.text.contains("setup") })
    try lab.require("\(forced) --yes")
  }

  @Test(.needsLab, .needsPmxcfs)
  func onProxmoxEveryRouteHasTheTasks() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try lab.require(#"printf '[global]\n\tmon_host = 10.10.0.3\n' >/etc/pve/ceph.conf"#)
    let move = try compareRoutes(of: "link move 0 --network 10.10.1.0/24", in: lab)
    #expect(move.taskTexts.contains("Ceph"), "\(move)")
    try compareRoutes(of: "node rename tres drei", in: lab)

    let add = "corosync-edit node add cuatro --addr 10.10.0.4 --yes"
    try lab.require(add, status: 1, prints: "pvecm add")
    try lab.require("cat /etc/pve/corosync.conf >\(Self.file); \(add) --file \(Self.file)")
    try lab.requireRefusal(of: "apply \(Self.file) --owned", by: "no-node-can-fail")
    let forced = try answer(
      of: "corosync-edit apply \(Self.file) --owned --force no-node-can-fail --dry-run --json",
      in: lab)
    let warnings = forced.preview.warnings
    #expect(warnings.contains { $0.contains(/pvecm add.*no node can fail/) }, "\(warnings)")
  }

  @Test(.needsLab, .needsPmxcfs)
  func aFormerMemberOfProxmoxComesBackByThePrintedCommand() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try lab.stopDaemon("tres")
    try lab.waitForMembership()
    try lab.require("corosync-edit node remove tres --yes")
    try lab.require("corosync-edit restore last --yes", prints: ": corosync-edit doctor --fix\n")
    try lab.require("corosync-edit doctor --fix --yes")
    try lab.require("corosync-edit verify", prints: "3 members")
  }

  @Test(.needsLab) func aRestoreOfARemovedNodeSaysWhatIsLeftToDo() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("corosync-edit node remove tres --stop --yes")
    try lab.require("corosync-edit restore last --yes", prints: "left to do on tres:")
  }
}
