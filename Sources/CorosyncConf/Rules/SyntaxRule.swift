/// Finds lines that the daemon's parser refuses, and files that are no configuration yet.
package enum SyntaxRule: Rule {
  package static let ids =
    SyntaxProblem.Kind.allCases.map { id(of: $0) } + TemplateOrMergeMarker.Kind.allCases.map(\.id)
  package static let stage = RuleStage.parse
  package static let explanation = RuleExplanation(
    finds: "Lines that corosync's parser refuses.",
    why: "corosync stops at the first such line and does not start. A reload is refused, and "
      + "leaves config.totemconfig_reload_in_progress set until a reload succeeds.",
    example: ExampleBuilder.tail("to be done"),
    fix: "Write one \"key: value\", one \"section {\", one \"}\" or one \"# comment\" per line.",
    source: "coroparse.c parse_section")

  package static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let document = subject.document
    guard document.isWellFormed else {
      if let draft = TemplateOrMergeMarker(document) { return [finding(draft)] }
      return problems(in: document, subject.secrets)
    }
    // A template can consist of well-formed lines. It is reported only if corosync refuses it for
    // another reason, such as a placeholder in place of a number.
    guard signsOfDrafts.contains(where: document.bytes.containsByte),
      let draft = TemplateOrMergeMarker(document)
    else { return [] }
    let isRefused = !otherDaemonRules.check(subject).isEmpty
    return isRefused ? [finding(draft)] : []
  }

  /// Returns the findings about a single file, which may be one of `uidgid.d`.
  ///
  /// There is only one finding if the file is a template or an unfinished merge, or is in a form
  /// that the daemon can't read.
  package static func findings(in document: Document) -> [Diagnostic] {
    if let unreadable = TextFormatFaultFinder.finding(in: document) { return [unreadable] }
    if document.isWellFormed { return unreadNames(in: document) }
    if let draft = TemplateOrMergeMarker(document) { return [finding(draft)] }
    let secrets = Secrets(in: document)
    // If a step of the correction finds faults, these are reported as the causes, together with the
    // problems that the corrected text still has.
    let steps = [CorrectedLayout.PassKind.surroundings, .characters, .statements]
    guard let layout = steps.lazy.compactMap({ CorrectedLayout(document, $0) }).first else {
      return problems(in: document, secrets)
    }
    let faults = LayoutRule.findings(layout.faults, .error)
    let rest = problems(in: layout.document, Secrets(in: layout.document).including(secrets))
    return (faults + layout.inPlace(rest)).sortedByPosition()
  }

  /// The highest number of findings of each kind, since memory is needed for each of them.
  package static let limit = 1000

  /// Returns a finding for each problem; beyond the ``limit`` of a kind, they are only counted.
  private static func problems(in document: Document, _ secrets: Secrets) -> [Diagnostic] {
    var findings: [Diagnostic] = []
    // The number of findings of each kind, and the index of the last one.
    var made: [SyntaxProblem.Kind: (count: Int, lastIndex: Int)] = [:]
    for problem in document.problems {
      let (count, lastIndex) = made[problem.kind, default: (0, 0)]
      if count == limit {
        findings[lastIndex].unmadeCount += 1
        continue
      }
      made[problem.kind] = (count + 1, findings.count)
      findings.append(finding(about: problem, in: document, secrets))
    }
    return findings
  }

  /// Returns the finding about a problem, with what the indentation shows about a brace.
  private static func finding(
    about problem: SyntaxProblem, in document: Document, _ secrets: Secrets
  ) -> Diagnostic {
    var problem = problem
    var notes: [Diagnostic.Note] = []
    if problem.kind == .missingClose, let index = document.sectionWithoutClosingBrace {
      let section = document.sections[index]
      if let line = section.openLine, !section.name.isEmpty {
        problem = SyntaxProblem(
          kind: .missingClose, range: section.name, line: line, daemonLine: problem.daemonLine)
      }
    } else if problem.kind == .unexpectedClose, let line = document.lineWithExtraBrace {
      let content = document[document.lines[line].content].drop { $0.isBlank }
      notes = [Diagnostic.Note(at: content.indices, "by its indentation, this is the extra brace")]
    }
    return Diagnostic(
      id(of: problem.kind), .error, at: problem.range,
      message(for: problem, in: document, secrets), notes: notes)
  }

  /// Returns the findings about names that corosync misreads: with invisible characters or ones
  /// that look like others, or in lines that were copied with the file.
  private static func unreadNames(in document: Document) -> [Diagnostic] {
    let steps = [CorrectedLayout.PassKind.surroundings, .characters]
    let layout = steps.lazy.compactMap { CorrectedLayout(document, $0) }.first
    let faultsInNames = layout?.faults.filter { fault in
      guard let index = document.lineIndex(at: fault.range.lowerBound) else { return false }
      return document.lines[index].name.overlaps(fault.range)
    }
    return LayoutRule.findings(faultsInNames ?? [], .error)
  }

  /// Returns true if a finding is about the whole text, so that no other finding is useful.
  ///
  /// Such a text is no configuration yet, or in a form that the daemon can't read.
  package static func isAboutWholeText(_ finding: Diagnostic) -> Bool {
    isAboutWholeText(finding.rule)
  }

  /// Returns true if findings with this name are about the whole text.
  package static func isAboutWholeText(_ rule: RuleID) -> Bool {
    TemplateOrMergeMarker.Kind(rawValue: rule.rawValue) != nil
      || TextFormatFaultFinder.RuleName(rawValue: rule.rawValue) != nil
  }

  /// Returns true if a finding says that corosync sees other sections than a person does, or none.
  package static func hidesSections(_ finding: Diagnostic) -> Bool {
    TextFormatFaultFinder.RuleName(rawValue: finding.rule.rawValue) != nil
      || finding.rule.rawValue == CorrectedLayout.Fault.RuleName.byteOrderMark.rawValue
  }

  /// Characters for a quick test: a well-formed template or merge has at least one of them.
  private static let signsOfDrafts = Array("<>|@%$".utf8)

  /// All other rules that find what the daemon refuses.
  private static let otherDaemonRules = RuleSet(
    RuleSet.daemonOnly.rules.filter { !($0 is SyntaxRule.Type) })

  private static func finding(_ draft: TemplateOrMergeMarker) -> Diagnostic {
    let message =
      switch draft.kind {
      case .template: "this is a template; lint the rendered file"
      case .merge:
        "unresolved merge conflict; keep one of the two versions, and remove the conflict markers"
      }
    return Diagnostic(draft.kind.id, .error, at: draft.range, message)
  }

  /// Returns the name of the finding for a kind of refusal.
  package static func id(of kind: SyntaxProblem.Kind) -> RuleID {
    switch kind {
    case .lineTooLong: "line-too-long"
    case .sectionNameMissing: "section-name-missing"
    case .extraAfterOpen: "text-after-opening-brace"
    case .sectionPathTooLong: "section-path-too-long"
    case .keyEmpty: "key-name-missing"
    case .keyPathTooLong: "key-path-too-long"
    case .extraAroundClose: "text-around-closing-brace"
    case .unexpectedClose: "unexpected-closing-brace"
    case .notAStatement: "not-a-statement"
    case .missingClose: "section-not-closed"
    }
  }

  private static func message(for problem: SyntaxProblem, in document: Document, _ secrets: Secrets)
    -> String
  {
    if problem.kind == .notAStatement,
      let marker = ForeignCommentMarker(atStartOf: document[problem.range])
    {
      return marker.message
    }
    let found = excerpt(of: problem, in: document, secrets)
    return switch problem.kind {
    case .lineTooLong: lineTooLong(problem, in: document)
    case .sectionNameMissing: "a section has no name; add one before \"{\""
    case .extraAfterOpen:
      "\(found) follows \"{\", which must be last on its line, even in a value or comment"
    case .sectionPathTooLong:
      "the full path of section \(found) is longer than 254 bytes"
    case .keyEmpty: "a key has no name; add one before \":\""
    case .keyPathTooLong:
      "the full path of key \(found) is longer than 254 bytes"
    case .extraAroundClose: "\"}\" must be alone on its line, not in \(found)"
    case .unexpectedClose: "unmatched \"}\"; remove it, or open its section above"
    case .notAStatement:
      "\(found) is not \"key: value\", \"section {\" or \"}\"; complete it, or comment it out with "
        + "\"#\""
    case .missingClose: "section \(found) is never closed; add \"}\" where it ends"
    }
  }

  private static func lineTooLong(_ problem: SyntaxProblem, in document: Document) -> String {
    let line = document.lines[problem.line].content
    if document[line].contains(0) {
      return "the line contains a NUL byte, which hides its end from corosync; remove the byte"
    }
    // The count is without the line feed, but with a CR before it, as the daemon counts.
    let range = document.lines[problem.line].range
    let count = range.count - (document[range].last == UInt8(ascii: "\n") ? 1 : 0)
    return "the line has \(counted(count, "byte")), but corosync reads at most 510, even in "
      + "comments; shorten it"
  }

  /// Returns the text of a problem in quotes, shortened and without secrets.
  private static func excerpt(
    of problem: SyntaxProblem, in document: Document, _ secrets: Secrets
  ) -> String {
    let longest = 40
    let range = problem.range
    let startOfSecret = secrets.start(inLine: document.lines[problem.line].range)
    let endOfPublicText = startOfSecret ?? range.upperBound
    let publicText = document[range].prefix(max(0, endOfPublicText - range.lowerBound))
    let shown = publicText.prefix(longest)
    // A line without a secret of its own can have one from another version of the file.
    let text = startOfSecret == nil ? secrets.redacted(shown) : escaped(shown)
    let isCutAtSecret = publicText.count < range.count
    let end =
      if publicText.count > longest {
        "…"
      } else if isCutAtSecret {
        Secrets.replacement
      } else {
        ""
      }
    return "\"\(text)\(end)\""
  }
}

