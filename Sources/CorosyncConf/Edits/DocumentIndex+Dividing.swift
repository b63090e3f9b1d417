extension DocumentIndex {
  /// Returns edits that split a section into several before some of its keys.
  ///
  /// The section must have a closing brace and no inner section. `keys` are the line indices of the
  /// keys that start a new section, never the first key. Comments right above such a key move into
  /// the new section too.
  package func dividing(_ section: Int, before keys: [Int]) -> [SourceEdit] {
    let own = document.sections[section]
    let siblings = children[own.parent ?? 0].filter {
      document[document.sections[$0].name] == document[own.name]
    }
    let template = SectionLayoutToCopy(like: section, among: siblings, in: self)
    return keys.flatMap { edits(before: $0, template) }
  }

  private func edits(before key: Int, _ template: SectionLayoutToCopy) -> [SourceEdit] {
    // The old section ends above the key's comments and blank lines, and the new one starts below
    // those blank lines.
    var end = key
    while document.lines[end - 1].isBlankOrComment { end -= 1 }
    let start = (end...key).first { document.lines[$0].kind != .blank } ?? key
    let closingPlace = document.lines[end].range.lowerBound
    let openingPlace = document.lines[start].range.lowerBound
    if start > end {
      return [
        .insert(template.closing, at: closingPlace), .insert(template.opening, at: openingPlace),
      ]
    }
    return [.insert(template.closing + template.gap + template.opening, at: closingPlace)]
  }
}
