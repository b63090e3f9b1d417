import CorosyncConf

/// Completions of keys, values and sections.
extension FileOpenInEditor {
  /// Returns the completions at a position.
  ///
  /// Behind a colon these are the values that the key accepts. Elsewhere they are the keys and
  /// sections that the section around the position accepts and does not have yet.
  func completions(at position: LSPPosition, withCursor hasCursor: Bool) -> [LSPCompletionItem] {
    if isTooLarge { return [] }
    let line = text.line(position.line)
    let cursor = text.offset(of: position)
    let start = document[line].firstIndex { !$0.isBlank } ?? line.upperBound
    let typed = line.lowerBound..<cursor
    if document[typed].contains(where: { [.numberSign, .openBrace, .closeBrace].contains($0) }) {
      return []
    }
    let section = section(before: line.lowerBound)
    if let colon = document[typed].firstIndex(of: .colon) {
      return words(of: start..<colon, in: section, at: cursor, behind: colon, to: line.upperBound)
    }
    let rest = document[min(start, cursor)..<line.upperBound]
    let end = rest.firstIndex { $0 == .colon || $0 == .openBrace || $0.isBlank }
    let name = text.range(rest.startIndex..<max(end ?? line.upperBound, cursor))
    let isNamed = document[line].contains { $0 == .colon || $0 == .openBrace }
    return keys(in: section, besides: line, at: name, isNamed: isNamed)
      + sections(in: section, at: name, isNamed: isNamed, hasCursor: hasCursor)
  }

  /// Returns the index of the section around the line that starts at an offset, whatever that line
  /// contains.
  private func section(before offset: Int) -> Int {
    guard offset > 0, let index = document.lineIndex(at: offset - 1) else { return 0 }
    let line = document.lines[index]
    guard line.kind == .close else { return line.section }
    return document.sections[line.section].parent ?? 0
  }

  /// Returns the names of a section and those around it, joined by dots.
  func path(ofSection section: Int) -> String {
    document.path(ofSection: section).map { document.text($0) }.joined(separator: ".")
  }

  private func words(
    of name: Range<Int>, in section: Int, at cursor: Int, behind colon: Int, to end: Int
  ) -> [LSPCompletionItem] {
    let name = document.text(name).filter { !$0.isWhitespace }
    guard let key = Catalogue.key(name, inSection: path(ofSection: section)) else { return [] }
    // Editors ignore a completion that begins behind the cursor.
    let start = min(document[colon + 1..<end].firstIndex { !$0.isBlank } ?? end, cursor)
    let range = text.range(start..<end)
    return key.meantValues(transport: configuration.totem.transport, in: document.release).words
      .map { word in
        LSPCompletionItem(
          label: word, kind: .word, detail: key.summary,
          textEdit: LSPTextEdit(range: range, newText: start == colon + 1 ? " \(word)" : word))
      }
  }

  // MARK: Names

  private func keys(
    in section: Int, besides line: Range<Int>, at range: LSPRange, isNamed: Bool
  ) -> [LSPCompletionItem] {
    let path = path(ofSection: section)
    let present = namesOfKeys(in: section, besides: line)
    return Catalogue.keys.filter { $0.section == path && isOffered($0) }.flatMap { key in
      // Numbered keys such as `ringX_addr` are offered for one more link than the file has.
      let names = Catalogue.spellings(of: key.name).prefix(configuration.links.count + 1)
      // The daemon uses every line with such a key, not only the last one.
      let isCollected = RepeatableKey(names: key.fullName) != nil
      return names.filter { !present.contains($0) || isCollected }.map { name in
        LSPCompletionItem(
          label: name, kind: .key, detail: key.summary,
          documentation: KeyExplanation(key, in: document.release).lines.dropFirst()
            .joined(separator: "\n"),
          textEdit: LSPTextEdit(range: range, newText: isNamed ? name : "\(name): "))
      }
    }
  }

  /// Returns the keys that a section has, including those of the sections that corosync merges with
  /// it, but not the key in the line that is being edited.
  private func namesOfKeys(in section: Int, besides editedLine: Range<Int>) -> Set<String> {
    let path = path(ofSection: section)
    let isMerged = !path.isEmpty && Catalogue.section(path)?.repetition == .merged
    let sections = isMerged ? configuration.index.sections(path) : [section]
    var names: Set<String> = []
    for index in sections.flatMap({ configuration.index.pairs[$0] }) {
      let name = document.lines[index].name
      if !editedLine.contains(name.lowerBound) { names.insert(document.text(name)) }
    }
    return names
  }

  /// Returns true if a key is documented and works with the file's corosync release and transport.
  private func isOffered(_ key: CatalogueKey) -> Bool {
    key.isForFiles && !key.manPages.isEmpty && key.isKnown(in: document.release)
      && (configuration.totem.transport.map(key.isUsed(by:)) ?? true)
  }

  private func hasOfferedKey(within path: String) -> Bool {
    Catalogue.keys.contains { key in
      let isWithin = "\(key.section).".hasPrefix("\(path).")
      return isWithin && isOffered(key)
    }
  }

  private func sections(
    in section: Int, at range: LSPRange, isNamed: Bool, hasCursor: Bool
  ) -> [LSPCompletionItem] {
    let path = path(ofSection: section)
    let offered = Catalogue.sections.filter { inner in
      guard inner.parent == path else { return false }
      let canBeAdded =
        inner.repetition != .merged || configuration.index.sections(inner.name).isEmpty
      return canBeAdded && hasOfferedKey(within: inner.name)
    }
    return offered.map { inner in
      let name = String(inner.name.split(separator: ".").last ?? "")
      let opening = hasCursor ? " {\n\t$0\n}" : " {"
      let end = isNamed ? "" : opening
      return LSPCompletionItem(
        label: name, kind: .section, detail: inner.summary,
        textEdit: LSPTextEdit(range: range, newText: name + end),
        insertTextFormat: hasCursor ? 2 : 1)
    }
  }
}
