import CorosyncConf

/// Decides which findings about a variant hold for its template, and where they are there.
struct TemplateFindingFilter {
  private let variant: TemplateVariant
  private let document: Document
  private let file: Configuration

  /// False if the braces of the variant don't match, but those of the template may.
  private let hasTrueSections: Bool

  /// `document` is the text of the variant, and `file` that of the template.
  init(
    _ variant: TemplateVariant, _ document: Document, of template: Template, _ file: Configuration
  ) {
    self.variant = variant
    self.document = document
    self.file = file
    hasTrueSections =
      !document.problems.contains { $0.kind == .missingClose || $0.kind == .unexpectedClose }
      || !template.hasConditionalBraces
  }

  /// Returns the finding that makes all others useless, at its place in the template.
  func findingAboutWholeText(among found: [Diagnostic]) -> Diagnostic? {
    if !found.isEmpty, let other = OtherProgramFileDetector.finding(in: document) {
      return inTemplate(other)
    }
    guard let whole = found.first(where: \.rule.isAboutWholeText), whole.rule != "file-empty" else {
      return nil
    }
    // Variables may stand for the sections that show whose file this is.
    let hasUnknownSections = variant.lines.contains { $0.unknown == .sectionName }
    return whole.rule == OtherProgramFileDetector.id && hasUnknownSections ? nil : inTemplate(whole)
  }

  /// Returns the inputs that must be known for a finding to hold; nil if it is uncertain anyway.
  func inputs(of finding: Diagnostic, _ reach: RuleReach) -> [KeysDependingOnVariables
    .PathReadByRule]?
  {
    guard let line = line(at: finding.range) else { return nil }
    let facts = variant.facts(of: line)
    if case .layout = reach { return [] }
    guard hasTrueSections else { return nil }
    if case .braces = reach { return [] }
    guard !touchesUnknown(finding.range), !quotesSecret(finding) else { return nil }
    switch reach {
    case .layout, .braces: return []
    case .line:
      // A valid address is wrong only for a cluster with the other family.
      let isAboutFamily =
        finding.rule.rawValue.hasSuffix("address-invalid")
        && IPAddress(document.text(line.value)) != nil
      return isAboutFamily ? RuleReach.families : []
    case .release: return facts.branch == 0 && facts.unknown == .nothing ? [] : nil
    case .notedLines:
      let areTogether = finding.notes.allSatisfy { note in
        self.line(at: note.range).map { variant.facts(of: $0).branch } == facts.branch
          && !touchesUnknown(note.range)
      }
      return areTogether && !finding.notes.isEmpty ? [] : nil
    case .inputs(let inputs): return inputs
    }
  }

  /// Returns a finding at its place in the template, without repairs.
  func inTemplate(_ finding: Diagnostic) -> Diagnostic {
    var moved = Diagnostic(
      finding.rule, finding.severity, at: variant.origin(of: finding.range), message(of: finding),
      notes: finding.notes.map { Diagnostic.Note(at: variant.origin(of: $0.range), $0.message) })
    moved.unmadeCount = finding.unmadeCount
    return moved
  }

  /// The message of a finding; our own if the rule's would quote a sample or a secret.
  private func message(of finding: Diagnostic) -> String {
    switch finding.rule {
    case TemplateCheck.id where document[finding.range].has("<"):
      "a placeholder was not replaced; write the value, or name the file as a template, such as corosync.conf.in"
    case TemplateCheck.id:
      "this is neither a value nor a whole tag of the template; correct its marks"
    case "not-a-statement":
      "the line is no \"key: value\", no \"section {\" and no \"}\"; complete it, or make it a comment with \"#\""
    case "text-after-opening-brace": "\"{\" must be the last thing on its line"
    case "text-around-closing-brace": "\"}\" must stand alone on its line"
    default: finding.message
    }
  }

  private func line(at range: Range<Int>) -> Line? {
    document.lineIndex(at: range.lowerBound).map { document.lines[$0] }
  }

  private func touchesUnknown(_ range: Range<Int>) -> Bool {
    guard let line = line(at: range) else { return false }
    return switch variant.facts(of: line).unknown {
    case .nothing, .everything: false
    case .value, .linkNumber:
      range.upperBound > line.name.upperBound || variant.isSample(at: range.lowerBound)
    case .sectionName: true
    }
  }

  /// True if the finding is about a secret that only the text of the template shows to be one.
  private func quotesSecret(_ finding: Diagnostic) -> Bool {
    let start = variant.origin(of: finding.range).lowerBound
    guard !file.secrets.isEmpty, let index = file.document.lineIndex(at: start),
      let secret = file.secrets.start(inLine: file.document.lines[index].range), secret <= start
    else { return false }
    return line(at: finding.range).map { !Secrets.hides(document.text($0.name)) } ?? true
  }
}
