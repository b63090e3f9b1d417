import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// Checks that the members can be restarted, and plans their restart.
struct RestartPlanner {
  private let context: JobContext
  private let live: Configuration
  private let state: ClusterState

  /// Reads the cluster, and connects to its members.
  static func connect(_ context: JobContext) throws(StepFailure) -> RestartPlanner {
    let (live, state) = try context.settledCluster()
    try context.reachMembers()
    return RestartPlanner(context: context, live: live, state: state)
  }

  /// Plans a restart with the members' current file.
  ///
  /// With `allAtOnce`, all members stop together. With `onlyIfNeeded`, only settings that wait for
  /// a restart cause one, and all members stop together if those settings require it.
  func plan(allAtOnce: Bool, onlyIfNeeded: Bool) throws(StepFailure) -> JobPlan {
    let pending = try context.pendingRestarts()
    if onlyIfNeeded, pending.isEmpty { return try planForDevices(after: nil) }
    let needsAllStopped = pending.contains(where: \.restart.needsAllStopped)
    let mayStopAll = allAtOnce || onlyIfNeeded
    if needsAllStopped, !mayStopAll {
      throw StepFailure(
        "a restarted node could not communicate with the nodes that are still running",
        advice: "stop all nodes together: \(here: "corosync-edit restart --all")")
    }
    let chosen = onlyIfNeeded ? try machines(toRestartFor: pending.map(\.machine)) : context.members
    let former = formerFile(of: pending.map(\.restart))
    let stopsAll = allAtOnce || needsAllStopped
    let (edit, warning) = try unloadedEdit()
    if !stopsAll {
      // In a rolling restart, restarted nodes have to work with those that are still running.
      if let edit, edit.maySplitCluster { try context.refuse([Objection(edit.finding)]) }
      try refuseOutdatedNames()
    }
    let change = change(pendingOn: pending.map(\.machine), former: former, edit: edit)
    var plan = try checkedPlan(
      stopsAll ? [context.members] : oneByOne(chosen, for: change), file: live, formerFile: former,
      change: change)
    if let edit { plan.shown.warn(["\(edit.summary); the restart loads it"]) }
    let keys = Set(pending.flatMap(\.restart.keys)).sorted().map { live.secrets.redacted($0) }
    if !keys.isEmpty { plan.shown.changes = ["the restart applies \(list(keys))"] }
    if let warning { plan.shown.warn([warning]) }
    for (machine, restart) in pending {
      guard let failure = restart.readFailure else { continue }
      let name = escaped(machine.name)
      plan.shown.warn([
        "it is unknown which settings wait for a restart on \(name): \(printable(failure))"
      ])
    }
    return plan
  }

  /// Returns the file with the values that the daemons still use, for a rollback; nil if unknown.
  private func formerFile(of restarts: [PendingRestart]) -> Document? {
    guard let bytes = restarts.first(where: { !$0.keys.isEmpty })?.formerFile else { return nil }
    // The file gets the current config_version: with a lower one, a restarted node would exit at
    // once.
    return try? SetConfigVersion(live.version).apply(to: Document(ofClusterNode: Array(bytes)))
  }

  /// Plans what is left if no corosync needs a restart; `edit` is nil for the running file.
  private func planForDevices(after edit: PreparedEdit?) throws(StepFailure) -> JobPlan {
    if let plan = try RestartDeviceJob.plan(after: edit, context) { return plan }
    let job = try job(groups: [], file: live, formerFile: nil, holdsResources: false)
    return JobPlan(job: job, whyUnchanged: "no member needs a restart")
  }

  private func machines(toRestartFor pending: [Participant]) throws(StepFailure) -> [Participant] {
    // On Proxmox VE all members restart, because some may not know that they need to: a change
    // without ssh is only in the journal of the node that has made it.
    try context.editor().store.isOfProxmox ? context.members : pending
  }

