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
    guard let cluster = target.cluster else {
      throw CommandError(
        .daemon, "no quorum to change: \(target.reasonForNoCluster ?? "no cluster")")
    }
    let file = try target.configuration()
    let change = try ExpectedVotesSetter.prepare(
      votes, configuration: file, on: cluster, resourceManager: Invocation.machine.resourceManager)
    guard let change else {
      throw CommandError(
        .refused, "corosync runs without a quorum provider: there are no expected votes to set")
    }
    let json = ResultJSON(change: change, file: target.path)
    if change.isDone {
      try console.print(
        json.object("unchanged"), ["unchanged: \(counted(change.votes, "vote")) expected already"])
      return noteRemoval(after: change)
    }
    try refuseForObjections(to: change, json)
    try confirm(change, on: target.screen, json)
    if dryRun {
      return try end(json.object("dry-run"), "dry run: nothing was changed", on: target.screen)
    }
    guard try change.isCurrent() else {
      console.note(ChangeReporter.checkingAgain)
      return try run()
    }
    try show(carryOut(change), of: change, on: target.screen, json)
  }

  /// The JSON of a result, with the fields that all results share.
  private struct ResultJSON {
    let change: ExpectedVotesSetter
    let file: String

    func object(
      _ result: String, _ reasons: [String] = [], forcible: [String] = [],
      after: QuorumStatus? = nil
    ) -> JSONObject {
      [
        "result": result, "file": file, "reasons": reasons, "forcible": forcible,
        "risks": change.check.risks, "before": change.before.json, "after": after?.json,
      ]
    }
  }

  /// Ends the command if a check has failed that `--force` does not override.
  private func refuseForObjections(to change: ExpectedVotesSetter, _ json: ResultJSON) throws {
    let objections = change.check.objections.filter { !$0.isOverridden(by: overridden.force) }
    if objections.isEmpty { return }
    let names = objections.filter(\.isForcible).map(\.id)
    try console.printIfJSON(json.object("refused", objections.map(\.message), forcible: names))
    console.complain(objections.map { "error: \($0.headline)" })
    if objections.allSatisfy(\.isForcible) {
      let forces = names.map { "--force \($0)" }.joined(separator: " ")
      console.complain("if you are sure that they are powered off: \(forces)")
    }
    console.complain(change.check.advice)
    throw CommandError(.refused, "nothing was changed")
  }

  /// Shows the plan, and ends the command unless the user agrees or need not be asked.
  private func confirm(_ change: ExpectedVotesSetter, on screen: PlanScreen, _ json: ResultJSON)
    throws
  {
    let needsNoAnswer = yes || dryRun
    let question = needsNoAnswer ? nil : "Expect \(counted(change.votes, "vote"))?"
    if screen.confirm(change.check.plan, asking: question) { return }
    try screen.printIfJSON(json.object("declined"))
    if console.isInteractive { throw CommandError(.refused, "nothing was changed") }
    throw console.inabilityToAsk
  }

  private func show(
    _ outcome: ExpectedVotesSetter.Outcome, of change: ExpectedVotesSetter, on screen: PlanScreen,
    _ json: ResultJSON
  ) throws {
    switch outcome {
    case .done(let status):
      try end(json.object("done", after: status), "done: \(status.summary)", on: screen)
      noteRemoval(after: change)
    case .refused:
      throw CommandError(
        .refused,
        "corosync refused \(counted(change.votes, "expected vote"))",
        hints: ["to see the current votes: \(here: "corosync-edit quorum show")"])
    case .uncertain(let after):
      // There is a status only if corosync uses the new number.
      let symptom = after == nil ? "still expects another one" : "has no quorum"
      let reason = "corosync accepted the number, but after 10 seconds this node \(symptom)"
      if console.format == .text { throw CommandError(.uncertain, reason) }
      try screen.printIfJSON(json.object("uncertain", [reason], after: after))
      throw ExitStatus.uncertain.code
    }
  }

  private func noteRemoval(after change: ExpectedVotesSetter) {
    guard let removal = change.removal else { return }
    console.note(
      hintLine("\(removal.condition), \(LostNodeRemoval.lastingQuorum): \(here: removal.command)"))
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
