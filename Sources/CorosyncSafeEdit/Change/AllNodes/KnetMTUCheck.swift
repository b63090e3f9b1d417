import CorosyncConf

/// Measures whether the paths between the members carry packets of the size `knet_mtu`.
///
/// With that key knet does not discover the path MTU. Small packets still pass, so the verification
/// of a reload would succeed.
struct KnetMTUCheck {
  /// The name with which `--force` overrides the check.
  static let name = "knet-mtu-too-high"

  typealias Measurement = (path: NewPath, lowerMTU: Int?)

  let paths: [NewPath]
  private let size: Int
  private let configuration: Configuration

  /// Returns nil if neither the size nor the paths are new, or if the user overrides the check.
  init?(of edit: PreparedEdit, _ options: EditOptions, _ mode: PerChangeOptions) {
    // A series was checked as a whole.
    guard mode.step == nil, !mode.forced.contains(Self.name), let state = edit.state,
      let size = edit.candidate.knetMTU
    else { return nil }
    paths = NewPath.all(
      from: edit.live.knetMTU == size ? edit.live : nil, to: edit.candidate, in: state,
      resolver: options.host?.resolver)
    if paths.isEmpty { return nil }
    self.size = size
    configuration = edit.candidate
  }

  /// Lets all nodes measure at the same time; throws if a path is too narrow.
  func run(on group: [NodeConnection]) throws(SafeEditError) {
    for node in group { node.ask(.probeMTU(paths(from: node.node).map(\.ends), size: size)) }
    var measurements: [Measurement] = []
    for node in group {
      let answer = node.answer(within: ChangeOfAllNodes.stepLimit)
      guard case .lowerMTUs(let results) = answer else {
        throw .nodeRefused(node.label, reason: answer.refusal ?? NodeAnswer.makesNoSense)
      }
      measurements += zip(paths(from: node.node), results).map { ($0, $1) }
    }
    try judge(measurements)
  }

  /// Measures from this node only, for a change that starts no agents.
  func run(from node: NodeID, on machine: any MachineEnvironment) throws(SafeEditError) {
    let own = paths(from: node)
    try judge(zip(own, machine.lowerMTUs(of: own.map(\.ends), than: size)).map { ($0, $1) })
  }

  private func paths(from node: NodeID) -> [NewPath] { paths.filter { $0.from == node } }

  /// Throws an objection about the narrowest path, if any is too narrow.
  func judge(_ measurements: [Measurement]) throws(SafeEditError) {
    guard let mtu = measurements.compactMap(\.lowerMTU).min(),
      let path = measurements.first(where: { $0.lowerMTU == mtu })?.path
    else { return }
    var objection = Objection(
      id: Self.name,
      message: "knet_mtu is \(size), but link \(path.link) from "
        + "\(configuration.label(of: path.from)) to \(configuration.label(of: path.to)) carries "
        + "only \(mtu) bytes",
      advice: "use at most \(mtu), or leave knet_mtu unset for path MTU discovery",
      isForcible: true)
    objection.risk = "large messages are lost, and a restarted node can't rejoin"
    throw .objected([objection])
  }
}
