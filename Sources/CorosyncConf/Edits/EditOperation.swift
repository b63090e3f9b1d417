/// A change of a configuration file, as a stateless value that turns a document into edits.
///
/// The edits touch only what has to change and follow the style of the file: its indentation, the
/// blanks around its colons, its line ends.
public protocol EditOperation: Sendable {
  /// Returns the edits that make the change; empty if the document already has it.
  ///
  /// Throws ``EditError`` if the change can't be made.
  func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit]
}

extension EditOperation {
  /// Returns `document` with the change and the next `config_version`.
  ///
  /// `config_version` rises even if the change alters nothing. In that case
  /// ``Document/change(_:)-(EditOperation...)`` keeps the file as it is.
  ///
  /// Throws ``EditError`` if the change can't be made or `config_version` can't rise.
  @available(*, deprecated, message: "use document.change(_:), which keeps an unchanged file")
  public func nextVersion(of document: Document) throws(EditError) -> Document {
    try applyRaisingVersion(to: document)
  }

  /// Returns `document` with the change and the next `config_version`, even if nothing else changes.
  package func applyRaisingVersion(to document: Document) throws(EditError) -> Document {
    let old = Configuration(document)
    let changed = try apply(to: document)
    let own = Configuration(changed).totem.configVersion?.value
    try old.requireReadableVersion(unlessCorrectedTo: own)
    return try SetConfigVersion.after([old.totem.configVersion?.value ?? own ?? 0])
      .apply(to: changed)
  }

  /// Returns `document` with the change, without raising `config_version`.
  ///
  /// Throws ``EditError`` if the change can't be made. Always throws if corosync parses the
  /// sections differently from how they appear, since the right place for a change can't be found
  /// then.
  public func apply(to document: Document) throws(EditError) -> Document {
    if document.misopenedSection != nil || document.hidesSections {
      throw .notWellFormed(problems: max(1, document.problems.count))
    }
    return try applied(to: document)
  }

  /// Does the work of ``apply(to:)`` without checking that corosync sees the sections as they are
  /// written.
  func applied(to document: Document) throws(EditError) -> Document {
    let edits = try edits(in: DocumentIndex(document))
    do {
      return try document.edited(edits)
    } catch .overlap {
      // Up to 3.1.9 the daemon reads a node with a section in it as two nodes, which share lines.
      throw .refused(
        "one line would be changed twice",
        instead: "check for a missing \"}\" or a misplaced section")
    } catch {
      preconditionFailure("an operation made edits that don't fit: \(error)")
    }
  }
}

/// An error that says why a change can't be made.
public enum EditError: Error, Sendable, Hashable, CustomStringConvertible {
  /// No section of the file has this path.
  case noSuchSection(ConfigurationPath)
  /// No key of the file has this path.
  case noSuchKey(ConfigurationPath)
  /// Several sections have this path, and the daemon keeps them apart; `choices` has a path for
  /// each.
  case ambiguous(ConfigurationPath, choices: [ConfigurationPath])
  /// Several lines have this key, and the daemon uses all of them.
  ///
  /// `choices` has a path for each line, and `addition` is the path that adds another one.
  case severalLines(ConfigurationPath, choices: [ConfigurationPath], addition: ConfigurationPath)
  /// The last part of the path has a selector, so it names a section and not a key.
  case notAKey(ConfigurationPath)
  /// A name can't be written so that the daemon reads it back.
  case unwritableName(String, reason: String)
  /// A value can't be written so that the daemon reads it back.
  case unwritableValue(String, reason: String)
  /// A section of this kind can't be made by setting a key; `instead` says how to add one.
  case notMade(ConfigurationPath, instead: String)
  /// The daemon can't read the file, or parses its sections differently from how they appear;
  /// `problems` is the number of faulty lines.
  case notWellFormed(problems: Int)
  /// The daemon would load different keys from the file after it was formatted.
  case wouldChangeMeaning
  /// The file lacks what a conversion needs; each element is a clause.
  case notConvertible([String])
  /// `config_version` has the highest possible value, so it can't be raised.
  case versionAtMaximum(UInt64)
  /// The change doesn't fit the file, or would harm corosync or the cluster.
  ///
  /// The first value is the reason, a clause. `instead` says what to do; nil if the reason already
  /// says that.
  case refused(String, instead: String? = nil)
  /// Two changes of one file contradict each other in these keys and sections, at least one.
  case conflicts([MergeConflict])
  /// Two changes of one file can't be merged at all; the value is a clause that says why.
  case notMergeable(String)

