/// The reason why corosync can't see the sections of a text, whose values would only mislead.
package enum SectionFault {
  /// The text was saved or copied in a form that corosync can't read.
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
    guard isPlainText else { return nil }
    let misopened = misopenedSection.flatMap { line in
      findings.first { lineIndex(at: $0.range.lowerBound) == line }
    }
    return misopened.map { .unreadable($0) } ?? .otherProgram
  }
}
