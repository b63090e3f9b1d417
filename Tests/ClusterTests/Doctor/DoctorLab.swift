import TestSupport
import Testing

/// A lab in which the node tres gets problems for `doctor`.
struct DoctorLab {
  /// A problem on the node tres.
  struct Fault {
    /// The name of the cause that must be reported first.
    let cause: String

    /// A part of the first line.
    let words: String

    /// The command that causes the problem; `$c` is the file and `$k` the key.
    let make: String

    /// The command that corrects what the printed commands leave.
    var mend = "true"

    /// False if the printed commands can't help here, or if there are none.
    var isFollowed = true
  }

  let lab: LabCluster

  /// Makes the nodes reach each other with ssh over another network than that of the links.
  init() throws {
    lab = try LabCluster.ofSuite
    try lab.install()
    let hosts = try "\(lab.labFolder)/hosts"
    let text = try CommandFile.text(hosts).replacing(#/10\.10\.0\.(\d) /#) { "10.10.1.\($0.1) " }
    try CommandFile.write(Array(text.utf8), to: hosts)
  }

  @discardableResult
  func shell(_ script: String, on node: String = "tres") throws -> CommandResult {
    let script = "c=/etc/corosync/corosync.conf; k=/etc/corosync/authkey; \(script)"
    let result = try lab.run(["bash", "-c", script], on: node)
    if result.status != 0 { throw CommandFailure("\(node): \(script): \(result)") }
    return result
  }

  struct Answer: Decodable {
    struct Cause: Decodable {
      let node: String?
      let cause: String
      let message: String
      let commands: [String]
      let commandsOn: String?
    }

    let healthy: Bool
    let causes: [Cause]
  }

  /// Returns the report of the machine itself, and the answer of another node.
  private func ask() throws -> (own: CommandResult, answer: Answer) {
    let command = try LabCluster.program + ["doctor"]
    let own = try lab.start(command, on: "tres")
    let other = try lab.start(command + ["tres", "--format", "json"], on: "uno").wait()
    let answer = try decode(Answer.self, other)
    #expect(other.status == (answer.healthy ? 0 : 1))
    return (try own.wait(), answer)
  }

  /// Causes a problem, checks both reports, and runs the printed commands.
  ///
  /// corosync is left stopped unless `isStarted` is true.
  func show(
    _ fault: Fault, isStarted: Bool = true, sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    try shell(fault.make)
    defer { _ = try? shell(fault.mend) }
    // Some problems show only after a few seconds, when the cluster has noticed them.
    var seen: (own: CommandResult, answer: Answer)?
    let found = try poll(within: .seconds(30)) {
      seen = try ask()
      let isNamed = seen?.answer.causes.first?.cause == fault.cause
      return isNamed && seen?.own.firstFinding.contains(fault.words) == true ? seen : nil
    }
    guard let (own, answer) = found, let first = answer.causes.first else {
      Issue.record(
        "\(fault.cause): \(String(describing: seen))", sourceLocation: sourceLocation)
      return
    }
    #expect(
      first.message.contains(fault.words) && first.node == "tres", sourceLocation: sourceLocation)
    let typed = first.commands.joined(separator: " && ")
    let advice = typed.hasPrefix("corosync-edit ") ? own.nextStep : own.firstFinding
    if !advice.contains("--from") {
      #expect(advice.hasSuffix(typed), "\(own)", sourceLocation: sourceLocation)
    }
    guard fault.isFollowed else { return }
    let followed = first.commands.filter { isStarted || !$0.hasPrefix("systemctl start") }
    // The option takes the place of the user's answer.
    let answered = followed.joined(separator: " && ")
      .replacing(#/corosync-edit (doctor --fix|node add)/#) { "\($0.0) --yes" }
    if !answered.isEmpty { try shell(answered, on: first.commandsOn ?? "uno") }
    if !isStarted, answered.contains("--fix") { try shell("systemctl stop corosync") }
  }

  /// Checks that a node finds nothing wrong, at the latest after a minute.
  func expectHealth(
    on node: String = "uno", _ kind: String, sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    var last: CommandResult?
    let isWell = try poll(within: .seconds(60)) {
      last = try lab.edit("doctor", on: node)
      return last?.status == 0 ? true : nil
    }
    #expect(
      isWell == true, "\(kind): \(String(describing: last))", sourceLocation: sourceLocation)
  }
}
