import CorosyncConf

/// Measures whether the paths between the members carry packets of the size `knet_mtu`.
///
/// With that key knet does not discover the path MTU. Small packets still pass, so the verification
/// of a reload would succeed.
struct KnetMTUCheck {
  /// The size that an Ethernet network carries without being configured for it.
  private static let standardSize = 1500

  typealias Measurement = (path: NewPath, result: PathMTUProbe.Result)

  /// The paths to measure.
  let paths: [NewPath]

  /// The paths that refuse the change if they can't be measured, because they get jumbo frames that
  /// they did not carry before.
  private let mustBeMeasured: Set<NewPath>
  private let size: Int
  private let configuration: Configuration

  /// Returns nil if neither the size nor the paths are new, or if the user overrides the check.
  init?(
    from live: Configuration, to candidate: Configuration, in state: ClusterState,
    resolver: Resolver?, forced: Set<CheckName>
  ) {
    guard !forced.contains(.knetMTUTooHigh), let size = candidate.knetMTU else { return nil }
    /// Returns the paths of the new content: all of them, or only those that the live file lacks.
    func pathsOfCandidate(onlyNew: Bool) -> [NewPath] {
      NewPath.all(from: onlyNew ? live : nil, to: candidate, in: state, resolver: resolver)
    }
    // Another size concerns all paths, and the same size only the new ones.
    let formerSize = live.knetMTU ?? 0
    paths = pathsOfCandidate(onlyNew: size == formerSize)
    if paths.isEmpty { return nil }
    if size > Self.standardSize, !forced.contains(.knetMTUUnmeasured) {
      // The running paths have carried the former size, which proves any size up to that.
      mustBeMeasured = Set(pathsOfCandidate(onlyNew: size <= formerSize))
    } else {
      mustBeMeasured = []
    }
    self.size = size
    configuration = candidate
  }

  /// Lets the nodes measure; throws unless the size is safe.
  ///
  /// Returns warnings about the paths that could not be measured.
  func run(on nodes: ProbingNodes, after rehearsal: RehearsalResults) throws(SafeEditError)
    -> [String]
  {
    let rehearsed = rehearsal.byAddresses
    var measurements: [Measurement] = []
    var toProbe: [NewPath] = []
    for path in paths {
      // A rehearsal in which more than the small packets passed has measured the path already.
      if let passed = rehearsed[path.ends]?.passedSize, passed > PacketSize.small {
        let fits = passed >= min(size, PacketSize.largest)
        measurements.append((path, fits ? .fits : .tooNarrow(mtu: passed)))
      } else {
        toProbe.append(path)
      }
    }
    let warnings = try judge(measurements + nodes.probeMTU(toProbe, size: size))
    if nodes.cover(paths) { return warnings }
    return warnings + ["knet_mtu \(size) was tested only from this node"]
  }

  /// Throws if a path is too narrow, or may be; returns warnings about other unmeasured paths.
  func judge(_ measurements: [Measurement]) throws(SafeEditError) -> [String] {
    try refuseNarrowestPath(among: measurements)
    var warnings: [String] = []
    for link in measurements.map(\.path.link).uniqued().sorted() {
      let ofLink = measurements.filter { $0.path.link == link }
      // The answer to a ping is as large as the ping, so it proves both directions.
      let proven = Set(ofLink.filter { $0.result == .fits }.map(\.path.pair))
      let unmeasured = ofLink.map(\.path).filter { !proven.contains($0.pair) }
      if unmeasured.isEmpty { continue }
      let place = FaultyPairs.place(
        of: Set(unmeasured.map(\.pair)), among: Set(ofLink.map(\.path.pair)), in: configuration)
      let message =
        "knet_mtu \(size) could not be tested on link \(link) \(place): no ping is answered"
      guard mustBeMeasured.isDisjoint(with: unmeasured) else {
        throw refusal(
          .knetMTUUnmeasured, message,
          advice: "allow pings (ICMP echo) between the nodes in the firewall, or leave knet_mtu "
            + "unset for path MTU discovery",
          risk: "if a switch drops packets of that size, large messages are lost")
      }
      warnings.append(message)
    }
    return warnings
  }

  private func refuseNarrowestPath(among measurements: [Measurement]) throws(SafeEditError) {
    var narrowest: (path: NewPath, mtu: Int)?
    for case (let path, .tooNarrow(let mtu)) in measurements {
      let smallestMTU = narrowest?.mtu ?? .max
      if mtu < smallestMTU { narrowest = (path, mtu) }
    }
    guard let (path, mtu) = narrowest else { return }
    throw refusal(
      .knetMTUTooHigh,
      "knet_mtu is \(size), but link \(path.link) from \(configuration.label(of: path.from)) to "
        + "\(configuration.label(of: path.to)) carries only \(mtu) bytes",
      advice: "use at most \(mtu), or leave knet_mtu unset for path MTU discovery",
      risk: "large messages are lost, and a restarted node can't rejoin")
  }

  private func refusal(_ check: CheckName, _ message: String, advice: String, risk: String)
    -> SafeEditError
  {
    var objection = Objection(forcedBy: check, message, advice: advice)
    objection.risk = risk
    return .objected([objection])
  }
}
