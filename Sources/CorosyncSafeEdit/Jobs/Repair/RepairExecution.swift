import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// Carries out a ``RepairPlan``.
///
/// A machine on which a step fails gets no further steps, and the others go on. Only a failure that
/// could harm the working partition ends the whole repair.
final class RepairExecution {
  private typealias Steps = RepairPlan.MachineSteps

  private let plan: RepairPlan
  private let survey: Survey
  private let surveyor: Surveyor
  private let runner: JobRunner
  private let record: JobRecord

  /// The name of the directory that gets the copies on each machine.
  private let copies: String

  /// The labels of the machines that have the record.
  private var recorded: Set<String> = []

  /// The labels of the machines that get no further steps.
  private var failed: Set<String> = []

  private(set) var failures: [Objection] = []
  private(set) var savedEdits: [RepairOutcome.SavedEdit] = []
  private(set) var backups: [String: [String]] = [:]

  init(_ plan: RepairPlan, _ survey: Survey, _ surveyor: Surveyor, _ runner: JobRunner) {
    self.plan = plan
    self.survey = survey
    self.surveyor = surveyor
    self.runner = runner
    let services = Dictionary(keepingFirst: plan.machines.map { ($0.label, $0.startedServices) })
    let id = runner.newJobID()
    record = JobRecord(
      run: JobRecord.Run(job: id, node: surveyor.here, process: runner.machine.identity.process),
      kind: RepairRecord.kind,
      details: (try? JSONEncoder().encode(RepairRecord(services: services))) ?? Data(),
      subject: RepairRecord.kind, command: runner.command,
      machines: (plan.target?.file.nodes ?? []).filter { plan.expectedMembers.contains($0.label) }
        .map { Participant($0, isMember: false) },
      forced: runner.options.forced, isPastReturn: true)
    copies = "\(runner.machine.clock.now().compact)-\(id)"
  }

  /// Makes all steps that are possible, and closes the record.
  func run() {
    runner.observer.willWrite()
    writeRecords()
    let phases = phases.filter(\.isNeeded)
    for (index, phase) in phases.enumerated() {
      let step = SeriesStep(
        number: index + 1, count: phases.count, title: phase.title, isUndone: false)
      runner.observer.report(.step(step))
      do {
        try phase.run()
      } catch {
        failures.append(Objection(error))
        break
      }
    }
    closeRecords()
  }

  private var phases: [(title: String, isNeeded: Bool, run: () throws -> Void)] {
    func any(_ condition: (Steps) -> Bool) -> Bool { plan.machines.contains(where: condition) }
    func names(where condition: (Steps) -> Bool) -> String {
      list(plan.machines.filter(condition).map { escaped($0.label) })
    }
    // A joining pmxcfs may bring an older shared file with it.
    let joinsPmxcfs =
      plan.target?.working != nil
      && any { $0.startsCorosync && survey[$0.label]?.sharedFile != nil }
    return [
      ("close unfinished changes", any(\.closesChanges), closeChanges),
      ("stop corosync on \(names { $0.daemon == .restart })", any { $0.daemon == .restart }, stop),
      ("copy the key file", any(\.replacesKey), copyKey),
      ("write corosync.conf", any { $0.replacedFile != nil }, writeFiles),
      ("reload corosync on the members", any { $0.daemon == .reload }, reload),
      ("start corosync on \(names(where: \.startsCorosync))", any(\.startsCorosync), start),
      (
        "synchronize \(Pmxcfs().sharedFile)", plan.sharedFile != nil || joinsPmxcfs, writeSharedFile
      ),
      ("start the services that need corosync", any { !$0.startedServices.isEmpty }, startServices),
    ]
  }

  // MARK: Requests

  /// Returns the labels of the machines that have a step, unless an earlier one has failed there.
  private func labels(where hasStep: (Steps) -> Bool) -> [String] {
    plan.machines.filter(hasStep).map(\.label).filter { !failed.contains($0) }
  }

  /// Sends a request to a machine; returns its output.
  private func ask(_ label: String, _ task: MachineTask) throws(Objection) -> Data {
    try answers(of: [label], to: task)[0].get()
  }

  private func answers(of labels: [String], to task: MachineTask) -> [Result<Data, Objection>] {
    // A machine that has the record refuses requests once another repair has taken over.
    let run = labels.allSatisfy(recorded.contains) ? record.run : nil
    var answers = labels.compactMap { surveyor[$0] }.answers(to: .machine(task, of: run))[...]
    return labels.map { label in
      guard surveyor[label] != nil, let answer = answers.popFirst() else {
        return .failure(Objection(node: label, message: "the connection broke"))
      }
      return answer.map { if case .output(let data) = $0 { data } else { Data() } }
        .mapError { $0.on(label) }
    }
  }

