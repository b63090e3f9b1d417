/// Collects the edits of a conversion, with their reasons.
///
/// A `line` or `section` is an index into the lines or sections of the ``document``.
struct KnetConversionBuilder {
  let index: DocumentIndex

  /// The meaning of the file to a build that allows all transports, and traffic without encryption.
  let configuration: Configuration
  private(set) var edits: [SourceEdit] = []
  private(set) var changes: [ConversionChange] = []

  /// The reasons why the file can't be converted, each a clause.
  private(set) var obstacles: [String] = []

  /// True if the file has `transport: knet`, so that no release before corosync 3 reads it.
  let namesKnet: Bool

  /// The number of nodes in the converted file; `convertNodes` sets it for `convertQuorum`.
  var nodeCount = 0

  var document: Document { index.document }

  init(_ index: DocumentIndex, namesKnet: Bool) {
    self.index = index
    self.namesKnet = namesKnet
    configuration = index.configuration.read(by: .udpu)
  }

  /// Returns a name or a value from the file in quotes, for a message.
  func quoted(_ text: String) -> String { "\"\(configuration.secrets.redacted(text))\"" }

  /// Records a reason why the file can't be converted.
  mutating func refuse(_ what: String, advising advice: EditAdvice? = nil) {
    obstacles.append(advice?.following(what) ?? what)
  }

  /// Records a change and its reason for the report; the edit is added separately.
  mutating func note(_ change: String, at line: Int?, _ reason: String) {
    let number = line.map { document.lines[$0].number }
    changes.append(ConversionChange(line: number, change: change, reason: reason))
  }

  mutating func add(_ edit: SourceEdit) { edits.append(edit) }

  /// Returns the value of a key without what looks like a comment behind it.
  func value(ofLine line: Int) -> String {
    let start = document.lines[line].value.lowerBound
    var end = commentStart(in: line) ?? document.lines[line].value.upperBound
    while end > start, document.bytes[end - 1].isBlank { end -= 1 }
    return document.text(start..<end)
  }

  /// Removes a key and writes `keys` in its place.
  ///
  /// A comment behind its value stays, on a line of its own.
  mutating func remove(
    line: Int, _ reason: String, replacingWith keys: [KeyValue] = []
  ) {
    note("removed \(quoted(name(ofLine: line)))", at: line, reason)
    drop(line: line, replacingWith: keys)
  }

  /// Removes a line like `remove`, but without recording the change in `changes`.
  mutating func drop(line: Int, replacingWith keys: [KeyValue] = []) {
    let newLines = keys.isEmpty ? [] : lines(with: keys, inSection: document.lines[line].section)
    edits.append(
      SourceEdit(range: document.lines[line].range, replacement: comment(ofLine: line) + newLines))
  }

  private func lines(with keys: [KeyValue], inSection section: Int) -> [UInt8] {
    let style = KeyLineStyle(section: section, in: index)
    return keys.flatMap { style.line($0.key, $0.value.utf8) }
  }

  /// Changes the value of a key; a comment behind the old value moves to the line before.
  mutating func set(line: Int, to value: String, _ reason: String) {
    let name = name(ofLine: line)
    note(
      "changed \"\(name)\" from \(quoted(self.value(ofLine: line))) to \(quoted(value))", at: line,
      reason)
    let replacement = document.replacement(ofValueOf: document.lines[line], by: value.utf8)
    edits.append(SourceEdit(range: document.lines[line].value, replacement: replacement))
    keepComment(ofLine: line)
  }

  /// Renames a key; a comment behind its value moves to the line before.
  mutating func rename(line: Int, to name: String, _ reason: String) {
    note("renamed \"\(self.name(ofLine: line))\" to \"\(name)\"", at: line, reason)
    edits.append(SourceEdit(range: document.lines[line].name, replacement: Array(name.utf8)))
    guard commentStart(in: line) != nil else { return }
    let value = Array(value(ofLine: line).utf8)
    edits.append(SourceEdit(range: document.lines[line].value, replacement: value))
    keepComment(ofLine: line)
  }

  /// Adds keys to a section, behind `line`; if that is nil, behind the section's existing keys.
  mutating func insert(
    _ keys: [KeyValue], inSection section: Int, behind line: Int? = nil
  ) {
    let point =
      line.map { InsertionPoint(behind: $0, in: document) }
      ?? InsertionPoint(inSection: section, of: index)
    edits.append(point.insert(lines(with: keys, inSection: section)))
  }

  /// Copies the comment behind a value to a new line above it; the caller replaces the value.
  private mutating func keepComment(ofLine line: Int) {
    let comment = comment(ofLine: line)
    if !comment.isEmpty {
      edits.append(.insert(comment, at: document.lines[line].range.lowerBound))
    }
  }

  /// Returns what looks like a comment behind a value, as a line of its own; empty if there is
  /// none.
  private func comment(ofLine line: Int) -> [UInt8] {
    guard document.lines[line].kind == .pair, let start = commentStart(in: line) else { return [] }
    let value = document.lines[line].value
    return document.indentation(of: document.lines[line])
      + document[start..<value.upperBound] + document.lineEnd
  }

  /// Returns the position of a number sign that starts the value or has a blank before it.
  private func commentStart(in line: Int) -> Int? {
    let value = document.lines[line].value
    return value.first { place in
      guard document.bytes[place] == .numberSign else { return false }
      return place == value.lowerBound || document.bytes[place - 1].isBlank
    }
  }
}
