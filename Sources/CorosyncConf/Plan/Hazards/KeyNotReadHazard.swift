/// A new key that nothing reads because it is misspelt, in a wrong section or at the top level.
///
/// The daemon stores it as text and goes on with the old setting. Other unknown keys may belong to
/// a newer release and are accepted.
enum KeyNotReadHazard: HazardRule {
  static let ids: [Hazard.ID] = [.keyNotRead]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    // A misspelt section is one mistake, however many keys it has.
    var reportedSections: Set<String> = []
    var hazards: [Hazard] = []
    for key in MisnamedKey.added(to: subject.new, since: subject.old) {
      let section = key.names.split(separator: ".").dropLast().joined(separator: ".")
      let isInUnknownSection = !section.isEmpty && Catalogue.section(section) == nil
      if isInUnknownSection, !reportedSections.insert(section).inserted { continue }
      hazards.append(hazard(key.message, advice: key.advice, at: key.range))
    }
    return hazards
  }
}

/// A key that nothing reads, with the keys that its author probably meant.
package struct MisnamedKey: Sendable {
  /// The path of the key, with the names of its sections and without selectors.
  package let names: String

  /// The keys that were probably meant, the best one first; at least one.
  ///
  /// Each is the path of a key, or its name alone if the section is right.
  package let meant: [String]

  /// The mistake, in one clause.
  let message: String

  var advice: String { "use \(list(meant.map { "\"\($0)\"" }, "or"))" }

  /// The range of the name in the file.
  let range: Range<Int>

  /// Returns the unread keys that `new` has and `old` does not.
  ///
  /// Takes time in proportion to the files.
  package static func added(to new: Configuration, since old: Configuration) -> [MisnamedKey] {
    let found = new.keysWithoutEntry
    if found.isEmpty { return [] }
    let known = Set(old.keysWithoutEntry.map(\.fullPath))
    return found.filter { !known.contains($0.fullPath) }.compactMap { MisnamedKey($0, new.secrets) }
  }

  private init?(_ key: KeyInSection, _ secrets: Secrets) {
    meant = key.home.known == nil ? Self.meant(inUnknownSection: key) : Self.meant(by: key)
    if meant.isEmpty { return nil }
    names = key.fullPath
    range = key.nameRange
    message = "corosync ignores the key \"\(secrets.redacted(key.name))\" \(key.place(secrets))"
  }

  private static func meant(by key: KeyInSection) -> [String] {
    guard key.isUnknown else { return [] }
    if let homes = MisplacedKeyRule.homes(of: key) { return homes.map { "\($0).\(key.name)" } }
    if !key.path.isEmpty {
      return key.nearestNames.filter { Catalogue.areClose($0, key.name) }
    }
    // A key at the top level may be both misspelt and outside of its section.
    var paths: [String] = []
    for (name, homes) in MisplacedKeyRule.outermost where Catalogue.areClose(name, key.name) {
      paths += homes.map { "\($0).\(name)" }
    }
    return paths.sorted()
  }

  /// Returns the keys that were probably meant by a key in an unknown section.
  ///
  /// They are looked for in known sections with the same or nearly the same name.
  private static func meant(inUnknownSection key: KeyInSection) -> [String] {
    if key.isReserved { return [] }
    func last(_ path: String) -> String { String(path.split(separator: ".").last ?? "") }
    let similarSections = UnknownSectionRule.proposals(for: key.path).filter { section in
      last(section) == last(key.path) || Catalogue.areClose(last(section), last(key.path))
    }
    return similarSections.filter { Catalogue.key(key.name, inSection: $0)?.isWildcard == false }
      .map { "\($0).\(key.name)" }
  }
}

extension Configuration {
  /// The keys that have no entry in the catalogue, or only match an entry for any name (`*`).
  fileprivate var keysWithoutEntry: [KeyInSection] {
    document.lines.enumerated().compactMap { index, line in
      guard line.kind == .pair else { return nil }
      let home = projection.sections[line.section]
      let name = document[line.name]
      let known = home.key(name.span)
      guard known?.isWildcard ?? true else { return nil }
      return KeyInSection(
        line: index, section: line.section, home: home, name: document.text(line.name),
        known: known, nameRange: line.name, valueRange: line.value)
    }
  }
}
