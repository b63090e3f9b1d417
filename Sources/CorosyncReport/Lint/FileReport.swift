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
  /// is no configuration yet.
  public let traits: ClusterTraits?

  /// A hash of the file's content, which is the same for equal files.
  let content: UInt64

  let suppressions: SuppressionList

  /// True if the file is a template, so that only its fixed text was checked.
  public let isTemplate: Bool

  private let failsOn: Diagnostic.Severity

  /// True if the file was checked, and has no finding as severe as ``LintOptions/failsOn``.
  public var hasPassed: Bool { failure == nil && !findings.contains { $0.severity <= failsOn } }

  init(
    _ source: LintSource, findings: [LintFinding], traits: ClusterTraits?,
    suppressions: SuppressionList, knownCount: Int, isTemplate: Bool, failsOn: Diagnostic.Severity
  ) {
    file = source.name
    identity = source.identity
    self.findings = findings
    self.traits = traits
    content = source.bytes.span.code()
    self.suppressions = suppressions
    self.knownCount = knownCount
    self.isTemplate = isTemplate
    self.failsOn = failsOn
    failure = nil
  }

  /// Creates the report about a file that could not be read.
  public init(file: String, failure: String) {
    self.file = file
    identity = file
    self.failure = failure
    findings = []
    knownCount = 0
    traits = nil
    content = 0
    isTemplate = false
    failsOn = .warning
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
    findings = (findings + others).sorted {
      ($0.span.start, $0.span.end, $0.severity, $0.rule.rawValue)
        < ($1.span.start, $1.span.end, $1.severity, $1.rule.rawValue)
    }
  }
}

extension FileReport {
  /// Returns this report with only its first findings, `limit` at most.
  package func first(_ limit: Int) -> FileReport {
    var report = self
    if findings.count > limit { report.findings = Array(findings[..<limit]) }
    return report
  }

  /// This report without its findings.
  public var withoutFindings: FileReport {
    var report = self
    report.findings = []
    return report
  }
}

/// Finds faults between files; only the names, addresses and ports in the reports are compared.
public struct CrossFileCheck: Sendable {
  /// The indices of the reports that were compared.
  private let files: [Int]

  /// The findings; the file numbers in them are positions in ``files``.
  private let findings: [CrossFileFinding]

  /// The indices of the reports whose files have to be read again, in order; may be empty.
  public var candidates: [Int] {
    Set(findings.flatMap { [files[$0.file], files[$0.otherFile]] }).sorted()
  }

  /// Compares the files of the reports; of several files with the same content, only the first
  /// counts.
  public init(_ reports: [FileReport]) {
    var seen: Set<UInt64> = []
    let compared = reports.indices.compactMap { index -> (index: Int, traits: ClusterTraits)? in
      guard let traits = reports[index].traits, seen.insert(reports[index].content).inserted else {
        return nil
      }
      return (index, traits)
    }
    files = compared.map(\.index)
    findings = CrossFileRules.check(compared.map(\.traits))
  }

  /// Adds the findings to their reports.
  ///
  /// - Parameters:
  ///   - reports: The reports that were compared.
  ///   - source: Reads a report's file again; returns nil if that is impossible.
  ///   - linter: Returns the linter with which a file was linted.
  public func complete(
    _ reports: inout [FileReport], source: @escaping (Int) -> LintSource?, linter: (Int) -> Linter
  ) {
    var others = DocumentCache { source($0).map { Document($0.bytes) } }
    var place = findings.startIndex
    while place < findings.endIndex {
      let first = findings[place]
      let file = files[first.file]
      let end = findings[place...].firstIndex { $0.file != first.file } ?? findings.endIndex
      defer { place = end }
      guard let source = source(file) else { continue }
      let linter = linter(file)
      let document = Document(source.bytes, release: linter.options.release)
      let secrets = Secrets(in: document)
      var maker = FingerprintMaker(document, identity: source.identity)
      var added: [LintFinding] = []
      for found in findings[place..<end] {
        let fingerprint = maker.next(for: found.diagnostic)
        guard linter.shows(found.diagnostic, fingerprint),
          !reports[file].suppresses(found.diagnostic, in: document),
          let (other, otherSecrets) = others[files[found.otherFile]]
        else { continue }
        let note = LintFinding.Note(
          found.otherPlace, in: other, otherSecrets, file: reports[files[found.otherFile]].file)
        added.append(
          LintFinding(
            found.diagnostic, in: document, secrets, file: source.name, fingerprint: fingerprint,
            otherNotes: [note]))
      }
      reports[file].add(added)
    }
  }
}

/// A cache of the documents that findings refer to, since many findings refer to the same one.
private struct DocumentCache {
  private static let capacity = 64

  let read: (Int) -> Document?
  private var documents: [Int: (Document, Secrets)] = [:]

  init(read: @escaping (Int) -> Document?) { self.read = read }

  subscript(file: Int) -> (Document, Secrets)? {
    mutating get {
      if let known = documents[file] { return known }
      guard let document = read(file) else { return nil }
      if documents.count == Self.capacity { documents = [:] }
      let entry = (document, Secrets(in: document))
      documents[file] = entry
      return entry
    }
  }
}

extension FileReport {
  fileprivate func suppresses(_ finding: Diagnostic, in document: Document) -> Bool {
    var suppressions = suppressions
    return suppressions.suppress(finding, in: document)
  }
}

extension Linter {
  fileprivate func shows(_ finding: Diagnostic, _ fingerprint: Fingerprint) -> Bool {
    options.shows(finding) && !options.daemonOnly && baseline?.contains(fingerprint) != true
  }
}
