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

  mutating func add(_ result: RepairSimulation.Result, of seed: UInt64) {
    runs += 1
    if result.isWhole { whole += 1 }
    if !result.faults.isEmpty { withFaults += 1 }
    if !result.failures.isEmpty { failed += 1 }
    if result.failures.contains(where: { $0.kind.hasPrefix("harm") }) { harmed += 1 }
    verdicts[result.verdict, default: 0] += 1
    for question in result.questions { questions[question, default: 0] += 1 }
    for kind in Set(result.failures.map(\.kind)) { failures[kind, default: []].append(seed) }
  }

  var description: String {
    var lines = ["\(runs) runs, \(failed) failed, \(harmed) with harm"]
    lines += verdicts.sorted { $0.key < $1.key }.map { row($1, "ended as \($0)") }
    lines.append(row(whole, "ended with all nodes in one quorate partition"))
    lines.append(row(withFaults, "had faults during the repair"))
    lines += RepairSimulation.Question.allCases.map { row(questions[$0] ?? 0, $0.rawValue) }
    for (kind, seeds) in failures.sorted(by: { ($1.value.count, $0.key) < ($0.value.count, $1.key) }
    ) {
      let examples = seeds.prefix(6).map(String.init).joined(separator: " ")
      lines.append(row(seeds.count, "FAILED: \(kind); seeds \(examples)"))
    }
    return lines.joined(separator: "\n")
  }

  private func row(_ count: Int, _ text: String) -> String {
    let perMille = count * 1000 / max(runs, 1)
    return "  \(count) (\(perMille / 10).\(perMille % 10) %) \(text)"
  }
}
