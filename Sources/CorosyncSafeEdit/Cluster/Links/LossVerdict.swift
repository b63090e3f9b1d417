/// The paths of new links, from one node, that lose more pings than chance explains.
struct LossVerdict {
  /// The loss of each poor path in percent.
  private(set) var percentages: [PathSample: Int] = [:]

  /// True if no path is poor, but one has lost so many pings that a longer watch could show it.
  private(set) var isInDoubt = false

  /// Judges the working `paths` of one of `nodeCount` nodes, each of which does the same.
  init(of paths: [PathSample], nodeCount: Int) {
    let ofOnePath = ChanceLoss(sampleCount: paths.count * nodeCount)
    for path in paths {
      guard let loss = path.scatteredLoss, let echo = path.echo else { continue }
      if !ofOnePath.explains(lost: echo.separateLosses, of: echo.sent) { percentages[path] = loss }
    }

    // A slight loss on all paths of a link shows only in their sum.
    let unblamed = paths.filter { percentages[$0] == nil && $0.echo?.hasLostAtMostHalf == true }
    let ofOneLink = ChanceLoss(sampleCount: Set(paths.map(\.link)).count * nodeCount)
    for pathsOfLink in Dictionary(grouping: unblamed, by: \.link).values {
      blameTogether(pathsOfLink, unlessExplainedBy: ofOneLink)
    }
    isInDoubt = percentages.isEmpty && paths.contains { $0.scatteredLoss != nil }
  }

  private mutating func blameTogether(_ paths: [PathSample], unlessExplainedBy chance: ChanceLoss) {
    let echoes = paths.compactMap(\.echo)
    // A run of lost pings counts once, because it has one cause.
    let gaps = echoes.map(\.gaps).reduce(0, +)
    let sent = echoes.map(\.sent).reduce(0, +)
    if chance.explains(lost: gaps, of: sent) { return }
    for path in paths where path.echo?.gaps != 0 {
      percentages[path] = max(1, gaps * 100 / max(1, sent))
    }
  }
}

extension ICMPPingStatistics {
  /// The losses that count as evidence: each run of lost pings once, unless many are lost.
  ///
  /// A busy machine answers a few pings in a row too late, which says nothing about the network.
  fileprivate var separateLosses: Int { hasLostMany ? lost : gaps }
}
