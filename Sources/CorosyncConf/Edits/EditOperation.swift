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
  /// Returns `document` with the change and the next `config_version`, even if nothing else changes.
  package func applyRaisingVersion(to document: Document) throws(EditError) -> Document {
    let old = Configuration(document)
    let changed = try apply(to: document)
    let changedVersion = Configuration(changed).totem.configVersion?.value
    try old.requireReadableVersion(unlessCorrectedTo: changedVersion)
    let lastVersion = old.totem.configVersion?.value ?? changedVersion ?? 0
    return try SetConfigVersion.after([lastVersion]).apply(to: changed)
  }

  /// Returns `document` with the change, without raising `config_version`.
  ///
  /// Throws ``EditError`` if the change can't be made. Always throws if corosync parses the
  /// sections differently from how they appear, since the right place for a change can't be found
  /// then.
  public func apply(to document: Document) throws(EditError) -> Document {
    try apply(in: DocumentIndex(document))
  }

  /// Does the work of ``apply(to:)`` for a document that is indexed already.
  func apply(in index: DocumentIndex) throws(EditError) -> Document {
    let document = index.document
    if document.misopenedSection != nil || document.hidesSections {
      throw .notWellFormed(problems: max(1, document.problems.count))
    }
    return try applied(in: index)
  }

  /// Does the work of ``apply(to:)`` without checking that corosync sees the sections as they are
  /// written.
  func applied(to document: Document) throws(EditError) -> Document {
    try applied(in: DocumentIndex(document))
  }

  private func applied(in index: DocumentIndex) throws(EditError) -> Document {
    let edits = try edits(in: index)
    do {
      return try index.document.edited(edits)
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
