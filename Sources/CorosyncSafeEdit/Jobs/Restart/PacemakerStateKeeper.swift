import CorosyncConf

/// Carries Pacemaker's transient attributes across a restart, and checks that resources will stay.
///
/// A node loses these attributes when its Pacemaker stops, even in maintenance mode, and the
/// scheduler places resources by them.
struct PacemakerStateKeeper {
  /// The number of attributes in one request, which must be answered within its time limit.
  private static let batchSize = 100

  private let job: RestartClusterJob
  private let context: JobContext

  /// The members that ran Pacemaker before the job.
  private let machines: [Participant]

  /// Returns nil if no member ran Pacemaker.
  init?(_ job: RestartClusterJob, _ context: JobContext) {
    self.job = job
    self.context = context
    machines = job.machines(context.members, running: .pacemaker)
    if machines.isEmpty { return nil }
  }

  private var isForced: Bool { context.isForced(Workloads.CheckID.resourcesDisrupted) }

  /// Returns the stored snapshot; nil if no node was stopped yet, or only by an earlier version.
  func snapshot() throws(StepFailure) -> PacemakerSnapshot? {
    try context.read(\.pacemakerSnapshot, by: Read(.pacemakerSnapshot), on: machines)
      .compactMap(\.self).first
  }

  private func offlineRemoteNodes() throws(StepFailure) -> [String] {
    try context.workloads(of: Array(machines.prefix(1)))
      .flatMap { $0.value.pacemaker?.offlineRemoteNodes ?? [] }
  }

  /// Returns the attributes in the CIB, without those that a remote node's reconnect will erase.
  private func attributes() throws(StepFailure) -> [PacemakerNodeAttribute] {
    let all: [PacemakerNodeAttribute] = try context.askPacemaker(.readAttributes, on: machines)
    let offline = all.contains(where: \.key.isRemote) ? try offlineRemoteNodes() : []
    return all.filter { attribute in
      let isOfOfflineRemoteNode = attribute.key.isRemote && offline.contains(attribute.key.node)
      return !isOfOfflineRemoteNode
    }
  }

  // MARK: Saving and restoring

  /// Saves the attributes on all members before a stop, so that any of them can resume the job.
  func save() throws(StepFailure) {
    var snapshot = try snapshot()
    // In a resumed job, Pacemaker may be stopped even without a snapshot, which earlier versions of
    // this program did not save.
    let stopped = context.isResumed ? try context.offlinePacemakers(on: machines) : []
    // The CIB lacks the attributes of a stopped Pacemaker, and those that are not restored yet.
    let isRestoreDue = snapshot?.pending != nil
    let isCIBComplete = stopped.isEmpty && !isRestoreDue
    if isCIBComplete {
      let attributes = try attributes()
      if snapshot == nil {
        snapshot = PacemakerSnapshot(forecast: try baseline(), attributes: attributes)
      }
      snapshot?.pending = attributes.filter { $0.key.isTransient && !$0.key.isRemote }
    }
    if let snapshot { try context.perform(PutPacemakerSnapshot(snapshot: snapshot), on: machines) }
  }

  /// Returns what Pacemaker would do without the restart.
  ///
  /// The forecast is empty if a daemon has restarted already, or if the user accepts any
  /// disruption.
  private func baseline() throws(StepFailure) -> PacemakerForecast {
    let isUntouched = try context.states(of: machines).allSatisfy(job.runsFormerDaemon)
    return isUntouched && !isForced ? try context.forecast(on: machines) : PacemakerForecast()
  }

  /// Restores the saved attributes, once all probes have run.
  ///
  /// An attribute that is created before its agent creates it would lose its dampening. One that
  /// can't be restored is only a warning, because the forecast shows whether it matters.
  func restore() throws(StepFailure) {
    awaitProbes()
    guard var snapshot = try snapshot(), let pending = snapshot.pending else { return }
    do throws(StepFailure) {
      try restore(pending)
    } catch {
      if context.interruption != nil { throw error }
      snapshot.warnings += error.reasons.map {
        Objection(message: "not all transient node attributes were restored: \($0)")
      }
    }
    snapshot.pending = nil
    // A full disk must not fail a rollback, and restoring twice is harmless.
    _ = context.answers(of: machines, to: PutPacemakerSnapshot(snapshot: snapshot))
  }

