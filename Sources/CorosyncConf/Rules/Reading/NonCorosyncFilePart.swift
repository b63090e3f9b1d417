/// The part of a file that is not a configuration of corosync.
///
/// This is the only place that decides if a file may be written: see ``Document/objection(to:)``.
///
/// A configuration that is merely broken must not count as foreign. So a file is judged as it was
/// meant: with its encoding, line ends, characters and braces corrected.
struct NonCorosyncFilePart {
  enum Kind {
    /// The file belongs to another program, even if it has a configuration inside.
    case otherProgram
    /// The file has only sections that other programs have too, and most of its keys are unknown.
    case otherKeys
    /// The file is an archive, a document or a patch; ``UnreadableTextRule`` reports it.
    case otherFormat
    /// The file has lines around a configuration, such as a shell's prompt or sentences.
    case otherLines
    /// One line between the sections is no statement; it may be a typing mistake.
    case strayLine
  }

  let kind: Kind

  /// The reason, as one clause.
  let reason: String

  /// Finds the foreign content of a file; nil if it has none.
  init?(_ document: Document) {
    // Nearly all files end here, without the search for corrections.
    if Self.isPlainConfiguration(document) { return nil }
    let decoded = TextFormatFaultFinder.decoding(document)
    if let faultWithoutRepair = decoded.remaining {
      self.init(.otherFormat, faultWithoutRepair.message)
      return
    }
    var meant = decoded.text
    for step in [CorrectedLayout.PassKind.surroundings, .characters, .statements] {
      meant = CorrectedLayout(meant, step)?.document ?? meant
    }
    guard
      let part = Self.foreignSections(of: meant)
        ?? Self.foreignLines(of: document, decoded: decoded.text, meant: meant)
    else { return nil }
    self = part
  }

  private init(_ kind: Kind, _ reason: String) {
    self.kind = kind
    self.reason = reason
  }

  /// True if corosync can read a text, which has its main sections and nothing around them.
  private static func isPlainConfiguration(_ document: Document) -> Bool {
    guard document.isWellFormed, document.hasMainSection else { return false }
    let hasTopLevelKey = document.lines.contains { $0.isAtTopLevel && $0.kind == .pair }
    return !hasTopLevelKey && otherLines(in: document, isReadable: true).isEmpty
  }

  /// Finds sections and keys that show that a corrected text belongs to another program.
  private static func foreignSections(of meant: Document) -> Self? {
    if meant.hasMainSection || meant.misopenedSection != nil { return nil }
    if let reason = reasonAgainstSections(of: meant) {
      return Self(.otherProgram, otherProgram(reason))
    }
    guard hasOtherKeys(meant) else { return nil }
    return Self(.otherKeys, otherProgram("it has other keys, and no \"totem {\""))
  }

  /// Finds text around a configuration.
  ///
  /// `decoded` is the file with its encoding and line ends repaired, and `meant` is that text with
  /// its layout corrected too.
  private static func foreignLines(of file: Document, decoded: Document, meant: Document) -> Self? {
    let copiedLine = TextAroundFileFinder.faults(in: decoded).first
    let others = otherLines(in: meant, isReadable: decoded.isWellFormed)
    let lineNumber: Int
    if let copiedLine {
      lineNumber = decoded.position(of: copiedLine.range.lowerBound).line
    } else if let first = others.first {
      lineNumber = number(of: first, in: meant, as: file)
    } else {
      return nil
    }

    if decoded.bytes.starts(with: "#!".utf8) {
      return Self(.otherProgram, otherProgram("it is a script with a configuration in it"))
    }
    if meant.lines.contains(where: { opensTextOfYAML($0, in: meant) }) {
      return Self(.otherProgram, otherProgram("it is YAML with a configuration in it"))
    }
    let mayBeTypo = copiedLine == nil && others.count == 1
    return Self(
      mayBeTypo ? .strayLine : .otherLines,
      "the file has other text around its sections, as in line \(lineNumber)")
  }

  static let noSections = "it has no corosync section, such as \"totem {\""

  static func otherProgram(_ why: String) -> String {
    "this is not a corosync configuration: \(why)"
  }

  /// The number that a line of the corrected text has in the original file.
  private static func number(of line: Line, in meant: Document, as original: Document) -> Int {
    original.lines.first { original[$0.content] == meant[line.content] }?.number ?? line.number
  }

  /// The reason why a text without a main section is not for corosync; nil if it may be.
  ///
  /// Other programs have sections such as `logging`, `net` and `device` too.
  private static func reasonAgainstSections(of document: Document) -> String? {
    if document.hasOnlyOtherLines { return noSections }
    let names = Set(document.sections.lazy.filter { $0.depth == 1 }.map { document[$0.name] })
    let areAllKnown = names.allSatisfy { Document.isNameOfSection($0) }
    return areAllKnown ? nil : "it has sections of another program, and no \"totem {\""
  }

