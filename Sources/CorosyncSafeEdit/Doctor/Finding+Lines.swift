import CorosyncConf

/// A fault as it is printed, for all machines that have it.
private struct Entry {
  let severity: String
  let message: String

  /// What to do by hand; only a note has its steps here too.
  let details: [String]
}

extension [DoctorReport.Finding] {
  /// The findings as text; the same fault on several machines is one entry.
  package var lines: [String] {
    entries.flatMap { ["\($0.severity): \($0.message)"] + $0.details }
  }

  /// The findings as the warnings of a plan, grouped as in ``lines``.
  var warnings: [ShownPlan.Warning] {
    entries.map { ShownPlan.Warning($0.message, details: $0.details) }
  }

  private var entries: [Entry] {
    let groups = Dictionary(grouping: self, by: \.wording)
    return map(\.wording).uniqued().compactMap { groups[$0]?.entry(for: $0) }
  }

  fileprivate func entry(for wording: DoctorReport.Finding.Wording) -> Entry {
    let names = flatMap(\.subjects).uniqued().map { escaped($0) }
    let subject = names.isEmpty ? "" : names.joined(separator: ", ") + ": "
    let hints = compactMap { $0.hint(on: count > 1 ? $0.subjects.first : $0.node) }.uniqued()
    let below = wording.details + hints + wording.offers
    return Entry(
      severity: wording.severity, message: subject + wording.message,
      details: below.map { "  \($0)" })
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

  /// The details of the finding and what to do by hand, indented.
  var linesBelowProblem: [String] { [self].entry(for: wording).details }
}
