import CorosyncConf

/// Finds the mistakes that a template has whatever its variables hold.
///
/// The usual rules judge variants of the template, which together have all of its branches. A
/// finding is kept only if nothing within its ``RuleReach`` depends on a variable.
package struct TemplateCheck {
  /// The name of findings about a template that can't be checked.
  static let id: RuleID = "template"

  /// The extensions of templates: those of ERB and EPP, Jinja, Go, Mako, Terraform and others.
  package static let extensions: Set<String> = [
    "epp", "erb", "gotmpl", "in", "j2", "jinja", "jinja2", "mako", "template", "tftpl", "tmpl",
    "tpl",
  ]

  /// Returns the name or path of a template without its extension; nil for those of other files.
  static func withoutExtension(_ name: String) -> Substring? {
    guard let dot = name.utf8.lastIndex(of: UInt8(ascii: ".")),
      extensions.contains(String(decoding: name.utf8[dot...].dropFirst(), as: UTF8.self)),
      name.utf8[..<dot].last ?? UInt8(ascii: "/") != UInt8(ascii: "/")
    else { return nil }
    return name[..<dot]
  }

  let rules: RuleSet
  let options: LintOptions

  /// Returns the findings about a template; nil if the file is none.
  ///
  /// `asPlainFile` has the findings of the rules about the file as it is.
  func findings(in file: Configuration, named name: String, asPlainFile: [Diagnostic])
    -> [Diagnostic]?
  {
    let bytes = file.document.bytes
    let isNamed = Self.withoutExtension(name) != nil
    let isRecognized = asPlainFile.first?.rule == Self.id
    // corosync itself reads the file of this machine, and fills nothing in.
    guard options.rules.machine == nil,
      isRecognized || !asPlainFile.contains(where: SyntaxRule.isAboutWholeText),
      isNamed || isRecognized
        || !asPlainFile.isEmpty && file.document.hasAngle && bytes[...].includes("<%")
    else { return nil }
    do {
      let scanner = try TemplateScanner(bytes, takesAngles: isNamed)
      guard scanner.hasEffectiveTag || isRecognized else { return nil }
      return findings(in: try Template(bytes, scanner.tokens), file).sortedByPosition()
    } catch {
      guard isNamed || isRecognized else { return nil }
      return [
        OtherProgramFileDetector.finding(in: file.document)
          ?? Diagnostic(Self.id, .error, at: error.range, error.message)
      ]
    }
  }

  /// A finding in the template, which is certain if its inputs are known.
  private struct PossibleFinding {
    let finding: Diagnostic
    let inputs: [KeysDependingOnVariables.PathReadByRule]
  }

  private struct FindingKey: Hashable {
    let rule: RuleID
    let start: Int
    /// Tells the requirements apart that fail at one place.
    let requirement: String?
  }

  private func findings(in template: Template, _ file: Configuration) -> [Diagnostic] {
    var unknowns = KeysDependingOnVariables()
    var candidates: [FindingKey: PossibleFinding] = [:]
    for variant in (0..<template.root.variantCount).lazy.flatMap(template.variants) {
      let configuration = Configuration(Document(variant.bytes, release: options.release))
      let judged = TemplateFindingFilter(variant, configuration.document, of: template, file)
      let found = rules.check(configuration, options: options.rules)
      if let whole = judged.findingAboutWholeText(among: found) { return [whole] }
      unknowns.add(variant, configuration.document)
      let required = options.checkedRequirements.flatMap { requirement in
        requirement.findings(in: configuration).map { ($0, RuleReach.inputs(requirement.inputs)) }
      }
      let hidden = hiddenFindings(behind: found, in: configuration.document)
      for (finding, reach) in (found + hidden).map({ ($0, RuleReach($0.rule)) }) + required {
        guard let inputs = judged.inputs(of: finding, reach) else { continue }
        let moved = judged.inTemplate(finding)
        let place = FindingKey(
          rule: moved.rule, start: moved.range.lowerBound,
          requirement: moved.rule == LintRequirement.id ? moved.message : nil)
        candidates[place] = candidates[place] ?? PossibleFinding(finding: moved, inputs: inputs)
      }
    }
    let known = Set(candidates.values.map(\.inputs)).filter(unknowns.areKnown)
    return candidates.values.filter { known.contains($0.inputs) }.map(\.finding)
      .sorted { $0.message < $1.message }
  }

  /// Returns the findings about values that don't count, because a later line has the same key.
  ///
  /// A variant has the bodies of all conditions without `else`, even if they exclude each other.
  private func hiddenFindings(behind found: [Diagnostic], in document: Document) -> [Diagnostic] {
    let counting = found.filter { $0.rule == "duplicate-key" }.flatMap(\.notes)
    let lines = Set(counting.compactMap { document.lineIndex(at: $0.range.lowerBound) })
    if lines.isEmpty { return [] }
    var bytes = document.bytes
    for place in lines.lazy.flatMap({ document.lines[$0].content }) { bytes[place] = .space }
    let rest = Configuration(Document(bytes, release: options.release))
    return rules.check(rest, options: options.rules).filter {
      if case .line = RuleReach($0.rule) { true } else { false }
    }
  }
}
