import TestSupport
import Testing

/// The dry run, the question and the JSON of each command show one plan, and that is what happens.
@Suite(.serialized) struct OnePlanTests {
  private struct Row {
    /// The arguments, beginning with the name of the command.
    let arguments: String

    /// The scripts that prepare the machines, by node.
    var preparation: KeyValuePairs<String, String> = [:]

    /// False if the command begins without a question.
    var asks = true

    init(_ arguments: String, after preparation: KeyValuePairs<String, String> = [:]) {
      self.arguments = arguments
      self.preparation = preparation
    }

    var unasked: Row {
      var row = self
      row.asks = false
      return row
    }

    /// The command line; the copy that a dry run of `edit` keeps would bring up another question.
    var command: String {
      "rm -rf /var/lib/corosync-edit/candidates; VISUAL='sed -i s/4000/4500/' corosync-edit "
        + arguments
    }
  }

  private static let file = "/etc/corosync/corosync.conf"
  private static let nodes = ClusterTests.nodes + ["cuatro"]
  private static let handEdit =
    #"sed -i 's/config_version: .*/config_version: 100\njoin: 70/' \#(file)"#
  private static let wipe = "systemctl stop corosync; rm -rf /etc/corosync/*"

  /// In each table, a row starts from the cluster that the one before it has left.
  private static let changes: [Row] = [
    Row("set totem.token 4000"), Row("edit"), Row("restore last"), Row("unset totem.token"),
    Row("apply /run/new.conf", after: ["uno": "sed '1i # note' \(file) >/run/new.conf"]),
    Row("sync --from uno", after: ["dos": "sed -i 1d \(file)"]),
    Row("reload", after: ["uno": handEdit, "dos": handEdit, "tres": handEdit]).unasked,
    Row("set totem.join 80 --confirm-within 5m"), Row("rollback").unasked,
    // The first change after a rollback waits for the guards, and says so above its plan.
    Row("quorum set wait_for_all=1", after: ["uno": "corosync-edit set totem.join 90 --yes"]),
    Row("restart --if-needed"),
    Row("unset quorum.wait_for_all --restart"), Row("restart --all"),
    Row("set totem.crypto_cipher none --restart"),
    Row("link add 1 --network 10.10.1.0/24"), Row("link set 1 --priority 5"),
    Row("link move 1 --network 10.10.2.0/24"), Row("link remove 1"),
    Row("recover", after: ["uno": interrupting("link move 0 --network 10.10.1.0/24")]).unasked,
  ]

  private static let jobs: [Row] = [
    Row("key renew"), Row("recover --back", after: ["uno": interrupting("key renew")]).unasked,
    Row("node rename tres drei"), Row("node rename drei tres"),
    Row("node add cuatro --addr 10.10.0.4 --start"),
    Row("qdevice setup qnetd"), Row("qdevice set --tie-breaker highest --restart"),
    Row("qdevice remove --with-service"), Row("qdevice add qnetd --algorithm ffsplit --tls off"),
    Row("qdevice remove"),
    Row("doctor --fix", after: ["cuatro": "systemctl stop corosync; rm \(file)"]),
    Row("node replace cuatro", after: ["cuatro": wipe, "uno": awaitingMembers(3)]),
    Row("node remove cuatro --stop --with-files"),
    Row("node add cuatro --addr 10.10.0.4"), Row("node remove cuatro"),
    Row(
      "quorum expected 1 --force other-partition",
      after: ["dos": wipe, "tres": wipe, "cuatro": wipe, "uno": awaitingMembers(1)]),
    Row("create new --node uno=10.10.0.1 --node dos=10.10.0.2 --start", after: ["uno": wipe]),
    Row(
      "convert --in-place --file /run/old.conf",
      after: ["uno": "sed 's/transport: knet/transport: udpu/; /crypto_/d' \(file) >/run/old.conf"]),
  ]

  /// Returns a script that kills a command when its second step begins, and lets the nodes settle.
  private static func interrupting(_ arguments: String) -> String {
    """
    corosync-edit \(arguments) --yes >/run/said 2>&1 &
    until grep -q '^step 2' /run/said; do sleep 0.02; done
    kill -9 $!; wait
    while corosync-edit recover --dry-run 2>&1 | grep -qE 'change [^ ]+ is |busy'; do sleep 1; done
    """
  }

  private static func awaitingMembers(_ count: Int) -> String {
    "until corosync-quorumtool -s | grep -q '^Nodes: *\(count)$'; do sleep 0.2; done"
  }

  @Test func everyCommandWithADryRunHasARow() throws {
    let names = try LabCluster.commands(withOption: "dry-run")
    #expect(names.contains("link add"))
    let missing = names.filter { name in
      !(Self.changes + Self.jobs).contains { "\($0.arguments) ".hasPrefix("\(name) ") }
    }
    #expect(missing == [])
  }

  /// Returns the number of Pacemaker's resources that have moved.
  @discardableResult
  private func check(_ row: Row, on lab: LabCluster, among nodes: [String]) throws -> Int {
    for (node, script) in row.preparation { try lab.require(script, on: node) }
    let plan = try lab.planOfDryRun(row.command)
    #expect(plan.count > 1, "\(row.arguments)")
    if row.asks {
      let screen = try lab.screenAboveQuestion(of: row.command)
      #expect(screen == Self.foldingLongTaskList(in: plan), "\(row.arguments)")
    }
    return try lab.expectEffects(of: plan) {
      let printed = try lab.requireKeepsToPlan("\(row.command) --yes", among: nodes)
      let lines = LabCluster.comparableLines(of: printed)
      #expect(lines.starts(with: plan), "\(plan)\n\(printed)")
      let tasksLeft = Self.tasks(in: lines, headed: "left to do")
      #expect(Set(tasksLeft).isSubset(of: plan), "\(printed)")
    }
  }

