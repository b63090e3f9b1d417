import CorosyncConf

/// Runs every reader of configurations on generated inputs, for a profiler that counts
/// instructions.
///
/// `reader-benchmark NAME BYTES [STAGE]` reads one input, and `reader-benchmark list` prints the
/// names. Size 0 gives the smallest input, as a base to subtract.
@main
enum ReaderBenchmark {
  /// The stages in order; each one includes those before it.
  private static let stages = [
    "make", "document", "projection", "configuration", "rules", "format",
  ]

  static func main() {
    let arguments = CommandLine.arguments
    guard arguments.count > 2, let workload = Workload(rawValue: arguments[1]),
      let size = Int(arguments[2])
    else {
      for workload in Workload.allCases { print(workload.rawValue) }
      return
    }
    let last = arguments.count > 3 ? stages.firstIndex(of: arguments[3]) ?? 5 : 5
    let bytes = workload.bytes(size)
    var results: [Int] = []
    // Ordinary files are small, so many of them together make up the size.
    let count = workload == .ordinary ? max(1, size / bytes.count) : 1
    for _ in 0..<count { results = read(bytes, until: last) }
    print(count * bytes.count, results)
  }

  /// Reads an input up to a stage.
  ///
  /// The counts are returned so that the compiler can't skip any work.
  private static func read(_ bytes: [UInt8], until stage: Int) -> [Int] {
    guard stage > 0 else { return [] }
    let document = Document(bytes)
    guard stage > 1 else { return [document.lines.count] }
    let projection = Projection(document)
    guard stage > 2 else { return [projection.entries.count] }
    let configuration = Configuration(document, projection: projection)
    guard stage > 3 else { return [configuration.nodes.count] }
    let findings = RuleSet.standard.check(configuration)
    let settings = configuration.runtimeSettings.settings
    let plan = Plan(from: configuration, to: configuration)
    guard stage > 4 else { return [findings.count, settings.count, plan.steps.count] }
    let edits = try? FormatDocument().edits(in: configuration.index)
    return [findings.count, settings.count, plan.steps.count, edits?.count ?? -1]
  }
}
