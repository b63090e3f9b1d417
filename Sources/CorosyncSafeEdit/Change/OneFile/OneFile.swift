import CorosyncConf
import CorosyncStore

/// A file that this program replaces by itself.
///
/// It is the file of a single node or of one that is changed alone (`--here`), the file that all
/// nodes share on Proxmox VE if ``ProxmoxFileChoice`` says so, or a file that no daemon uses.
struct OneFile: FilesToChange, UsesEditContext {
  /// The warning for a change that the cluster runs, but whose record could not be closed.
  static let staysOpen =
    "the next change verifies this one again, and rolls it back if that fails; fix the disk, then "
    + "run \"corosync-edit recover\""

  let context: EditContext
  let request: EditRequest

  /// True if an earlier attempt has checked the change on the other nodes.
  let isRepeated: Bool

  func compare(with draft: PreparedEdit) throws(SafeEditError) -> FileComparison {
    // An offline node may have rolled back an earlier change, and its version must stay unique.
    guard let state = draft.state, !draft.live.nodes(awayFrom: state).isEmpty else {
      return .asExpected
    }
    let usedVersion = try rethrowing(store.highestRollbackVersion(among: store.entries()))
    if draft.candidate.version > usedVersion { return .asExpected }
    return .revised(try ChangePreparation(context: context).prepare(request, above: usedVersion))
  }

  func announce(_ edit: PreparedEdit) {}

  func check(_ edit: PreparedEdit) throws(SafeEditError) -> NodeChecks {
    try IntermediateFileCheck(check: context.contentCheck).refuse(edit, asksMachine: true)
    // A repeated attempt skips the slow checks. They have passed once, and in the seconds that they
    // take, another program could change the file first again.
    var checks = NodeChecks()
    if isRepeated { return checks }
    checks.warn(try context.otherNodesPreflight.check(edit))
    checks.warn(try context.memberHostCheck.check(edit))
    if let node = edit.state?.localNode, let machine = localNode.setup.machine,
      let findings = try LinkPreflight(of: edit, context)?.run(on: .thisNode(node, machine))
    {
      checks.newLinks = findings.links
      checks.risks = findings.risks
      checks.notes = findings.notes
      checks.problems += findings.problems
    }
    // The last check is for a new change of the file of a stopped corosync, and not for a copy of
    // another node's file.
    if case .copy = request.content { return checks }
    guard let reach = context.reachOfStoppedNode else { return checks }
    checks.warn(try StoppedNodeCheck(reach: reach).check(edit))
    return checks
  }

  func checksOfNodesHold() -> Bool { true }

  /// Replaces the file; returns nil if another program was faster, and the change has to start
  /// over.
  func write(_ edit: PreparedEdit, after recheck: () throws(SafeEditError) -> Void)
    throws(SafeEditError) -> (any WrittenChange)?
  {
    let replacesBackup = try shouldBecomeBackup(edit)
    let change = Change(
      command: request.command, oldVersion: edit.live.versionText,
      newVersion: edit.candidate.versionText, user: request.user, login: request.login,
      members: edit.state?.joined.map(\.id.rawValue).sorted()
    ).inJob(role.job, step: role.step)
    // The ports of new links are reserved already for the write, because on Proxmox VE the write
    // itself makes corosync reload.
    let ports = reservePorts(for: edit)
    defer { withExtendedLifetime(ports) {} }
    let lock = try rethrowing(store.lock(waiting: options.lockLimit))
    defer { lock.release() }
    guard try rethrowing(store.openEntries()).isEmpty else { return nil }
    try recheck()
    do throws(StoreError) {
      try context.copies().keepOwn(telling: observer)
      observer.report(.willWrite)
      let written = try store.write(
        edit.bytes, over: edit.snapshot, as: change, under: lock,
        allowingHardLinks: perChange.forced.contains(.hardLinks), keepingBackup: !replacesBackup)
      return ChangeOfOneFile(
        context: context, edit: edit, held: written.entry,
        warnings: written.warnings.map(\.description))
    } catch {
      if case .write(let failure) = error, error.isUnconfirmedWrite,
        let entry = try? store.openEntries().first
      {
        return UnconfirmedWrite(context: context, edit: edit, id: entry.id, failure: failure)
      }
      guard case .changedMeanwhile(let now) = error else { throw .store(error) }
      // A candidate was made from the old file, and would overwrite the other program's change. Any
      // other request is tried again.
      if case .candidate(_, let base) = request.content {
        throw .changedMeanwhile(base: base ?? edit.snapshot.bytes, live: now)
      }
      return nil
    }
  }

  /// Does nothing, because preparing the next attempt waits for the changes in this journal.
  func waitForOtherChange() {}

  /// True if the current file should become the backup beside it, for the user to restore after a
  /// bad change.
  ///
  /// The backup should hold the content that the cluster ran before the command, not the result of
  /// a step.
  private func shouldBecomeBackup(_ edit: PreparedEdit) throws(SafeEditError) -> Bool {
    guard store.backend.distributes else { return true }
    if try rethrowing(store.hasChange(ofJob: role.job)) { return false }
    let version = edit.live.configVersion
    let members = edit.state?.joined ?? []
    guard members.allSatisfy({ $0.configVersion == version }) else { return false }
    let records = context.seriesRecords
    guard let series = try records.open().first else { return true }
    let isBeforeFirstStep = try records.position(in: series) == 0
    return isBeforeFirstStep
  }
}
