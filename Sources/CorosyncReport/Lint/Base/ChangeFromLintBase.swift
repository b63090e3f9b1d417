import CorosyncConf

/// The change from a former content of a file to the present one, and its dangers for the cluster.
struct ChangeFromLintBase {
  private let name: String
  private let subject: HazardSubject

  var old: Configuration { subject.old }
  private var new: Configuration { subject.new }

  /// The content whose `config_version` the new content must exceed: the former content, or that in
  /// the branch into which the change goes, if its version is higher.
  let versionBase: Configuration

  /// How far the former content allows a comparison.
  private enum FormerContent {
    case comparable

    /// It is a template, or no corosync.conf at all.
    case notPlain

    /// A mistake in it, or its repair, would look like a change of the nodes.
    case broken

    /// It is broken, and the change does nothing but repair it.
    case onlyRepaired
  }

  private let former: FormerContent

  /// Nil if the source has no former content, or if only the layout or comments have changed.
  init?(_ source: LintSource, as new: Configuration, _ options: RuleOptions) {
    guard let base = source.base, base != source.bytes else { return nil }
    let read = { (bytes: [UInt8]) in Configuration(Document(bytes, release: new.document.release)) }
    let old = read(base)
    if let lines = old.document.effectiveLines, lines == new.document.effectiveLines { return nil }
    name = source.name
    former =
      if !old.document.isPlainConfiguration {
        .notPlain
      } else if Self.hasClearNodes(old) {
        .comparable
      } else {
        Self.isOnlyRepair(from: old, to: new) ? .onlyRepaired : .broken
      }
    subject = HazardSubject(from: old, to: new, options: options)
    // If two changes raise the version to the same number, git merges them without a conflict. So
    // the version in the target branch counts too.
    let version = { (file: Configuration) in file.totem.configVersion?.value ?? 0 }
    if let target = source.target.map(read), version(target) > version(old) {
      versionBase = target
    } else {
      versionBase = old
    }
  }

  /// Returns the findings of the rules in ``LintHazardDescription/all``, without the suppressed
  /// ones.
  ///
  /// `faults` are the findings about the new file; a wrong value gets no second one.
  func findings(besides faults: [Diagnostic]) -> [Diagnostic] {
    withoutAccepted(allFindings(besides: faults))
  }

  /// True if the former content is a template, whatever the present one is.
  var wasTemplate: Bool {
    guard former == .notPlain,
      let scanner = try? TemplateScanner(old.document.bytes, path: name)
    else { return false }
    return scanner.hasEffectiveTag
  }

  /// The note about a change that is neither checked nor a finding; nil for any other.
  var noteOnUncheckedChange: TemplateCheck.UncheckedPart? {
    let reason: String
    switch former {
    case .notPlain where !wasTemplate: reason = "the base version is not a plain corosync.conf"
    case .onlyRepaired: reason = "it only repairs a broken file; \(adviceToCheck)"
    case .notPlain, .comparable, .broken: return nil
    }
    return TemplateCheck.UncheckedPart(
      line: 1, message: "the change was not checked, because \(reason)")
  }

  private var adviceToCheck: String {
    "check it on a node: \(command: "corosync-edit apply \(path: name) --dry-run")"
  }

  /// True if the change takes no more lines than it corrects errors, so that it does nothing else.
  private static func isOnlyRepair(from old: Configuration, to new: Configuration) -> Bool {
    func errorCount(of file: Configuration) -> Int {
      RuleSet.standard.check(file).count { $0.severity == .error }
    }
    let difference = LineDifference(from: old.document.settingsText, to: new.document.settingsText)
    return hasClearNodes(new)
      && difference.changedLineCount <= errorCount(of: old) - errorCount(of: new)
  }

  /// Like ``findings(besides:)``, for a file that is or was a template.
  func findings(asTemplate check: TemplateCheck, besides faults: [Diagnostic]) -> [Diagnostic] {
    withoutAccepted(check.findings(from: old, to: new, named: name, besides: faults))
  }

  /// Drops the findings that a comment in the new file suppresses.
  ///
  /// A comment only accepts the change that adds it, and only with a reason. A finding at any other
  /// such comment stays. A note says how to accept each finding that stays.
  private func withoutAccepted(_ found: [Diagnostic]) -> [Diagnostic] {
    if found.isEmpty { return [] }
    var addedComments = SuppressionList(new.document, addedSince: old.document)
    var allComments = SuppressionList(new.document)
    return found.compactMap { finding in
      if addedComments.suppress(finding, in: new.document) { return nil }
      let hasOtherComment = allComments.suppress(finding, in: new.document)
      guard hasOtherComment else {
        return finding.adding(
          note: "to accept this change, add above this line: "
            + "# corosync-edit: ignore \(finding.rule) REASON")
      }
      // Not to raise `config_version` is a lasting choice, so here an older comment counts too.
      if finding.rule == "config-version-not-raised" { return nil }
      return finding.adding(
        note: "the comment above this line has no reason, or the reason of an earlier change; give "
          + "a new reason")
    }
  }

  private func allFindings(besides faults: [Diagnostic]) -> [Diagnostic] {
    switch former {
    case .notPlain, .onlyRepaired: return []
    case .broken:
      let message =
        "the change can't be checked, because the previous file has invalid syntax, nodeids or "
        + "addresses; \(adviceToCheck)"
      return [Diagnostic("change-not-judged", .warning, at: new.place(ofSection: "totem"), message)]
    case .comparable:
      // The mistakes of the new file have findings of their own.
      guard Self.hasClearNodes(new) else { return [] }
      return HazardFindings(subject: subject, file: name).findings(besides: faults)
    }
  }

  /// The rules whose faults make it unclear which nodes a file has.
  static let rulesAboutNodes = RuleSet.standard.only([
    "duplicate-node-id", "duplicate-node-id-unseen", "duplicate-address", "address-invalid",
    "sections-grown-together", "node-list-missing",
  ])

  private static func hasClearNodes(_ file: Configuration) -> Bool {
    file.document.isWellFormed && file.document.isPlainConfiguration
      && !rulesAboutNodes.check(file).contains { $0.severity == .error }
  }
}

extension Document {
  /// False for a template, for a file of another program, and for one with other text in it.
  fileprivate var isPlainConfiguration: Bool { objection(to: .rewrite) == nil }

  /// The text without comments, indentation and `config_version`, even if it is not well-formed.
  fileprivate var settingsText: [UInt8] {
    lines.filter { $0.kind != .comment && $0.kind != .blank && text($0.name) != "config_version" }
      .flatMap { self[$0.content].trimmed + [.lineFeed] }
  }

  /// The lines that a program reads, in the standard layout; nil if the file can't be formatted.
  ///
  /// A comment is among them only if pmxcfs takes its `config_version` from it.
  fileprivate var effectiveLines: [[UInt8]]? {
    guard let formatted = try? FormatDocument().apply(to: self) else { return nil }
    let version = ProxmoxVersion(firstIn: formatted.bytes)
    let effective = formatted.lines.filter { line in
      let isSkipped = line.kind == .comment || line.kind == .blank
      return !isSkipped || version?.range.overlaps(line.range) == true
    }
    return effective.map { line in formatted[line.content].filter { $0 != .carriageReturn } }
  }
}
