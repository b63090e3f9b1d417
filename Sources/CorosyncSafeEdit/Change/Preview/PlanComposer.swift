import CorosyncConf
import CorosyncStore
import SystemPackage

/// Puts a checked change of the file into the words of a plan.
///
/// The plan follows from the two contents, so it is the same whichever command has made the new one.
package struct PlanComposer: Sendable {
  /// The path of the file in which the new content is saved; nil for the one that is changed.
  package var outputPath: String?

  /// The path of the file that the user has written; nil if the new content was made here.
  package var source: String?

  /// True to show the changed lines even if the list of changes says it all.
  package var showsLines = false

  /// True if the command would accept `--restart`.
  package var offersRestart = false

  /// True if the new content is printed, and no file gets it.
  package var onlyPrints = false

  /// True if the file stays as it is, and is only loaded.
  package var onlyReloads = false

  /// What only the command knows.
  package var additions = ShownPlan()

  package init() {}

  /// Returns the plan of a change, with that of its restart.
  package func plan(of edit: PreparedEdit) -> ShownPlan {
    var plan = changeOfFile(edit)
    plan.steps = steps(of: edit)
    if let state = edit.state, !edit.delivery.stopsAllNodes {
      plan.daemons = SystemService.corosync.effects(.reload, on: members(of: edit, in: state))
    }
    plan.daemons += edit.checks.daemonsOfRejoin
    plan.effects += startOfDevice(after: edit) + rollback(of: edit)
    let isForRunningCluster = edit.state != nil
    let includesRestart = edit.restarts.shown != nil
    if !isForRunningCluster {
      plan.afterwards = tasksToRestart(after: edit)
    } else if !includesRestart {
      plan.pendingRestarts = pendingRestarts(after: edit)
    }
    plan = plan.adding(edit.presentation?.review ?? ShownPlan()).adding(additions)
    return plan.adding(edit.restarts.shown ?? ShownPlan()).noting(edit.presentation?.workloads)
  }

  /// Returns the plan of a job, with that of its change of the file if it has one.
  func plan(ofJob job: ShownPlan, changing edit: PreparedEdit?, beside workloads: Workloads)
    -> ShownPlan
  {
    var plan = edit.map { changeOfFile($0).adding(job) } ?? job
    // "no setting changes" would read as if the job did nothing.
    if let edit, edit.isUnchanged { plan.changes = job.changes }
    plan.heading = job.heading
    return plan.adding(additions).noting(workloads)
  }

  /// Returns only the findings in a file, for a change that has no plan because it has no work.
  package func findings(in edit: PreparedEdit) -> ShownPlan {
    EditRemarks(edit: edit, findingText: findingText(of: edit)).findings
  }

  /// Returns the parts of a plan that don't depend on the way in which the nodes get the file.
  private func changeOfFile(_ edit: PreparedEdit) -> ShownPlan {
    let list = ChangeList(of: edit)
    var plan = ShownPlan()
    plan.heading = heading(of: edit)
    plan.changes = list.lines.isEmpty ? ["no setting changes"] : list.lines
    let changesOnlyFile = edit.state == nil
    let isOfWholeFile = edit.presentation?.isOfWholeFile ?? false
    if showsLines || isOfWholeFile || list.isIncomplete || changesOnlyFile {
      plan.differences = [difference(of: edit)].compactMap(\.self)
    }
    plan.effects = list.effects
    plan.configVersion = edit.finalVersion
    if !onlyPrints, edit.closesFileToOthers {
      plan.notes.append("the file gets a secret, so only its owner and group keep access to it")
    }
    let remarks = EditRemarks(
      edit: edit, findingText: findingText(of: edit), isOwnText: source != nil)
    return plan.adding(remarks.plan)
  }

  private func findingText(of edit: PreparedEdit) -> FindingText {
    FindingText(
      path: source ?? outputPath ?? edit.path, document: edit.candidate.document,
      addedLine: source == nil ? nil : edit.addedLine)
  }

  private func members(of edit: PreparedEdit, in state: ClusterState) -> [String] {
    edit.live.labels(of: state.joinedIDs)
  }

  private func heading(of edit: PreparedEdit) -> String {
    let isOfAllNodes = !edit.checks.nodes.isEmpty
    if isOfAllNodes {
      // The nodes are listed by nodeid, unless the new file lacks one of them.
      let byNodeID = edit.candidate.labels(of: edit.candidate.nodeIDs).filter(
        edit.checks.nodes.contains)
      let areAllInNewFile = byNodeID.count == edit.checks.nodes.count
      return ShownPlan.heading(on: areAllInNewFile ? byNodeID : edit.checks.nodes)
    }
    let reachesAllMembers = onlyReloads || edit.delivery != .oneFile
    guard let state = edit.state, reachesAllMembers else {
      return "change of \(escaped(edit.path))"
    }
    return ShownPlan.heading(on: members(of: edit, in: state))
  }

  /// Returns the changed lines; a `config_version` that is not known beforehand is left out.
  private func difference(of edit: PreparedEdit) -> ShownPlan.Difference? {
    var new = edit.finalBytes
    let hasProvisionalVersion =
      edit.finalVersion == nil && edit.candidate.totem.configVersion != nil
    if hasProvisionalVersion {
      // With the old `config_version` put back, its line is no difference.
      let reset: any EditOperation =
        if let old = edit.live.document[.configVersion] {
          SetKey(.configVersion, to: old)
        } else {
          UnsetKey(.configVersion)
        }
      new = (try? reset.apply(to: edit.candidate.document).bytes) ?? new
    }
    return ShownPlan.Difference("changed lines", from: edit.snapshot.bytes, to: new)
  }

  private func steps(of edit: PreparedEdit) -> ShownPlan.Steps {
    switch edit.delivery {
    case .rejoin(_, let titles), .coldStart(_, let titles): ShownPlan.Steps(titles)
    default: ShownPlan.Steps(edit.steps.map(\.title), .verified)
    }
  }

  private func startOfDevice(after edit: PreparedEdit) -> [ShownPlan.Effect] {
    guard edit.addsDevice, !edit.plan.deviceRestart.isEmpty else { return [] }
    let names = list(edit.plan.deviceRestart.map { escaped($0.label) })
    return [ShownPlan.Effect("device", "votes once corosync-qdevice is running on \(names)")]
  }

  private func rollback(of edit: PreparedEdit) -> [ShownPlan.Effect] {
    guard let seconds = edit.secondsToConfirm else { return [] }
    let time =
      seconds.isMultiple(of: 60) ? counted(seconds / 60, "minute") : counted(seconds, "second")
    // Only a change in steps keeps the terminal while it waits.
    let place = edit.takesLinkSteps ? " in another terminal" : ""
    return [ShownPlan.Effect("rollback", "after \(time), unless you confirm\(place)")]
  }

  // MARK: Restarts that the command does not make

  /// Returns a clause for each daemon that needs a restart after the change, by its name.
  private func pendingRestarts(after edit: PreparedEdit) -> [String: String] {
    let pending = edit.pendingKeys ?? PendingKeys(of: edit)
    let changed = Set(edit.plan.steps.map(\.change.key.description))
    func clause(for keys: [String], needsAllStopped: Bool = false) -> String? {
      if keys.isEmpty { return nil }
      let option = offersRestart ? " (add --restart)" : ""
      let isDueToThisChange = keys.contains(where: changed.contains)
      guard isDueToThisChange else {
        return "still needs a restart for \(list(keys.map { edit.live.secrets.redacted($0) }))"
      }
      let extent = needsAllStopped ? " of all nodes at once" : ""
      return "uses the new value only after a restart\(extent)\(option)"
    }
    var clauses: [String: String] = [:]
    clauses[SystemService.corosync.name] = clause(
      for: pending.corosync,
      needsAllStopped: edit.plan.restart?.manner == .allStopped)
    clauses[SystemService.device.name] = clause(for: pending.device)
    return clauses
  }

  /// Returns the restart that a file needs once it is deployed to a running cluster.
  private func tasksToRestart(after edit: PreparedEdit) -> [ShownPlan.Tasks] {
    guard let restart = edit.plan.restart, !edit.isForNextStart else { return [] }
    var task = "restart corosync on one node at a time"
    if restart.manner == .allStopped {
      task = restart.taskOfFullStop
    } else if !restart.losingQuorum.isEmpty {
      let anyLoser = list(restart.losingQuorum.map { escaped($0.label) }, "or")
      task += "; quorum is lost while \(anyLoser) restarts"
    }
    return [ShownPlan.Tasks([task], ", on a running cluster")]
  }
}

extension PreparedEdit {
  /// True if other users lose their permissions for the file, here or perhaps on another node.
  fileprivate var closesFileToOthers: Bool {
    // pmxcfs sets the modes itself.
    if snapshot.path.starts(with: Pmxcfs().root) { return false }
    let isOpenHere = snapshot.status.permissions & FileAccess.ofOthers != 0
    let mayBeOpen = isOpenHere || delivery != .oneFile
    return mayBeOpen && Secrets.areAdded(by: bytes, to: snapshot.bytes)
  }

  /// The plan of the change; it is complete when an observer is asked, and in an outcome.
  public var preview: ChangePreview {
    ChangePreview(PlanComposer().plan(of: self), of: .change, edit: self)
  }
}
