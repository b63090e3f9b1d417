extension Document {
  /// True if corosync can't read the text, and no line opens one of its sections.
  package var isPlainText: Bool { !isWellFormed && hasOnlyOtherLines }

  /// True if the text was saved or copied in a form in which corosync sees other sections than a
  /// person does.
  package var hidesSections: Bool {
    SyntaxRule.findings(in: self).contains(where: SyntaxRule.hidesSections) || hasGarbledSections
  }

  /// The finding about foreign characters that hide all sections, or that are on most lines of an
  /// unreadable text; nil if there is none.
  ///
  /// The values of such a text would only mislead.
  package var garbling: Diagnostic? {
    let isHidden = hasGarbledSections
    guard isHidden || !isWellFormed, let faults = CorrectedLayout(self, .characters)?.faults
    else { return nil }
    if !isHidden {
      let statementCount = lines.count { !$0.isBlankOrComment }
      guard faults.count > max(10, statementCount / 2) else { return nil }
    }
    return LayoutRule.findings(faults, .error).first
  }

  /// True if the text has sections of corosync only after its foreign characters are corrected.
  private var hasGarbledSections: Bool {
    hasOnlyOtherLines && CorrectedLayout(self, .characters)?.document.hasKnownSection == true
  }

  private var hasKnownSection: Bool {
    sections.dropFirst().contains { Self.known[self[$0.name]] != nil }
  }

  /// The index of the first line that names a main section without opening it; nil if there is
  /// none.
  ///
  /// An example is `totem` without a brace. An edit would add that section a second time.
  package var misopenedSection: Int? {
    lines.firstIndex { line in
      guard line.kind == .invalid else { return false }
      let text = self[line.content].drop(while: \.isBlank)
      let name = text.prefix { UInt8(ascii: "a")...UInt8(ascii: "z") ~= $0 }
      let next = text.dropFirst(name.count).first { !$0.isBlank }
      if let next, !"{[#".utf8.contains(next) { return false }
      return Self.mainSections.contains { name.elementsEqual($0.utf8) }
    }
  }

  private static let mainSections = ["totem", "nodelist", "quorum", "logging"]

  /// True if the text has a section that only corosync has, even if its name is misspelt.
  var hasMainSection: Bool {
    let own = ["totem", "nodelist", "quorum"]
    let names = sections.dropFirst().lazy.map { self[$0.name] }
    let hasExactName = names.contains { name in own.contains { name.elementsEqual($0.utf8) } }
    return hasExactName || Set(names).contains { Self.isName($0, closeToOneOf: own) }
  }

  /// True if the text has statements, but no section with a name like those of corosync.
  var hasOnlyOtherLines: Bool {
    // Nearly every file has a known section, which saves the search for similar names.
    if hasKnownSection { return false }
    let names = Set(sections.dropFirst().lazy.map { self[$0.name] })
    if names.contains(where: Self.isNameOfSection) { return false }
    return lines.contains { !$0.isBlankOrComment }
  }

  /// True if a name is that of one of corosync's sections, or close to it.
  static func isNameOfSection(_ name: ArraySlice<UInt8>) -> Bool {
    isName(name, closeToOneOf: sectionNames)
  }

  private static func isName(
    _ name: ArraySlice<UInt8>, closeToOneOf names: some Sequence<String>
  ) -> Bool {
    guard name.count <= longestSectionName + 1 else { return false }
    let name = String(decoding: name, as: UTF8.self)
    return names.contains { name == $0 || Catalogue.areClose(name, $0) }
  }

  /// The last parts of all section names, since a section may be outside of its usual parent.
  static let sectionNames = Set(
    Catalogue.sections.compactMap { $0.name.split(separator: ".").last.map(String.init) })

  private static let known = NameToIndexTable(Array(sectionNames))

  private static let longestSectionName = sectionNames.map(\.utf8.count).max() ?? 0
}

extension EditError {
  /// The error for a file that belongs to another program.
  package static let foreignFile = EditError.refused(
    NonCorosyncFilePart.otherProgram(NonCorosyncFilePart.noSections))
}