  public var description: String {
    switch self {
    case .noSuchSection(let path): "there is no section \"\(path.label)\""
    case .noSuchKey(let path): "there is no key \"\(path.label)\""
    case .ambiguous(let path, let choices):
      "\"\(path.label)\" matches more than one section; choose one: "
        + choices.map { "\"\($0.label)\"" }.joined(separator: ", ")
    case .severalLines(let path, let choices, let addition):
      "\"\(path.label)\" has several lines, all of which apply; to replace one choose "
        + choices.map { "\"\($0.label)\"" }.joined(separator: ", ")
        + "; to add one, \"\(addition.label)\""
    case .notAKey(let path): "\"\(path.label)\" names a section, not a key"
    case .unwritableName(let name, let reason):
      "\"\(Secrets.hidden(inValue: name))\" is not a valid name: \(reason)"
    case .unwritableValue(let value, let reason):
      "\"\(Secrets.hidden(inValue: value))\" is not a valid value: \(reason)"
    case .notMade(let path, let instead): "there is no section \"\(path.label)\"; \(instead)"
    case .notWellFormed(let problems):
      "corosync can't parse the file (\(counted(problems, "line is", "lines are")) invalid), so it "
        + "was not changed"
    case .wouldChangeMeaning:
      "formatting would change how corosync reads the file, so it was not changed; please report "
        + "this bug and attach the file"
    case .notConvertible(let missing):
      "the file can't be converted: " + missing.joined(separator: "; ")
    case .versionAtMaximum(let version):
      "config_version \(version) is the maximum; set a low one on all nodes, then restart corosync "
        + "on all of them"
    case .refused(let reason, let instead): reason + (instead.map { "; \($0)" } ?? "")
    case .conflicts(let conflicts):
      "conflicting changes to the same keys: "
        + conflicts.map(\.description).joined(separator: "; ")
    case .notMergeable(let reason): "the changes can't be merged: \(reason)"
    }
  }
}

/// Checks that the daemon would read a name or value back as it was given.
enum ValueRoundTripCheck {
  /// The highest number of bytes in a line, without its line feed.
  static let lineLimit = 510

  static func check(name: String) throws(EditError) {
    if name.isEmpty { throw .unwritableName(name, reason: "it is empty") }
    if !name.utf8.allSatisfy({ $0.isAlphanumeric || "_-/".utf8.contains($0) }) {
      throw .unwritableName(
        name, reason: "only letters, digits, \"_\", \"-\" and \"/\" are allowed")
    }
  }

  /// Throws if a key's path is longer than the daemon accepts: 254 bytes, or 253 at the top level.
  static func check(lengthOf path: ConfigurationPath) throws(EditError) {
    let length = path.names.utf8.count
    let limit = path.parent == nil ? 253 : 254
    if length > limit {
      throw .unwritableName(
        path.last.name,
        reason: "its path would have \(counted(length, "byte")), and corosync accepts at most "
          + "\(limit)")
    }
  }

  /// Throws if the daemon would not read a value back; `lineLength` is the length of its line
  /// without the line feed.
  static func check(value: String, lineLength: Int) throws(EditError) {
    let bytes = Array(value.utf8)
    if let reason = reason(against: bytes) { throw .unwritableValue(value, reason: reason) }
    if lineLength > lineLimit {
      throw .unwritableValue(
        value,
        reason:
          "its line would have \(counted(lineLength, "byte")), and corosync reads at most "
          + "\(lineLimit)")
    }
  }

  private static func reason(against value: [UInt8]) -> String? {
    if value.contains(.lineFeed) { return "it contains a newline" }
    if value.contains(0) { return "it contains a NUL byte" }
    if value.contains(.openBrace) { return "corosync treats \"{\" as the start of a section" }
    if value.last == .carriageReturn { return "it ends in a carriage return" }
    guard let first = value.first, let last = value.last else { return nil }
    if first.isBlank || last.isBlank { return "corosync strips whitespace around a value" }
    if last == 0xA0 { return "corosync 3.1.8 and later truncate its last character" }
    return nil
  }
}

extension Document {
  func requireWellFormed() throws(EditError) {
    if !isWellFormed { throw .notWellFormed(problems: problems.count) }
    if hidesSections { throw .notWellFormed(problems: 1) }
  }

  /// Returns the document with the edits made; throws if they overlap or are out of bounds.
  func edited(_ edits: [SourceEdit]) throws(SourceEditError) -> Document {
    withContent(try edits.apply(to: bytes))
  }
}

extension DocumentIndex {
  /// Throws if a path names several sections that the daemon keeps apart, or sections inside those.
  func requireOne(of sections: [Int], at path: ConfigurationPath?) throws(EditError) {
    var path = path
    while let current = path, sections.count > 1 {
      if let kind = RepeatableSection(names: current.names) {
        let meant = self.sections(current, around: sections)
        let choices = distinguish(meant, of: current, kind)
        if Set(choices).count > 1 { throw .ambiguous(current, choices: choices) }
      }
      path = current.parent
    }
  }

  /// Returns the indices of the sections at `path` that are one of `sections` or enclose one of
  /// them, sorted and without duplicates.
  private func sections(_ path: ConfigurationPath, around sections: [Int]) -> [Int] {
    let named = Set(self.sections(path.names))
    let found = sections.compactMap { document.ancestors(of: $0).first(where: named.contains) }
    return Set(found).sorted()
  }
}
