extension Document {
  /// True if corosync could read the file, but it belongs to another program.
  ///
  /// Such a file has statements, but no section whose name is one of corosync's or close to one.
  /// Much of YAML, for example, consists of lines that corosync can read.
  package var isForeign: Bool { isWellFormed && hasOnlyOtherLines && !hasGarbledSections }

  /// True if corosync can't read the text, and no line opens one of its sections.
  package var isPlainText: Bool { !isWellFormed && hasOnlyOtherLines }

  /// True if the text has nothing of corosync, whether corosync could read it or not.
  ///
  /// False if the text may have sections of corosync that are only hidden, because it was saved or
  /// copied in another form.
  package var isOfOtherProgram: Bool {
    hasOnlyOtherLines && misopenedSection == nil && !hidesSections
  }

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
    guard isHidden || !isWellFormed, let slips = MeantLayout(self, .characters)?.slips,
      isHidden
        || slips.count > max(10, lines.count { $0.kind != .blank && $0.kind != .comment } / 2)
    else { return nil }
    return LayoutRule.findings(slips, .error).first
  }

  /// True if the text has sections of corosync only after its foreign characters are corrected.
  private var hasGarbledSections: Bool {
    hasOnlyOtherLines && MeantLayout(self, .characters)?.document.hasKnownSection == true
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
      return next.map(Array("{[#".utf8).contains) ?? true
        && Self.mainSections.contains { name.elementsEqual($0.utf8) }
    }
  }

  private static let mainSections = ["totem", "nodelist", "quorum", "logging"]

  private var hasOnlyOtherLines: Bool {
    // Nearly every file has a known section, which saves the search for similar names.
    if hasKnownSection { return false }
    let names = Set(sections.dropFirst().lazy.map { self[$0.name] })
    let isOwn = names.contains { name in
      guard name.count <= Self.longestSectionName + 1 else { return false }
      let name = String(decoding: name, as: UTF8.self)
      return Self.sectionNames.contains { Catalogue.areClose(name, $0) }
    }
    return !isOwn && lines.contains { $0.kind != .blank && $0.kind != .comment }
  }

  /// The last parts of all section names, since a section may be outside of its usual parent.
  static let sectionNames = Set(
    Catalogue.sections.compactMap { $0.name.split(separator: ".").last.map(String.init) })

  private static let known = NameTable(Array(sectionNames))

  private static let longestSectionName = sectionNames.map(\.utf8.count).max() ?? 0
}

extension EditError {
  /// The error for a file that belongs to another program.
  package static let foreignFile = EditError.refused(
    "this is no file of corosync: it has none of its sections, such as \"totem {\"", instead: nil)
}
