import CorosyncConf
import CorosyncStore
import SystemPackage

/// All that one ``Survey`` shows: the plan for a repair, and the causes; it asks no machine.
///
/// 1. ``RepairPlanner`` judges the files, keys and daemons.
/// 2. Each machine is checked for outside causes, with the file and key that the plan has chosen.
/// 3. The network is judged between the machines that have no such cause, so that an unplugged cable
///    is not reported as a dead link, too.
struct Diagnosis {
  typealias Finding = DoctorReport.Finding

  let survey: Survey
  let plan: RepairPlan

  /// The label of the machine that messages call "this machine"; nil to name all machines.
  let here: String?

  /// The machines that have answered: this one, and then the others in the order of the file.
  let machines: [SurveyedMachine]

  /// The nodes that have not answered, and the named host if it has not.
  let missing: [MissingMachine]

  /// The results of the machines, by their labels.
  let results: [String: MachineCheckResults]
  let network: NetworkDiagnosis
  let incidents: [Incident]

  /// The cause if machines have new addresses, and the cluster's file does not have them yet.
  ///
  /// Until it does, all other advice about these machines would lead back to the old ones.
  let renumbering: (cause: Cause, labels: [String])?
  private let formerTransport: Cause?

  /// The edits that the members have not loaded, with their advice; empty if nobody has looked.
  var unloadedEdits: [UnloadedEdit] = []

  init(
    _ survey: Survey, _ goal: RepairGoal = RepairGoal(), here: String? = nil, named: String? = nil
  ) {
    var plan = RepairPlanner.plan(for: survey, goal)
    for source in plan.choices {
      plan.question?.commands[source] = RepairCommand(source: source).checked(against: survey)
    }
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
    let check = RenumberingCheck(machines: inputs, survey: survey)
    if var move = check.interruptedMove() {
      move.isOfRecordedMove = true
      renumbering = (move, machines.map(\.label))
    } else {
      let comesFirst = plan.machines.isEmpty || survey.hasNamesBeyondRepair(in: plan.target)
      renumbering = comesFirst ? check.result() : nil
    }
    formerTransport = FormerTransportCheck.cause(inputs)

    let reference = machines.first?.diagnostics
    let removed = machines.filter { plan.exclusions[$0.label]?.kind == .nodeRemoved }
    incidents =
      IncidentTimeline(of: nodes, removed: removed, in: file, reference: reference).incidents
    let able = nodes.filter { results[$0.label]?.hasOutsideCause == false }
    var measurements = survey.network(of: able, with: file, here: here)
    measurements.incidents = incidents
    measurements.now = reference?.time ?? 0
    network = NetworkDiagnosis(measurements)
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
      return machine.isQuorate && machine.memberIDs == ids
    }
  }

  /// Returns the findings about some machines, and those about the whole cluster.
  func findings(onClusterWith labels: [String]) -> [Finding] {
    var findings = findings(on: labels)
    if renumbering != nil { return findings }
    if plan.machines.contains(where: \.startsCorosync) {
      findings.removeAll(where: \.cause.kind.isLackOfQuorum)
    }
    return causesOfCluster.map { Finding(node: nil, cause: $0) } + findings
  }

  /// Returns the findings about some machines, and about their part of the network.
  func findings(on labels: [String]) -> [Finding] {
    guard let (cause, moved) = renumbering else { return faults(on: labels) }
    let obstacles = cause.kind == .changeUnfinished ? obstaclesOfMove : []
    guard obstacles.isEmpty else { return obstacles + [Finding(node: nil, cause: cause).deferred] }
    let haveAllMoved = results.keys.allSatisfy { moved.contains($0) || plan.exclusions[$0] != nil }
    let rest = labels.filter { results[$0] == nil || !haveAllMoved && !moved.contains($0) }
    // The move writes addresses for the host names on which the machines disagree.
    let others = faults(on: rest).filter { $0.cause.kind != .nameDiffers }
    return [Finding(node: nil, cause: cause)]
      + others.filter { !$0.cause.kind.isLackOfQuorum && $0.concerned.isDisjoint(with: moved) }
  }

  /// Returns the same findings without regard to a ``renumbering``.
  func faults(on labels: [String]) -> [Finding] {
    var findings = networkFindings(on: labels)
    for label in labels {
      // A problem that all machines see is reported once.
      let known = Set(findings.map(\.cause.kind).filter(\.isShared))
      for cause in causes(on: label) where !known.contains(cause.kind) {
        // What Pacemaker says about the cluster names its own nodes.
        let needsName = label != here && cause.kind != .pacemakerUnsettled
        findings.append(Finding(node: needsName ? label : nil, cause: cause))
      }
    }
    return findings
  }

  /// Returns the problems of one machine, the most important first.
  func causes(on label: String) -> [Cause] {
    guard let causes = results[label]?.causes else {
      let cause = plan.obstacles[label] ?? missing.first { $0.label == label }?.cause(in: network)
      return cause.map { [$0] } ?? []
    }
    guard let source = sourceToName else { return causes }
    return causes.map { cause in
      var cause = cause
      if cause.isRepairable {
        cause.commands = cause.commands.map { $0.appending(["--from", source]) }
      }
      return cause
    }
  }

  /// The node that tells a repair where the cluster is, if it starts on a machine without a file.
  var sourceToName: String? {
    guard let here, survey[here]?.configurations.isEmpty == true else { return nil }
    return plan.target?.source == here ? nil : plan.target?.source
  }

  private var causesOfCluster: [Cause] {
    if let question = plan.question {
      return [.repairable(question.subject == .key ? .keyDiffers : .fileDiffers, question.reason)]
    }
    if let (member, file) = plan.incomplete {
      let candidates = here.map { [survey[$0]] } ?? survey.machines
      let isMember = candidates.allSatisfy { $0?.isQuorate == true }
      return [
        Cause(
          kind: .runningFileLost, message: "\(file.problem); add that to the rebuilt file",
          commands: [ShellCommandPrefix.here.line(Reconstruction.completion)],
          place: isMember ? nil : member)
      ]
    }
    guard plan.sharedFile != nil else { return [] }
    let path = Pmxcfs().sharedFile.string
    let message =
      if plan.keepsEditOfCopies {
        "\(UnloadedEdit.summary(ofLeftBehind: path)); a repair keeps the edit, and updates that file"
      } else {
        "\(path) is not the configuration that the cluster should run"
      }
    return [.repairable(.copyOutdated, message)]
  }

  private func networkFindings(on labels: [String]) -> [Finding] {
    var findings = network.findings.filter { !$0.concerned.isDisjoint(with: labels) }
    if let formerTransport, findings.contains(where: { $0.cause.kind == .portFiltered }) {
      findings.removeAll { $0.cause.kind == .portFiltered }
      findings.append(Finding(node: nil, cause: formerTransport))
    }
    // Different settings of the interfaces explain lost frames, and have a command that helps.
    if results.values.flatMap(\.causes).contains(where: { $0.kind == .mtuDiffers }) {
      findings.removeAll { $0.cause.kind == .bigFramesLost }
    }
    return findings
  }
}
