import CorosyncConf

/// The change from a former content of a file to the present one, and its dangers for the cluster.
struct ChangeFromLintBase {
  private let name: String
  private let subject: HazardSubject

  private var old: Configuration { subject.old }
  private var new: Configuration { subject.new }

  /// The content above whose `config_version` the new one must be.
  let versionBase: Configuration

  /// Nil if the source has no former content, or if only the layout has changed, as it does by `fmt`.
  init?(_ source: LintSource, as new: Configuration, _ options: RuleOptions) {
    guard let base = source.base, base != source.bytes else { return nil }
    let read = { (bytes: [UInt8]) in Configuration(Document(bytes, release: new.document.release)) }
    let old = read(base)
    if let formatted = old.document.formattedBytes, formatted == new.document.formattedBytes {
      return nil
    }
    name = source.name
    subject = HazardSubject(from: old, to: new, options: options)
    // git merges two changes that raise the version to the same number without a conflict.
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
    old.document.objection(to: .rewrite) != nil
      && (try? TemplateScanner(old.document.bytes, path: name))?.hasEffectiveTag == true
  }

  /// Like ``findings(besides:)``, for a file that is or was a template.
  func findings(asTemplate check: TemplateCheck, besides faults: [Diagnostic]) -> [Diagnostic] {
    withoutAccepted(check.findings(from: old, to: new, named: name, besides: faults))
  }

  private func withoutAccepted(_ found: [Diagnostic]) -> [Diagnostic] {
    if found.isEmpty { return [] }
    // A comment accepts only the change that brings it, and not every later one at its line.
    var current = SuppressionList(new.document, addedSince: old.document)
    var all = SuppressionList(new.document)
    return found.filter { !current.suppress($0, in: new.document) }.compactMap { finding in
      guard all.suppress(finding, in: new.document) else { return finding }
      // A fixed `config_version` is a lasting choice, in a template as in a plain file.
      if finding.rule == "config-version-not-raised" { return nil }
      let note =
        "the comment above this line has no reason, or the reason of an earlier change; give a new "
        + "reason"
      return Diagnostic(
        finding.rule, finding.severity, at: finding.range, finding.message,
        notes: [Diagnostic.Note(at: finding.range, note)] + finding.notes)
    }
  }

  private func allFindings(besides faults: [Diagnostic]) -> [Diagnostic] {
    guard old.document.objection(to: .rewrite) == nil else { return [] }
    guard Self.hasClearNodes(old) else {
      let message =
        "the change can't be checked, because the previous file has invalid syntax, nodeids or "
        + "addresses; check it on a node: \(command: "corosync-edit apply \(path: name) --dry-run")"
      return [Diagnostic("change-not-judged", .warning, at: new.place(ofSection: "totem"), message)]
    }
    guard Self.hasClearNodes(new) else { return [] }
    return HazardFindings(subject: subject, file: name).findings(besides: faults)
  }

  /// The rules whose faults make it unclear which nodes a file has.
  static let rulesAboutNodes = RuleSet.standard.only([
    "duplicate-node-id", "duplicate-node-id-unseen", "duplicate-address", "address-invalid",
    "sections-grown-together", "node-list-missing",
  ])

  /// Returns false for a file whose mistake, or its repair, would look like a change of the nodes.
  private static func hasClearNodes(_ file: Configuration) -> Bool {
    file.document.isWellFormed && file.document.objection(to: .rewrite) == nil
      && !rulesAboutNodes.check(file).contains { $0.severity == .error }
  }

}

extension Document {
  /// The content in the standard layout, with plain line ends; nil if it can't be formatted.
  fileprivate var formattedBytes: [UInt8]? {
    (try? FormatDocument().apply(to: self))?.bytes.filter { $0 != .carriageReturn }
  }
}
