import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// The step that takes the file of all members through a list of contents, one change for each.
struct ChangeFile: JobStep {
  let title: String

  /// The content before the step, and those after its changes.
  let contents: [Data]

  /// The checks that don't apply to these changes.
  var forced: Set<CheckName> = []

  /// True if the members undo the last change unless ``ConfirmChangeStep`` follows in time.
  var isGuarded = false

  /// The contents that corosync has to reload: those that differ from the one before.
  ///
  /// A job that is repeated has the same content before and after.
  var reloadedContents: [Data] {
    zip(contents, contents.dropFirst()).compactMap { old, new in old == new ? nil : new }
  }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    let (live, _) = try context.cluster()
    let hasLastContent = next(after: live, through: contents) == nil
    guard hasLastContent else { return false }
    return try problems(context, allowsOpenChange: hasTimeLeft(context)).isEmpty
  }

  func run(_ context: JobContext) throws(StepFailure) { try walk(contents, isUndo: false, context) }

  func undo(_ context: JobContext) throws(StepFailure) {
    guard context.mayHaveChangedFile else { return }
    try walk(contents.reversed(), isUndo: true, context)
  }

  /// Makes the changes up to the last of `contents`, and waits until all members run the result.
  private func walk(_ contents: [Data], isUndo: Bool, _ context: JobContext) throws(StepFailure) {
    try settle(context)
    // Only the way forward waits for a confirmation.
    let isGuardedWalk = isGuarded && !isUndo
    // Each round makes one change, so the number of contents limits the rounds.
    for _ in contents {
      let (live, state) = try context.cluster()
      guard let (operation, isLast) = next(after: live, through: contents) else { break }
      let hasOtherMembers = state.joined.count > 1
      let awaitsConfirmation = isGuardedWalk && isLast && hasOtherMembers
      // A change of the encryption needs short timers. On the way forward the contents have them
      // already; on the way back the editor adds and removes them.
      let editor = try context.editor(managesShortTimers: isUndo) { options in
        options.checks.forcedByCaller.formUnion(forced)
        options.confirmWithin = awaitsConfirmation ? Self.secondsToConfirm(context) : nil
      }
      let request = context.runner.request(.operations([operation]))
      try context.note(try refusing(editor.applyUnattended(request)))
    }
    guard next(after: try context.cluster().live, through: contents) == nil else {
      throw StepFailure("the file does not contain the result of this step: \(title)")
    }
    try context.wait { () throws(StepFailure) in
      try problems(context, allowsOpenChange: isGuardedWalk)
    }
  }

  /// Waits until all members of the job are in the cluster, and earlier changes have ended.
  ///
  /// A change without one of them would leave it with a file that it can't start with.
  private func settle(_ context: JobContext) throws(StepFailure) {
    // The answer is not needed: the request throws if another program has taken the job over.
    _ = try context.look(at: context.here.map { [$0] } ?? []).all()
    // Rolls back a guarded change of this job, if one is still waiting for its confirmation.
    if context.mayHaveChangedFile { try rollBackWaitingChange(context) }
    try context.wait { () throws(StepFailure) in try absentMembers(context) }
    guard context.mayHaveChangedFile else { return }
    let editor = try context.editor { $0.checks.forcedByCaller.formUnion(forced) }
    _ = try refusing(editor.recover())
    try refusing(editor.context.openChangeWait.runOnAllMembers())
    // A change of votes is made as a series of steps; an unfinished one is rolled back.
    if let series = try refusing(editor.openSeries()).first {
      _ = try refusing(editor.resume(series, .back))
    }
  }

  /// Throws if the rollback would do harm; any other failure leaves it to the deadline.
  private func rollBackWaitingChange(_ context: JobContext) throws(StepFailure) {
    // A machine that the change has added is stopped already, or gets the file again at once.
    let editor = try context.editor {
      $0.checks.forcedByCaller.insert(CheckName(RuleID.memberRemoved))
    }
    do {
      _ = try editor.decide(.back)
    } catch {
      if case .objected(let harm) = error { throw StepFailure(harm.map(\.withoutOverride)) }
    }
  }

  /// Returns an objection for each member of the job that is not in the cluster.
  func absentMembers(_ context: JobContext) throws(StepFailure) -> [Objection] {
    let (live, state) = try context.cluster()
    let message = "it has left the cluster"
    return context.members.filter { !state.joinedIDs.contains(NodeID(rawValue: $0.id)) }.map {
      guard let advice = adviceToSync($0, live, context) else {
        return Objection(node: $0.name, message: message, referral: .cause(on: $0.name))
      }
      return Objection(node: $0.name, message: message, advice: advice)
    }
  }

  /// True if the file has some of the step's changes, so that undoing the step takes a reload.
  func isApplied(to live: Configuration) -> Bool {
    next(after: live, through: contents.reversed()) != nil
  }

  /// Returns the way to bring back a member with an older file; nil if that is not the cause.
  private func adviceToSync(
    _ machine: Participant, _ live: Configuration, _ context: JobContext
  ) -> String? {
    // If this node is the one that is cut off, stopping the member would end the others' quorum.
    let lacksQuorum = (try? context.cluster())?.state.quorum?.isQuorate == false
    guard let state = try? context.states(of: [machine]).first?.state,
      !(lacksQuorum && state.cluster?.isQuorate == true),
      needsSync(state, with: live), let thisNode = context.here, let reached = context[machine]
    else { return nil }
    let commands: [ShellCommand] = [
      reached.report.systemctl(.stop), "corosync-edit sync --from \(thisNode.name) --yes",
      reached.report.systemctl(.start),
    ]
    return "it has an older file\(ManualStop.missedChangeOfJob.cost(on: state)); "
      + context.place(machine.name).advice(toRun: ShellCommand(inOrder: commands))
  }

  /// True if a node has an older file, and will not catch up by itself.
  ///
  /// A node that has missed a change of the key can't hear the others, so its guard can't follow.
  /// But a node whose disk has failed catches up when the disk works again.
  private func needsSync(_ state: MachineState, with live: Configuration) -> Bool {
    guard state.diskFault == nil, let version = state.configuration?.configVersion else {
      return false
    }
    return version < live.version
  }

  /// Returns the change that leads to the next content; nil if the file has the last one.
  ///
  /// `isLast` is true if no other change follows it.
  private func next(
    after live: Configuration, through contents: [Data]
  ) -> (operation: any EditOperation, isLast: Bool)? {
    let documents = contents.map { live.document.withContent(Array($0)) }
    guard let first = documents.first, let last = documents.last else { return nil }
    /// Returns the change to a content, with the `config_version` that the file has now.
    func change(to wanted: Document) -> MergeChanges {
      let numbered = live.configVersion.flatMap { try? SetConfigVersion($0).apply(to: wanted) }
      return MergeChanges(from: live.document, to: numbered ?? wanted)
    }
    if let position = ContentPosition(of: live.document, in: documents.map(\.bytes)) {
      // An interrupted change of the encryption has left its short timers: go straight to the end.
      if position.hasLeftoverTimers { return (change(to: last), true) }
      let remaining = documents.dropFirst(position.index + 1)
      guard let next = remaining.first else { return nil }
      return (change(to: next), remaining.count == 1)
    }
    // The file has none of the contents, so somebody has edited it meanwhile. To keep that edit,
    // the whole step is merged into the file as one change.
    let merge = MergeChanges(from: first, to: last)
    let merged = try? merge.apply(to: live.document)
    let isMergedAlready = merged?.unversionedBytes == live.document.unversionedBytes
    if isMergedAlready { return nil }
    return (merge, true)
  }

  /// Returns the reasons why not all members run this node's file.
  private func problems(
    _ context: JobContext, allowsOpenChange: Bool
  ) throws(StepFailure) -> [Objection] {
    let (live, _) = try context.cluster()
    return try context.states(of: context.members).compactMap { machine, state in
      if let unreadable = state.unreadableFile { return unreadable.on(machine.name) }
      let problem =
        if state.mayHaveOpenChange, !allowsOpenChange {
          state.hasOpenChange.failure?.message ?? "a change of its file is unfinished"
        } else {
          state.runs(live) ? nil : "its running configuration differs from this node's file"
        }
      return problem.map { Objection(node: machine.name, message: $0) }
    }
  }

  /// The number of seconds after which the members undo a guarded change.
  private static func secondsToConfirm(_ context: JobContext) -> Int {
    150 + Int(context.runner.options.verificationLimit.components.seconds)
  }

  /// True if a guarded change waits, and for long enough to make the other steps.
  private func hasTimeLeft(_ context: JobContext) throws(StepFailure) -> Bool {
    guard isGuarded else { return false }
    let editor = try context.editor()
    guard let entry = try refusing(editor.unconfirmedEntry()),
      let seconds = entry.secondsToConfirm(at: editor.clock.now())
    else { return false }
    let secondsForOtherSteps = 60
    if seconds > secondsForOtherSteps || entry.holdReasons != nil { return true }
    // Only the confirmation is left then, and making the change anew would expel the new members.
    let members = try context.cluster().state.joinedIDs
    return context.outsiders.allSatisfy { members.contains(NodeID(rawValue: $0.id)) }
  }
}

/// The step that makes a guarded change final.
struct ConfirmChangeStep: JobStepWithoutUndo {
  let title: String

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    try !context.states(of: context.members).contains(where: \.state.mayHaveOpenChange)
  }

  func run(_ context: JobContext) throws(StepFailure) {
    let editor = try context.editor()
    let wasStillWaiting = try refusing(editor.decide(.confirmed)) != nil
    guard wasStillWaiting else {
      throw StepFailure("the job took too long, and the members have rolled its change back")
    }
    try context.wait { () throws(StepFailure) in
      try isDone(context) ? [] : [Objection(message: "not all members have closed the change")]
    }
  }
}
