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
    self.named = named
    self.survey = survey
    self.plan = plan
    self.here = here
    let all = survey.machines + survey.partlyRead
    let ownFiles = all.filter { $0.kinship == .own }.flatMap(\.configurations)
    let file = plan.target?.file ?? ownFiles.max { $0.version < $1.version }
    let order = [here] + (file?.nodes.map(\.label) ?? []) + all.map(\.label)
    let byLabel = all.keyed(by: \.label)
    machines = order.compactMap(\.self).uniqued().compactMap { byLabel[$0] }

    var missing = (file.map(survey.unseenNodes) ?? []).map {
      MissingMachine(label: $0.label, node: $0, survey: survey)
    }
    if let named, !order.contains(named) {
      missing.append(MissingMachine(label: named, node: nil, survey: survey))
    }
    self.missing = missing

    let nodes = machines.filter { plan.exclusions[$0.label] == nil }
    let inputs = nodes.map { machine in
      let input = MachineCheckInput(machine, in: survey, plan, isHere: machine.label == here)
      return (label: machine.label, input: input)
    }
    var results = plan.exclusions.mapValues(MachineCheckResults.init(only:))
    for (label, input) in inputs {
      let unread = survey.unreachable.first { $0.label == label }.map(Cause.init(notAsked:))
      results[label] =
        HungDaemonCheck.missingAnswer(input).map(MachineCheckResults.init(only:))
        ?? MachineCheckResults(input, obstacle: plan.obstacles[label] ?? unread)
    }
    self.results = results
    let renumbering = RenumberingCheck(machines: inputs, survey: survey)
    moves = renumbering.moves
    hasRecordedMove = renumbering.recordedMove != nil
    var found = renumbering.findings
    if let file {
      found += NameServerCheck(file: file, survey: survey).findings
      found +=
        RouteCheck(
          file: renumbering.result ?? file, machines: inputs, moves: moves, survey: survey
        ).findings
    }

    let reference = machines.first?.diagnostics
    let removed = machines.filter { plan.exclusions[$0.label]?.kind == .nodeRemoved }
    incidents =
      IncidentTimeline(of: nodes, removed: removed, in: file, reference: reference).incidents
    let unusable = nodes.keyed(by: \.label).mapValues { machine in
      let routes = found.filter { $0.node == machine.label }.map(\.cause)
      let lost = (file.map(machine.locations) ?? []).filter { $0.lostAddress != nil }.map(\.link)
      let left = renumbering.moves.filter { move in
        move.followsNames ? lost.contains(move.link) : move.labels.contains(machine.label)
      }
      return Self.unusableLinks(of: file, given: routes + (results[machine.label]?.causes ?? []))
        .union(left.map(\.link))
    }
    var measurements = survey.network(of: nodes, with: file, besides: unusable, here: here)
    measurements.incidents = incidents
    measurements.now = reference?.time ?? 0
    network = NetworkDiagnosis(measurements)
    if network.findings.contains(where: { $0.cause.kind == .portFiltered }) {
      found += [FormerTransportCheck.finding(inputs)].compactMap(\.self)
    }

    runningFile = findRunningFile()
    faults = Consequence.removing(
      from: findings(ofChecks: found), machines: nodes.map(\.label), links: file?.links ?? [],
      named: named)
    faults = faults.map(CureOrder(self).postponingHint)
  }

  /// Returns the links that a machine can't use because of its own outside causes.
  private static func unusableLinks(of file: Configuration?, given causes: [Cause])
    -> Set<LinkNumber>
  {
    let blocking = causes.filter { $0.has(.blocksJoin) && ($0.isOutside || $0.link != nil) }
      .filter { $0.kind != .changeUnfinished }
    return Set(blocking.flatMap { $0.link.map { [$0] } ?? file?.links ?? [] })
  }

  /// The labels of the ``machines`` and of the ``missing`` ones.
  var labels: [String] { machines.map(\.label) + missing.map(\.label) }

  /// True if all nodes were read, are members of one quorate partition, and need no repair.
  var isWhole: Bool { isWhole(without: []) }

  /// Returns the same for the nodes that don't have these labels.
  func isWhole(without absent: [String]) -> Bool {
    guard let file = plan.target?.file, !plan.hasWork else { return false }
    let nodes = file.nodes.filter { !absent.contains($0.label) }
    let ids = Set(nodes.compactMap(\.id?.value))
    return nodes.allSatisfy { node in
      guard let machine = survey[node.label] else { return false }
      // Without a provider, corosync counts no votes.
      let lacksProvider = machine.diagnostics?.daemon.map { $0.quorum == nil } ?? false
      return (machine.isQuorate || lacksProvider) && machine.memberIDs == ids
    }
  }

  /// False if the other nodes were not asked, so that nobody knows what a repair would do.
  var isPlanKnown: Bool { missing.allSatisfy { $0.failure != nil } }

  /// The node that tells a repair where the cluster is, if it starts on a machine without a file.
  var sourceToName: String? {
    guard let here, survey[here]?.configurations.isEmpty == true else { return nil }
    return plan.target?.source == here ? nil : plan.target?.source
  }
}
