import CorosyncConf

/// The stages in which a ``Diagnosis`` looks for outside causes, with the inputs that they share.
struct DiagnosisStages {
  private let survey: Survey
  private let plan: RepairPlan
  private let here: String?

  /// The file that the plan has chosen, or else the newest one of the cluster; nil if there is none.
  private let file: Configuration?

  /// The labels of this machine, of the nodes in the file, and of all others that have answered.
  private let knownLabels: [String]

  /// The machines that have answered, in the order of the `knownLabels`.
  let machines: [SurveyedMachine]

  /// Those of the ``machines`` that belong to the cluster.
  let nodes: [SurveyedMachine]

  /// The ``nodes`` as the checks see them.
  let inputs: [RenumberingCheck.Machine]

  var links: [LinkNumber] { file?.links ?? [] }

  /// The diagnostics of the machine by whose clock all times are given.
  private var reference: MachineDiagnostics? { machines.first?.diagnostics }

  init(survey: Survey, plan: RepairPlan, here: String?) {
    self.survey = survey
    self.plan = plan
    self.here = here

    let answered = survey.machines + survey.partlyRead
    let ownFiles = answered.filter { $0.kinship == .own }.flatMap(\.configurations)
    file = plan.target?.file ?? ownFiles.max { $0.version < $1.version }

    var labels: [String] = []
    if let here { labels.append(here) }
    if let file { labels += file.nodes.map(\.label) }
    labels += answered.map(\.label)
    knownLabels = labels.uniqued()

    let byLabel = answered.keyed(by: \.label)
    machines = knownLabels.compactMap { byLabel[$0] }
    nodes = machines.filter { plan.exclusions[$0.label] == nil }
    inputs = nodes.map { machine in
      let input = MachineCheckInput(machine, in: survey, plan, isHere: machine.label == here)
      return (label: machine.label, input: input)
    }
  }

  // MARK: Single machines

  /// Returns the nodes that have not answered, and the named host if it is unknown.
  func missingMachines(named: String?) -> [MissingMachine] {
    let unseen = file.map(survey.unseenNodes) ?? []
    var missing = unseen.map { MissingMachine(label: $0.label, node: $0, survey: survey) }
    if let named, !knownLabels.contains(named) {
      missing.append(MissingMachine(label: named, node: nil, survey: survey))
    }
    return missing
  }

  /// Checks each node; a machine outside of the cluster only gets the reason why it is no node.
  func checkMachines() -> [String: MachineCheckResults] {
    var results = plan.exclusions.mapValues(MachineCheckResults.init(only:))
    for (label, input) in inputs {
      let unsupported = InstallationCheck.unsupportedRelease(on: input.state)
      if let cause = unsupported ?? HungDaemonCheck.missingAnswer(input) {
        results[label] = MachineCheckResults(only: cause)
        continue
      }
      let failure = survey.unreachable.first { $0.label == label }
      let obstacle = plan.obstacles[label] ?? failure.map(Cause.init(notAsked:))
      results[label] = MachineCheckResults(input, obstacle: obstacle)
    }
    return results
  }

  // MARK: All machines together

  /// Returns the findings about moved addresses, name servers and routes.
  func checkAddresses(after renumbering: RenumberingCheck) -> [Diagnosis.Finding] {
    guard let file else { return renumbering.findings }
    let nameServers = NameServerCheck(file: file, survey: survey)
    let routes = RouteCheck(
      file: renumbering.result ?? file, machines: inputs, moves: renumbering.moves, survey: survey)
    return renumbering.findings + nameServers.findings + routes.findings
  }

  func findIncidents() -> [Incident] {
    let removed = machines.filter { plan.exclusions[$0.label]?.kind == .nodeRemoved }
    return IncidentTimeline(of: nodes, removed: removed, in: file, reference: reference).incidents
  }

  // MARK: The network

  /// Returns the links that each node can't use for a known reason, by the labels of the nodes.
  func unusableLinks(
    given results: [String: MachineCheckResults], _ findings: [Diagnosis.Finding],
    _ moves: [LinkMove]
  ) -> [String: Set<LinkNumber>] {
    nodes.keyed(by: \.label).mapValues { machine in
      var causes = findings.filter { $0.node == machine.label }.map(\.cause)
      causes += results[machine.label]?.causes ?? []
      return Set(causes.flatMap(links(blockedBy:)) + links(leftBy: machine, in: moves))
    }
  }

  /// Returns the links that a node can't use because of a cause.
  ///
  /// A cause without a link blocks all links if the user has to fix it by hand, or if it is
  /// the node's build, and otherwise none.
  private func links(blockedBy cause: Cause) -> [LinkNumber] {
    guard cause.has(.blocksJoin), cause.kind != .changeUnfinished else { return [] }
    if let link = cause.link { return [link] }
    return cause.isOutside || cause.kind == .buildConflict ? links : []
  }

  /// Returns the links that have to move, and on which a machine no longer has its old address.
  private func links(leftBy machine: SurveyedMachine, in moves: [LinkMove]) -> [LinkNumber] {
    let locations = file.map(machine.locations) ?? []
    let lost = locations.filter { $0.lostAddress != nil }.map(\.link)
    let left = moves.filter { move in
      // If the move follows host names, the lost addresses show who has left; otherwise the move
      // does.
      move.followsNames ? lost.contains(move.link) : move.labels.contains(machine.label)
    }
    return left.map(\.link)
  }

  func judgeNetwork(besides unusable: [String: Set<LinkNumber>], incidents: [Incident])
    -> NetworkDiagnosis
  {
    var measurements = survey.network(of: nodes, with: file, besides: unusable, here: here)
    measurements.incidents = incidents
    measurements.now = reference?.time ?? 0
    return NetworkDiagnosis(measurements)
  }

  /// If a port seems to be filtered, looks for daemons that still use an old port or transport.
  func checkTransport(explaining network: NetworkDiagnosis) -> [Diagnosis.Finding] {
    let seemsFiltered = network.findings.contains { $0.cause.kind == .portFiltered }
    guard seemsFiltered, let finding = FormerTransportCheck.finding(inputs) else { return [] }
    return [finding]
  }
}
