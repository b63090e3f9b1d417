enum UnknownSectionRule: Rule {
  static let ids: [RuleID] = ["unknown-section"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A section that no corosync component reads.",
    why: "corosync stores its keys as strings and never reads them. Names are case-sensitive: "
      + "Totem is not totem.",
    example: ExampleBuilder.tail("qourum {", "  two_node: 1", "}"),
    fix:
      "Spell the name as in corosync.conf(5), move the section to where it belongs, or remove it.",
    source: "corosync.conf(5); coroparse.c main_config_parser_cb")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let document = subject.document
    let sections = subject.sections
    let unknown = document.sections.indices.dropFirst().filter { index in
      let section = document.sections[index]
      guard !sections[index].isKnown, !sections[index].isReserved,
        let parent = section.parent, sections[parent].isKnown
      else { return false }
      return !sections[index].path.hasPrefix("resources.process.")
        && document.lostKey(openedBy: section) == nil
    }
    if unknown.isEmpty { return [] }
    let taken = takenPaths(subject)
    return unknown.map { index in
      let name = document.sections[index].name
      let path = sections[index].path
      let near = proposals(for: path)
      let proposal = near.isEmpty ? "remove it" : "did you mean \(quoted(near))?"
      let meant = taken.contains(path) ? nil : near.first
      return finding(
        at: name, "section \"\(subject.secrets.redacted(path))\" is unknown; \(proposal)",
        fixIts: meant.map { fixIts($0, path, name, subject) } ?? [])
    }
  }

  /// Returns the paths of the unknown sections that can't be renamed without repeating a key.
  private static func takenPaths(_ subject: RuleSubject) -> Set<String> {
    // For each section, the path of the outermost unknown section around it, or its own path if
    // only the section itself is unknown; nil if all are known.
    var unknown: [String?] = []
    for (home, section) in zip(subject.sections, subject.document.sections) {
      let outer = section.parent.flatMap { unknown[$0] }
      let own = home.isKnown ? nil : home.path
      unknown.append(outer ?? own)
    }
    let places = KeyNameClashIndex(subject)
    let keys = Dictionary(grouping: subject.keys) { unknown[$0.section] }
    return Set(
      keys.compactMap { path, keys in
        guard let path, let near = proposals(for: path).first,
          keys.contains(where: { places.has(near + $0.fullPath.dropFirst(path.count)) })
        else { return nil }
        return path
      })
  }

  static func proposals(for path: String) -> [String] {
    // Don't propose a section that encloses the unknown one.
    let near = Catalogue.nearestSections(to: path).filter { !path.hasPrefix("\($0).") }
    if !near.isEmpty { return near }
    // The right name in the wrong place.
    let name = path.split(separator: ".").last.map(String.init) ?? path
    return Catalogue.sections.map(\.name).filter { home in
      let hasSameName = home == name || home.hasSuffix(".\(name)")
      return hasSameName && home != path
    }
  }

  /// Returns a repair if only the last part of the path is wrong.
  private static func fixIts(
    _ near: String, _ path: String, _ range: Range<Int>, _ subject: RuleSubject
  ) -> [Diagnostic.FixIt] {
    let right = near.split(separator: ".")
    let wrong = path.split(separator: ".")
    guard right.dropLast() == wrong.dropLast(), let name = right.last else { return [] }
    return subject.replacing(range, with: String(name), "rename the section to \"\(name)\"")
  }
}
