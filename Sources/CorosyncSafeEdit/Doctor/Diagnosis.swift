import CorosyncConf

/// All that one ``Survey`` shows: the plan for a repair, and the faults; it asks no machine.
///
/// 1. ``RepairPlanner`` judges the files, keys and daemons.
/// 2. Each machine is checked for outside causes, with the file and key that the plan has chosen.
/// 3. The network is judged on the links that have no such cause, so that an unplugged cable is not
///    reported as a dead link, too.
/// 4. The faults that others explain are left out: see ``Consequence``.
/// 5. A hint that would do harm now is replaced: see ``CureOrder``.
///
/// What to do about the faults is for ``NextStepChooser`` to say.
struct Diagnosis {
  typealias Finding = DoctorReport.Finding

  let survey: Survey
  let plan: RepairPlan

  /// The label of the machine that messages call "this machine"; nil to name all machines.
  let here: String?

  /// The label of the machine that the user has asked about; nil for the whole cluster.
  let named: String?

  /// The machines that have answered: this one, and then the others in the order of the file.
  let machines: [SurveyedMachine]

  /// The nodes that have not answered, and the named host if it has not.
  let missing: [MissingMachine]

  /// The results of the machines, by their labels.
  let results: [String: MachineCheckResults]
  let network: NetworkDiagnosis
  let incidents: [Incident]

  /// The moves that would give the file the addresses which machines have already.
  let moves: [LinkMove]
  let hasRecordedMove: Bool

  /// The file that the members run; nil unless they have another one on disk.
  private(set) var runningFile: RunningFile?

  /// All that is wrong, and the notes; they don't depend on the machine from which it was seen.
  private(set) var faults: [Finding] = []

  init(
    _ survey: Survey, _ goal: RepairGoal = RepairGoal(), here: String? = nil, named: String? = nil
  ) {
    let survey = survey.explainingRefusedLogins()
    let plan = RepairPlanner.plan(for: survey, goal)
    self.survey = survey
    self.plan = plan
    self.here = here
    self.named = named

    let stages = DiagnosisStages(survey: survey, plan: plan, here: here)
    machines = stages.machines
    missing = stages.missingMachines(named: named)
    results = stages.checkMachines()

    let renumbering = RenumberingCheck(machines: stages.inputs, survey: survey)
    moves = renumbering.moves
    hasRecordedMove = renumbering.recordedMove != nil
    let ofAddresses = stages.checkAddresses(after: renumbering)

    incidents = stages.findIncidents()
    let openMoves = moves + renumbering.movesOfRecord
    let unusable = stages.unusableLinks(given: results, ofAddresses, openMoves)
    network = stages.judgeNetwork(besides: unusable, incidents: incidents)
    let ofTransport = stages.checkTransport(explaining: network)

    runningFile = findRunningFile()
    faults = Consequence.removing(
      from: findings(ofChecks: ofAddresses + ofTransport), machines: stages.nodes.map(\.label),
      links: stages.links, named: named)
    // The order of cures depends on the faults that are left.
    faults = faults.map(CureOrder(self).postponingHint)
  }

  /// The labels of the ``machines`` and of the ``missing`` ones.
  var labels: [String] { machines.map(\.label) + missing.map(\.label) }

  /// True if all nodes were read, are members of one quorate partition, and need no repair.
  var isWhole: Bool { isWhole(without: []) }

  /// True if the cluster ``isWhole`` apart from the nodes with these labels.
  func isWhole(without absent: [String]) -> Bool {
    guard let file = plan.target?.file, !plan.changesCluster else { return false }
    // The record of a repair that has ended may outlive its purpose, and harms nothing.
    let isInterrupted = plan.staleRecords.contains { survey[$0]?.hasInterruptedRepair == true }
    if isInterrupted { return false }
    let nodes = file.nodes.filter { !absent.contains($0.label) }
    let ids = Set(nodes.compactMap(\.id?.value))
    return nodes.allSatisfy { node in
      guard let machine = survey[node.label] else { return false }
      // Without a provider, corosync counts no votes.
      let lacksProvider = machine.state.lacksQuorumProvider
      let isWorking = machine.isQuorate || lacksProvider
      return isWorking && machine.memberIDs == ids
    }
  }

  /// True if every missing node was tried, and so has a failure.
  ///
  /// If the other nodes were not asked at all, nobody knows what a repair would do.
  var isPlanKnown: Bool { missing.allSatisfy { $0.failure != nil } }

  /// The node that tells a repair where the cluster is, if it starts on a machine without a file.
  var sourceToName: String? {
    guard let here, survey[here]?.configurations.isEmpty == true else { return nil }
    return plan.target?.source == here ? nil : plan.target?.source
  }
}
