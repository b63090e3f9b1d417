import CorosyncConf

/// A list of findings with their lines, consequences and advice; errors come first.
struct HTMLFindingList {
  private let findings: [LintFinding]

  init(_ findings: [LintFinding]) {
    self.findings =
      findings.filter { $0.severity == .error } + findings.filter { $0.severity != .error }
  }

  var html: HTML {
    if findings.isEmpty { return "<p class=\"good\">Nothing found.</p>" }
    // The explanation of a rule appears only once.
    var known: Set<RuleID> = []
    let items = findings.map { item($0, isFirst: known.insert($0.rule).inserted) }
    return "<ol class=\"findings\">\n\(items)\n</ol>"
  }

  private func item(_ finding: LintFinding, isFirst: Bool) -> HTML {
    let rule = isFirst ? RuleDescription(finding.rule) : nil
    let parts: [HTML?] = [
      """
      <p><strong class="\(finding.severity == .error ? "bad" : "doubtful")">\
      \(finding.severity.rawValue)</strong> \(finding.message) <code>\(finding.rule.rawValue)</code></p>
      """,
      excerpt(finding.excerpt, finding.span),
      notes(finding),
      rule?.why.map { "<p class=\"muted\">\($0)</p>" },
      advice(finding, rule),
    ]
    return "<li>\n\(parts.compactMap(\.self))\n</li>"
  }

  private func notes(_ finding: LintFinding) -> HTML? {
    if finding.notes.isEmpty { return nil }
    return "\(finding.notes.map { "<p>\($0.message)</p>\n\(excerpt($0.excerpt, $0.span))" })"
  }

  private func excerpt(_ excerpt: Excerpt, _ span: SourceSpan) -> HTML {
    """
    <pre><span class="muted">line \(span.start.line)</span>  \(excerpt.before)\
    <mark>\(excerpt.marked)</mark>\(excerpt.after)</pre>
    """
  }

  private func advice(_ finding: LintFinding, _ rule: RuleDescription?) -> HTML? {
    if let fix = finding.fixes.first {
      let options = fix.options(for: finding.rule)
      return "<p><strong>To do:</strong> \(fix.title) <code>lint \(options)</code></p>"
    }
    return rule?.fix.map { "<p><strong>To do:</strong> \($0)</p>" }
  }
}
