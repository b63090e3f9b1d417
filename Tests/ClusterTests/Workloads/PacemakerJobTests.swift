import Glibc
import TestSupport
import Testing

/// Whole jobs on a cluster with a real Pacemaker, whose resources must not notice them.
@Suite(
  .serialized,
  .enabled(
    if: LabCluster.pacemakerObstacle == nil, Comment(rawValue: LabCluster.pacemakerObstacle ?? "")),
  .lab("--ssh", "--pacemaker"))
struct PacemakerJobTests {
  let lab: LabCluster

  init() throws {
    lab = try LabCluster.ofSuite
    try lab.install()
  }

  /// The lines of a log of all nodes that match a pattern.
  private func lines(_ pattern: String, in log: String) throws -> [String] {
    try ClusterTests.nodes.flatMap { try lab.run(["grep", "-s", pattern, log], on: $0).lines }
  }

  /// Runs `body`, and checks that no resource stops but on a node that leaves, and none is fenced.
  private func unnoticed(
    leaving: String? = nil, sourceLocation: SourceLocation = #_sourceLocation,
    _ body: () throws -> Void
  ) throws {
    func stops() throws -> Set<String> {
      Set(try lines("Result of stop operation", in: "/var/log/pacemaker/pacemaker.log"))
    }
    let before = try stops()
    try body()
    #expect(try lab.run(["crm_resource", "--wait"], on: "uno").status == 0)
    let stopped = try stops().subtracting(before).filter { !$0.contains(" on \(leaving ?? ""):") }
    #expect(stopped == [], sourceLocation: sourceLocation)
    #expect(try lines(".", in: "/var/log/fence.log") == [], sourceLocation: sourceLocation)
    let shown = try lab.run(["crm_mon", "--output-as=xml"], on: "uno").output
    #expect(
      shown.ranges(of: #"role="Started""#).count == 4, "\(shown)", sourceLocation: sourceLocation)
    for text in [#"managed="false""#, #"online="false""#] {
      #expect(!shown.contains(text), "\(shown)", sourceLocation: sourceLocation)
    }
  }

  @discardableResult
  private func done(
    _ command: String, sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> String {
    try lab.requireKeepsToPlan("corosync-edit \(command) --yes", sourceLocation: sourceLocation)
  }

  private func daemons() throws -> [String] {
    try ClusterTests.nodes.map { try lab.run(["cat", "/run/corosync.pid"], on: $0).output }
  }

  /// Makes the next calls of `crm_node --remove` change the configuration and not the caches, as
  /// happens by chance on a busy machine.
  private func loseRequestsToForget(_ count: Int) throws {
    let script = """
      #!/bin/sh
      case $1 in --remove=*)
        echo >>"$0.calls"
        if [ "$(wc -l <"$0.calls")" -le \(count) ]; then
          exec cibadmin --delete-all --force --xpath "//*[@uname='${1#*=}']"
        fi
      esac
      exec /usr/sbin/crm_node "$@"
      """
    let install = #"printf '%s\n' "$1" >"$0" && chmod +x "$0""#
    let result = try CommandProcess.run(
      ["sh", "-c", install, "\(lab.labFolder)/bin/crm_node", script])
    try #require(result.status == 0, "\(result)")
  }

  @Test func changesByAReloadDisturbNothing() throws {
    try unnoticed {
      #expect(try done("set totem.token 4000").contains("this cluster: Pacemaker (DC: "))
      let floating = try lab.edit(
        "link", "add", "1", "--network", "10.10.1.0/24", "--addr", "dos=10.10.1.200", "--yes")
      #expect(floating.status == 1 && floating.errors.contains("[address-floats]"), "\(floating)")
      try done("link move 0 --network 10.10.1.0/24")
      try done("key renew")
    }
  }

  @Test func aKeyThatNeedsARestartTakesOneCommand() throws {
    let before = try daemons()
    try unnoticed { try done("quorum set wait_for_all=1 --restart") }
    #expect(Set(try daemons()).isDisjoint(with: before))
    #expect(try lab.run(["corosync-quorumtool"], on: "dos").output.contains("WaitForAll"))
  }

  @Test func aRestartOfAllNodesIsFinishedAfterItsProgramHasDied() throws {
    let before = try daemons()
    try unnoticed {
      let program = try lab.start(LabCluster.program + ["restart", "--all", "--yes"], on: "uno")
      try program.waitForMessage("stop all nodes")
      // corosync starts again at once, so a look at the service could miss that it was stopped.
      let isGone = try poll(within: .seconds(120)) { try daemons()[0] != before[0] ? true : nil }
      try #require(isGone == true)
      kill(program.id, SIGKILL)
      _ = try program.wait()
      let recovered = try lab.edit("recover", on: "dos")
      #expect(recovered.status == 0 && recovered.output.contains("restarted"), "\(recovered)")
    }
    #expect(Set(try daemons()).isDisjoint(with: before))
  }

  @Test func aNodeLeavesAndAnotherMachineJoins() throws {
    let resources = try lab.run(
      ["crm_resource", "-r", "one", "--move", "--node", "tres"], on: "uno")
    let maintenance = ["crm_attribute", "--node", "tres", "--name", "maintenance"]
    for words in [["crm_resource", "--wait"], maintenance + ["--update", "true"]] {
      #expect(try lab.run(words, on: "uno").status == 0, "\(resources)")
    }
    let refused = try lab.edit("node", "remove", "tres", "--stop", "--yes")
    #expect(refused.status == 1 && refused.errors.contains("leave running"), "\(refused)")
    for words in [maintenance + ["--delete"], ["crm_resource", "-r", "one", "--clear"]] {
      #expect(try lab.run(words, on: "uno").status == 0)
    }
    // Another test moves link 0 to network 1.
    let address = try lab.commonFile().contains("10.10.1.3") ? "10.10.1.3" : "10.10.0.3"
    try loseRequestsToForget(12)
    try unnoticed(leaving: "tres") { try done("node remove tres --stop --with-files") }
    for node in ["uno", "dos"] {
      let known = try lab.run(["crm_node", "--list"], on: node).output
      #expect(known.contains("uno") && !known.contains("tres"), "\(known)")
    }
    #expect(try lab.run(["systemctl", "is-enabled", "pacemaker"], on: "tres").status != 0)
    try unnoticed { try done("node add tres --addr \(address) --start") }
    #expect(try lab.run(["systemctl", "is-enabled", "pacemaker"], on: "tres").status == 0)
    let keys = try ["uno", "tres"].map { try lab.run(["cksum", "/etc/pacemaker/authkey"], on: $0) }
    #expect(keys[0].output == keys[1].output)
  }

  @Test func theDoctorNamesAPacemakerThatDoesNotManageTheCluster() throws {
    #expect(try lab.edit("doctor").status == 0)
    _ = try lab.run(["crm_attribute", "-n", "maintenance-mode", "-v", "true"], on: "uno")
    defer { _ = try? lab.run(["crm_attribute", "-n", "maintenance-mode", "-D"], on: "uno") }
    let result = try lab.edit("doctor")
    #expect(result.status == 0 && result.output.contains("maintenance mode"), "\(result)")
  }
}
