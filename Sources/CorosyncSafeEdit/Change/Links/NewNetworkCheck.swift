import CorosyncConf

/// Tests new networks with pings and ARP, where their rehearsal got no answer or was impossible.
struct NewNetworkCheck {
  private let paths: [NewPath]
  private let configuration: Configuration

  /// The nodes' ends of the links, whose routes can explain a silence.
  var endpoints: [NodeID: [LinkEndpoint]] = [:]

  /// Returns nil if the change has no new addresses, or if the user overrides the check.
  init?(of edit: PreparedEdit, _ options: EditOptions, _ perChange: PerChangeOptions) {
    guard !perChange.forced.contains(.links),
      let state = edit.state
    else { return nil }
    paths =
      NewPath.all(from: edit.live, to: edit.candidate, in: state, resolver: options.host?.resolver)
      + NewPath.toOfflineNodes(from: state.joinedIDs, changing: edit.live, to: edit.candidate) {
        edit.candidate.locations(in: state, options.host?.resolver)
      }
    if paths.isEmpty { return nil }
    configuration = edit.candidate
  }

  /// Lets all nodes probe each other at the same time; throws if some can't reach each other.
  ///
  /// Returns warnings about the paths that could not be tested, and notes the answered ones in the
  /// results of the rehearsal.
  func run(on group: [NodeConnection], completing rehearsal: inout RehearsalResults)
    throws(SafeEditError) -> [String]
  {
    let rehearsed = rehearsal.byAddresses
    let open = Dictionary(grouping: paths.filter { rehearsed[$0.ends]?.latency == nil }, by: \.from)
    if open.isEmpty { return [] }
    for node in group { node.ask(.probe(open[node.node, default: []].map(\.ends))) }
    var probes: [NewNetworkVerdict.Probe] = []
    for node in group {
      let answer = node.answer(within: ChangeOfAllNodes.stepLimit)
      guard case .probed(let results) = answer else {
        throw .nodeRefused(node.label, reason: answer.refusal ?? NodeAnswer.makesNoSense)
      }
      probes += zip(open[node.node, default: []], results).map { ($0, $1) }
    }
    rehearsal.answeredProbes = Set(probes.filter { $0.result == .answered }.map(\.path.ends))
    return try judge(probes, rehearsed: Set(paths.filter { rehearsed[$0.ends] != nil }))
  }

  /// Probes the others from this node only, for a change that starts no agents.
  func run(from node: NodeID, on machine: any MachineEnvironment) throws(SafeEditError) -> [String]
  {
    let own = paths.filter { $0.from == node }
    let warnings = try judge(zip(own, machine.probe(own.map(\.ends))).map { ($0, $1) })
    if paths.allSatisfy({ $0.from == node || $0.to == node }) { return warnings }
    return warnings + ["the new addresses were tested only from this node"]
  }

  private func judge(_ probes: [NewNetworkVerdict.Probe], rehearsed: Set<NewPath> = [])
    throws(SafeEditError) -> [String]
  {
    let verdict = NewNetworkVerdict(
      probes: probes, rehearsed: rehearsed, endpoints: endpoints, configuration: configuration)
    let objections = verdict.objections
    guard objections.isEmpty else { throw .objected(objections) }
    return verdict.warnings
  }
}