  /// Returns the indented lines below the headings that begin with some words.
  private static func tasks(in lines: [Substring], headed heading: String) -> [Substring] {
    lines.indices.filter { lines[$0].hasPrefix(heading) }.flatMap { index in
      lines[(index + 1)...].prefix { $0.hasPrefix("  ") }
    }
  }

  /// Returns a plan as it stands above a question, where more than four tasks take one line.
  ///
  /// So do the tasks after a move, which in a lab always goes to another interface.
  private static func foldingLongTaskList(in plan: [Substring]) -> [Substring] {
    let heading = "to do after the change"
    let count = tasks(in: plan, headed: heading).count
    guard let start = plan.firstIndex(where: { $0.hasPrefix(heading) }) else { return plan }
    let isOfMove = plan[start].hasSuffix("if the old addresses go away:")
    guard isOfMove || count > 4 else { return plan }
    let summary: Substring =
      if isOfMove {
        "\(heading): nothing while the old addresses stay (see --dry-run)"
      } else {
        "\(heading): \(count) tasks, listed at the end and by --dry-run"
      }
    return plan[..<start] + [summary] + plan[start...].drop { !$0.isEmpty }
  }

  @Test(.needsLab, .enabled(if: LabCluster.pacemakerObstacle == nil, "needs Pacemaker"))
  func everyMoveOfAResourceIsAnnounced() throws {
    let lab = try LabCluster.withSSH(["--pacemaker"])
    defer { lab.takeDown() }
    let withoutStickiness = "crm_attribute -t rsc_defaults -n resource-stickiness -D"
    let removal = Row("node remove tres --stop --with-files")
    let addition = Row("node add tres --addr 10.10.0.3 --start", after: ["uno": withoutStickiness])
    for row in [removal, addition] {
      #expect(try check(row, on: lab, among: ClusterTests.nodes) > 0, "\(row.arguments)")
    }
  }

  @Test(.needsLab, .enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func allChangesShowOnePlan() throws { try checkInNewLab(Self.changes) }

  @Test(.needsLab, .enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func allJobsShowOnePlan() throws { try checkInNewLab(Self.jobs) }

  private func checkInNewLab(_ rows: [Row]) throws {
    let options = ["--nodes", "4", "--networks", "3", "--qnetd", "--no-start"]
    let lab = try LabCluster.withSSH(options, file: LabCluster.configuration(["--nodes", "3"]))
    defer { lab.takeDown() }
    try lab.require("rm -rf /etc/corosync/*", on: "cuatro")
    for node in ClusterTests.nodes + ["qnetd"] { try lab.startDaemon(node) }
    try lab.waitForMembership()
    for row in rows { try check(row, on: lab, among: Self.nodes) }
  }

  @Test(.needsLab, .enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func aRepeatedSetupAnnouncesNoReload() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2", "--qnetd"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit qdevice setup qnetd --yes; systemctl stop corosync-qdevice")
    let plan = try lab.planOfDryRun("corosync-edit qdevice setup qnetd").joined(separator: "\n")
    #expect(plan.contains("corosync-qdevice  starts on uno"), "\(plan)")
    #expect(!plan.contains("reloads") && !plan.contains("no setting changes"), "\(plan)")
  }

  @Test(.needsLab) func aStepThatLeavesOutAFailedMachineIsNotOK() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require(
      """
      systemctl stop corosync && rm /etc/corosync/authkey && mkdir -p /var/lib/corosync-edit &&
      mount -t tmpfs -o size=4k,mode=700 tmpfs /var/lib/corosync-edit &&
      echo >/var/lib/corosync-edit/filler
      """, on: "dos")
    try lab.require(Self.awaitingMembers(2))
    let printed = try lab.require("corosync-edit doctor --fix --yes", status: 5, prints: "ENOSPC")
    #expect(printed.contains("copy the authkey\n  failed, "), "\(printed)")
    #expect(!printed.contains("  ok, "), "\(printed)")
  }

  @Test(.needsLab) func aRepairWarnsOfTheFaultsThatItLeaves() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("chmod 644 /etc/corosync/authkey", on: "tres")
    try lab.require("systemctl stop corosync; rm \(Self.file)", on: "dos")
    try lab.require(Self.awaitingMembers(2))
    let plan = try lab.planOfDryRun("corosync-edit doctor --fix")
    let warnings = plan.filter { $0.hasPrefix("warning: ") }
    #expect(warnings.count == 1 && warnings[0].contains(/tres: .* readable by users/), "\(plan)")
    try check(Row("doctor --fix"), on: lab, among: ClusterTests.nodes)
  }

  @Test(.needsLab) func aRepairSaysWhatToDoAboutANodeThatItLeavesOut() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("systemctl stop corosync; rm \(Self.file)", on: "dos")
    try lab.require("systemctl stop corosync; ip address flush net0", on: "tres")
    try lab.require(Self.awaitingMembers(1))
    let plan = try lab.require("corosync-edit doctor --fix --dry-run", prints: "dry run: ")
    #expect(plan.contains("is down or unreachable\n  hint: check its console"), "\(plan)")
  }

  @Test(.needsLab) func aValueThatNeedsARestartIsNoRestart() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try check(Row("set quorum.wait_for_all 1"), on: lab, among: ClusterTests.nodes)
  }

  @Test(.needsLab, .needsPmxcfs)
  func commandsOnProxmoxShowOnePlan() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    let commands = [
      "set totem.token 4000", "edit", "link add --network 10.10.1.0/24",
      "set quorum.wait_for_all 1 --restart", "key renew", "node remove tres --stop --with-files",
    ]
    for command in commands { try check(Row(command), on: lab, among: ClusterTests.nodes) }
  }
}