  /// Returns what a restart with this node's file changes for the daemons.
  ///
  /// `former` has the values that the `pending` members still use, and `edit` is an edit in this
  /// node's file that the cluster has not loaded. Each is nil if there is none.
  private func change(pendingOn pending: [Participant], former: Document?, edit: UnloadedEdit?)
    -> RestartChange
  {
    if let edit {
      return RestartChange(old: Configuration(live.document.withContent(edit.running)), new: live)
    }
    guard let former else { return RestartChange(old: live, new: live) }
    return RestartChange(
      old: Configuration(former), new: live,
      restarted: context.members.filter { !pending.contains($0) })
  }

  private func refuseOutdatedNames() throws(StepFailure) {
    let names = try context.editor().context.unreliableNames(in: live, state).filter(\.isOutdated)
    try context.refuse(
      names.map { Objection(outdated: $0, so: "a restarted node would disagree with the others") })
  }

  /// Returns the edit in this node's file that the cluster has not loaded; nil if none is known.
  ///
  /// A restart stays possible if the running file can't be established, but gets a warning.
  private func unloadedEdit() throws(StepFailure) -> (edit: UnloadedEdit?, warning: String?) {
    let editor = try context.editor()
    do throws(SafeEditError) {
      var edit = try editor.unloadedEdits(asksAll: false).first(where: \.isOwn)
      edit?.effectOfForce = .applies
      return (edit, nil)
    } catch {
      return (nil, error.warningOfUnknownEdits)
    }
  }

  /// Plans to stop all members, and to start them with a new file that no reload could bring.
  func plan(with content: EditRequest.Content) throws(StepFailure) -> JobPlan {
    let editor = try context.editor { options in
      options.hazardRules = options.hazardRules.besidesReload
      options.checks.forcedByCaller.formUnion(CheckName.harmlessTogether)
    }
    guard !editor.store.isOfProxmox else {
      throw StepFailure(
        "no reload can make this change, and /etc/pve can't be written while all nodes are stopped")
    }
    var edit = try refusing(editor.prepare(context.runner.request(content))).whileStopped
    guard edit.objections.isEmpty else { throw StepFailure(refused: .refused(edit)) }
    let warnings = try refusing(checkOnMembers(&edit, editor))
    var plan = try checkedPlan(
      [context.members], file: edit.candidate, formerFile: live.document,
      change: RestartChange(old: live, new: edit.candidate))
    plan.shown.warn(warnings)
    plan.change = EditOutcome(.dryRun, edit, state: state)
    return plan
  }

  /// Throws if the members can't use the new addresses, or if some of them have pmxcfs.
  ///
  /// Returns warnings about the paths that could not be tested.
  private func checkOnMembers(_ edit: inout PreparedEdit, _ editor: SafeEditor)
    throws(SafeEditError)
    -> [String]
  {
    let ofProxmox = context.members.compactMap { context[$0] }
      .filter { $0.report.isOfProxmox }
    try ProxmoxMemberCheck(members: ofProxmox.map { ($0.label, $0.report.file) })
      .refuse(edit, of: editor.store)
    guard let preflight = LinkPreflight(of: edit, editor.context),
      let (group, missing) = try editor.context.members.connect(in: state)
    else { return [] }
    guard missing.isEmpty else { throw .objected(missing.map { Objection(unreachable: $0) }) }
    let findings = try preflight.run(on: .members(group))
    edit.checks.newLinks = findings.links
    edit.checks.risks = findings.risks
    edit.checks.notes += findings.notes
    return findings.warnings
  }

  /// Plans the restart that an edit will need once the members have reloaded it.
  func plan(after edit: PreparedEdit) throws(StepFailure) -> JobPlan {
    let change = RestartChange(old: live, new: edit.candidate, reloadsFirst: true)
    let current = try context.pendingRestarts()
    let pending = context.members.filter { member in
      let restart = current.first { $0.machine == member }?.restart
      return !PendingRestart.keys(after: edit, ofDaemonWith: restart).isEmpty
    }
    if pending.isEmpty, !edit.plan.needsFullStop { return try planForDevices(after: edit) }
    let stopsAll =
      edit.plan.needsFullStop || edit.plan.restart?.manner == .allStopped
      || current.contains(where: \.restart.needsAllStopped)
    let groups =
      stopsAll ? [context.members] : oneByOne(try machines(toRestartFor: pending), for: change)
    return try checkedPlan(groups, file: live, formerFile: nil, change: change)
  }

