import CorosyncConf

/// Reports in the Static Analysis Results Interchange Format, version 2.1.0.
///
/// Source: the OASIS standard of that name.
public struct SarifLog: Encodable, Sendable {
  private let reports: [FileReport]
  private let version: String

  /// Creates the log of one run.
  ///
  /// - Parameters:
  ///   - reports: The reports, by path.
  ///   - version: The version of this program.
  public init(_ reports: [FileReport], version: String) {
    self.reports = reports
    self.version = version
  }

  public func encode(to encoder: any Encoder) throws {
    let log: JSONObject = [
      "$schema": "https://json.schemastore.org/sarif-2.1.0.json", "version": "2.1.0", "runs": [run],
    ]
    try log.encode(to: encoder)
  }

  private var run: JSONObject {
    let findings = reports.flatMap(\.findings)
    let names = Set(findings.map(\.rule)).sorted { $0.rawValue < $1.rawValue }
    let indices = Dictionary(uniqueKeysWithValues: zip(names, 0...))
    let driver: JSONObject = [
      "name": "corosync-edit", "version": version, "rules": names.map(rule),
    ]
    let failures = reports.compactMap { report -> JSONObject? in
      guard let failure = report.failure else { return nil }
      return ["level": "error", "message": message(failure), "locations": [location(report.file)]]
    }
    let invocation: JSONObject = [
      "executionSuccessful": failures.isEmpty, "toolExecutionNotifications": failures,
    ]
    let results = findings.map { result($0, ruleIndex: indices[$0.rule] ?? -1) }
    return [
      "tool": ["driver": driver], "invocations": [invocation], "columnKind": "unicodeCodePoints",
      "results": results,
    ]
  }

  private func rule(_ id: RuleID) -> JSONObject {
    let rule: JSONObject = ["id": id.rawValue, "helpUri": RuleDocumentationLinks.url(of: id)]
    guard let description = RuleDescription(id) else { return rule }
    let full = [description.finds, description.why].compactMap(\.self).joined(separator: " ")
    return rule.adding([
      "shortDescription": message(description.finds), "fullDescription": message(full),
      "help": description.fix.map(message),
      "defaultConfiguration": description.severity.map { ["level": $0] },
      "properties": description.daemon.map { ["daemon": $0] },
    ])
  }

  private func result(_ finding: LintFinding, ruleIndex: Int) -> JSONObject {
    let notes = finding.notes.enumerated().map { index, note in
      location(note.file, note.span).adding(["id": index, "message": message(note.message)])
    }
    return [
      "ruleId": finding.rule.rawValue, "ruleIndex": ruleIndex, "level": finding.severity.rawValue,
      "message": message(finding.message), "locations": [location(finding.file, finding.span)],
      "relatedLocations": notes, "fixes": finding.fixes.map { fix($0, file: finding.file) },
      "partialFingerprints": ["corosyncEdit/v1": finding.fingerprint.description],
    ]
  }

  private func fix(_ fix: LintFinding.Fix, file: String) -> JSONObject {
    let replacements = fix.edits.map { edit -> JSONObject in
      ["deletedRegion": region(edit.span), "insertedContent": ["text": edit.text]]
    }
    let change: JSONObject = [
      "artifactLocation": ["uri": LintReportPathFormatter.uri(file)], "replacements": replacements,
    ]
    return [
      "description": message(fix.title), "artifactChanges": [change],
      "properties": ["safe": fix.isSafe, "changesMap": fix.changesMap],
    ]
  }

  /// Returns a message that viewers show as it is, whatever a file has contributed to it.
  ///
  /// Single braces would stand for arguments, and `[text](url)` for a link. Brackets are escaped only
  /// where they could form a link, since some viewers show the backslashes.
  private func message(_ text: String) -> JSONObject {
    let mayHaveLink = Array(text.utf8)[...].includes("](")
    var literal = ""
    for scalar in text.unicodeScalars {
      switch scalar {
      // A brace is doubled: it is appended here, and again below.
      case "{", "}": literal.unicodeScalars.append(scalar)
      case "[", "]", "\\": if mayHaveLink { literal += "\\" }
      default: break
      }
      literal.unicodeScalars.append(scalar)
    }
    return ["text": literal]
  }

  private func location(_ file: String, _ span: SourceSpan? = nil) -> JSONObject {
    let physical: JSONObject = [
      "artifactLocation": ["uri": LintReportPathFormatter.uri(file)], "region": span.map(region),
    ]
    return ["physicalLocation": physical]
  }

  /// Returns a range in a file; columns count Unicode code points, as `columnKind` of the run says.
  private func region(_ span: SourceSpan) -> JSONObject {
    [
      "startLine": span.start.line, "startColumn": span.start.character, "endLine": span.end.line,
      "endColumn": span.end.character,
    ]
  }
}

enum LintReportPathFormatter {
  /// Returns a path without `./` at its start.
  static func relative(_ path: String) -> String {
    var rest = path[...]
    while rest.hasPrefix("./") { rest = rest.dropFirst(2).drop { $0 == "/" } }
    return rest.isEmpty ? path : String(rest)
  }

  /// Returns a path as a URI, with `file://` before an absolute path.
  static func uri(_ path: String) -> String {
    let relative = relative(path)
    let pieces = relative.utf8.map { byte in
      if byte.isAlphanumeric || "-._~/".utf8.contains(byte) { return String(Unicode.Scalar(byte)) }
      return "%" + hexadecimal(byte).uppercased()
    }
    return (relative.hasPrefix("/") ? "file://" : "") + pieces.joined()
  }
}