  /// Makes machines carry out a request at the same time, and notes their failures and copies.
  private func perform(_ task: MachineTask, on labels: [String]) {
    for (label, answer) in zip(labels, answers(of: labels, to: task)) {
      switch answer {
      case .success(let path): noteCopy(at: path, on: label)
      case .failure(let reason): fail(label, reason)
      }
    }
  }

  private func noteCopy(at path: Data, on label: String) {
    if !path.isEmpty { backups[label, default: []].append(String(decoding: path, as: UTF8.self)) }
  }

  private func fail(_ label: String, _ reason: Objection) {
    failed.insert(label)
    failures.append(reason)
  }

  /// Throws if a step has failed on a machine that has quorum, on which the next steps rely.
  private func requireQuorateMachines() throws(Objection) {
    guard let label = failed.sorted().first(where: { survey[$0]?.isQuorate == true }) else {
      return
    }
    throw Objection(message: "the repair was stopped, because a step failed on \(escaped(label))")
  }

  // MARK: The record

  /// Records the repair, so that other changes are refused; the record of another job stays.
  private func writeRecords() {
    for label in (plan.expectedMembers + plan.staleRecords).uniqued() {
      guard let machine = survey[label], machine.state.record == nil || machine.repairRecord != nil
      else { continue }
      do {
        _ = try ask(label, .record(record, replaced: machine.state.record?.id))
        recorded.insert(label)
      } catch {
        if plan[label] != nil { fail(label, error) }
      }
    }
  }

  /// Closes the record, except where the next repair needs it to start a service that this one stopped.
  private func closeRecords() {
    let done = recorded.filter {
      !failed.contains($0) || plan[$0]?.stoppedServices.isEmpty != false
    }
    _ = answers(of: done.sorted(), to: .closeRecord(record.id))
  }

  // MARK: Files

  private var bytes: Data { Data(plan.target?.file.document.bytes ?? []) }

  private func closeChanges() throws {
    perform(.repair(.closeChanges), on: labels(where: \.closesChanges))
    try requireQuorateMachines()
  }

  private func copyKey() throws {
    guard let file = plan.target?.file, let path = file.keyPath, let holder = plan.keyHolder else {
      return
    }
    let key = try ask(holder, .readKey(path: path))
    guard Checksum(Array(key)).text == survey[holder]?.key(for: file)?.checksum else {
      throw Objection(node: holder, message: "its key file has changed meanwhile")
    }
    perform(.repair(.replaceKey(key, path: path, copies: copies)), on: labels(where: \.replacesKey))
  }

  private func writeFiles() throws {
    saveEdits()
    let labels = labels { $0.replacedFile != nil }
    for path in labels.compactMap({ survey[$0]?.state.path }).uniqued() {
      perform(
        .repair(.replaceFile(bytes, path: path, copies: copies, command: runner.command)),
        on: labels.filter { survey[$0]?.state.path == path })
    }
  }

  /// Stores the unloaded edits with the new `config_version`, without which `apply` would take them
  /// for outdated files.
  private func saveEdits() {
    guard savedEdits.isEmpty, let target = plan.target else { return }
    for (index, edit) in plan.edits.enumerated() {
      let node = plan.expectedMembers.contains(surveyor.here) ? surveyor.here : edit.holder
      let document = target.file.configVersion.flatMap {
        try? SetConfigVersion($0).apply(to: edit.file.document)
      }
      let task = RepairTask.saveEdit(
        Data((document ?? edit.file.document).bytes), name: "edit-\(index + 1).conf", copies: copies
      )
      // The copy of the replaced file has the edit too, so a failure loses nothing.
      guard let answer = try? ask(node, .repair(task)), let machine = survey[node] else { continue }
      let path = String(decoding: answer, as: UTF8.self)
      let command = machine.state.line("corosync-edit apply \(path) --in-steps")
      savedEdits.append(.init(node: node, path: path, command: command.description))
    }
  }

  /// Waits until all quorate nodes see the file in `/etc/pve`, and writes it where they don't.
  private func writeSharedFile() throws {
    saveEdits()
    var failure = Objection(message: "no node has quorum")
    // pmxcfs takes some seconds to find a corosync that has just started, and to synchronize.
    let isWritten = wait {
      let quorate = plan.expectedMembers.filter { label in
        survey[label]?.sharedFile != nil && cluster(of: label)?.isQuorate == true
      }
      do throws(Objection) {
        // The second round sees if a node that joined during the first one has undone the write.
        for label in quorate + quorate {
          noteCopy(
            at: try ask(label, .repair(.replaceSharedFile(bytes, copies: copies))), on: label)
        }
      } catch {
        failure = error
        return false
      }
      return !quorate.isEmpty
    }
    if !isWritten { failures.append(failure.prefixed("cannot write \(Pmxcfs().sharedFile)")) }
  }

  // MARK: Daemons

  private var limit: Duration { runner.options.proofLimit }

  private func cluster(of label: String) -> MachineState.CurrentCluster? {
    (try? surveyor[label]?.state())?.cluster
  }

