import CorosyncConf

/// The state of a surveyed cluster in one line, in the words of `status`.
struct QuorumSummary: CustomStringConvertible {
  private let survey: Survey
  private let file: Configuration

  /// The machines of the cluster whose corosync has answered, or is known to be stopped.
  private let witnesses: [SurveyedMachine]

  /// The machine whose view is shown: a quorate one, or else one of the largest partition.
  private let speaker: SurveyedMachine?

  /// True if the machine on which the user works is known to have no quorum.
  private let lacksQuorumHere: Bool

  /// Returns nil if no machine knows a cluster.
  init?(_ diagnosis: Diagnosis) {
    survey = diagnosis.survey
    let nodes = diagnosis.machines.filter { [.own, .blank].contains($0.kinship) }
    witnesses = nodes.filter { machine in
      let hasAnswered = machine.state.cluster != nil
      return hasAnswered || !machine.state.isRunning
    }
    lacksQuorumHere = witnesses.contains { machine in
      let hasQuorum = machine.reportsQuorum && !machine.runsExample
      return machine.label == diagnosis.here && !hasQuorum
    }
    speaker = Self.speaker(among: witnesses, in: survey)
    let fallbackFile = diagnosis.plan.target?.file ?? nodes.flatMap(\.configurations).first
    guard let file = speaker?.configurations.first ?? fallbackFile else { return nil }
    self.file = file
  }

  /// Returns nil if none of the witnesses runs the cluster.
  private static func speaker(among witnesses: [SurveyedMachine], in survey: Survey)
    -> SurveyedMachine?
  {
    var running = witnesses.filter { machine in
      machine.kinship == .own && machine.state.cluster != nil && !machine.runsExample
    }
    // Each preference narrows the candidates, unless it would leave none.
    running.prefer { !$0.hasStaleCopy }
    running.prefer(where: \.reportsQuorum)
    if let partition = survey.quoratePartitions.first { running.prefer(where: partition.contains) }
    return running.max { $0.memberIDs.count < $1.memberIDs.count }
  }

  /// True if exactly one partition is known to be quorate.
  var hasOneQuorum: Bool {
    guard let speaker, speaker.reportsQuorum else { return false }
    return survey.quoratePartitions.count < 2
  }

  var description: String {
    let name = file.totem.clusterName.map { redacted($0.value) } ?? "cluster"
    if witnesses.isEmpty { return "\(name): state unknown: no corosync could be queried" }
    if speaker == nil, !areAllAsked {
      return "\(name): state unknown: the cluster is not running on \(namesOfWitnesses)"
    }
    let state = survey.quoratePartitions.count > 1 ? splitBrain : membership
    let exception = hasOneQuorum && lacksQuorumHere ? "; this machine has no quorum" : ""
    return "\(name): \(state)\(exception)" + (areAllAsked ? "" : " (as seen from \(viewpoint))")
  }

  private var unasked: [String] {
    let asked = Set(witnesses.map(\.label))
    return file.nodes.map(\.label).filter { !asked.contains($0) }
  }

  private var areAllAsked: Bool { unasked.isEmpty }
  private var namesOfWitnesses: String { list(witnesses.map { escaped($0.label) }) }

  /// The witnesses by name; if they are many, the fewer nodes that were not asked are named
  /// instead.
  private var viewpoint: String {
    if witnesses.count <= max(3, unasked.count) { return namesOfWitnesses }
    return "all nodes except \(list(unasked.map { escaped($0) }))"
  }

  private var membership: String {
    let members = speaker?.memberIDs ?? []
    let all = counted(file.nodeIDs.union(members).count, "node")
    let state = "\(quorum), \(members.count) of \(all) online"
    return members.isEmpty ? state : state + missing(from: members)
  }

  private var quorum: String {
    guard let speaker else { return "NOT quorate" }
    if speaker.state.lacksQuorumProvider {
      return "no quorum provider"
    }
    guard let isQuorate = speaker.state.cluster?.isQuorate else { return "quorum unknown" }
    return isQuorate ? "quorate" : "NOT quorate"
  }

  private func missing(from members: Set<NodeID>) -> String {
    let names = file.nodes(in: file.nodeIDs.subtracting(members)).map { escaped($0.label) }
    return names.isEmpty ? "" : "; missing: \(list(names))"
  }

  private var splitBrain: String {
    let partitions = survey.quoratePartitions
    let sides = partitions.map { partition in
      let labels = partition.machines.map(\.label) + partition.unreachedMembers
      return "[\(labels.map { escaped($0) }.joined(separator: ", "))]"
    }
    var state = "SPLIT BRAIN, \(partitions.count) partitions are quorate: \(list(sides))"
    state += missing(from: Set(partitions.flatMap(\.ids)))
    let twice = resources(runningInSeveralOf: partitions).sorted().map { escaped($0) }
    return twice.isEmpty ? state : "\(state); running twice: \(list(twice))"
  }

  private func resources(runningInSeveralOf partitions: [Partition]) -> Set<String> {
    var seen: Set<String> = []
    var repeated: Set<String> = []
    for partition in partitions {
      let active = partition.machines.flatMap(\.exclusiveResources)
      repeated.formUnion(seen.intersection(active))
      seen.formUnion(active)
    }
    return repeated
  }
}
