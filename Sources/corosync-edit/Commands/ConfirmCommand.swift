import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

struct ConfirmCommand: ConfirmOrRollbackCommand {
  static let configuration = CommandConfiguration(
    commandName: "confirm",
    abstract: "Keep a change that was made with --confirm-within.",
    discussion: """
      Run this on any node. A change that is not confirmed in time is rolled back on all nodes. \
      "corosync-edit rollback" rolls it back immediately.
      """)

  @Option(
    name: .customLong("in"),
    help: ArgumentHelp(
      "Don't confirm yet, but reset the deadline to this time from now, such as 90s or 5m.",
      valueName: "time"),
    transform: Seconds.toConfirm)
  var more: Int?

  @OptionGroup var nodes: HereOrSSHOptions
  @OptionGroup var files: TargetFileOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let entry = try decide(more.map { UserDecision.wait(seconds: $0) } ?? .confirmed)
    let json: JSONObject = [
      "result": more == nil ? "confirmed" : "waiting", "entry": "\(entry)", "seconds": more,
    ]
    let state =
      more.map { "is rolled back in \($0) s unless it is confirmed" } ?? "is confirmed on all nodes"
    try console.print(json, ["change \(entry) \(state)"])
  }
}

struct RollbackCommand: ConfirmOrRollbackCommand {
  static let configuration = CommandConfiguration(
    commandName: "rollback",
    abstract: "Roll back a change that was made with --confirm-within, now.")

  @OptionGroup var nodes: HereOrSSHOptions
  @OptionGroup var files: TargetFileOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let entry = try decide(.back)
    let json: JSONObject = ["result": "rolling-back", "entry": "\(entry)"]
    let line =
      "change \(entry) is being rolled back on all nodes; to check the result: "
      + "\(here: "corosync-edit verify")"
    try console.print(json, [line])
  }
}

/// A command that decides about a change which waits for a confirmation.
protocol ConfirmOrRollbackCommand: CommandWithOutputOptions, CommandWithSSH {
  var nodes: HereOrSSHOptions { get }
  var files: TargetFileOptions { get }
}

extension ConfirmOrRollbackCommand {
  /// Sends the decision to all nodes; returns the id of the change.
  fileprivate func decide(_ decision: UserDecision) throws -> EntryID {
    let options = EditOptions(reach: nodes.reach(for: console))
    let workspace = try TargetFile(files, console)
    try workspace.requireReadableJournal()
    let editor = workspace.editor(options)
    do {
      if let entry = try console.showingObjections(of: editor.decide(decision)) { return entry.id }
    } catch SafeEditError.nodeRefused(let node, let reason) {
      throw CommandError(.refused, "\(escaped(node)): \(escaped(reason))")
    }
    let reason = try editor.reasonWhyNothingAwaits(decision)
    throw CommandError(
      .refused, reason.message, hints: reason.advice.isEmpty ? [] : [reason.advice])
  }
}