  /// Restores the attributes of remote nodes, which reconnect only after maintenance mode has ended.
  func restoreRemoteNodes() throws(StepFailure) {
    guard let saved = try snapshot()?.attributes.filter(\.key.isRemote), !saved.isEmpty else {
      return
    }
    awaitProbes()
    try restore(saved)
  }

  /// Waits until Pacemaker is idle, or until that wait times out.
  ///
  /// A timeout fails neither the job nor its rollback: a recovery that maintenance mode blocks stays
  /// pending forever, and the forecast reports it.
  private func awaitProbes() {
    _ = context.answers(of: Array(machines.prefix(1)), to: PacemakerTask.settle)
  }

  /// Restores the missing ones of these attributes, and waits until the CIB has all of them.
  private func restore(_ saved: [PacemakerNodeAttribute]) throws(StepFailure) {
    var rest = try missing(of: saved)[...]
    // Even an empty request flushes the values that the probes have set.
    repeat {
      let batch = Array(rest.prefix(Self.batchSize))
      try context.perform(PacemakerTask.restoreAttributes(batch), on: Array(machines.prefix(1)))
      rest = rest.dropFirst(Self.batchSize)
    } while !rest.isEmpty
    try context.wait { () throws(StepFailure) in
      try missing(of: saved).map { Objection(message: "\($0.key) is unset") }
    }
  }

  private func missing(
    of saved: [PacemakerNodeAttribute]
  ) throws(StepFailure) -> [PacemakerNodeAttribute] {
    let present = Set(try attributes().map(\.key))
    return saved.filter { !present.contains($0.key) }
  }

  // MARK: The forecast

  /// Returns what the end of maintenance mode would disrupt because of the restart, with the likely
  /// causes, or the reason why that is not known.
  func disruptions() -> [Objection] {
    if isForced { return [] }
    do throws(StepFailure) {
      let snapshot = try snapshot()
      let hasStoppedNoNode = snapshot == nil && !context.isResumed
      if hasStoppedNoNode { return [] }
      let clauses = try context.forecast(on: machines)
        .disruptions(since: snapshot?.forecast ?? PacemakerForecast())
      if clauses.isEmpty { return [] }
      let objection = Objection(
        forcedBy: Workloads.CheckID.resourcesDisrupted,
        "if maintenance mode ended now, \(clauses.joined(separator: "; "))", advice: "")
      guard let snapshot else { return [objection] }
      // The job has the start of a daemon for each member.
      let memberCount = job.starts.count
      let stopsAllAtOnce = job.groups.first?.count == memberCount
      let causes = try snapshot.causes(
        current: attributes(), offlineRemoteNodes: offlineRemoteNodes(), isRolling: !stopsAllAtOnce)
      return [objection] + causes
    } catch {
      return error.reasons
    }
  }

  /// Gives agents time to set their attributes again; returns the ``disruptions()`` that remain.
  func lastingDisruptions() -> [Objection] {
    do {
      try context.wait(for: disruptions)
      return []
    } catch {
      return error.reasons
    }
  }

  /// Returns warnings about the attributes that were lost.
  func warnings() -> [Objection] {
    do throws(StepFailure) {
      guard let snapshot = try snapshot() else { return [] }
      let due = snapshot.attributes.filter(\.key.isRemote) + (snapshot.pending ?? [])
      let lost = due.isEmpty ? [] : try missing(of: due)
      return snapshot.warnings
        + lost.map {
          Objection(
            message: "the transient attribute \($0.key) was not restored",
            advice: "when that node is online: \(here: $0.setter.command)")
        }
    } catch {
      return error.reasons.map { Objection(message: "cannot check the node attributes: \($0)") }
    }
  }
}
