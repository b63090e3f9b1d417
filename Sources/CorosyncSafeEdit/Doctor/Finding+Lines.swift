import CorosyncConf

extension [DoctorReport.Finding] {
  /// The findings as text; the same fault on several machines is one entry.
  package var lines: [String] {
    let groups = Dictionary(grouping: self, by: \.wording)
    return map(\.wording).uniqued().flatMap { groups[$0]?.linesOfEntry ?? [] }
  }

  /// The problem, and below it what to do by hand; only a note has its steps there too.
  private var linesOfEntry: [String] {
    guard let wording = first?.wording else { return [] }
    let names = flatMap(\.subjects).uniqued().map { escaped($0) }
    let subject = names.isEmpty ? "" : names.joined(separator: ", ") + ": "
    let hints = compactMap { $0.hint(on: count > 1 ? $0.subjects.first : $0.node) }.uniqued()
    let below = wording.details + hints + wording.offers
    return ["\(wording.severity): \(subject)\(wording.message)"] + below.map { "  \($0)" }
  }
}

extension DoctorReport.Finding {
  /// What findings must have in common to share an entry; each keeps its own commands.
  fileprivate struct Wording: Hashable {
    let severity: String
    let message: String
    let details: [String]
    let advice: String?
    let offers: [String]
  }

  fileprivate var wording: Wording {
    Wording(
      severity: severity, message: cause.message, details: cause.details, advice: cause.advice,
      offers: cause.isNote ? steps.flatMap(\.lines) : [])
  }

  /// The finding alone, as text.
  package var lines: [String] { [self].lines }
}
