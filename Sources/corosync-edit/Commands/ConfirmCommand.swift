import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

struct ConfirmCommand: ConfirmOrRollbackCommand {
  static let configuration = CommandConfiguration(
    commandName: "confirm",
    abstract: "Keep a change that was made with --confirm-within.",
    discussion: """
      Run this on any node. A change that is not confirmed in time is rolled back on all nodes. \
      "corosync-edit rollback" rolls it back immediately. With "--force members", a quorate \
      partition keeps the change although nodes are offline. On a node without the package, this \
      program is /var/lib/corosync-edit/program/corosync-edit.

        corosync-edit confirm
        corosync-edit confirm --in 10m
      """)

  /// The seconds until the new deadline; nil to confirm the change now.
  @Option(
    name: .customLong("in"),
    help: ArgumentHelp(
      "Don't confirm yet, but reset the deadline to this time from now, such as 90s or 5m.",
      valueName: "time"),
    transform: Seconds.toConfirm)
  var more: Int?

  @OptionGroup var overrides: ForceOptions
  @OptionGroup var confirmation: UnneededYesOption
  @OptionGroup var nodes: HereOrSSHOptions
  @OptionGroup var files: TargetFileOptions
  @OptionGroup var output: OutputOptions

  func validate() throws { try overrides.check(against: UserDecision.confirmed.forcibleNames) }

  func run() throws {
    let decision = more.map { UserDecision.wait(seconds: $0) } ?? .confirmed
    let target = try TargetFile(files, console)
    let editor = try editor(of: target)
    let confirmed = try decide(decision, with: editor)
    let entry = confirmed.id
    let missing = editor.nodesMissingConfirmation(of: confirmed)
    if more == nil { UnfinishedEditCopy.removeApplied(in: target) }
    let json: JSONObject = [
      "result": more == nil ? "confirmed" : "waiting", "entry": "\(entry)", "seconds": more,
    ]
    let state =
      if let more {
        "is rolled back in \(more) s unless it is confirmed"
      } else if missing.isEmpty {
        "is confirmed on all nodes"
      } else {
        "is confirmed without \(list(missing))"
      }
    try console.print(json, ["change \(target.store.name(ofChange: entry)) \(state)"])
    guard !missing.isEmpty else { return }
    console.note(
      hintLine("when all nodes are up again, check them: \(here: "corosync-edit doctor")"))
  }
}

struct RollbackCommand: ConfirmOrRollbackCommand {
  static let configuration = CommandConfiguration(
    commandName: "rollback",
    abstract: "Roll back a change that was made with --confirm-within, now.",
    discussion: """
      The rollback is refused if it would cost quorum or a member, or could leave two partitions \
      quorate.
      """)

  @Flag(help: "Show the change that would be rolled back; change nothing.")
  var dryRun = false

  @OptionGroup var overrides: ForceOptions
  @OptionGroup var confirmation: UnneededYesOption
  @OptionGroup var nodes: HereOrSSHOptions
  @OptionGroup var files: TargetFileOptions
  @OptionGroup var output: OutputOptions

  func validate() throws { try overrides.check(against: UserDecision.back.forcibleNames) }

  func run() throws {
    let target = try TargetFile(files, console, isDryRun: dryRun)
    let editor = try editor(of: target)
    let waiting = try console.showingObjections(
      of: editor.changeAwaitingDecision(), toChanging: target.path)
    guard let waiting else { throw try refusal(of: .back, by: editor) }
    if dryRun {
      try console.showingObjections(of: editor.checkRollback(of: waiting), toChanging: target.path)
    }
    target.screen.show(editor.rollbackPlan(for: waiting))
    if dryRun { return try endDryRun(for: waiting, on: target.screen) }
    // Without this state the rollback goes on, and only its cost can't be told.
    let before = try? editor.cluster?.state(within: .seconds(2))
    let entry = try decide(.back, with: editor)
    guard console.format == .text else {
      let json: JSONObject = ["result": "rolling-back", "entry": "\(entry.id)"]
      return try target.screen.printIfJSON(json)
    }
    console.progress("rolling back")
    let rollback = editor.awaitRollback(of: entry, since: before)
    target.screen.warn(rollback.warnings)
    if let running = rollback.verified {
      let members = counted(running.state.joined.count, "member runs", "members run")
      return console.output(
        "done: rolled back, \(members) config_version \(running.verification.version)")
    }
    let name = target.store.name(ofChange: entry.id)
    console.output("the rollback of change \(name) has started, but is not verified yet")
    console.note(hintLine("to check the result later: \(here: "corosync-edit verify")"))
  }

  private func endDryRun(for entry: JournalEntry, on screen: PlanScreen) throws {
    let json: JSONObject = [
      "result": "dry-run", "entry": "\(entry.id)", "command": entry.change.command,
    ]
    try screen.printIfJSON(json)
    guard console.format == .text else { return }
    console.output("dry run: nothing was written, and the change is still waiting for confirmation")
  }
}

/// A command that decides about a change which waits for a confirmation.
protocol ConfirmOrRollbackCommand: CommandWithOutputOptions, CommandWithSSH, CommandWithTargetFile {
  var nodes: HereOrSSHOptions { get }
  var overrides: ForceOptions { get }
}

extension ConfirmOrRollbackCommand {
  fileprivate func editor(of target: TargetFile) throws -> SafeEditor {
    try target.requireReadableJournal()
    var options = EditOptions(reach: nodes.reach(for: console))
    options.forced = Set(overrides.force)
    return target.editor(options)
  }

  /// Sends the decision to all nodes and returns the change; throws if no change waits for it.
  fileprivate func decide(_ decision: UserDecision, with editor: SafeEditor) throws -> JournalEntry
  {
    do {
      let entry = try console.showingObjections(
        of: editor.decide(decision), toChanging: editor.store.file.path.string)
      if let entry { return entry }
    } catch SafeEditError.nodeRefused(let node, let reason) {
      let mayForce = decision != .back && overrides.force.isEmpty
      let advice = mayForce ? editor.adviceOnForcedConfirmation() : nil
      throw CommandError(
        .refused, "\(escaped(node)): \(escaped(reason))", hints: advice.map { [$0] } ?? [])
    }
    throw try refusal(of: decision, by: editor)
  }

  fileprivate func refusal(of decision: UserDecision, by editor: SafeEditor) throws -> CommandError
  {
    let reason = try editor.reasonWhyNothingAwaits(decision)
    return CommandError(
      .refused, reason.message, hints: reason.advice.isEmpty ? [] : [reason.advice])
  }
}
