public import CorosyncConf

/// The result of linting one file.
public struct FileReport: Sendable {
  /// The file as it was named; `-` for the standard input.
  public let file: String

  /// The name of the file in fingerprints.
  public let identity: String

  /// The findings, by position.
  ///
  /// Of thousands of lines that corosync refuses for the same reason, only the first thousand are
  /// here; ``count`` includes the others.
  public private(set) var findings: [LintFinding]

  /// The number of findings that are left out because the baseline has them.
  public let knownCount: Int

  /// The reason why the file could not be read, in one clause; nil if it was read.
  public let failure: String?

  /// The facts about the cluster that are compared between files; nil if the file was not read, or
  /// is not a configuration yet.
  package let traits: ClusterTraits?

  /// A hash of the file's content, which is the same for equal files.
  let content: UInt64

  let suppressions: SuppressionList

  /// True if the file is a template, so that only its fixed text was checked.
  public let isTemplate: Bool

  /// What keeps rules from being applied: the tags of a template, or an unreadable base.
  package let uncheckedParts: [TemplateCheck.UncheckedPart]

  /// True if the file had a former version to be compared with.
  let hasBase: Bool

  /// True if the file is new, or differs from its former version.
  let isChanged: Bool

  private let failsOn: Diagnostic.Severity

  /// The rules whose findings are shown, but don't fail the check.
  package let toleratedRules: Set<RuleID>

  /// True if the file was checked, and has no finding as severe as ``LintOptions/failsOn``.
  ///
  /// `even-votes-without-tie-breaker` counts only if ``LintOptions/selected`` names it.
  public var hasPassed: Bool { failure == nil && !findings.contains(where: failsCheck) }

  func failsCheck(_ finding: LintFinding) -> Bool {
    // The more severe one of two severities sorts first.
    finding.severity <= failsOn && !toleratedRules.contains(finding.rule)
  }

  init(
    _ source: LintSource, _ checked: ConfigurationWithFindings, findings: [LintFinding],
    options: LintOptions
  ) {
    file = source.name
    identity = source.identity
    self.findings = findings
    traits = checked.isDraft ? nil : ClusterTraits(checked.configuration, base: checked.base)
    content = source.bytes.span.code()
    suppressions = checked.suppressions
    knownCount = checked.knownCount
    isTemplate = checked.isTemplate
    uncheckedParts = checked.uncheckedParts
    hasBase = source.base != nil
    isChanged = source.base != source.bytes
    failsOn = options.failsOn
    toleratedRules = options.toleratedRules
    failure = nil
  }

  /// Creates the report about a file that could not be read.
  package init(file: String, failure: String) {
    self.file = file
    identity = file
    self.failure = failure
    findings = []
    knownCount = 0
    traits = nil
    content = 0
    isTemplate = false
    uncheckedParts = []
    hasBase = false
    isChanged = false
    failsOn = .warning
    toleratedRules = []
    suppressions = SuppressionList()
  }

  /// The number of all findings, which can be higher than the number of elements in ``findings``.
  public var count: Int { findings.reduce(0) { $0 + 1 + $1.unmadeCount } }

  /// Returns the number of all findings with a severity.
  public func count(of severity: Diagnostic.Severity) -> Int {
    findings.reduce(0) { $0 + ($1.severity == severity ? 1 + $1.unmadeCount : 0) }
  }

  /// Adds findings that come from a comparison with other files.
  mutating func add(_ others: [LintFinding]) {
    guard !others.isEmpty else { return }
    findings = (findings + others).sorted { first, second in
      (first.span.start, first.span.end, first.severity, first.rule.rawValue)
        < (second.span.start, second.span.end, second.severity, second.rule.rawValue)
    }
  }

  /// Returns this report with only its first findings, `limit` at most.
  package func first(_ limit: Int) -> FileReport {
    var report = self
    if findings.count > limit { report.findings = Array(findings[..<limit]) }
    return report
  }

  /// This report without its findings.
  var withoutFindings: FileReport { first(0) }
}

/// Finds conflicts between files; only the names, addresses and ports in the reports are compared.
package struct CrossFileCheck: Sendable {
  /// The highest number of other files that are kept in memory for notes.
  private static let cacheLimit = 64

  private struct Version: Hashable {
    let content: UInt64
    let base: ClusterTraits.Base?

    init(of report: FileReport) {
      content = report.content
      base = report.traits?.base
    }
  }

  /// The indices of the reports that were compared.
  private let reportIndices: [Int]

  /// The findings; the file numbers in them are positions in ``reportIndices``.
  private let findings: [CrossFileFinding]

  /// The indices of the reports whose files have to be read again, in order; may be empty.
  package var candidates: [Int] {
    Set(findings.flatMap { [reportIndices[$0.file], reportIndices[$0.otherFile]] }).sorted()
  }

  /// Compares the files of the reports; of several files with the same content and the same base,
  /// only the first counts.
  package init(_ reports: [FileReport]) {
    let configurations = reports.indices.filter { reports[$0].traits != nil }
    reportIndices = configurations.uniqued { Version(of: reports[$0]) }
    findings = CrossFileRules.check(reportIndices.compactMap { reports[$0].traits })
  }

  /// Adds the findings to their reports.
  ///
  /// - Parameters:
  ///   - reports: The reports that were compared.
  ///   - source: Reads a report's file again; returns nil if that is impossible.
  ///   - linter: Returns the linter with which a file was linted.
  package func complete(
    _ reports: inout [FileReport], source: @escaping (Int) -> LintSource?, linter: (Int) -> Linter
  ) {
    // Many findings refer to the same few files.
    var cache: [Int: (Document, Secrets)] = [:]
    func read(_ index: Int) -> (Document, Secrets)? {
      if let known = cache[index] { return known }
      guard let document = source(index).map({ Document($0.bytes) }) else { return nil }
      if cache.count == Self.cacheLimit { cache = [:] }
      cache[index] = (document, Secrets(in: document))
      return cache[index]
    }
    let findingsByReport = Dictionary(grouping: findings) { reportIndices[$0.file] }
    for (index, findingsOfFile) in findingsByReport.sorted(by: { $0.key < $1.key }) {
      guard let file = source(index) else { continue }
      let fileLinter = linter(index)
      let options = fileLinter.options
      let document = Document(file.bytes, release: options.release)
      let secrets = Secrets(in: document)
      var maker = FingerprintMaker(document, identity: file.identity)
      var suppressions = reports[index].suppressions
      var added: [LintFinding] = []
      for found in findingsOfFile {
        let fingerprint = maker.next(for: found.diagnostic)
        guard options.shows(found.diagnostic), !options.daemonOnly else { continue }
        // The errors are about a change, which a baseline never hides.
        let isKnown = fileLinter.baseline?.contains(fingerprint) == true
        if isKnown, found.diagnostic.severity != .error { continue }
        if suppressions.suppress(found.diagnostic, in: document) { continue }
        let otherIndex = reportIndices[found.otherFile]
        guard let (other, otherSecrets) = read(otherIndex) else { continue }
        let note = LintFinding.Note(
          found.otherPlace, in: other, otherSecrets, file: reports[otherIndex].file)
        added.append(
          LintFinding(
            found.diagnostic, in: document, secrets, file: file.name, fingerprint: fingerprint,
            otherNotes: [note]))
      }
      reports[index].add(added)
    }
  }
}
