import TestSupport

/// Finds nodes that lost quorum or left the cluster since this value was made.
///
/// The daemon records each loss of quorum and counts each join, so nothing is missed between two
/// checks.
struct QuorumWatch {
  private let lab: DeviceLab
  private let losses: [String: Set<Substring>]

  init(_ lab: DeviceLab) throws {
    self.lab = lab
    losses = try Self.losses(lab)
  }

  /// The losses of quorum and repeated joins since the start; empty if there were none.
  func incidents() throws -> [String] {
    let now = try Self.losses(lab)
    let lost = lab.nodes.filter { node in
      !(now[node] ?? []).subtracting(losses[node] ?? []).isEmpty
    }.map { "\($0) lost quorum" }
    let rejoined = try lab.nodes.flatMap { node in
      try lab.cluster.map("runtime.members.", on: node).filter {
        $0.contains(".join_count ") && !$0.hasSuffix("= 1")
      }.map { "\(node): \($0)" }
    }
    return lost + rejoined
  }

  /// The recorded lines about lost quorum on each node, with their times.
  private static func losses(_ lab: DeviceLab) throws -> [String: Set<Substring>] {
    try lab.nodes.reduce(into: [:]) { losses, node in
      losses[node] = Set(
        try FlightRecorder(of: lab.cluster, on: node).lines
          .filter { $0.contains("non-primary component") })
    }
  }
}
