import TestSupport

/// The JSON of `doctor --fix`.
struct RepairAnswer: Decodable {
  struct Cause: Decodable {
    let node: String?
    let cause: String
    let commands: [String]
  }

  let result: String
  let choices: [String]
  let remaining: [Cause]
}

extension LabCluster {
  /// Runs `doctor --fix --yes` on a node.
  func repair(
    on node: String, _ options: [String] = []
  ) throws -> (answer: RepairAnswer, result: CommandResult) {
    let result = try edit(["doctor", "--fix", "--yes", "--format", "json"] + options, on: node)
    return (try decode(RepairAnswer.self, result), result)
  }
}
