import CorosyncConf
import CorosyncReport

/// The manual page with all rules.
enum RulesManual {
  static var text: String {
    let head = """
      .\\" Made of the program's own texts by a test; see CONTRIBUTING.md.
      .Dd November 21, 2026
      .Dt COROSYNC-EDIT-RULES 8
      .Os
      .Sh NAME
      .Nm corosync-edit-rules
      .Nd what is wrong with a configuration of corosync
      .Sh DESCRIPTION
      .Xr corosync-edit-lint 8
      and all commands that change a file check it against these rules.
      .Ql corosync-edit explain NAME
      explains one of them.
      A change that introduces an error is refused, and so is one that adds a warning
      that is marked as refusing;
      .Fl -force Ar NAME
      overrides the latter.
      An existing error is only reported, unless it keeps the running daemons from
      loading the file.
      .Sh RULES

      """
    let groups = RulesPage.groups.map { group in
      ".Ss \(group.title)\n.Bl -tag -width Ds\n"
        + group.rules.map(item).joined() + ".El\n"
    }
    return head + groups.joined()
      + ".Sh SEE ALSO\n.Xr corosync-edit 8 ,\n.Xr corosync-edit-lint 8\n"
  }

  private static func item(_ rule: RuleDescription) -> String {
    let severity = rule.severity == "error" ? "" : "(\(rule.kind))\n"
    return ".It Cm \(rule.rule)\n\(severity)\(filled(rule.finds))"
  }

  /// The width of a text; mandoc writes each letter outside of ASCII with eight bytes.
  private static func width(_ text: some StringProtocol) -> Int {
    text.unicodeScalars.reduce(0) { $0 + ($1.isASCII ? 1 : 8) }
  }

  /// The text in lines of at most 80 bytes, with each sentence on a new line.
  static func filled(_ text: String) -> String {
    var lines = [""]
    for word in text.split(separator: " ") {
      let last = lines[lines.count - 1]
      let isNewSentence = last.hasSuffix(".") && word.first?.isUppercase ?? false
      if last.isEmpty {
        lines[lines.count - 1] = String(word)
      } else if isNewSentence || width(last) + width(word) >= 80 {
        lines.append(String(word))
      } else {
        lines[lines.count - 1] = "\(last) \(word)"
      }
    }
    return lines.map { line in
      let text = line.split(separator: "\\", omittingEmptySubsequences: false).joined(
        separator: "\\e")
      return ".'".contains(text.first ?? " ") ? "\\&\(text)\n" : "\(text)\n"
    }.joined()
  }
}

/// The page with all rules of `lint`, grouped by how corosync reacts to such a file.
enum RulesPage {
  /// The groups, the most harmful first, each with its rules.
  static let groups: [(rules: [RuleDescription], title: String)] = [
    (rules(of: ["parse"]), "corosync can't parse the file"),
    (rules(of: ["reload", "test", "start"]), "corosync refuses to load the file or to start"),
    (rules(of: [nil]), "corosync accepts the file, but does not behave as intended"),
    (
      LintHazardDescription.all.compactMap { RuleDescription($0.id) },
      "lint --base finds a dangerous change"
    ),
  ]

  /// The rules about files whose `daemon` is one of `stages`.
  private static func rules(of stages: Set<String?>) -> [RuleDescription] {
    RuleDescription.all.filter {
      stages.contains($0.daemon) && LintHazardDescription[RuleID(rawValue: $0.rule)] == nil
    }
  }

  static var text: String {
    let head = """
      # All rules

      `corosync-edit lint` checks these rules. Commands that change a cluster check the new file against the same rules.
      They refuse a change that adds an error or a refusing warning, and `lint --base` reports such a warning as an error.
      `corosync-edit explain NAME` also shows an example. This page is generated from the program.

      """
    return head
      + groups.map { group in
        "\n## \(group.title)\n" + group.rules.map(section).joined()
      }.joined()
  }

  private static func section(_ rule: RuleDescription) -> String {
    let advice = rule.fix.map { "What to do: \($0)" }
    let more = [effect(of: rule), advice?.markdown].compactMap(\.self) + repair(rule)
    return "\n### \(rule.rule)\n\n**\(rule.kind)**: \(rule.finds.markdown)\n"
      + (more.isEmpty ? "" : "\n\(more.joined(separator: " "))\n")
  }

