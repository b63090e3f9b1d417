import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// Carries out a ``RepairPlan``.
///
/// A machine on which a step fails gets no further steps, and the others go on. Only a failure that
/// could harm the working partition ends the whole repair.
final class RepairExecution {
  typealias Steps = RepairPlan.MachineSteps

  let plan: RepairPlan
  let survey: Survey

  /// The faults of the network that were measured before the repair.
  let networkFaults: [DoctorReport.Finding]
  let surveyor: Surveyor
  let runner: JobRunner
  private let record: JobRecord

  /// The name of the directory on each machine that gets the backups of what the repair replaces.
  let copies: String

  /// The labels of the machines that have the record.
  private var recorded: Set<String> = []

  /// The labels of the machines that get no further steps.
  private(set) var failed: Set<String> = []

  /// The labels of the machines on which corosync-qdevice has been started.
  var startedDevices: Set<String> = []

  var failures: [Objection] = []

  /// Those of the ``failures`` that say why Pacemaker has to wait for the nodes that a move leaves out.
  private(set) var deferredStarts: [Objection] = []

  /// The reasons why daemons have not joined, which no survey can see once they are stopped again.
  private(set) var causesOfFailedJoins: [DoctorReport.Finding] = []

  /// Those of the causes that the record keeps, by the labels of the stopped machines.
  private(set) var recordedFaults: [String: RepairRecord.NetworkFault] = [:]
  var savedEdits: [RepairOutcome.SavedEdit] = []

  /// The paths of the backups, by the labels of their machines.
  private(set) var backups: [String: [String]] = [:]

  init(
    _ plan: RepairPlan, _ survey: Survey, _ surveyor: Surveyor, _ runner: JobRunner,
    networkFaults: [DoctorReport.Finding], finishing move: RepairRecord.Move?
  ) {
    self.plan = plan
    self.survey = survey
    self.networkFaults = networkFaults
    self.surveyor = surveyor
    self.runner = runner
    let services = plan.machines.keyed(by: \.label).mapValues { steps in
      steps.startedServices + steps.deferredServices
    }
    let id = runner.newJobID()
    for label in plan.expectedMembers {
      runner.reach.logins.note(surveyor[label]?.target, of: label)
    }
    record = JobRecord(
      run: JobRecord.Run(job: id, node: surveyor.here, process: runner.machine.identity.process),
      kind: JobRecord.repairKind,
      details: RepairRecord(services: services, move: move).encoded,
      subject: JobRecord.repairKind, command: runner.command,
      machines: (plan.target?.file.nodes ?? []).filter { plan.expectedMembers.contains($0.label) }
        .map { Participant($0, isMember: false) },
      forced: runner.options.checks.encodedNames, isPastReturn: true,
      logins: runner.reach.loginsToRecord)
    copies = "\(runner.machine.clock.now().compact)-\(id)"
  }

  /// Makes all steps that are possible, and closes the record.
  func run() {
    runner.observer.report(.willWrite)
    writeRecords()
    let titles = plan.phases.map(plan.title)
    for (index, phase) in plan.phases.enumerated() {
      let step = SeriesStep(number: index + 1, of: titles)
      let earlierFailures = failures.count
      let skipsFailedMachine = !failed.isDisjoint(with: plan.labels(in: phase))
      runner.observer.report(.step(step))
      defer {
        let succeeded = !skipsFailedMachine && failures.count == earlierFailures
        runner.observer.report(.stepEnded(step, succeeded: succeeded))
      }
      do {
        try run(phase)
      } catch {
        failures.append(Objection(error))
        failed.formUnion(plan.expectedMembers)
        break
      }
    }
    // If a move has failed, its record stays, because `recover` finishes the move from it.
    let hasRealFailures = failures != deferredStarts
    let isMove = record.repair?.move != nil
    let isUnfinishedMove = isMove && hasRealFailures
    if isUnfinishedMove { addFaultsToRecords() } else { closeRecords() }
  }

  /// Writes the record and stops the daemons that have to restart; a later repair starts them.
  func stopOnly() {
    runner.observer.report(.willWrite)
    writeRecords()
    do {
      try stop()
    } catch {
      failures.append(Objection(error))
    }
  }

  private func run(_ phase: RepairPlan.Phase) throws {
    switch phase {
    case .closeChanges: try closeChanges()
    case .stop: try stop()
    case .copyKey: try copyKey()
    case .writeFilesFirst, .writeFiles: try writeFiles(on: plan.labels(in: phase))
    case .reload: try reload()
    case .start: try start()
    case .writeSharedFile: try writeSharedFile()
    case .startServices: try startServices()
    }
  }

  // MARK: Requests

  /// Returns the labels of the machines that have a step, unless an earlier one has failed there.
  func labels(where hasStep: (Steps) -> Bool) -> [String] {
    plan.machines.filter(hasStep).map(\.label).filter { !failed.contains($0) }
  }

  /// Sends a request to a machine; returns its reply.
  func ask<Request: NodeRequest>(_ label: String, _ request: Request) throws(Objection)
    -> Request.Reply
  {
    try answers(of: [label], to: request)[0].get()
  }

