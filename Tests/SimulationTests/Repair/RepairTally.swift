/// The sum of many repairs: how often they asked, and which conditions they violated.
struct RepairTally: CustomStringConvertible {
  /// The seeds of the failed runs, by the kind of failure.
  private(set) var failures: [String: [UInt64]] = [:]

  private var runs = 0
  private var failed = 0
  private var whole = 0
  private var withFaults = 0
  private var harmed = 0
  private var verdicts: [String: Int] = [:]
  private var questions: [RepairSimulation.Question: Int] = [:]

  /// The prefixes of the failures in which a repair is only less helpful than it could be.
  private static let harmlessKinds = [
    "asked although one answer is sensible", "objected without a risk", "names or order decide",
    "plans differ between nodes", "not repaired: ", "the repair was refused",
    "the answer was not accepted", "a network fault is not the first cause",
    "the first cause is no true outside one: ",
  ]

  /// True unless a kind of failure is known to be harmless, so that a new condition counts as harm.
  static func isHarm(_ kind: String) -> Bool { !harmlessKinds.contains { kind.hasPrefix($0) } }

  mutating func add(_ result: RepairSimulation.Result, of seed: UInt64) {
    runs += 1
    if result.isWhole { whole += 1 }
    if !result.faults.isEmpty { withFaults += 1 }
    if !result.failures.isEmpty { failed += 1 }
    if result.failures.contains(where: { Self.isHarm($0.kind) }) { harmed += 1 }
    verdicts[result.verdict, default: 0] += 1
    for question in result.questions { questions[question, default: 0] += 1 }
    for kind in Set(result.failures.map(\.kind)) { failures[kind, default: []].append(seed) }
  }

  var description: String {
    var lines = [
      "\(runs) runs, \(SimulatedRuns.share(failed, of: runs)) failed, \(harmed) with harm"
    ]
    lines += verdicts.sorted { $0.key < $1.key }.map { row($1, "ended as \($0)") }
    lines.append(row(whole, "ended with all nodes in one quorate partition"))
    lines.append(row(withFaults, "had faults during the repair"))
    lines += RepairSimulation.Question.allCases.map { row(questions[$0] ?? 0, $0.rawValue) }
    lines += SimulatedRuns.rows(of: failures, in: runs)
    return lines.joined(separator: "\n")
  }

  private func row(_ count: Int, _ text: String) -> String {
    "  \(SimulatedRuns.share(count, of: runs)) \(text)"
  }
}
