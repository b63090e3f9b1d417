import CorosyncConf

extension [Diagnostic] {
  /// Returns these findings about a file with those about its change, and one finding for each cause.
  ///
  /// A warning for which the change is refused becomes an error, and keeps its notes and repairs. If
  /// the refusal has another name, it takes the place of the warning.
  func adding(ofChange refusals: [Diagnostic], in document: Document) -> [Diagnostic] {
    // The line is all that is known of the place of a hazard in a template.
    func line(of finding: Diagnostic) -> Int? { document.lineIndex(at: finding.range.lowerBound) }

    // A mistake without a warning was suppressed, or is uncertain in a template.
    let mistakes = Dictionary(grouping: refusals.filter(\.rule.isAddedMistake), by: line)
    let hazards = refusals.filter { !$0.rule.isAddedMistake }
    // A hazard with a remedy is about the way of the change, and not about the key.
    let harmful = hazards.filter { $0.severity == .error && $0.rule.remedy == nil }
    let refusedKeys = Set(harmful.compactMap(line).filter { document.lines[$0].kind == .pair })
    let findings: [Diagnostic] = compactMap { finding in
      guard finding.severity == .warning, let line = line(of: finding) else { return finding }
      if let refusal = mistakes[line]?.first(where: { $0.rule == finding.rule }) {
        return refusal.notes.reduce(finding.asError) { $0.adding(note: $1.message) }
      }
      return refusedKeys.contains(line) ? nil : finding
    }
    return findings + hazards
  }
}
