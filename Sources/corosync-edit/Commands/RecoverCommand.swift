import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

struct RecoverCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "recover", abstract: "Complete or roll back an interrupted change or job.",
    discussion: """
      If the new content of a change is in the file, it is loaded and verified; if that fails, the \
      change is rolled back. A multi-step change is resumed, and so is a job such as "key renew". \
      If corosync is not running, start it afterwards, and run "recover" again.

        corosync-edit recover
        corosync-edit recover --back
      """)

  @Flag(
    help: "Roll back the completed steps of a job or a multi-step change, instead of continuing.")
  var back = false

  @Flag(
    help: """
      Leave the file as it is: cancel the remaining steps, and close a change that can't be \
      verified now.
      """)
  var keep = false

  @Flag(help: "Show what is unfinished, and the steps that would follow; change nothing.")
  var dryRun = false

  @OptionGroup var confirmation: UnneededYesOption
  @OptionGroup var overridden: ForceOptions
  @OptionGroup var timeouts: TimeoutOptions
  @OptionGroup var nodes: HereOrSSHOptions
  @OptionGroup var files: TargetFileOptions
  @OptionGroup var output: OutputOptions

  func validate() throws {
    if back && keep { throw ValidationError("--back and --keep are mutually exclusive") }
    try overridden.check()
  }

  func run() throws {
    Invocation.current.outliveTerminal()
    let options = EditOptions(
      reach: nodes.reach(for: console), forced: overridden.force, limit: timeouts.limit,
      isDryRun: dryRun)
    let hasJob = Invocation.machine.hasUnfinishedJob(
      path: files.file, state: files.stateDir.map { FilePath($0) }, direction)
    let runner = RecoveryRunner(direction, hasJob: hasJob, reachesOtherNodes: options.reach != nil)
    var reporter = RecoveryReporter(direction, options, files, console)
    let outcome: RecoveryOutcome
    do {
      outcome = try runner.run(for: &reporter)
    } catch let refusal as RecoveryRunner.Refusal {
      throw CommandError(.refused, refusal.description, hints: refusal.hints)
    } catch let error as SafeEditError {
      try reporter.fail(with: error)
    }
    try reporter.show(outcome)
  }

  private var direction: SeriesDirection {
    if back { return .back }
    return keep ? .stay : .onward
  }
}

extension RecoveryRunner.Refusal {
  fileprivate var hints: [String] {
    switch self {
    case .needsAllNodes: ["leave out --here and COROSYNC_EDIT_HERE"]
    case .moveCannotBeUndone:
      [
        "to finish it: \(here: "corosync-edit recover")",
        "to give it up: \(here: "corosync-edit doctor --fix")",
      ]
    }
  }
}
