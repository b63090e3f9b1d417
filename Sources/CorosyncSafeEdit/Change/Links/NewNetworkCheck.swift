import CorosyncConf

/// Tests new networks with pings and ARP, where their rehearsal got no answer or was impossible.
struct NewNetworkCheck {
  struct Findings {
    /// The paths on which a probe was answered.
    var answered: Set<PathProbe.Ends> = []

    /// The warnings about the paths that could not be tested.
    var warnings: [String] = []
  }

  private let paths: [NewPath]
  private let configuration: Configuration

  /// Returns nil if the change has no new addresses, or if the user overrides the check.
  init?(
    from live: Configuration, to candidate: Configuration, in state: ClusterState,
    resolver: Resolver?, forced: Set<CheckName>
  ) {
    if forced.contains(.links) { return nil }
    paths =
      NewPath.all(from: live, to: candidate, in: state, resolver: resolver)
      + NewPath.toOfflineNodes(from: state.joinedIDs, changing: live, to: candidate) {
        candidate.locations(in: state, resolver)
      }
    if paths.isEmpty { return nil }
    configuration = candidate
  }

  /// Lets the nodes probe the others; throws if some can't reach each other.
  ///
  /// `endpoints` has the nodes' ends of the links, whose routes can explain a silence.
  func run(
    on nodes: ProbingNodes, after rehearsal: RehearsalResults, endpoints: [NodeID: [LinkEndpoint]]
  ) throws(SafeEditError) -> Findings {
    let rehearsed = rehearsal.byAddresses
    let open = paths.filter { rehearsed[$0.ends]?.latency == nil }
    if open.isEmpty { return Findings() }
    let probes = try nodes.probe(open)
    let verdict = NewNetworkVerdict(
      probes: probes, rehearsed: Set(paths.filter { rehearsed[$0.ends] != nil }),
      endpoints: endpoints, configuration: configuration)
    let objections = verdict.objections
    guard objections.isEmpty else { throw .objected(objections) }

    var warnings = verdict.warnings
    if !nodes.cover(paths) { warnings.append("the new addresses were tested only from this node") }
    let answered = probes.filter { $0.result == .answered }
    return Findings(answered: Set(answered.map(\.path.ends)), warnings: warnings)
  }
}
