import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

struct ReloadCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "reload",
    abstract: "Reload the file on all nodes, and verify that they run it.",
    discussion: """
      Use this for files that were written without a reload. All nodes that ssh reaches must have the \
      same file. The command writes no file of a member, so it undoes nothing if the reload fails.

        corosync-edit reload
      """)

  @Flag(help: "Check the files, and show what a reload would change; load nothing.")
  var dryRun = false

  @OptionGroup var confirmation: UnneededYesOption
  @OptionGroup var overridden: ForceOptions
  @OptionGroup var timeouts: TimeoutOptions
  @OptionGroup var nodes: HereOrSSHOptions
  @OptionGroup var files: TargetFileOptions
  @OptionGroup var output: OutputOptions

  func validate() throws { try overridden.check() }

  func run() throws {
    Invocation.current.outliveTerminal()
    let target = try TargetFile(files, console, isDryRun: dryRun)
    let signals = StopSignals(
      target,
      finalLines: ["\"\(here: "corosync-edit verify")\" checks whether the cluster runs the file"],
      status: .uncertain)
    if dryRun {
      let edit = try perform(on: target, signals) { editor throws(SafeEditError) in
        try editor.checkReload()
      }
      return try showPreview(edit, target)
    }
    let outcome = try perform(on: target, signals) { editor throws(SafeEditError) in
      try editor.reload()
    }
    let reasons = outcome.reasons
    let version = outcome.configuration.totem.configVersion?.value
    let pending = PendingRestartText(keys: outcome.pendingKeys.all)
    let warnings = outcome.warnings + outcome.suppliedNodes.warnings
    target.screen.warn(warnings)
    let members = outcome.state?.members.map { MemberJSON($0, in: outcome.configuration) }
    let json: JSONObject = [
      "result": reasons.isEmpty ? "verified" : "uncertain", "file": target.path,
      "configVersion": version, "reasons": reasons, "warnings": warnings,
      "members": members ?? [],
    ]
    try target.screen.printIfJSON(json, warnings: warnings)
    guard reasons.isEmpty else {
      console.complain(reasons.map { "error: \($0)" })
      console.complain("to find the cause: \(here: "corosync-edit doctor")")
      throw ExitStatus.uncertain.code
    }
    if console.format == .text {
      let members = counted(outcome.state?.joined.count ?? 0, "member runs", "members run")
      console.output("\(pending.state): \(members) config_version \(version ?? 0)")
      target.screen.show(outcome.suppliedNodes, withWarnings: false)
      console.note(pending.advice)
    }
  }

  private func showPreview(_ edit: PreparedEdit, _ target: TargetFile) throws {
    target.screen.show(PlanComposer(for: console, onlyReloads: true).plan(of: edit))
    try target.screen.printIfJSON(JSONObject("dry-run", edit))
    if console.format == .text { console.output("dry run: nothing was loaded") }
  }

  /// Calls the editor, and explains its refusal; `work` returns nil if corosync is not running.
  private func perform<Value>(
    on target: TargetFile, _ signals: StopSignals,
    _ work: (SafeEditor) throws(SafeEditError) -> Value?
  ) throws -> Value {
    let options = EditOptions(
      reach: nodes.reach(for: console), forced: overridden.force, limit: timeouts.limit,
      isDryRun: dryRun)
    let editor = target.editor(options, signals: signals, onlyReloads: true)
    do {
      let isOnlyHere = options.reach == nil
      if isOnlyHere {
        // With `--here` the configuration files may differ, but a node with another key file would
        // be cut off. So the keys are compared over ssh all the same.
        let unreachable = try editor.requireSameKeys(by: nodes.ssh.reach(for: console))
        console.note(
          unreachable.map {
            "note: the key file of \(escaped($0.label)) was not compared: \(escaped($0.reason))"
          })
      }
      if let value = try work(editor) { return value }
    } catch {
      try refuse(for: error, editor, target)
    }
    throw CommandError(.daemon, "nothing to reload: \(target.reasonForNoCluster ?? "no cluster")")
  }

  /// Prints why nothing was loaded, and ends the command.
  private func refuse(for error: SafeEditError, _ editor: SafeEditor, _ target: TargetFile) throws
    -> Never
  {
    switch error {
    case .refused(let edit):
      try console.printIfJSON(JSONObject(refused: edit))
      console.complain(objections(to: edit, editor, target))
      throw CommandError(.refused, "nothing was loaded")
    case .differentFiles:
      // If the differences are edits that were not loaded, these have better advice than the error.
      let edits = unloadedEdits(editor)
      console.complain(edits.isEmpty ? error.details : edits.flatMap(\.errorLines))
      throw CommandError(.refused, "\(error)", hints: edits.isEmpty ? error.advice : [])
    case .edit where target.store.backend.distributes:
      // On Proxmox VE, an edit of a local copy is refused before any file is checked.
      let edits = unloadedEdits(editor).flatMap(\.causeLines)
      console.complain(error.details + edits)
      throw error
    default:
      try console.printIfJSON(JSONObject(failed: target.path, error.reasons.map(\.description)))
      console.complain(error.details + ["error: \(error.summary)"] + error.advice)
      throw error.exitStatus.code
    }
  }

  /// Returns the lines for a refused reload, with the command that can bring the file into effect.
  private func objections(
    to edit: PreparedEdit, _ editor: SafeEditor, _ target: TargetFile
  ) -> [String] {
    let text = RefusalText(edit: edit, path: target.path)
    let isAboutFile = !edit.objections.findings.isEmpty || !edit.objections.hazards.isEmpty
    let edits = isAboutFile ? unloadedEdits(editor) : []
    // If a command can apply the unloaded edit, its advice replaces that of the objections.
    let isApplicable = edits.contains { if case .applicable = $0.verdict { true } else { false } }
    return (isApplicable ? text.objectionsWithoutAdvice : text.objections)
      + edits.flatMap(\.causeLines)
  }

  /// Returns the edits that the cluster has not loaded; the refusal stands if they can't be found.
  private func unloadedEdits(_ editor: SafeEditor) -> [UnloadedEdit] {
    (try? editor.unloadedEdits()) ?? []
  }
}
