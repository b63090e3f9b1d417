/// The keys in each section, for repairs that rename a key or section.
///
/// Such a repair must not make a second line for a key, since only one of the two would count.
struct KeyNameClashIndex {
  /// A name in a section, or in sections that the daemon merges.
  private struct NameInSection: Hashable {
    let section: Int
    let name: String
  }

  /// Maps the index of each merged section to the index of the first section it is merged with.
  private let firsts: [Int: Int]
  private let places: Set<NameInSection>

  /// The full names of the keys in sections that the daemon merges by their path.
  private let merged: Set<String>

  init(_ subject: RuleSubject) {
    var firsts: [Int: Int] = [:]
    var byPath: [String: Int] = [:]
    for (index, section) in subject.sections.enumerated() where section.isMerged {
      firsts[index] = byPath[section.path, default: index]
      byPath[section.path] = firsts[index]
    }
    for sections in subject.configuration.projection.interfaceSections.values {
      for section in sections { firsts[section] = sections.first }
    }
    self.firsts = firsts
    places = Set(
      subject.keys.map { NameInSection(section: firsts[$0.section] ?? $0.section, name: $0.name) })
    merged = Set(subject.keys.filter(\.home.isMerged).map(\.fullPath))
  }

  /// Returns the index of a key's section; of sections that the daemon merges, the first one.
  func section(of key: KeyInSection) -> Int { firsts[key.section] ?? key.section }

  /// Returns true if the section of `key` has a key with this name.
  func has(_ name: String, besides key: KeyInSection) -> Bool {
    places.contains(NameInSection(section: section(of: key), name: name))
  }

  /// Returns true if sections that the daemon merges have a key with this full name.
  func has(_ fullPath: String) -> Bool { merged.contains(fullPath) }
}