  private func id(of label: String) -> UInt32? {
    plan.target?.file.nodes.first { $0.label == label }?.id?.value.rawValue
  }

  /// Waits until a condition holds; returns false if the time limit passes first.
  @discardableResult
  private func wait(until condition: () -> Bool) -> Bool {
    runner.machine.clock.poll(every: .milliseconds(300), within: limit) { condition() ? true : nil }
      ?? false
  }

  private func stop() throws {
    perform(.repair(.saveDatabase(copies: copies)), on: labels(where: \.savesDatabase))
    try requireQuorateMachines()
    for service in SystemService.stack {
      let stopping = labels { steps in
        steps.daemon == .restart
          && (service == .corosync || steps.stoppedServices.contains(service))
      }
      perform(.service(service, .stop), on: stopping)
    }
    try requireQuorateMachines()
  }

  private func reload() throws {
    try requireQuorateMachines()
    let members = labels { $0.daemon == .reload }
    guard let first = members.first, let file = plan.target?.file else { return }
    _ = try ask(first, .repair(.reload))
    let isLoaded = wait {
      members.allSatisfy { cluster(of: $0).map { $0.version ?? 0 } == file.version }
    }
    guard isLoaded else { throw Objection(message: "not all members have loaded the file") }
    if plan.machines.contains(where: \.startsCorosync) { return }
    // A running node that already has the reloaded key joins only now.
    let ids = Set(plan.expectedMembers.compactMap(id))
    wait { cluster(of: first).map { ids.isSubset(of: $0.members) } ?? false }
  }

  private func start() throws {
    perform(.repair(.putPacemakerAside), on: labels(where: \.putsPacemakerAside))
    let starting = labels(where: \.startsCorosync)
    for group in plan.startsOneByOne ? starting.map({ [$0] }) : [starting] {
      perform(.service(.corosync, .start), on: group)
      startDevices(on: group)
      let waiting = starting.drop { !group.contains($0) }.dropFirst(group.count)
      let expected = plan.expectedMembers.filter { !failed.contains($0) && !waiting.contains($0) }
      let started = group.filter { !failed.contains($0) }
      let ids = Set(expected.compactMap(id))
      let hasJoined = wait {
        started.allSatisfy { cluster(of: $0).map { ids.isSubset(of: $0.members) } ?? false }
      }
      let anchor = plan.target?.working?.ids.map(\.rawValue) ?? []
      let isApart = started.contains {
        cluster(of: $0)?.members.contains(where: anchor.contains) != true
      }
      guard !hasJoined, isApart, !waiting.isEmpty else { continue }
      for label in waiting {
        let message = "corosync was not started, because it could form a second quorate partition"
        fail(label, Objection(node: label, message: message))
      }
      return
    }
  }

  /// The labels of the machines on which the quorum device's service has been started.
  private var devices: Set<String> = []

  private func startDevices(on group: [String]) {
    let starting = labels { group.contains($0.label) && $0.startedServices.contains(.device) }
      .filter { devices.insert($0).inserted }
    failures += answers(of: starting, to: .service(.device, .start)).failures()
  }

  private func startServices() throws {
    startDevices(on: plan.expectedMembers)
    let services = plan.machines.flatMap(\.startedServices).uniqued().filter { $0 != .device }
    let served = labels { !$0.startedServices.isEmpty }
    // The vote of a device arrives a moment after its start.
    wait { served.allSatisfy { cluster(of: $0)?.isQuorate != false } }
    for service in services.filter({ $0 == .pacemaker }) + services.filter({ $0 != .pacemaker }) {
      var starting: [String] = []
      for label in labels(where: { $0.startedServices.contains(service) }) {
        if service == .pacemaker, let reason = reasonToHoldPacemaker(on: label) {
          fail(label, Objection(node: label, message: "Pacemaker was not started: \(reason)"))
        } else {
          starting.append(label)
        }
      }
      perform(.service(service, .start), on: starting)
    }
  }

  /// Returns the harm that Pacemaker could do if it started on a machine now; nil if there is none.
  private func reasonToHoldPacemaker(on label: String) -> String? {
    guard let cluster = cluster(of: label), cluster.isQuorate != false else {
      return "the node has no quorum"
    }
    let others = survey.machines.filter { $0.label != label && $0.kinship == .own }
    if let own = survey[label]?.state.workloads.value,
      let objection = own.missingSBD(comparedTo: others.compactMap(\.state.workloads.value))
    {
      return objection.message
    }
    let joinsPacemaker = others.contains { other in
      other.state[.pacemaker].isRunning && plan[other.label]?.daemon != .restart
        && id(of: other.label).map(cluster.members.contains) == true
    }
    let absent = (plan.target?.file.nodes ?? []).filter { node in
      !cluster.members.contains { $0 == node.id?.value.rawValue }
    }
    if joinsPacemaker || absent.isEmpty { return nil }
    return "it would fence \(list(absent.map { escaped($0.label) }))"
  }
}
