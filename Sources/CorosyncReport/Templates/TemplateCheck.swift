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
      extensions.contains(String(decoding: name.utf8[dot...].dropFirst(), as: UTF8.self))
    else { return nil }
    // A name such as `.j2` is that of a hidden file without an extension.
    guard let beforeDot = name.utf8[..<dot].last, beforeDot != UInt8(ascii: "/") else { return nil }
    return name[..<dot]
  }

  /// A tag that keeps rules from being applied.
  package struct UncheckedPart: Sendable {
    package let line: Int
    package let message: String
  }

  struct Result {
    let findings: [Diagnostic]
    var uncheckedParts: [UncheckedPart] = []
  }

  let rules: RuleSet
  let options: LintOptions

  /// Returns the findings about a template; nil if the file is none.
  ///
  /// `asPlainFile` has the findings of the rules about the file as it is.
  func result(for file: Configuration, named name: String, asPlainFile: [Diagnostic]) -> Result? {
    let bytes = file.document.bytes
    // corosync itself reads the file of this machine, and fills nothing in.
    guard options.rules.machine == nil else { return nil }
    let hasTemplateExtension = Self.withoutExtension(name) != nil
    let isReportedAsTemplate = asPlainFile.first?.rule == Self.id
    // Any other finding about the whole text, such as a wrong encoding, has to be corrected first.
    if !isReportedAsTemplate, asPlainFile.contains(where: SyntaxRule.isAboutWholeText) {
      return nil
    }
    let isMeantAsTemplate = hasTemplateExtension || isReportedAsTemplate
    lazy var hasFindingsAndRubyTag =
      !asPlainFile.isEmpty && file.document.hasAngle && bytes[...].includes("<%")
    guard isMeantAsTemplate || hasFindingsAndRubyTag else { return nil }
    do {
      let scanner = try TemplateScanner(bytes, path: name)
      guard scanner.hasEffectiveTag || isReportedAsTemplate else { return nil }
      return checkVariants(of: try Template(bytes, scanner.tokens), file)
    } catch {
      // A file that only has a `<%` somewhere is a plain file after all.
      guard isMeantAsTemplate else { return nil }
      let finding =
        OtherProgramFileDetector.finding(in: file.document)
        ?? Diagnostic(Self.id, .error, at: error.range, error.message)
      return Result(findings: [finding])
    }
  }

  /// Returns the findings about the change from an older version of a template.
  ///
  /// `faults` are the findings about the new version.
  func findings(
    from old: Configuration, to new: Configuration, named name: String, besides faults: [Diagnostic]
  ) -> [Diagnostic] {
    func template(_ file: Configuration) -> Template? {
      try? Template(file.document.bytes, TemplateScanner(file.document.bytes, path: name).tokens)
    }
    guard let after = template(new) else { return [] }
    guard let before = template(old) else {
      return [TemplateChange.notJudged("the previous template can't be read", at: 0..<0)]
    }
    let wrongValues = Set(faults.filter { $0.severity == .error }.map(\.range))
    let changes = TemplateChange(from: before, to: after, options).findings
      .filter { !wrongValues.contains($0.range) }
    if changes.isEmpty { return [] }
    // If an error in either version makes the nodes unclear, no cluster runs that version, and the
    // error or its correction would only look like a change of the nodes.
    let faultsOfBoth = faults + checkVariants(of: before, old).findings
    return faultsOfBoth.contains(where: Self.makesNodesUnclear) ? [] : changes
  }

  private static func makesNodesUnclear(_ finding: Diagnostic) -> Bool {
    guard finding.severity == .error else { return false }
    return finding.rule == "node-id-missing"
      || ChangeFromLintBase.rulesAboutNodes.ids.contains(finding.rule)
  }

  /// A finding in the template, which is certain if its inputs are known.
  private struct PossibleFinding {
    let finding: Diagnostic
    var inputs: [KeysDependingOnVariables.PathReadByRule] = []

    var key: FindingKey {
      FindingKey(
        rule: finding.rule, start: finding.range.lowerBound,
        requirement: finding.rule == LintRequirement.id ? finding.message : nil)
    }
  }

  private struct FindingKey: Hashable {
    let rule: RuleID
    let start: Int
    /// Tells the requirements apart that fail at one place.
    let requirement: String?
  }

  /// Applies the rules to each variant, in each mode of expanding the template.
  private func checkVariants(of template: Template, _ file: Configuration) -> Result {
    var unknowns = KeysDependingOnVariables()
    var candidates: [PossibleFinding] = []
    var hasBalancedBraces = true
    for mode in template.modes {
      // A second iteration would only repeat a mistake in the braces, and confuse the sections.
      if mode == .twoIterations, !hasBalancedBraces { continue }
      for number in 0..<template.root.variantCount {
        for variant in template.variants(number, mode: mode) {
          let configuration = Configuration(Document(variant.bytes, release: options.release))
          let document = configuration.document
          let filter = TemplateFindingFilter(variant, configuration, of: template, file)
          let found = rules.check(configuration, options: options.rules)
          if mode == .onePass {
            if let whole = filter.findingAboutWholeText(among: found) {
              return Result(findings: [whole])
            }
            unknowns.add(variant, document)
            hasBalancedBraces = hasBalancedBraces && document.hasBalancedBraces
          }
          candidates += possibleFindings(among: found, about: configuration, filter)
          candidates += findingsAboutTags(in: variant, document, of: template)
            .map { PossibleFinding(finding: $0) }
        }
      }
    }
    return result(keepingCertain: candidates, unknowns, of: template, file)
  }

  /// Returns the findings whose inputs depend on no variable, each once and in order.
  private func result(
    keepingCertain candidates: [PossibleFinding], _ unknowns: KeysDependingOnVariables,
    of template: Template, _ file: Configuration
  ) -> Result {
    let knownInputs = Set(candidates.map(\.inputs)).filter(unknowns.areKnown)
    var certain = candidates.filter { knownInputs.contains($0.inputs) }
      .uniqued(on: \.key).map(\.finding)
    if !unknowns.areKnown(RuleReach.nodeCount) {
      certain = certain.map(Self.namingAssumedNodeCount)
    }
    let braces = ConditionalBraceCheck(template)
    if let finding = braces.finding(besides: certain) { certain.append(finding) }
    return Result(
      findings: certain.sorted { $0.message < $1.message }.sortedByPosition(),
      uncheckedParts: Self.uncheckedParts(of: file.document, unknowns, braces))
  }

  private static func uncheckedParts(
    of document: Document, _ unknowns: KeysDependingOnVariables, _ braces: ConditionalBraceCheck
  ) -> [UncheckedPart] {
    func part(at tag: Range<Int>, _ message: String) -> UncheckedPart {
      UncheckedPart(line: document.position(of: tag.lowerBound).line, message: message)
    }
    var parts = unknowns.tagsForLines.map { sectionPath, tag in
      let isAtTopLevel = sectionPath.isEmpty
      let skipped =
        if isAtTopLevel {
          "sections, so rules about missing sections and the whole file"
        } else {
          "keys, so rules that need the other keys of its section"
        }
      return part(at: tag, "this line can write any \(skipped) were skipped")
    }
    if let tag = braces.uncheckedTag {
      parts.append(part(at: tag, "braces depend on this condition, and were not checked"))
    }
    return parts.sorted { ($0.line, $0.message) < ($1.line, $1.message) }
  }

  private func possibleFindings(
    among found: [Diagnostic], about configuration: Configuration, _ filter: TemplateFindingFilter
  ) -> [PossibleFinding] {
    let required = options.checkedRequirements.flatMap { requirement in
      requirement.findings(in: configuration).map { ($0, RuleReach.inputs(requirement.inputs)) }
    }
    let hidden = hiddenFindings(behind: found, in: configuration.document)
    let all = (found + hidden).map { ($0, RuleReach($0.rule)) } + required
    return all.compactMap { finding, reach -> PossibleFinding? in
      guard let inputs = filter.inputs(of: finding, reach) else { return nil }
      return PossibleFinding(finding: filter.inTemplate(finding), inputs: inputs)
    }
  }

  /// Returns the mistakes that the text of a variant does not show.
  private func findingsAboutTags(
    in variant: TemplateVariant, _ document: Document, of template: Template
  ) -> [Diagnostic] {
    if case .literals = variant.mode { return [] }
    var found = variant.joiningTags.map { Self.finding(aboutJoiningTag: template.bytes[$0]) }
    if document.hasBalancedBraces {
      found +=
        TemplateRepetitionCheck(template: template, variant: variant, document: document).findings
    }
    let enabled = Set(rules.ids)
    return found.filter { enabled.contains($0.rule) }
  }

  private static func finding(aboutJoiningTag tag: ArraySlice<UInt8>) -> Diagnostic {
    // The minus is next to a delimiter of two characters, as in `{%-` and `-%}`.
    let startsWithMinus = tag.has("{") && tag.dropFirst(2).has("-")
    let hasMinus = startsWithMinus || tag.suffix(3).has("-")
    let advice =
      if hasMinus {
        "remove the \"-\" from the tag"
      } else {
        "put the tag on a line of its own (Ansible removes the newline after a tag)"
      }
    return Diagnostic(
      "statements-on-one-line", .error, at: tag.indices,
      "two lines are joined at this tag; \(advice)")
  }

  /// Says in a finding about timers that it assumes two nodes, if their real number is not known.
  private static func namingAssumedNodeCount(_ finding: Diagnostic) -> Diagnostic {
    guard case .timing = RuleReach(finding.rule) else { return finding }
    return Diagnostic(
      finding.rule, finding.severity, at: finding.range, "with two nodes, \(finding.message)",
      notes: finding.notes)
  }

  /// Returns the findings about values that the rules have skipped, because a later line overrides
  /// them.
  ///
  /// A variant has the bodies of all conditions without `else`, even if they exclude each other. So
  /// such a value may well count in a rendered file. It is checked with the later lines blanked
  /// out.
  private func hiddenFindings(behind found: [Diagnostic], in document: Document) -> [Diagnostic] {
    // The note of a `duplicate-key` is at the line that takes effect.
    let notes = found.filter { $0.rule == "duplicate-key" }.flatMap(\.notes)
    let overridingLines = Set(notes.compactMap { document.lineIndex(at: $0.range.lowerBound) })
    if overridingLines.isEmpty { return [] }
    var bytes = document.bytes
    for index in overridingLines {
      for place in document.lines[index].content { bytes[place] = .space }
    }
    let rest = Configuration(Document(bytes, release: options.release))
    return rules.check(rest, options: options.rules).filter {
      if case .line = RuleReach($0.rule) { true } else { false }
    }
  }
}
