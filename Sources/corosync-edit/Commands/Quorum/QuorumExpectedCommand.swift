import ArgumentParser
import CorosyncConf
import CorosyncRuntime
import CorosyncSafeEdit

struct QuorumExpectedCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "expected",
    abstract: "Change the expected votes of the running cluster temporarily.",
    discussion: """
      Use this to make a partition quorate although most nodes are offline. The number lasts until \
      the next reload; joining nodes raise it only to the votes present. First make sure that the \
      missing nodes are really off: fence them, or cut their power. Nodes that are only \
      unreachable may have quorum among themselves, and the result is split brain, which can \
      corrupt shared storage.

        corosync-edit quorum expected 1 --force other-partition
      """)

  @Argument(help: "The number of votes to expect.")
  var votes: UInt32

  @Flag(help: "Check everything and show what would happen; change nothing.")
  var dryRun = false

  @Flag(name: .shortAndLong, help: "Don't ask for confirmation.")
  var yes = false

  @OptionGroup var overridden: ForceOptions
  @OptionGroup var files: TargetFileOptions
  @OptionGroup var output: OutputOptions

  func validate() throws {
    if votes == 0 { throw ValidationError("the expected votes must be a number above 0") }
    try overridden.check(against: [
      ExpectedVotesPreflight.otherPartition, ExpectedVotesPreflight.workloadsElsewhere,
    ])
  }

  func run() throws {
    Invocation.current.outliveTerminal()
    let target = try TargetFile(files, console, isDryRun: dryRun)
    guard let cluster = target.cluster as? any QuorumRuntime & ClusterRuntime else {
      throw CommandError(
        .daemon, "no quorum to change: \(target.reasonForNoCluster ?? "no cluster")")
    }
    let file = try target.configuration()
    guard let change = try ExpectedVotesSetter(to: votes, configuration: file, on: cluster) else {
      throw CommandError(
        .refused, "corosync runs without a quorum provider: there are no expected votes to set")
    }
    let risks = change.check.risks
    func json(
      _ result: String, _ reasons: [String] = [], forcible: [String] = [],
      after: QuorumStatus? = nil
    ) -> JSONObject {
      [
        "result": result, "file": target.path, "reasons": reasons, "forcible": forcible,
        "risks": risks, "before": change.before.json, "after": after?.json,
      ]
    }
    if change.isDone {
      return try console.print(
        json("unchanged"), ["unchanged: \(counted(change.votes, "vote")) expected already"])
    }
    let objections = change.check.objections.filter { !$0.isOverridden(by: overridden.force) }
    if !objections.isEmpty {
      let names = objections.filter(\.isForcible).map(\.id)
      try console.printIfJSON(json("refused", objections.map(\.message), forcible: names))
      console.complain(
        objections.map { "error: \($0.headline)" })
      if names.count == objections.count {
        let forces = names.map { "--force \($0)" }.joined(separator: " ")
        console.complain("if you are sure that they are powered off: \(forces)")
      }
      console.complain(change.check.advice)
      throw CommandError(.refused, "nothing was changed")
    }
    let screen = target.screen
    let question = yes || dryRun ? nil : "Expect \(counted(change.votes, "vote"))?"
    guard screen.confirm(change.check.plan, asking: question) else {
      try screen.printIfJSON(json("declined"))
      if console.isInteractive { throw CommandError(.refused, "nothing was changed") }
      throw CommandError.notConfirmed
    }
    if dryRun { return try end(json("dry-run"), "dry run: nothing was changed", on: screen) }
    switch try carryOut(change) {
    case .done(let status):
      try end(json("done", after: status), "done: \(status.summary)", on: screen)
    case .refused:
      throw CommandError(
        .refused,
        "corosync refused \(counted(change.votes, "expected vote"))",
        hints: ["to see the current votes: \(here: "corosync-edit quorum show")"])
    case .uncertain(let after):
      let symptom = after == nil ? "still expects another one" : "has no quorum"
      let reason = "corosync accepted the number, but after 10 seconds this node \(symptom)"
      if console.format == .text { throw CommandError(.uncertain, reason) }
      try screen.printIfJSON(json("uncertain", [reason], after: after))
      throw ExitStatus.uncertain.code
    }
  }

  private func carryOut(_ change: ExpectedVotesSetter) throws -> ExpectedVotesSetter.Outcome {
    do {
      return try change.carryOut()
    } catch {
      throw CommandError(error.outcomeIsUnknown ? .uncertain : .daemon, error.description)
    }
  }

  private func end(_ json: JSONObject, _ line: String, on screen: PlanScreen) throws {
    try screen.printIfJSON(json)
    if console.format == .text { console.output(line) }
  }
}
