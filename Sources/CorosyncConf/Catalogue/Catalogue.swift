/// All keys and sections that a corosync configuration can have.
///
/// This is the only place in the package that knows the names, types, limits and defaults of keys.
/// The catalogue describes the versions 3.1.x, and marks the keys that only older versions have.
public enum Catalogue {
  /// All keys, grouped by section; their order has no other meaning.
  public static let keys: [CatalogueKey] = tables.joined().enumerated()
    .map { number, row in CatalogueKey(row, number: number) }

  private static var tables: [[CatalogueKeyTableRow]] {
    [
      totem, totemCrypto, totemTimers, totemKnet, totemLegacy, interface, member, nodelist, node,
      quorum, device, deviceNet, heuristics, deviceDisk, logging, subsystem, loggingDaemon, uidgid,
      system, nozzle, resources, memoryUsed, load, process, processMemory, loadTest, mapOnly,
      legacy,
    ]
  }

  /// The indices in ``keys``, by the keys' names in the daemon's map.
  ///
  /// The keys of links can't be looked up here, because their names include the number of the link.
  /// Each has an empty name in the table, so that the other keys keep their indices.
  static let mapNames = NameToIndexTable(
    keys.map { $0.cmapKey.hasPrefix("totem.interface.N.") ? "" : $0.cmapKey })

  /// The entry for the name of a key in a section.
  ///
  /// `ring1_addr` gives the entry `ringX_addr`, `exec_ping` gives `exec_NAME`. In a section that
  /// accepts any name, unknown names give the entry `*`. Takes constant time.
  ///
  /// - Parameters:
  ///   - name: the name as written in the file.
  ///   - path: the path of the section, such as `totem.interface`; empty for the top level.
  /// - Returns: nil if the section does not accept the name.
  public static func key(_ name: String, inSection path: String) -> CatalogueKey? {
    let name = name.utf8
    return SectionPathWithFacts.named(path)?.key(name.span)
  }

  /// Returns the entry for the key that a path leads to; nil if there is none.
  package static func key(at path: ConfigurationPath) -> CatalogueKey? {
    key(path.last.name, inSection: path.parent?.names ?? "")
  }

  /// The entry for a name in the daemon's map; nil if no key of a file is stored under this name.
  public static func key(for cmapKey: CmapKey) -> CatalogueKey? {
    let (section, name) = sectionAndName(of: cmapKey.description)
    return key(name, inSection: section) ?? wildcardEntry(above: section)
  }

  /// The section and key of a file that are stored under a name in the map.
  ///
  /// Removes the numbers of links and nodes and the names of subsystems and daemons, which the
  /// daemon's parser adds. Source: coroparse.c main_config_parser_cb.
  private static func sectionAndName(of cmapKey: String) -> (section: String, name: String) {
    var parts = cmapKey.split(separator: ".", omittingEmptySubsequences: false)
    switch (parts[0], parts.dropFirst().first) {
    case ("totem", "interface") where parts.count > 2 && parts[2].utf8.isNumber:
      // totem.interface.LINK.NAME, or totem.interface.LINK.member.POSITION
      if parts.count == 3 { return ("totem.interface", "linknumber") }
      if parts.count == 5, parts[3] == "member", parts[4].utf8.isNumber { parts[4] = "memberaddr" }
      parts.remove(at: 2)
    case ("nodelist", "node") where parts.count > 3 && parts[2].utf8.isNumber:
      // nodelist.node.POSITION.NAME
      parts.remove(at: 2)
    case ("logging", "logger_subsys"), ("logging", "logging_daemon"):
      // logging.logger_subsys.SUBSYSTEM.NAME, where SUBSYSTEM can have dots
      if parts.count > 3 { parts.removeSubrange(2..<parts.count - 1) }
    case ("uidgid", "config") where parts.count == 4:
      // uidgid.config.NAME.ID
      parts = [parts[0], parts[2]]
    default: break
    }
    return (parts.dropLast().joined(separator: "."), String(parts[parts.count - 1]))
  }

  /// Returns the entry `*` of the nearest enclosing section whose subsections can have any name.
  private static func wildcardEntry(above path: String) -> CatalogueKey? {
    var parts = path.split(separator: ".")
    while !parts.isEmpty {
      parts.removeLast()
      let outer = parts.joined(separator: ".")
      if sectionsWithFreeSubsections.contains(outer) { return key("*", inSection: outer) }
    }
    return nil
  }

  /// Sections whose subsections can have any name.
  private static let sectionsWithFreeSubsections: Set<String> = [
    "resources.process", "nodelist.node",
  ]

  /// The names that were probably meant by a misspelt key, at most three, best first; may be empty.
  ///
  /// A third of the letters of `name` can be wrong, missing, extra or swapped with the next one: at
  /// least one letter and at most three. A wrong case counts half. Removed keys are never proposed.
  package static func nearestKeys(to name: String, inSection path: String) -> [String] {
    let candidates = keys.filter { key in
      key.section == path && key.origin == .file && !key.isWildcard && !key.isLegacy
    }
    return nearest(to: name, in: candidates.flatMap { spellings(of: $0.name) })
  }

  /// The names of a key in a file: `ring0_addr` to `ring7_addr` for the entry `ringX_addr`.
  ///
  /// Empty for `exec_NAME`, whose names the user chooses.
  package static func spellings(of name: String) -> [String] {
    switch name {
    case "ringX_addr": (0...7).map { "ring\($0)_addr" }
    case "exec_NAME": []
    default: [name]
    }
  }

  /// The section paths that were probably meant by a misspelt one, at most three, best first; may
  /// be empty.
  package static func nearestSections(to path: String) -> [String] {
    nearest(to: path, in: sections.lazy.filter { !$0.isLegacy && !$0.name.isEmpty }.map(\.name))
  }

  /// The most similar words from a list, at most three, best first; may be empty.
  package static func nearest(to word: String, in candidates: some Sequence<String>) -> [String] {
    let letters = Array(word.utf8)
    guard !letters.isEmpty, letters.count <= 64 else { return [] }
    let allowedMistakes = min(3, max(1, letters.count / 3))
    let limit = allowedMistakes * EditDistance.unit
    let scored = candidates.compactMap { candidate -> (name: String, distance: Int)? in
      let distance = EditDistance.between(letters, Array(candidate.utf8), limit: limit)
      return distance.map { (candidate, $0) }
    }
    return scored.sorted { ($0.distance, $0.name) < ($1.distance, $1.name) }.prefix(3).map(\.name)
  }

  /// True if two names differ only in case, in the order of their letters or in one extra letter.
  ///
  /// Names of six or more letters can have one different letter instead.
  package static func areClose(_ left: String, _ right: String) -> Bool {
    let one = Array(left.lowercased().utf8)
    let other = Array(right.lowercased().utf8)
    if one == other { return true }
    if one.count == other.count {
      let wrong = zip(one, other).count { letter, otherLetter in letter != otherLetter }
      let hasSwappedLetters = one.sorted() == other.sorted() && one.count > 3
      let hasOneWrongLetter = wrong == 1 && one.count > 5
      return hasSwappedLetters || hasOneWrongLetter
    }
    guard abs(one.count - other.count) == 1, min(one.count, other.count) > 3 else { return false }
    let (short, long) = one.count < other.count ? (one, other) : (other, one)
    let commonLength = zip(short, long).prefix { $0 == $1 }.count
    // The letter of `long` after the common start is the extra one; the rests must be equal.
    return short[commonLength...].elementsEqual(long[(commonLength + 1)...])
  }
}
