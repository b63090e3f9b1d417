/// What the indentation of a file shows about a brace that is missing or too many.
///
/// corosync notices such a brace only at the end of an outer section, or of the file.
extension Document {
  /// The index of the section whose closing brace is missing; nil unless exactly one is.
  var sectionWithoutClosingBrace: Int? {
    guard problems.count(where: { $0.kind == .missingClose }) == 1,
      var suspect = sections.firstIndex(where: { $0.openLine != nil && $0.closeLine == nil })
    else { return nil }
    // A section comes after its parent, so one pass descends to the innermost suspect.
    for index in sections.indices where sections[index].parent == suspect {
      if hasTakenBraceOfParent(sections[index], sections[suspect]) { suspect = index }
    }
    return suspect
  }

  /// The index of the first line whose `}` is indented further than the section that it closes.
  ///
  /// Nil unless the file has exactly one closing brace too many.
  var lineWithExtraBrace: Int? {
    guard problems.count(where: { $0.kind == .unexpectedClose }) == 1 else { return nil }
    return sections.compactMap { section -> Int? in
      guard let open = section.openLine, let close = section.closeLine else { return nil }
      return indentation(ofLine: close) > indentation(ofLine: open) ? close : nil
    }.min()
  }

  /// Returns the index of the first line that is not indented as a part of a section.
  ///
  /// Nil if there is none, or if the lines of a top-level section are not indented.
  func firstLine(after section: Section) -> Int? {
    guard let open = section.openLine else { return nil }
    let depth = indentation(ofLine: open)
    let statements = lines.indices[(open + 1)...].lazy.filter { !lines[$0].isBlankOrComment }
    guard let end = statements.first(where: { indentation(ofLine: $0) <= depth }) else {
      return nil
    }
    let isFlat = depth == 0 && end == statements.first
    return isFlat ? nil : end
  }

  private func hasTakenBraceOfParent(_ section: Section, _ parent: Section) -> Bool {
    guard let open = section.openLine, let close = section.closeLine,
      let outer = parent.openLine.map(indentation)
    else { return false }
    return indentation(ofLine: open) > outer && indentation(ofLine: close) == outer
  }

  /// Returns the columns before the text of a line; a tab counts as eight.
  private func indentation(ofLine index: Int) -> Int {
    self[lines[index].content].prefix { $0.isBlank }.reduce(0) { columns, byte in
      columns + (byte == .tab ? 8 : 1)
    }
  }
}
