/// Finds lines that corosync reads differently than they were meant, such as `token: 5000;`.
enum LayoutRule: Rule {
  static let ids = CorrectedLayout.Fault.RuleName.allCases.map { RuleID(rawValue: $0.rawValue) }
  /// The faults that can be in a value which corosync accepts, as in `secauth: on # comment`.
  static let refusingIDs: [RuleID] = [
    "invisible-character", "character-look-alike", "html-code", "statements-on-one-line",
    "semicolon-at-end", "inline-comment", "quoted-value",
  ]
  static let stage = RuleStage.parse
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "Lines that corosync does not parse as intended.",
    why: "corosync reads one statement per line, and every character is significant. If the key "
      + "accepts any string, corosync uses a wrong value. Otherwise it refuses the file.",
    example: ExampleBuilder.tail("logging {", "  to_syslog: yes;", "}"),
    fix: "Write one \"key: value\", one \"section {\", one \"}\" or one \"# comment\" per line.",
    source: "coroparse.c parse_section, remove_whitespace")

  /// The id of the only findings that have no repair: the owner may want to keep the text around a
  /// file.
  static let withoutRepair = RuleID(
    rawValue: CorrectedLayout.Fault.RuleName.textAroundFile.rawValue)

  /// Returns the findings of the first step of correction that finds a fault.
  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let layouts = CorrectedLayout.PassKind.allCases.lazy.compactMap {
      CorrectedLayout(subject.document, $0)
    }
    return findings(layouts.first?.faults ?? [], .error)
  }

  /// Returns the findings about faults of the layout.
  ///
  /// They are warnings if corosync accepts the lines, since the cluster may rely on the values as
  /// corosync reads them. If the same fault is on many lines, or copying caused it, there is one
  /// finding, at the first of these lines.
  static func findings(
    _ faults: [CorrectedLayout.Fault], _ severity: Diagnostic.Severity
  ) -> [Diagnostic] {
    let kinds = joinedKinds(of: faults)
    let joinedFaults = Dictionary(grouping: faults.filter { kinds.contains($0.kind) }, by: \.kind)
    return faults.compactMap { fault in
      guard let allOfKind = joinedFaults[fault.kind] else { return finding([fault], severity) }
      let isFirstOfKind = allOfKind.first?.range == fault.range
      return isFirstOfKind ? finding(allOfKind, severity) : nil
    }
  }

  /// Returns the kinds of faults that have one finding for all of their places.
  static func joinedKinds(of faults: [CorrectedLayout.Fault]) -> Set<CorrectedLayout.Fault.RuleName>
  {
    let counts = Dictionary(faults.map { ($0.kind, 1) }, uniquingKeysWith: +)
    return Set(counts.filter { kind, count in kind.isOfCopying || count > 10 }.keys)
  }

  /// Returns the finding about places with the same cause; at least one place.
  private static func finding(
    _ faults: [CorrectedLayout.Fault], _ severity: Diagnostic.Severity
  ) -> Diagnostic {
    let fault = faults[0]
    let others = faults.count - 1
    let more = others == 0 ? "" : " (\(counted(others, "more line")))"
    let edits = faults.flatMap(\.edits)
    var fixIts: [Diagnostic.FixIt] = []
    if let title = repairTitle(fault.kind), !edits.isEmpty {
      // The repair is safe only if corosync refuses the lines, so that no cluster relies on them.
      fixIts.append(
        Diagnostic.FixIt(title, isSafe: severity == .error, changesMap: true, edits: edits))
    }
    return Diagnostic(
      RuleID(rawValue: fault.kind.rawValue), severity, at: fault.range, fault.message + more,
      fixIts: fixIts)
  }

  private static func repairTitle(_ kind: CorrectedLayout.Fault.RuleName) -> String? {
    switch kind {
    case .textAroundFile: nil
    case .byteOrderMark: "remove the byte order mark"
    case .invisibleCharacter: "replace invisible characters with spaces, or remove them"
    case .characterLookAlike: "replace them with ASCII characters"
    case .htmlCode: "decode the HTML"
    case .braceOnOwnLine: "join the lines"
    case .statementsOnOneLine: "put each statement on its own line"
    case .semicolon: "remove the semicolon"
    case .inlineComment: "move the comment to its own line"
    case .quotedValue: "remove the quotation marks"
    }
  }
}

extension LayoutRule {
  static func explanation(of id: RuleID) -> RuleExplanation { explanations[id] ?? explanation }

  private static let explanations: [RuleID: RuleExplanation] = [
    "text-around-file": explanation.about(
      "Lines that were copied along with the file, such as a shell prompt or a Markdown code "
        + "fence.",
      fix: "Remove these lines.",
      example: "```\n" + ExampleBuilder().text + "```\n"),
    "byte-order-mark": explanation.about(
      "A byte order mark at the start of the file, as some editors write it.",
      fix: "Save the file as UTF-8 without a byte order mark.",
      example: "\u{FEFF}" + ExampleBuilder().text),
    "invisible-character": explanation.about(
      "A no-break space or another invisible character, as in text copied from a web page.",
      fix: "Replace the character with a space, or remove it.",
      example: ExampleBuilder.totem("\u{A0} token: 5000")),
    "character-look-alike": explanation.about(
      "A character that looks like part of corosync's syntax, such as a full-width colon or a "
        + "letter from another script, or \"=\" between a key and its value.",
      fix: "Use the ASCII character.",
      example: ExampleBuilder.totem("token\u{FF1A}5000")),
    "html-code": explanation.about(
      "HTML markup or entities, as in text copied from the source of a web page.",
      fix: "Replace it with the text that it stands for.",
      example: ExampleBuilder.totem("&nbsp;&nbsp;token: 5000")),
    "brace-on-own-line": explanation.about(
      "A \"{\" on the line below the section's name.", fix: "Move it to the line of the name.",
      example: ExampleBuilder.tail("logging", "{", "  to_syslog: yes", "}")),
    "statements-on-one-line": explanation.about(
      "Several statements on one line, or a comment after a brace.",
      example: ExampleBuilder.tail("logging { to_syslog: yes debug: off }")),
    "semicolon-at-end": explanation.about(
      "A semicolon at the end of a line.", fix: "Remove the semicolon.",
      example: explanation.example),
    "inline-comment": explanation.about(
      "A # that follows a space, after a value or instead of one. Proxmox VE truncates the value "
        + "there, and so reads a different value from corosync.",
      fix: "Move the comment to its own line.",
      example: ExampleBuilder.totem("token: 5000 # 5 seconds")),
    "quoted-value": explanation.about(
      "A value that starts and ends with a quotation mark.", fix: "Remove the quotation marks.",
      example: ExampleBuilder.totem("token: \"5000\"")),
  ]
}
