import CorosyncConf

/// Finds a brace that a template writes on only one side of a condition.
///
/// The variants don't show it, because they always have the body of a condition without `else`.
struct ConditionalBraceCheck {
  private var mistake: Template.UnbalancedCondition?

  /// The first unbalanced condition, if another one or the end of a loop may make up for it.
  private(set) var uncheckedTag: Range<Int>?

  init(_ template: Template) {
    guard let first = template.unbalancedConditions.first else { return }
    if template.unbalancedConditions.count > 1 || first.selectsIteration {
      uncheckedTag = first.tag
    } else {
      mistake = first
    }
  }

  /// Returns nil if there is no such brace, or if one of the `known` findings is about braces.
  func finding(besides known: [Diagnostic]) -> Diagnostic? {
    guard let mistake else { return nil }
    for finding in known {
      if case .braces = RuleReach(finding.rule) { return nil }
    }
    return Diagnostic(
      mistake.closesSection ? "section-not-closed" : "unexpected-closing-brace", .error,
      at: mistake.tag,
      "the braces can't match both when this condition holds and when it doesn't; open and close "
        + "each section in the same branch")
  }
}
