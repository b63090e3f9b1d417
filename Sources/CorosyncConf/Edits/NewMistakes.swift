/// The errors and hazards that a change would add to a file.
package struct NewMistakes {
  /// The content that is refused.
  package let document: Document

  /// All findings in ``document`` that the old content does not have, including warnings.
  package let findings: [Diagnostic]

  /// The errors among ``findings`` that the caller has not accepted.
  package let errors: [Diagnostic]

  /// The hazards that the caller has not accepted.
  package let hazards: [Hazard]

  /// The reason for the refusal: all errors, or else the first hazard.
  package var error: EditError {
    guard errors.isEmpty, let hazard = hazards.first else {
      return .refused(errors.map(\.message).joined(separator: "; "))
    }
    return .refused(hazard.message, instead: hazard.advice)
  }

  private static let rulesWithErrors = RuleSet(
    RuleSet.standard.rules.filter { $0.severity == .error })

  private static let hazardRules = HazardRuleSet.standard.ofStart

  /// Nil if `changed` has no error or hazard that `old` does not have, apart from `forced` ones.
  init?(
    in changed: RuleSubject, since old: Configuration, by operations: [any EditOperation],
    forced: Set<RuleID> = []
  ) {
    document = changed.document
    var change = HazardSubject(from: old, to: changed.configuration, options: changed.options)
    change.setsKeysByPath = operations.setsKeysByPath
    hazards = Self.hazardRules.hazards(of: change).filter { !forced.contains($0.id) }
    // Most files have no error at all, and then need neither warnings nor the old findings.
    let hasErrors = Self.rulesWithErrors.check(changed).contains { $0.severity == .error }
    guard hasErrors || !hazards.isEmpty else { return nil }

    let rules = RuleSet.standard
    findings = rules.check(changed).separated(known: rules.check(old, options: changed.options)).new
    // A name can also be that of a warning, which alone is accepted if corosync can't parse the file.
    let accepted = forced.filter { rules.stage(of: $0) != .parse }
    errors = findings.filter { $0.severity == .error && !accepted.contains($0.rule) }
    if errors.isEmpty, hazards.isEmpty { return nil }
  }
}
