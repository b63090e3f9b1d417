import CorosyncConf
import CorosyncStore
import SystemPackage

/// Finds the commands that apply and discard an ``UnloadedEdit``.
///
/// A command is named only if ``ChangePlan`` would accept it with those options.
struct UnloadedEditAdvisor: UsesEditContext {
  let context: EditContext
  let running: RunningFile

  /// Returns the edit with its verdict, and with the command that discards it.
  func advised(_ edit: UnloadedEdit) -> UnloadedEdit {
    var edit = edit
    edit.verdict = verdict(on: edit)
    edit.discard = prefixed(discardCommand)
    edit.isDiscardedByRepair = discardCommand == Referral.Target.repair.command
    return edit
  }

  /// Returns the error for a change that has obstacles; `edit` is the change without them.
  func refusal(
    of edit: PreparedEdit, for obstacles: [UnloadedEdit], ifForced: UnloadedEdit.EffectOfForce?
  ) -> SafeEditError {
    var advised = obstacles.map(advised)
    for index in advised.indices { advised[index].effectOfForce = ifForced }
    guard advised.contains(where: \.isOwn) else { return .differentFiles(differentFiles(advised)) }
    return .refused(edit.obstructed(by: advised))
  }

  /// Describes edits on other nodes for ``SafeEditError/differentFiles(_:)``.
  private func differentFiles(_ edits: [UnloadedEdit]) -> [DifferentFile] {
    let own = running.ownEdit?.bytes ?? running.configuration.document.bytes
    return edits.flatMap { edit in
      edit.nodes.map { DifferentFile(label: $0, bytes: edit.bytes, own: own, edit: edit) }
    }
  }

  private func verdict(on edit: UnloadedEdit) -> UnloadedEdit.Verdict {
    let correction = edit.isOwn ? prefixed(addingHereOption("corosync-edit edit")) : nil
    do throws(SafeEditError) {
      let methods = try methods(toApply: edit)
      if needsOnlyReload(edit, methods) {
        return .applicable(prefixed(addingHereOption("corosync-edit reload")), methods: [])
      }
      if !store.backend.distributes, let node = running.unreachable.first {
        return .blocked(node.description)
      }
      let wereMembersAsked = running.filesOfMembers != nil
      if methods == .restart, !edit.isEverywhere, wereMembersAsked {
        return .blocked("it needs a restart, for which all members must have the same file")
      }
      if let other = try obstacle(to: edit) { return .blocked("\(other.place) has another edit") }
      return .applicable(prefixed(command(toApply: edit, methods)), methods: methods)
    } catch .refused(let refused) {
      // A fault of the content is the edit's own; a failed check of the cluster only blocks it.
      let objections = refused.inBestWay.objections
      if let finding = objections.findings.first {
        return .wrong(describe(finding, in: edit), correction: correction)
      }
      if let finding = objections.preflight.first { return .blocked(finding.message) }
      let hazard = objections.independentHazards.first
      return .wrong(hazard?.message ?? "it is refused", correction: correction)
    } catch {
      let fault = edit.file.startFault.map { describe($0, in: edit) }
      return .wrong(fault ?? error.reasons[0].message, correction: correction)
    }
  }

  private func describe(_ finding: Diagnostic, in edit: UnloadedEdit) -> String {
    let line = edit.file.document.position(of: finding.range.lowerBound).line
    return "line \(line): \(finding.message)"
  }

  /// Returns another edit because of which `apply` would refuse this one; nil if there is none.
  ///
  /// That can happen only to an edit of the shared file, because `sync` replaces all other edits.
  private func obstacle(to edit: UnloadedEdit) throws(SafeEditError) -> UnloadedEdit? {
    let isOnlyInSharedFile = edit.nodes.isEmpty
    guard isOnlyInSharedFile else { return nil }
    let request = EditRequest(.candidate(edit.bytes, base: nil), command: "", user: 0)
    let transition = try Transition(
      from: running, by: request, store.journal, forcesVersion: false, replacesAll: false)
    return transition.obstacles.first
  }

  /// Returns the methods that a change to the edit needs; throws if it is refused with any.
  private func methods(toApply edit: UnloadedEdit) throws(SafeEditError) -> ChangeMethods {
    // The advice has none of the options of the command that prints it.
    var options = options
    options.checks = CheckPolicy()
    options.confirmWithin = nil
    let context = context.forNewChange(as: .command, options: options)
    let completion = try Completion(of: running, by: edit.file)
    _ = try completion?.check(in: context)
    let base = completion?.file ?? running.configuration
    let planning = context.planning(from: base).forNewChange(as: .command)
    let request = EditRequest(
      .candidate(edit.bytes, base: base.document.bytes), command: "", user: 0)
    let prepared = try ChangePreparation(context: planning)
      .prepare(request, above: running.highestVersionOfEdits)
    var methods: ChangeMethods = []
    do {
      // Planning without any method throws if one is needed, and the refusal names it.
      let situation = Situation(request: request, edit: prepared)
      _ = try ChangePlan(for: situation, allowing: [], context.planOptions)
    } catch {
      guard case .refused(let refused) = error, let method = refused.missingMethod else {
        throw error
      }
      methods = method
    }
    guard running.isNew(edit.file) else { return methods }
    var change = ReviewedChange(prepared, besides: WorkOfCaller(), context)
    change.restartsCorosync = methods.contains(.restart)
    change.mayStartDevice = true
    try ChangeReview(of: change).refuseObjections(except: [])
    return methods
  }

  /// True if nothing is gained by writing the file again, because no agent could roll it back.
  private func needsOnlyReload(_ edit: UnloadedEdit, _ methods: ChangeMethods) -> Bool {
    let hasNoAgents = running.filesOfMembers == nil
    return hasNoAgents && !store.backend.distributes && methods.isEmpty
      && edit.file.version > running.configuration.version
  }

  private func command(toApply edit: UnloadedEdit, _ methods: ChangeMethods) -> ShellCommand {
    let isOnlyEdit = running.edits.count { $0.file.isUsable && !$0.isOutdated } == 1
    let isOwnFileEverywhere = edit.isOwn && edit.isEverywhere && isOnlyEdit
    let isOnlyInSharedFile = edit.nodes.isEmpty
    let command: ShellCommand =
      if isOwnFileEverywhere || isOnlyInSharedFile {
        addingHereOption("corosync-edit apply \(store.file.path.string)")
      } else {
        "corosync-edit sync --from \(edit.nodes[0])"
      }
    return methods.isEmpty ? command : command.appending([methods.option])
  }

  private var discardCommand: ShellCommand {
    if running.incomplete != nil { return Reconstruction.completion }
    return running.holder.map { "corosync-edit sync --from \($0)" }
      ?? Referral.Target.repair.command
  }

  /// Adds `--here` to a command if the user has given that option.
  private func addingHereOption(_ command: ShellCommand) -> ShellCommand {
    options.leavesOthers ? command.appending(["--here"]) : command
  }

  /// Returns a command as the user has to type it on this machine.
  private func prefixed(_ command: ShellCommand) -> ShellCommand {
    ShellCommandPrefix.here.line(command)
  }
}
