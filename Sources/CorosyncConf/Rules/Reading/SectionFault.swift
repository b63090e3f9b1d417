/// The reason why corosync can't see the sections of a text, whose values would only mislead.
package enum SectionFault {
  /// The text is a template or an unfinished merge, or was saved or copied in a form that corosync
  /// can't read.
  case unreadable(Diagnostic)

  /// The text has no sections.
  case otherProgram
}

extension Document {
  /// The reason why corosync can't see the sections; nil if it can.
  package var sectionFault: SectionFault? {
    let findings = SyntaxRule.findings(in: self)
    if let finding = findings.first(where: SyntaxRule.hidesSections) ?? garbling {
      return .unreadable(finding)
    }
    if let draft = findings.first(where: \.rule.isAboutWholeText) { return .unreadable(draft) }
    guard isPlainText else { return nil }
    let misopened = misopenedSection.flatMap { line in
      findings.first { lineIndex(at: $0.range.lowerBound) == line }
    }
    return misopened.map { .unreadable($0) } ?? .otherProgram
  }
}
