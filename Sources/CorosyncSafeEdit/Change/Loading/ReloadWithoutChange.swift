public import CorosyncConf
import CorosyncStore

/// The result of making a cluster load its files.
public struct ReloadOutcome: Sendable {
  /// The configuration in the file.
  public let configuration: Configuration

  /// The reasons why the cluster does not run the file; empty if it does.
  public let reasons: [String]

  /// The state of the cluster after the reload; nil if the daemon did not answer.
  public let state: ClusterState?

  /// What could not be checked before the reload, one clause each.
  package let warnings: [String]
}

/// Makes all members load files that no change of this program has written.
struct ReloadWithoutChange: UsesEditContext {
  let context: EditContext

  /// Reloads and verifies; returns nil if no running daemon uses the file.
  func run() throws(SafeEditError) -> ReloadOutcome? {
    guard let cluster, let edit = try check() else { return nil }
    let ports = reservePorts(for: edit)
    defer { withExtendedLifetime(ports) {} }
    let result = context.loader(cluster: cluster)
      .loadAndVerify(edit.candidate, over: edit.live, before: edit.state)
    return ReloadOutcome(
      configuration: edit.candidate, reasons: result.reasons + result.warnings, state: result.state,
      warnings: edit.warningsOfChecks)
  }

  /// Returns the change from the running configuration to the file; throws if it is refused.
  func check() throws(SafeEditError) -> PreparedEdit? {
    guard let before = try clusterState() else { return nil }
    if let (group, _) = try context.members.connect(in: before) {
      _ = try context.openChangeWait.states(of: group)
    }
    let snapshot = try rethrowing(store.read())
    let configuration = configuration(snapshot.bytes)
    try refuseDifferentCopies(of: configuration, in: before)
    if store.backend.distributes, let reach = options.reach {
      _ = try context.keyFiles.requireSameKeys(
        for: configuration, in: before, by: reach)
    }
    let loaded = try running(besides: configuration)
    // The map alone does not show keys that the file has lost, or that a refused reload has deleted.
    var found: RunningFile?
    var warnings: [String] = []
    do throws(SafeEditError) {
      found = try RunningFileFinder(context: context).find(asksAll: false)
    } catch {
      warnings = [error.warningOfUnknownEdits]
    }
    // The daemon may run another `config_version` than the file has, because the reload corrects
    // that.
    var edit = context.contentCheck.check(
      configuration, over: loaded, snapshot, before, addedLine: nil, running: found?.configuration,
      accepting: [.version], isWritten: false)
    let request = EditRequest(.operations([]), command: "", user: 0)
    let situation = Situation(request: request, edit: edit, work: .reload)
    try context.nameLookupCheck.refuseUnansweredNames(of: loaded, keptIn: configuration)
    _ = try ChangePlan(for: situation, allowing: [], context.planOptions)
    edit.warningsOfChecks =
      warnings + QuorumDip.warnings(through: [loaded, configuration], in: before)
    edit.warningsOfChecks += try context.nameLookupCheck
      .run(loading: [configuration], over: loaded, hasRollback: false)
    edit.warningsOfChecks += try context.memberHostCheck.check(edit)
    // Some members may already run the file, and a rehearsal would find their ports occupied.
    if let machine = localNode.setup.machine, let links = LinkPreflight(of: edit, context) {
      edit.warningsOfChecks += try links.runWithoutProbes(from: before.localNode, on: machine)
        .warnings
    }
    return edit
  }

  /// Throws if a daemon of Proxmox VE would load a local copy that is not the shared file.
  private func refuseDifferentCopies(
    of file: Configuration, in state: ClusterState
  ) throws(SafeEditError) {
    let copies = context.copies()
    if let fault = try copies.ownFault(besides: file) {
      throw .impossible(fault.reason, instead: fault.advice)
    }
    let others = state.joinedIDs.subtracting([state.localNode])
    let different = copies.faultsOfOthers(besides: file, of: others).faults.map { fault in
      DifferentFile(label: fault.node, bytes: fault.copy ?? [], own: file.document.bytes)
    }
    guard different.isEmpty else { throw .differentFiles(different) }
  }
}