  func answers<Request: NodeRequest>(of labels: [String], to request: Request)
    -> [Result<Request.Reply, Objection>]
  {
    // With the run in the request, a machine refuses it once another repair has taken over. That
    // works only on machines that have the record.
    let run = labels.allSatisfy(recorded.contains) ? record.run : nil
    var answers = labels.compactMap { surveyor[$0] }.ask(request, in: run)[...]
    return labels.map { label in
      guard surveyor[label] != nil, let answer = answers.popFirst() else {
        return .failure(Objection(node: label, message: "the connection broke"))
      }
      return answer.mapError { $0.on(label) }
    }
  }

  /// Makes machines carry out a request at the same time; notes failures, and returns the replies.
  @discardableResult
  func perform<Request: NodeRequest>(_ request: Request, on labels: [String])
    -> [(label: String, reply: Request.Reply)]
  {
    var replies: [(label: String, reply: Request.Reply)] = []
    for (label, answer) in zip(labels, answers(of: labels, to: request)) {
      switch answer {
      case .success(let reply): replies.append((label, reply))
      case .failure(let reason): fail(label, reason)
      }
    }
    return replies
  }

  /// Carries out a request that saves something, and notes the copies too.
  func performSaving<Request: NodeRequest>(_ request: Request, on labels: [String])
  where Request.Reply == SavedCopy {
    for (label, copy) in perform(request, on: labels) { note(copy, on: label) }
  }

  func note(_ copy: SavedCopy, on label: String) {
    if let path = copy.path { backups[label, default: []].append(path) }
  }

  func fail(_ label: String, _ reason: Objection) {
    failed.insert(label)
    failures.append(reason)
  }

  /// Notes why the repair leaves corosync stopped on some machines.
  func noteCauses(_ causes: [DoctorReport.Finding], of stopped: [String]) {
    causesOfFailedJoins += causes
    for label in stopped {
      let own = causes.filter { $0.machines.contains(label) }
      recordedFaults[label] = own.compactMap(RepairRecord.NetworkFault.init).first
    }
  }

  func holdPacemaker(on label: String, because reason: String) {
    let objection = Objection(node: label, message: "Pacemaker was not started: \(reason)")
    fail(label, objection)
    let isMoveWithoutSomeNodes = record.repair?.move?.absent != nil
    if isMoveWithoutSomeNodes { deferredStarts.append(objection) }
  }

  /// Throws if a step has failed on a machine that has quorum, on which the next steps rely.
  func requireQuorateMachines() throws(Objection) {
    guard let label = failed.sorted().first(where: { survey[$0]?.isQuorate == true }) else {
      return
    }
    throw Objection(message: "the repair was stopped, because a step failed on \(escaped(label))")
  }

  func cluster(of label: String) -> MachineState.CurrentCluster? {
    (try? surveyor[label]?.state())?.cluster
  }

  func id(of label: String) -> UInt32? {
    plan.target?.file.nodes.first { $0.label == label }?.id?.value.rawValue
  }

  /// Waits until a condition holds; returns false if the time limit passes first.
  @discardableResult
  func wait(within limit: Duration? = nil, until condition: () -> Bool) -> Bool {
    let limit = limit ?? runner.options.verificationLimit
    let isMet: Bool? = runner.machine.clock.poll(every: .milliseconds(300), within: limit) {
      condition() ? true : nil
    }
    return isMet ?? false
  }

  // MARK: The record

  /// Records the repair, so that other changes are refused; the record of another job stays.
  private func writeRecords() {
    for label in (plan.expectedMembers + plan.machines.map(\.label) + plan.staleRecords).uniqued() {
      guard let machine = survey[label] else { continue }
      let mayGetRecord = machine.state.record == nil || plan.staleRecords.contains(label)
      guard mayGetRecord else { continue }
      do {
        _ = try ask(label, RecordJob(record: record, replaced: machine.state.record?.id))
        recorded.insert(label)
      } catch {
        // A machine without steps can do without the record.
        let hasSteps = plan[label] != nil
        if hasSteps { fail(label, error) }
      }
    }
  }

  /// Keeps the record, and adds why corosync is stopped on the machines that have not joined.
  private func addFaultsToRecords() {
    guard var details = record.repair else { return }
    for label in recorded.sorted() {
      guard let fault = recordedFaults[label] else { continue }
      details.networkFault = fault
      var extended = record
      extended.details = details.encoded
      // The result names the fault too, so a failure loses only the reminder.
      _ = try? ask(label, RecordJob(record: extended))
    }
  }

  /// Returns the services that the next repair has to start on a machine.
  private func servicesLeft(on label: String) -> [SystemService] {
    guard let steps = plan[label] else { return [] }
    let left = steps.deferredServices + (failed.contains(label) ? steps.startedServices : [])
    // Every repair starts the service of a quorum device, with or without a record.
    return left.filter { $0 != .device }
  }

  /// Closes the record, except where it has services to start, or the reason for a stopped corosync.
  private func closeRecords() {
    var closed: [String] = []
    for label in recorded.sorted() {
      let services = servicesLeft(on: label)
      if services.isEmpty, recordedFaults[label] == nil {
        closed.append(label)
        continue
      }
      var ended = record
      ended.details = RepairRecord(heldBack: services, networkFault: recordedFaults[label]).encoded
      _ = try? ask(label, RecordJob(record: ended))
    }
    _ = answers(of: closed, to: CloseJobRecord(id: record.id))
  }
}
