import CorosyncConf

/// Reports in the Static Analysis Results Interchange Format, version 2.1.0.
///
/// Source: the OASIS standard of that name.
public struct SarifLog: Encodable, Sendable {
  let schema = "https://json.schemastore.org/sarif-2.1.0.json"
  let version = "2.1.0"
  let runs: [SarifRun]

  private enum CodingKeys: String, CodingKey {
    case version, runs
    case schema = "$schema"
  }

  /// Creates the log of one run.
  ///
  /// - Parameters:
  ///   - reports: The reports, by path.
  ///   - version: The version of this program.
  public init(_ reports: [FileReport], version: String) {
    runs = [SarifRun(reports, version: version)]
  }
}

struct SarifRun: Encodable {
  struct Driver: Encodable {
    let name = "corosync-edit"
    let version: String
    let rules: [SarifRule]
  }

  struct Invocation: Encodable {
    struct Notification: Encodable {
      let level = "error"
      let message: SarifMessage
      let locations: [SarifLocation]
    }

    let executionSuccessful: Bool
    let toolExecutionNotifications: [Notification]
  }

  let tool: [String: Driver]
  let invocations: [Invocation]
  let columnKind = "unicodeCodePoints"
  let results: [SarifResult]

  init(_ reports: [FileReport], version: String) {
    let findings = reports.flatMap(\.findings)
    let names = Set(findings.map(\.rule)).sorted { $0.rawValue < $1.rawValue }
    let indices = Dictionary(uniqueKeysWithValues: zip(names, 0...))
    tool = ["driver": Driver(version: version, rules: names.map { SarifRule($0) })]
    let failures = reports.compactMap { report in
      report.failure.map {
        Invocation.Notification(message: SarifMessage($0), locations: [SarifLocation(report.file)])
      }
    }
    invocations = [
      Invocation(executionSuccessful: failures.isEmpty, toolExecutionNotifications: failures)
    ]
    results = findings.map { SarifResult($0, ruleIndex: indices[$0.rule] ?? -1) }
  }
}

struct SarifMessage: Encodable {
  let text: String

  /// Creates a message; braces are doubled, since single ones stand for arguments.
  init(_ text: String) {
    self.text = text.split(separator: "{", omittingEmptySubsequences: false).joined(separator: "{{")
      .split(separator: "}", omittingEmptySubsequences: false).joined(separator: "}}")
  }
}

struct SarifResult: Encodable {
  let ruleId: String
  let ruleIndex: Int
  let level: String
  let message: SarifMessage
  let locations: [SarifLocation]
  let relatedLocations: [SarifLocation]
  let fixes: [SarifFix]
  let partialFingerprints: [String: String]

  init(_ finding: LintFinding, ruleIndex: Int) {
    ruleId = finding.rule.rawValue
    self.ruleIndex = ruleIndex
    level = finding.severity.rawValue
    message = SarifMessage(finding.message)
    locations = [SarifLocation(finding.file, finding.span)]
    relatedLocations = finding.notes.enumerated().map { index, note in
      SarifLocation(note.file, note.span, id: index, message: SarifMessage(note.message))
    }
    fixes = finding.fixes.map { SarifFix($0, file: finding.file) }
    partialFingerprints = ["corosyncEdit/v1": finding.fingerprint.description]
  }
}

struct SarifLocation: Encodable {
  struct Physical: Encodable {
    let artifactLocation: [String: String]
    let region: SarifRegion?
  }

  let id: Int?
  let message: SarifMessage?
  let physicalLocation: Physical

  init(_ file: String, _ span: SourceSpan? = nil, id: Int? = nil, message: SarifMessage? = nil) {
    self.id = id
    self.message = message
    physicalLocation = Physical(
      artifactLocation: ["uri": LintPath.uri(file)], region: span.map { SarifRegion($0) })
  }
}

/// A range in a file; columns count Unicode code points, as `columnKind` of the run says.
struct SarifRegion: Encodable {
  let startLine: Int
  let startColumn: Int
  let endLine: Int
  let endColumn: Int

  init(_ span: SourceSpan) {
    (startLine, startColumn) = (span.start.line, span.start.character)
    (endLine, endColumn) = (span.end.line, span.end.character)
  }
}

struct SarifFix: Encodable {
  struct Change: Encodable {
    let artifactLocation: [String: String]
    let replacements: [Replacement]
  }

  struct Replacement: Encodable {
    let deletedRegion: SarifRegion
    let insertedContent: [String: String]
  }

  let description: SarifMessage
  let artifactChanges: [Change]
  let properties: [String: Bool]

  init(_ fix: LintFinding.Fix, file: String) {
    description = SarifMessage(fix.title)
    properties = ["safe": fix.isSafe, "changesMap": fix.changesMap]
    let replacements = fix.edits.map {
      Replacement(deletedRegion: SarifRegion($0.span), insertedContent: ["text": $0.text])
    }
    artifactChanges = [
      Change(artifactLocation: ["uri": LintPath.uri(file)], replacements: replacements)
    ]
  }
}

struct SarifRule: Encodable {
  let id: String
  let shortDescription: SarifMessage?
  let fullDescription: SarifMessage?
  let help: SarifMessage?
  let helpUri: String?
  let defaultConfiguration: [String: String]?
  let properties: [String: String]?

  init(_ id: RuleID) {
    self.id = id.rawValue
    let description = RuleDescription(id)
    shortDescription = description.map { SarifMessage($0.finds) }
    fullDescription = description.map {
      SarifMessage([$0.finds, $0.why].compactMap(\.self).joined(separator: " "))
    }
    help = description?.fix.map { SarifMessage($0) }
    helpUri = RulePage.url(of: id)
    defaultConfiguration = description?.severity.map { ["level": $0] }
    properties = description?.daemon.map { ["daemon": $0] }
  }
}

enum LintPath {
  /// Returns a path without `./` at its start.
  static func relative(_ path: String) -> String {
    var rest = path[...]
    while rest.hasPrefix("./") { rest = rest.dropFirst(2).drop { $0 == "/" } }
    return rest.isEmpty ? path : String(rest)
  }

  /// Returns a path as a URI, with `file://` before an absolute path.
  static func uri(_ path: String) -> String {
    let relative = relative(path)
    var text = relative.hasPrefix("/") ? "file://" : ""
    for byte in relative.utf8 {
      if isPlain(byte) {
        text.unicodeScalars.append(Unicode.Scalar(byte))
      } else {
        let digits = String(byte, radix: 16, uppercase: true)
        text += "%" + (digits.count < 2 ? "0" : "") + digits
      }
    }
    return text
  }

  private static func isPlain(_ byte: UInt8) -> Bool {
    byte.isAlphanumeric || "-._~/".utf8.contains(byte)
  }
}
