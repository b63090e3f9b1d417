/// The verdicts of many runs of a ``ResilienceSimulation``.
struct ResilienceTally: CustomStringConvertible {
  private var runs = 0
  private var accepted = 0
  private var rightlyRefused = 0

  /// The seeds of the commands that were not judged, by the reason.
  private var notJudged: [String: [UInt64]] = [:]

  /// The seeds of the failures in each direction, by their kinds.
  private var addedLosses: [String: [UInt64]] = [:]
  private var needlessRefusals: [String: [UInt64]] = [:]

  var failures: [String: [UInt64]] { addedLosses.merging(needlessRefusals, uniquingKeysWith: +) }

  mutating func add(_ result: ResilienceSimulation.Result, of seed: UInt64) {
    runs += 1
    for (command, verdict) in result.verdicts {
      switch verdict {
      case .accepted: accepted += 1
      case .rightlyRefused: rightlyRefused += 1
      case .notJudged(let reason): notJudged[reason, default: []].append(seed)
      case .addsLoss(let kind):
        addedLosses["\(command) is accepted, and then \(kind)", default: []].append(seed)
      case .needlesslyRefused(let ids):
        let kind = "\(command) is refused as \(ids.joined(separator: ", ")), but adds no loss"
        needlessRefusals[kind, default: []].append(seed)
      }
    }
  }

  var description: String {
    func count(_ seeds: [String: [UInt64]]) -> Int { seeds.values.map(\.count).reduce(0, +) }
    let reasons = notJudged.sorted { $0.key < $1.key }.map { reason, seeds in
      "  \(seeds.count) \(reason); seeds \(seeds.prefix(3).map(String.init).joined(separator: " "))"
    }
    var lines = [
      "\(runs) runs; \(accepted) commands rightly accepted, \(rightlyRefused) rightly refused"
    ]
    lines.append("accepted with an added loss: \(count(addedLosses))")
    lines += SimulatedRuns.rows(of: addedLosses, in: runs)
    lines.append("refused without an added loss: \(count(needlessRefusals))")
    lines += SimulatedRuns.rows(of: needlessRefusals, in: runs)
    lines.append("not judged, because something else stopped the command: \(count(notJudged))")
    return (lines + reasons).joined(separator: "\n")
  }
}
