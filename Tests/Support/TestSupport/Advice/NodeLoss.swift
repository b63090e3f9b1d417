/// A cluster that has lost machines for good, for the simulation and for the lab.
public struct NodeLoss: Sendable, Hashable, CustomStringConvertible {
  public enum Algorithm: String, Sendable, CaseIterable { case ffsplit, lms }

  public let nodeCount: Int

  /// The number of lost nodes, which are the last ones of the file.
  public let lostCount: Int

  /// The algorithm of the quorum device; nil if there is none.
  public let device: Algorithm?
  public let losesDeviceHost: Bool

  /// True if the survivors have rebooted since the loss.
  public let hasRebooted: Bool
  public let isOnPmxcfs: Bool

  public init(
    _ lostCount: Int, of nodeCount: Int, device: Algorithm? = nil, losesDeviceHost: Bool = false,
    hasRebooted: Bool = false, isOnPmxcfs: Bool = false
  ) {
    self.nodeCount = nodeCount
    self.lostCount = lostCount
    self.device = device
    self.losesDeviceHost = losesDeviceHost
    self.hasRebooted = hasRebooted
    self.isOnPmxcfs = isOnPmxcfs
  }

  /// Every loss that leaves a survivor of two to five nodes.
  public static let all: [NodeLoss] = (2...5).flatMap { nodeCount in
    (0..<nodeCount).flatMap { variants(losing: $0, of: nodeCount) }
  }

  private static func variants(losing lostCount: Int, of nodeCount: Int) -> [NodeLoss] {
    var devices: [(algorithm: Algorithm?, isLost: Bool)] = Algorithm.allCases.map { ($0, true) }
    if lostCount > 0 { devices += [(nil, false), (.ffsplit, false), (.lms, false)] }
    var variants: [NodeLoss] = []
    for device in devices {
      for hasRebooted in [false, true] {
        variants += [false, true].map { isOnPmxcfs in
          NodeLoss(
            lostCount, of: nodeCount, device: device.algorithm, losesDeviceHost: device.isLost,
            hasRebooted: hasRebooted, isOnPmxcfs: isOnPmxcfs)
        }
      }
    }
    return variants
  }

  public var survivorCount: Int { nodeCount - lostCount }

  /// Returns the lines of the section `quorum` after the provider, as pcs or pvecm would write them.
  public func quorumLines(deviceHost: String) -> [String] {
    guard let device else { return nodeCount == 2 && !isOnPmxcfs ? ["two_node: 1"] : [] }
    let votes = device == .ffsplit ? ["votes: 1"] : []
    return ["device {", "model: net"] + votes
      + ["net {", "algorithm: \(device)", "host: \(deviceHost)", "}", "}"]
  }

  public var description: String {
    var parts = ["\(lostCount) of \(nodeCount) lost"]
    if let device { parts.append(device.rawValue) }
    if losesDeviceHost { parts.append("qnetd lost") }
    if hasRebooted { parts.append("rebooted") }
    if isOnPmxcfs { parts.append("pmxcfs") }
    return parts.joined(separator: ", ")
  }
}
