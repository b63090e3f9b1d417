import CorosyncConf

/// The hazards of a reload, as findings about the new file.
///
/// A finding is an error if its hazard ``Hazard/isRefused``, and a warning otherwise.
struct HazardFindings {
  let subject: HazardSubject

  /// The name of the new file in the advised commands.
  let file: String

  private var new: Configuration { subject.new }

  /// `faults` are the findings about the new file; a wrong value gets no second one.
  func findings(besides faults: [Diagnostic]) -> [Diagnostic] {
    let wrongValues = Set(faults.filter { $0.severity == .error }.map(\.range))
    let all = HazardsOfFiles(subject: subject, file: file)
      .completing(HazardRuleSet.standard.hazards(of: subject))
    let hazards = all.filter { hazard in
      if let range = hazard.range, wrongValues.contains(range) { return false }
      // Most notices only add to the plan of a change.
      return hazard.kind != .notice || LintHazardDescription[hazard.id] != nil
    }
    let advice = SafeChangeCommands(file: file, subject, hazards)
    let links = linksByAddress
    var findings: [Diagnostic] = []
    // The changed addresses of one link become a single finding.
    var moves: [LinkNumber: [Hazard]] = [:]
    for hazard in hazards {
      if hazard.id == .linkAddressChanged, let link = hazard.range.flatMap({ links[$0] }) {
        moves[link, default: []].append(hazard)
      } else {
        findings += finding(about: [hazard], advice)
      }
    }
    return findings + moves.values.flatMap { finding(about: $0, advice) }
  }

  /// Returns one finding about the first hazard, with notes about the others.
  ///
  /// So a single comment in the file can suppress all of them.
  private func finding(about hazards: [Hazard], _ advice: SafeChangeCommands) -> [Diagnostic] {
    guard let first = hazards.first else { return [] }
    let notes = hazards.dropFirst().compactMap { other in
      other.range.map { Diagnostic.Note(at: $0, other.message) }
    }
    let place =
      first.range ?? new.place(ofSection: LintHazardDescription[first.id]?.section ?? "totem")
    return [
      Diagnostic(
        first.id, first.isRefused ? .error : .warning, at: place,
        "\(first.message); \(advice.text(for: first))", notes: notes)
    ]
  }

  /// The link of each address in the new file, by the range of the address.
  private var linksByAddress: [Range<Int>: LinkNumber] {
    Dictionary(keepingFirst: new.nodes.flatMap { $0.addresses.map { ($0.value.range, $0.key) } })
  }
}