extension SyntaxRule {
  package static func explanation(of id: RuleID) -> RuleExplanation {
    explanations[id] ?? explanation
  }

  private static let explanations: [RuleID: RuleExplanation] = [
    "template": explanation.about(
      "A template instead of a rendered file, an unreplaced placeholder, or a template that lint "
        + "can't check because a tag or block is not closed or it has too many branches.",
      fix: "Fill in the value, correct the tag, or lint the rendered file.",
      example: ExampleBuilder.totem("token: <milliseconds>")),
    "unfinished-merge": explanation.about(
      "Merge conflict markers, as left by git and other tools.",
      fix: "Keep one of the two versions, and remove the conflict markers.",
      example: ExampleBuilder.totem(
        "<<<<<<< HEAD", "token: 5000", "=======", "token: 10000", ">>>>>>> slow-network")),
    "line-too-long": explanation.about(
      "A line of more than 510 bytes, comments included, or one with a NUL byte.",
      fix: "Shorten the line, or remove the byte.",
      example: ExampleBuilder.tail("# " + String(repeating: "-", count: 509))),
    "section-name-missing": explanation.about(
      "An opening brace without a name before it.", fix: "Add the section name before it.",
      example: ExampleBuilder.tail("{", "}")),
    "text-after-opening-brace": explanation.about(
      "Text after an opening brace, even if the brace is in a value.",
      fix: "End the line with the brace, and don't use braces in values.",
      example: ExampleBuilder.tail("logging { to the journal", "  to_syslog: yes", "}")),
    "section-path-too-long": explanation.about(
      "A section whose path, with the names of the sections around it, is longer than 254 bytes.",
      fix: "Use a shorter name.",
      example: ExampleBuilder.tail(String(repeating: "x", count: 255) + " {", "}")),
    "key-name-missing": explanation.about(
      "A line that starts with a colon and has no space after it, since 3.1.10.",
      fix: "Add the key before the colon.",
      example: ExampleBuilder.tail("logging {", "  :yes", "}")),
    "key-path-too-long": explanation.about(
      "A key whose path, with the names of the sections around it, is longer than 254 bytes.",
      fix: "Use a shorter name.",
      example: ExampleBuilder.totem(String(repeating: "x", count: 255) + ": 1")),
    "text-around-closing-brace": explanation.about(
      "Text beside a closing brace.", fix: "Put the brace alone on its line.",
      example: ExampleBuilder.tail("logging {", "  to_syslog: yes", "} of logging")),
    "unexpected-closing-brace": explanation.about(
      "An unmatched closing brace.", fix: "Remove it, or open its section above.",
      example: ExampleBuilder.tail("}")),
    "section-not-closed": explanation.about(
      "A section that is never closed.", fix: "Add a closing brace where the section ends.",
      example: ExampleBuilder.tail("logging {", "  to_syslog: yes")),
    "not-a-statement": explanation.about(
      "A line that is not a key with a value, opens and closes no section, and is not a comment.",
      example: ExampleBuilder.tail("to be done")),
  ]
}
