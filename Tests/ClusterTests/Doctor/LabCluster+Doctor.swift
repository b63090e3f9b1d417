import TestSupport
import Testing

extension LabCluster {
  /// Asks `doctor` until it prints some words; a fault shows only when the daemons have noticed it.
  @discardableResult
  func doctor(
    on node: String = "uno", saying words: String, sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> CommandResult {
    var last: CommandResult?
    let report = try poll(within: .seconds(90)) {
      last = try edit("doctor", on: node)
      return last?.output.contains(words) == true ? last : nil
    }
    return try #require(report, "\(String(describing: last))", sourceLocation: sourceLocation)
  }

  /// Types the commands of other programs that a report has below its faults.
  func followHints(of report: CommandResult, on desk: String = "uno") throws {
    let faults = report.lines.prefix { !$0.hasPrefix("next step") }
    let hints = faults.compactMap { $0.wholeMatch(of: /\ \ run(?: on (\w+))?: (.*)/) }
    try #require(!hints.isEmpty, "\(report)")
    for hint in hints { try require(String(hint.2), on: hint.1.map(String.init) ?? desk) }
  }

  func renumber(_ node: String, to address: String, on interface: String = "net0") throws {
    try require(
      "ip address flush dev \(interface) && ip address add \(address)/24 dev \(interface)", on: node
    )
  }

  /// Types the first change in the next step of a report, and agrees to its question.
  ///
  /// A repair beside other faults may end incomplete.
  func takeStep(
    of report: CommandResult, on desk: String = "uno",
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    let step = try #require(
      report.nextStep.firstMatch(of: /(?: on (\w+))?: (corosync-edit (?!doctor\n).*)/), "\(report)",
      sourceLocation: sourceLocation)
    let result = try run(
      ["sh", "-c", "\(step.2) --yes"], on: step.1.map(String.init) ?? desk,
      within: Self.commandLimit)
    let mayBeIncomplete = report.output.contains("other faults remain")
    try #require(
      result.status == 0 || mayBeIncomplete && result.status == 5, "\(report)\n\(result)",
      sourceLocation: sourceLocation)
  }
}

extension CommandResult {
  /// The first fault or note that `doctor` has printed, with the indented remedy below it.
  var firstFinding: String {
    Self.paragraph(startingAt: lines.drop { !$0.starts(with: /error:|warning:|note:/) })
  }

  /// The next step that `doctor` has printed; empty if there is none.
  var nextStep: String { Self.paragraph(startingAt: lines.drop { !$0.hasPrefix("next step") }) }

  private static func paragraph(startingAt lines: ArraySlice<String>) -> String {
    let rest = lines.dropFirst().prefix { $0.hasPrefix("  ") }
    return (Array(lines.prefix(1)) + rest).joined(separator: "\n")
  }
}