  /// True if at least half of the statements in sections are no keys of corosync there.
  private static func hasOtherKeys(_ document: Document) -> Bool {
    let statements = document.lines.filter {
      !$0.isAtTopLevel && [.pair, .invalid].contains($0.kind)
    }
    let knownCount = statements.count { startsWithKnownKey($0, in: document) }
    return !statements.isEmpty && knownCount * 2 <= statements.count
  }

  /// True if the first word of a line is a key that corosync has in a section of the same name.
  private static func startsWithKnownKey(_ line: Line, in document: Document) -> Bool {
    let text = document[line.content].drop(while: \.isBlank)
    let name = String(decoding: text.prefix(while: LineStatementSplitter.isLetter), as: UTF8.self)
    // The section may be outside of its usual parent, so only the end of its path is compared.
    let suffix = "." + document.text(document.sections[line.section].name)
    return Catalogue.sections.contains { section in
      guard ".\(section.name)".hasSuffix(suffix),
        let key = Catalogue.key(name, inSection: section.name)
      else { return false }
      return !key.isWildcard
    }
  }

  /// The lines outside of all sections that a configuration can't have, even a broken one.
  ///
  /// `isReadable` is true if corosync can read the file without a correction.
  private static func otherLines(in document: Document, isReadable: Bool) -> [Line] {
    document.lines.filter { line in
      var name: ArraySlice<UInt8> { document[line.name] }
      switch line.kind {
      case .open where document.sections[line.section].depth == 1:
        let isOneWord = name.allSatisfy(LineStatementSplitter.isLetter)
        return !isOneWord
      case .pair where line.isAtTopLevel:
        if LineStatementSplitter.isKey(document.text(line.name)) { return false }
        let looksLikeKey = !line.value.isEmpty && name.allSatisfy(LineStatementSplitter.isLetter)
        // In a file that corosync can read, this may be a key with an unknown name.
        let mayBeUnknownKey = isReadable && looksLikeKey && !opensTextOfYAML(line, in: document)
        return !mayBeUnknownKey
      case .invalid where line.isAtTopLevel: return !isBrokenBrace(document[line.content])
      default: return false
      }
    }
  }

  /// True for a line that was meant to open or close a section, such as `totem [` or `};`.
  private static func isBrokenBrace(_ line: ArraySlice<UInt8>) -> Bool {
    let text = line.drop(while: \.isBlank)
    let name = text.prefix(while: LineStatementSplitter.isLetter)
    let rest = text[name.endIndex...].drop(while: \.isBlank)
    if name.isEmpty { return rest.allSatisfy { $0.isBlank || "{}[]();".utf8.contains($0) } }
    // Only a bracket or a comment may follow the name.
    if let next = rest.first, !"{[(#".utf8.contains(next) { return false }
    return Document.isNameOfSection(name)
  }

  /// True for a line such as `content: |`, below which YAML has the text of a file.
  private static func opensTextOfYAML(_ line: Line, in document: Document) -> Bool {
    let value = document[line.value]
    guard line.isAtTopLevel, let first = value.first, "|>".utf8.contains(first) else {
      return false
    }
    return value.dropFirst().allSatisfy { $0.isDigit || "+-".utf8.contains($0) }
  }
}

extension Line {
  /// True if the line is outside of all sections.
  fileprivate var isAtTopLevel: Bool { section == 0 }
}

extension Document {
  /// The ways in which commands write a file.
  package enum WritingCommandKind {
    /// The text takes the place of a live file, as with `apply`; the rules judge its lines.
    case install
    /// Keys and sections are changed, as by `set`; all other lines stay.
    case edit
    /// Any line can change, as by `fmt` and `lint --fix`.
    case rewrite
  }

  /// The reason why this text must not be written in some way; nil if it may be.
  package func objection(to writing: WritingCommandKind) -> EditError? {
    // A strict check also refuses text around the sections, and templates. A cluster may be running
    // with any file that corosync can read, so such a file can always be installed and edited.
    let isStrict =
      switch writing {
      case .install: false
      case .edit: !isWellFormed
      case .rewrite: true
      }
    if let content = NonCorosyncFilePart(self) {
      let removeText = "remove that text first"
      switch content.kind {
      case .otherProgram, .otherFormat: return .refused(content.reason)
      case .otherKeys:
        if writing != .install { return .refused(content.reason) }
      case .otherLines:
        if isStrict { return .refused(content.reason, instead: removeText) }
      case .strayLine:
        if writing == .rewrite { return .refused(content.reason, instead: removeText) }
      }
    }
    guard isStrict else { return nil }
    let marker = TemplateOrMergeMarker(TextFormatFaultFinder.decoding(self).text)
    guard marker?.kind == .template else { return nil }
    return .refused("this is a template", instead: "edit it manually")
  }
}

extension [Diagnostic] {
  /// Returns the findings about a file, without repairs if the file must not be rewritten.
  package func withAllowedRepairs(in document: Document) -> [Diagnostic] {
    let isAllowed = allSatisfy(\.fixIts.isEmpty) || document.objection(to: .rewrite) == nil
    return isAllowed ? self : map(\.withoutFixIts)
  }
}
