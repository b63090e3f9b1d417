import CorosyncConf

/// Completions of keys, values and sections.
extension FileOpenInEditor {
  /// Returns the completions at a position.
  ///
  /// Behind a colon these are the values that the key accepts. Elsewhere they are the keys and
  /// sections that the section around the position accepts and does not have yet.
  ///
  /// `takesSnippets` is true if a completion can tell the editor where to put the cursor.
  func completions(at position: LSPPosition, takesSnippets: Bool) -> [LSPCompletionItem] {
    if isTooLarge { return [] }
    let line = text.line(position.line)
    let cursor = text.offset(of: position)
    let textStart = document[line].firstIndex { !$0.isBlank } ?? line.upperBound
    let beforeCursor = document[line.lowerBound..<cursor]
    let isBehindCommentOrBrace = beforeCursor.contains {
      [.numberSign, .openBrace, .closeBrace].contains($0)
    }
    if isBehindCommentOrBrace { return [] }
    let section = section(before: line.lowerBound)
    if let colon = beforeCursor.firstIndex(of: .colon) {
      return values(
        ofKey: textStart..<colon, in: section, at: cursor, behind: colon, to: line.upperBound)
    }

    // A name replaces the first word of the line, and at least everything up to the cursor.
    let fromWord = document[min(textStart, cursor)..<line.upperBound]
    let wordEnd = fromWord.firstIndex { $0 == .colon || $0 == .openBrace || $0.isBlank }
    let replaced = text.range(fromWord.startIndex..<max(wordEnd ?? line.upperBound, cursor))
    // If the line has its colon or brace already, only the name is written.
    let hasSeparator = document[line].contains { $0 == .colon || $0 == .openBrace }
    return keys(in: section, besides: line, at: replaced, hasSeparator: hasSeparator)
      + sections(
        in: section, at: replaced, hasSeparator: hasSeparator, takesSnippets: takesSnippets)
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

  /// Returns the words that a key accepts; each replaces the value between `colon` and `end`.
  private func values(
    ofKey nameRange: Range<Int>, in section: Int, at cursor: Int, behind colon: Int, to end: Int
  ) -> [LSPCompletionItem] {
    let name = document.text(nameRange).filter { !$0.isWhitespace }
    guard let key = Catalogue.key(name, inSection: path(ofSection: section)) else { return [] }
    // Editors ignore a completion that begins behind the cursor.
    let start = min(document[colon + 1..<end].firstIndex { !$0.isBlank } ?? end, cursor)
    let range = text.range(start..<end)
    let needsSpace = start == colon + 1
    return key.meantValues(transport: configuration.totem.transport, in: document.release).words
      .map { word in
        LSPCompletionItem(
          label: word, kind: .word, detail: key.summary,
          textEdit: LSPTextEdit(range: range, newText: needsSpace ? " \(word)" : word))
      }
  }

  // MARK: Names

  private func keys(
    in section: Int, besides line: Range<Int>, at range: LSPRange, hasSeparator: Bool
  ) -> [LSPCompletionItem] {
    let path = path(ofSection: section)
    let present = namesOfKeys(in: section, besides: line)
    return Catalogue.keys.filter { $0.section == path && isOffered($0) }.flatMap { key in
      // Numbered keys such as `ringX_addr` are offered for one more link than the file has.
      let names = Catalogue.spellings(of: key.name).prefix(configuration.links.count + 1)
      // A key that the section has is only offered again if the daemon uses all of its lines.
      let isRepeatable = RepeatableKey(names: key.fullName) != nil
      return names.filter { !present.contains($0) || isRepeatable }.map { name in
        LSPCompletionItem(
          label: name, kind: .key, detail: key.summary,
          documentation: KeyExplanation(key, in: document.release).lines.dropFirst()
            .joined(separator: "\n"),
          textEdit: LSPTextEdit(range: range, newText: hasSeparator ? name : "\(name): "))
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
    in section: Int, at range: LSPRange, hasSeparator: Bool, takesSnippets: Bool
  ) -> [LSPCompletionItem] {
    let path = path(ofSection: section)
    let offered = Catalogue.sections.filter { inner in
      guard inner.parent == path else { return false }
      // corosync would merge a second section of this kind with the first, so none is offered.
      let canBeAdded =
        inner.repetition != .merged || configuration.index.sections(inner.name).isEmpty
      return canBeAdded && hasOfferedKey(within: inner.name)
    }
    // The protocol's numbers for plain text and for a snippet, in which `$0` is the cursor.
    let (plainTextFormat, snippetFormat) = (1, 2)
    return offered.map { inner in
      let name = String(inner.name.split(separator: ".").last ?? "")
      let opening = takesSnippets ? " {\n\t$0\n}" : " {"
      let end = hasSeparator ? "" : opening
      return LSPCompletionItem(
        label: name, kind: .section, detail: inner.summary,
        textEdit: LSPTextEdit(range: range, newText: name + end),
        insertTextFormat: takesSnippets ? snippetFormat : plainTextFormat)
    }
  }
}