  /// Returns a group for each of the machines; this one is last, unless that would cost quorum.
  private func oneByOne(_ machines: [Participant], for change: RestartChange) -> [[Participant]] {
    let preferred = machines.filter { $0 != context.here } + machines.filter { $0 == context.here }
    return change.quorum(in: state).ordered(preferred, id: \.nodeID).map { [$0] }
  }

  private func checkedPlan(
    _ groups: [[Participant]], file: Configuration, formerFile: Document?, change: RestartChange
  ) throws(StepFailure) -> JobPlan {
    let newKeyPath = try ProvideKey.needed(from: live, to: file, context)?.path
    let preflight = RestartPreflight(
      context: context, live: live, state: state,
      workloads: try context.workloads(of: context.members), groups: groups, change: change,
      providesKey: newKeyPath != nil)
    try context.refuse(preflight.objections(to: file))
    // The job switches maintenance mode on only if Pacemaker runs, and is not in that mode already.
    let holdsResources = preflight.pacemaker?.isInMaintenance == false
    var shown = ShownPlan()
    let machines = Array(groups.joined())
    if !preflight.stopsAll {
      shown.warn(change.warnings(restarting: machines, in: state))
    } else if machines.count > 1 {
      shown.warn(["the cluster loses quorum in between"])
    }
    if holdsResources { shown.effects = [ShownPlan.heldResources] }
    var job = try job(
      groups: groups, file: file, formerFile: formerFile, holdsResources: holdsResources)
    if preflight.pacemaker != nil { job.nameForPacemaker = change.newClusterName }
    job.newKeyPath = newKeyPath
    if let newKeyPath {
      shown.changes = [
        "give all members a key in \(redacted(newKeyPath)); a new one, unless a member has one"
      ]
    }
    if job.replacesFile, try preflight.installedBuildsRefuse(live) {
      job.lacksWayBack = true
      shown.warn([
        "there is no rollback once the nodes are stopped, because the installed corosync can't run "
          + "the present file"
      ])
    }
    if let absent = job.leftOut?.map({ escaped($0) }) {
      shown.warn(["only members get the new file; \(list(absent)) will be left out"])
    }
    return JobPlan(job: job, shown: shown)
  }

  private func job(
    groups: [[Participant]], file: Configuration, formerFile: Document?, holdsResources: Bool
  ) throws(StepFailure) -> RestartClusterJob {
    let states = try context.states(
      of: context.members, services: SystemService.stack, with: [.dependents])
    let starts = states.map { ($0.machine.name, $0.state.daemonStart ?? "") }
    let devices = states.filter { $0.state[.device].isRunning }.map(\.machine)
    let silent = try context.silentDevices(on: devices).map(\.node)
    let replacesFile = file.document.bytes != live.document.bytes
    let absent = file.nodes(awayFrom: state).map(\.label)
    let leavesNodesOut = replacesFile && !absent.isEmpty
    return RestartClusterJob(
      groups: groups.map { $0.map(\.name) }, file: Data(file.document.bytes),
      replacesFile: replacesFile,
      formerFile: formerFile.map { Data($0.bytes) },
      starts: Dictionary(starts) { first, _ in first },
      former: ServiceStatesBeforeJob(stopping: states),
      wasQuorate: state.quorum?.isQuorate ?? true,
      nodesWithDeviceVote: devices.map(\.name).filter { !silent.contains($0) },
      holdsResources: holdsResources, leftOut: leavesNodesOut ? absent : nil)
  }
}
