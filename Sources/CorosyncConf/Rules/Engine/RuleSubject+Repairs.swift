/// Repairs for findings.
///
/// A repair may remove something that the file's author wanted, unless `isSafe` is true.
extension RuleSubject {
  /// Returns a repair that makes a change; empty if the change can't be made or alters nothing.
  func applying(_ change: some EditOperation, _ title: String) -> [Diagnostic.FixIt] {
    guard let edits = try? change.edits(in: index), !edits.isEmpty else { return [] }
    return [Diagnostic.FixIt(title, isSafe: false, changesMap: true, edits: edits)]
  }

  /// Returns a repair that sets a key to a value.
  ///
  /// Empty if the key can't be set, or if the section has a misspelt key that was meant as this
  /// one.
  func setting(_ path: String, to value: String, _ title: String) -> [Diagnostic.FixIt] {
    let path = ConfigurationPath(stringLiteral: path)
    return hasMisspelling(of: path) ? [] : applying(SetKey(path, to: value), title)
  }

  private func hasMisspelling(of path: ConfigurationPath) -> Bool {
    guard let section = path.parent?.names, RepeatableSection(names: section) == nil else {
      return false
    }
    return unknownKeys.contains { $0.path == section && $0.nearestNames.first == path.last.name }
  }

  /// Returns a repair that removes a key everywhere; empty if that is impossible.
  func unsetting(_ path: String, _ title: String = "remove the key") -> [Diagnostic.FixIt] {
    applying(UnsetKey(ConfigurationPath(stringLiteral: path)), title)
  }

  /// Returns a repair that renames a key; nil if the daemon refuses its value under the new name.
  func renaming(_ key: KeyInSection, to name: String) -> [Diagnostic.FixIt]? {
    let value = document.text(key.valueRange)
    if Catalogue.key(name, inSection: key.path)?.isRefused(value, by: self) == true { return nil }
    return replacing(key.nameRange, with: name, "rename the key to \"\(name)\"")
  }

  /// Returns a repair that removes a key of a link from all sections `interface` of that link.
  ///
  /// If only the line that counts were removed, another line with the key would take effect.
  func removingKey(
    _ name: String, of link: LinkNumber, at place: Range<Int>
  ) -> [Diagnostic.FixIt] {
    let sections = Set(projection.interfaceSections[link.rawValue] ?? [])
    var lines = Set(keys.filter { sections.contains($0.section) && $0.name == name }.map(\.line))
    if let line = document.lineIndex(at: place.lowerBound) { lines.insert(line) }
    return removingLines(lines.sorted())
  }

  /// Returns a repair that removes a section with everything in it; empty if the section is not
  /// closed.
  func removingSection(_ section: Section) -> [Diagnostic.FixIt] {
    guard let open = section.openLine, let close = section.closeLine else { return [] }
    return removingLines(open...close, "remove the section")
  }

  func removingLines(
    _ lines: some Sequence<Int>, changesMap: Bool = true, _ title: String = "remove the key"
  ) -> [Diagnostic.FixIt] {
    let edits = lines.map { SourceEdit.remove(document.lines[$0].range) }
    return [Diagnostic.FixIt(title, isSafe: false, changesMap: changesMap, edits: edits)]
  }

  func replacing(
    _ range: Range<Int>, with text: String, isSafe: Bool = false, _ title: String? = nil
  ) -> [Diagnostic.FixIt] {
    let edit = SourceEdit(range: range, replacement: text.utf8)
    let title = title ?? "change it to \"\(text)\""
    return [Diagnostic.FixIt(title, isSafe: isSafe, changesMap: true, edits: [edit])]
  }
}