  private static let inOrder = groups.flatMap(\.rules)

  /// The effect of a mistake, or a link to the first rule with the same effect.
  private static func effect(of rule: RuleDescription) -> String? {
    guard let why = rule.why, let first = inOrder.first(where: { $0.why == why })?.rule else {
      return nil
    }
    return first == rule.rule ? why.markdown : "Same effect as [\(first)](#\(first))."
  }

  private static func repair(_ rule: RuleDescription) -> [String] {
    rule.repair == "none" ? [] : ["`lint --fix` can do it."]
  }
}

extension RuleDescription {
  /// The severity, and if a warning refuses a change.
  fileprivate var kind: String {
    if severity == "error" { return "error" }
    return refusesChange ? "refusing warning" : "warning"
  }
}

/// The page with all keys of the file, by section.
enum KeysPage {
  static var text: String {
    let head = """
      # All keys

      These are the keys of `corosync.conf` in corosync \(Release.newest.number). `corosync-edit explain KEY` shows more, also for other
      versions with `--corosync`. This page is generated from the program.

      """
    return head + Catalogue.sections.map(section).joined()
  }

  private static func section(_ section: CatalogueSection) -> String {
    let keys = section.keys.filter { $0.origin == .file && !$0.isWildcard }
    let rows = keys.filter { !$0.isLegacy }.map(row)
    let old = keys.filter(\.isLegacy).map(\.name.code)
    if keys.isEmpty { return "" }
    let table = """

      | key | meaning | values | default | when changed |
      |-----|---------|--------|---------|----------|
      \(rows.joined())
      """
    return "\n## \(section.name.isEmpty ? "Top-level keys" : section.name)\n"
      + "\n\(section.summary.markdown)\n"
      + (rows.isEmpty ? "" : table)
      + (old.isEmpty ? "" : "\nNot read by corosync 3: \(old.joined(separator: ", ")).\n")
  }

  private static func row(_ key: CatalogueKey) -> String {
    let facts = KeyExplanation(key, in: .newest)
    let meaning = [facts.summary, facts.note, facts.retirement.map { "(\($0))" }].compactMap(\.self)
    let values = [facts.values ?? "any text", facts.unit].compactMap(\.self)
    let cells = [
      key.name.code, meaning.joined(separator: " ").markdown,
      values.joined(separator: " ").markdown, facts.absent.markdown, facts.reload.markdown,
    ]
    return "| \(cells.joined(separator: " | ")) |\n"
  }
}

/// The page about messages in logs, the worst first.
enum MessagesPage {
  static var text: String {
    let head = """
      # Log messages

      **To diagnose or repair a cluster, start with [Troubleshooting and recovery](../troubleshooting.md).**

      This page explains the log messages of corosync, knet, the quorum device, Proxmox VE, Pacemaker, sbd and DLM. Search this
      page for a few words of the message; `*` marks a variable part. Or have the program read the log:

      ```sh cluster
      journalctl -b | corosync-edit explain -
      ```

      This page is generated from the program.

      """
    return head + DaemonMessage.Severity.allCases.map(section).joined()
  }

  private static func title(of severity: DaemonMessage.Severity) -> String {
    switch severity {
    case .critical: "Critical: a node or the cluster is down"
    case .error: "Errors: a component failed, or a change was rejected"
    case .warning: "Warnings"
    case .notice: "Informational messages"
    }
  }

  private static func section(_ severity: DaemonMessage.Severity) -> String {
    let messages = DaemonMessage.all.filter { $0.severity == severity }
    let rows = messages.map(explanation).once.map { explanation in
      let patterns = messages.filter { self.explanation(of: $0) == explanation }.map(\.pattern.code)
      return "| \(patterns.once.joined(separator: "<br>")) | \(explanation) |\n"
    }
    return """

      ## \(title(of: severity))

      | message | what it means | what to do |
      |---------|---------------|------------|
      \(rows.joined())
      """
  }

  private static func explanation(of message: DaemonMessage) -> String {
    let rules = message.rules.map { "[\($0.rawValue)](../rules.md#\($0.rawValue))" }
    return "\(message.meaning.markdown) | \(message.advice.markdown)"
      + (rules.isEmpty ? "" : "; rules: \(rules.joined(separator: ", "))")
  }
}
