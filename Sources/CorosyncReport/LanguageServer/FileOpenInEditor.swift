import CorosyncConf

/// One version of a text that is open in an editor; each change makes a new object.
final class FileOpenInEditor {
  let uri: String
  let version: Int?
  let text: EditorText
  private let checkMode: EditorCheckMode

  private(set) lazy var isTooLarge = FileSizeLimit.isExceeded(by: text.bytes)

  /// The meaning of the text; that of an empty file if the text is too large.
  private(set) lazy var configuration = Configuration(
    Document(isTooLarge ? [] : text.bytes, release: checkMode.release))
  private(set) lazy var findings =
    isTooLarge ? [Self.tooLarge] : checkMode.findings(in: configuration, named: uri)

  private static let tooLarge = Diagnostic(
    "file-too-large", .error, at: 0..<0, "the file has \(FileSizeLimit.excess), and is not checked")

  var secrets: Secrets { configuration.secrets }
  var document: Document { configuration.document }

  init(_ uri: String, version: Int?, _ text: EditorText, _ checkMode: EditorCheckMode) {
    self.uri = uri
    self.version = version
    self.text = text
    self.checkMode = checkMode
  }

  /// Returns the file after some changes.
  func changed(by changes: [LSPFileChangedParameters.Change], version: Int?) -> FileOpenInEditor {
    var text = text
    for change in changes { text.replace(change.range, with: change.text) }
    return FileOpenInEditor(uri, version: version, text, checkMode)
  }

  // MARK: Findings

  /// The notification that gives the editor all findings.
  var notice: JSONObject {
    LSPServerMessageBuilder.findings(findings.map(lspDiagnostic), of: uri, version: version)
  }

  private func lspDiagnostic(_ finding: Diagnostic) -> JSONObject {
    let notes = finding.notes.map { note -> JSONObject in
      ["location": place(note.range), "message": note.message]
    }
    // The protocol has 1 for an error, and 2 for a warning.
    let severity = finding.severity == .error ? 1 : 2
    return [
      "range": text.range(finding.range), "severity": severity, "code": finding.rule.rawValue,
      "codeDescription": RuleDocumentationLinks.url(of: finding.rule).map { ["href": $0] },
      "source": "corosync-edit", "message": finding.message, "relatedInformation": notes,
    ]
  }

  private func place(_ range: Range<Int>) -> JSONObject {
    ["uri": uri, "range": text.range(range)]
  }

  /// Returns the findings about lines that overlap with a range.
  private func findings(in range: LSPRange) -> [Diagnostic] {
    let lines = text.line(range.start.line).lowerBound...text.line(range.end.line).upperBound
    return findings.filter {
      $0.range.lowerBound <= lines.upperBound && $0.range.upperBound >= lines.lowerBound
    }
  }

  /// Returns the other places that the findings about a line refer to in their notes.
  func otherPlaces(at position: LSPPosition) -> [JSONObject] {
    findings(in: LSPRange(start: position, end: position)).flatMap { finding in
      finding.notes.map { place($0.range) }
    }
  }

  func lspEdits(_ edits: [SourceEdit]) -> [LSPTextEdit] {
    edits.map {
      LSPTextEdit(
        range: text.range($0.range), newText: String(decoding: $0.replacement, as: UTF8.self))
    }
  }

  // MARK: Repairs

  static let fixKind = "quickfix"

  /// Returns the repairs for findings in the lines of a range, without those whose text would show
  /// a secret.
  ///
  /// `isVersioned` is true if the editor accepts edits that name the version of the text.
  func fixes(in range: LSPRange, versioned isVersioned: Bool) -> [JSONObject] {
    findings(in: range).flatMap { finding in
      let best = finding.fixIts.firstIndex(where: \.isSafe)
      return finding.fixIts.enumerated().compactMap { index, fix -> JSONObject? in
        if secrets.areTold(by: fix.edits) { return nil }
        let title = fix.title + (fix.isSafe ? "" : loss(by: fix))
        return [
          "title": title, "kind": Self.fixKind, "diagnostics": [lspDiagnostic(finding)],
          "isPreferred": index == best, "edit": change(lspEdits(fix.edits), versioned: isVersioned),
        ]
      }
    }
  }

  /// Returns the edits of a repair.
  ///
  /// If the editor supports it, they name the version of the text, so that the editor doesn't apply
  /// them to another version.
  private func change(_ edits: [LSPTextEdit], versioned isVersioned: Bool) -> JSONObject {
    guard isVersioned else { return ["changes": [uri: edits]] }
    // The protocol requires null for an unknown version, not a missing member.
    let file: JSONObject = ["uri": uri, "version": NullableJSONValue(version)]
    let change: JSONObject = ["textDocument": file, "edits": edits]
    return ["documentChanges": [change]]
  }

