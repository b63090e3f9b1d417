import CorosyncConf

/// The records and runners of jobs on some machines.
struct JobRecordsOfMachines {
  private let context: JobContext

  /// The machines that have answered.
  let reached: [ParticipantState]

  /// The machines that have not answered, with the reasons.
  let lost: [(machine: Participant, reason: Objection)]

  /// Asks the machines, which become those of the context.
  static func ask(_ machines: [Participant], _ context: JobContext) -> JobRecordsOfMachines {
    context.machines = machines
    let answers = Array(zip(machines, context.look(at: machines)))
    var reached: [ParticipantState] = []
    var lost: [(machine: Participant, reason: Objection)] = []
    for (machine, answer) in answers {
      switch answer {
      case .success(let state): reached.append((machine, state))
      case .failure(let reason): lost.append((machine, reason))
      }
    }
    return JobRecordsOfMachines(context: context, reached: reached, lost: lost)
  }

  var records: [JobRecord] { reached.compactMap(\.state.record).filter { !$0.isOfRepair } }

  /// True if one of a job's witnesses lacks its record, so that it has not begun or has ended.
  func isOver(_ record: JobRecord) -> Bool {
    reached.contains { machine, state in
      state.record?.id != record.id && record.witnesses.contains { $0.name == machine.name }
    }
  }

  /// Throws if another program runs a job, or may do so.
  ///
  /// `isRunner` is true if this program has the lock of this machine.
  func refuseIfRunning(isRunner: Bool = false) throws(StepFailure) {
    for (machine, state) in reached where state.hasRunner {
      if isRunner, state.hostName == context.runner.machine.identity.host { continue }
      let job = state.record.map { UnfinishedJob($0, isRunning: true).objection }
      throw StepFailure([job ?? Self.otherRunner.on(machine.name)])
    }
    // A machine that has left the cluster can't change its file.
    for record in records {
      guard let (machine, reason) = lost.first(where: { $0.machine.name == record.run.node }),
        mayBeMember(machine)
      else { continue }
      let unfinished = Objection(
        id: UnfinishedJob.objectionID, message: "\(UnfinishedJob(record, isRunning: false))",
        advice: "it may still be running; when ssh reaches \(escaped(machine.name)) again, "
          + "finish it: \(here: "corosync-edit recover")")
      throw StepFailure([unfinished, reason])
    }
  }

  /// False if a daemon shows that a machine is not a member, or if none is running.
  private func mayBeMember(_ machine: Participant) -> Bool {
    if let own = try? context.cluster().state {
      return own.joinedIDs.contains(NodeID(rawValue: machine.id))
    }
    let running = reached.filter { $0.machine.isMember && $0.state.isRunning }
    let memberships = running.compactMap(\.state.cluster?.members)
    if memberships.isEmpty { return !running.isEmpty }
    return memberships.contains { $0.contains(machine.id) }
  }

  static let otherRunner = Objection(
    id: UnfinishedJob.objectionID, message: "another process is running a job",
    advice: "wait for it to finish")
}