  /// Returns a remark for the title of an unsafe repair, which quotes the text that it removes.
  private func loss(by fix: Diagnostic.FixIt) -> String {
    let texts = fix.edits.lazy.filter { !$0.range.isEmpty }.map { [self] edit in
      let excerpt = Excerpt(edit.range, in: document, secrets).marked.drop { $0 == " " }
      let spansLines =
        document.lineIndex(at: edit.range.lowerBound)
        != document.lineIndex(at: edit.range.upperBound - 1)
      return "\"\(excerpt)\(spansLines ? " …" : "")\""
    }
    let onlyInserts = texts.isEmpty
    if onlyInserts { return " (may not be what was intended)" }
    let verb = fix.edits.allSatisfy(\.replacement.isEmpty) ? "removes" : "instead of"
    let excerpts = texts.prefix(3).joined(separator: ", ")
    let ellipsis = texts.count > 3 ? ", …" : ""
    return " (\(verb) \(excerpts)\(ellipsis))"
  }
}

/// Information about the file: the explanation of a line, and the outline.
extension FileOpenInEditor {
  /// Returns the explanation of the key or section in a line; nil for other lines.
  func hover(at position: LSPPosition) -> JSONObject? {
    let offset = text.offset(of: position)
    guard let line = document.lineIndex(at: offset).map({ document.lines[$0] }),
      offset <= line.contentEnd
    else { return nil }
    let path = path(ofSection: line.section)
    var lines: [String] = []
    if line.kind == .open, let section = Catalogue.section(path) {
      lines = ["\(path): \(section.summary)"]
    } else if line.kind == .pair,
      let key = Catalogue.key(document.text(line.name), inSection: path), !key.isWildcard
    {
      let link = configuration.index.linkNumber(ofInterface: line.section)
      lines = KeyExplanation(key, in: document.release).lines(
        inEffect: valueInEffect(key, link: link).map { redacted($0) })
    }
    if lines.isEmpty { return nil }
    let contents = ["kind": "plaintext", "value": lines.joined(separator: "\n")]
    return ["contents": contents, "range": text.range(line.name)]
  }

  /// Returns the value that corosync uses for a key, or nil if this program can't compute it.
  private func valueInEffect(_ key: CatalogueKey, link: Int?) -> String? {
    guard key.section == "totem", key.name == "token" else {
      return configuration.computedValue(of: key, link: link)
    }
    let token = configuration.timers.token
    let surcharge = configuration.timers.tokenSurcharge
    if surcharge.rawValue == 0 { return "\(token)" }
    return "\(token), including \(surcharge) from token_coefficient"
  }

  // MARK: Outline

  /// The deepest nesting of sections in the outline; corosync's own sections are four deep.
  private static let depthLimit = 8

  /// The sections of the file, with nodes and links by their names.
  var outline: [LSPDocumentSymbol] {
    let labels = labels
    // The symbols in each section, by its index, the last one first.
    var children = [[LSPDocumentSymbol]](repeating: [], count: document.sections.count)
    // Each section comes after the one around it. So going backwards, a section has all of its
    // children before it is added to its parent.
    for (index, section) in document.sections.enumerated().reversed() {
      guard let parent = section.parent, let open = section.openLine,
        section.depth <= Self.depthLimit
      else { continue }
      let start = document.lines[open].content.lowerBound
      let end = section.closeLine.map { document.lines[$0].contentEnd } ?? text.bytes.count
      let ownName = section.name.isEmpty ? "{" : secrets.redacted(document[section.name])
      children[parent].append(
        LSPDocumentSymbol(
          name: labels[index] ?? ownName,
          kind: labels[index] == nil ? .section : .thing, range: text.range(start..<end),
          selectionRange: text.range(section.name), children: children[index].reversed()))
    }
    let topLevel = 0
    return children[topLevel].reversed()
  }

  /// The labels of repeatable sections such as nodes and links, by the section's index.
  private var labels: [Int: String] {
    let nodes = configuration.nodes.keyed(by: \.position)
    return configuration.projection.instances.reduce(into: [:]) { labels, instance in
      switch instance.role {
      case .node(let position):
        labels[instance.section] = "node \(escaped(nodes[position]?.label ?? "without a key"))"
      case .interface(let link): labels[instance.section] = "link \(link)"
      case .loggerSubsystem(let name): labels[instance.section] = "logger_subsys \(redacted(name))"
      default: break
      }
    }
  }
}
