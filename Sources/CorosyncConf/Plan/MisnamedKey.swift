/// A key that nothing reads, with the keys that its author probably meant.
package struct MisnamedKey: Sendable {
  /// The path of the key, with the names of its sections and without selectors.
  package let names: String

  /// The keys that were probably meant, the best one first; may be empty.
  ///
  /// Each is the path of a key, or its name alone if the section is right.
  package let meant: [String]

  /// The mistake, in one clause.
  let message: String

  /// What to do in the file, in one clause.
  let advice: String

  /// The range of the name in the file.
  let range: Range<Int>

  /// Returns the unread keys that `new` has and `old` does not.
  ///
  /// In a whole file, a new section can be that of another program. It can't if the keys
  /// `areSetByPath`. Takes time in proportion to the files.
  package static func added(to new: Configuration, since old: Configuration, areSetByPath: Bool)
    -> [MisnamedKey]
  {
    let found = new.keysWithoutEntry
    if found.isEmpty { return [] }
    let known = Set(old.keysWithoutEntry.map(\.fullPath))
    let finder = CorrectionFinder(from: old, to: new, areSetByPath: areSetByPath)
    let secrets = new.secrets
    return found.compactMap { key in
      guard !known.contains(key.fullPath), let correction = finder.correction(of: key) else {
        return nil
      }
      return MisnamedKey(
        names: key.fullPath, meant: correction.meant,
        message: "corosync ignores the key \"\(secrets.redacted(key.name))\" \(key.place(secrets))",
        advice: correction.advice, range: key.nameRange)
    }
  }
}

/// The keys that an unread key was meant as, and the way to get there.
private struct Correction {
  let meant: [String]
  let advice: String

  /// Returns nil if no key was meant.
  init?(_ meant: [String], advice: @autoclosure () -> String) {
    if meant.isEmpty { return nil }
    self.meant = meant
    self.advice = advice()
  }

  /// The correction of a key that resembles no other.
  static let removal = Correction()

  private init() {
    meant = []
    advice = "check the name with \"corosync-edit explain\", or leave the key out"
  }

  /// Other names in the same section.
  init?(names: [String]) {
    self.init(names, advice: "use \(list(names.map { "\"\($0)\"" }, "or"))")
  }

  /// Keys of other sections.
  init?(keys: [(section: String, name: String)]) {
    let places = keys.map { "\"\($0.name)\" in section \"\($0.section)\"" }
    self.init(keys.map { "\($0.section).\($0.name)" }, advice: "put \(list(places, "or"))")
  }
}

/// Finds what the unread keys of a new file were meant as.
private struct CorrectionFinder {
  private static let nodeSection = "nodelist.node"

  /// The name of a node, by the path of each new section that may have been meant as that node.
  private var nodeNames: [String: String] = [:]

  /// The names of the keys in each node, by the index of its section.
  private var keysOfNodes: [Int: Set<String>] = [:]
  private let secrets: Secrets

  /// A section that the file has already may belong to another program, whatever its name is.
  private let oldSections: Set<String>
  private let areSetByPath: Bool

  init(from old: Configuration, to new: Configuration, areSetByPath: Bool) {
    secrets = new.secrets
    oldSections = Set(old.projection.sections.map(\.path))
    self.areSetByPath = areSetByPath
    for name in new.nodes.compactMap(\.name?.withoutSecret) {
      let paths = ["", "node.", "nodelist.", "nodelist.node."].map { $0 + name }
      for path in paths where !oldSections.contains(path) { nodeNames[path] = name }
    }
    for line in new.document.lines where line.kind == .pair {
      guard new.projection.sections[line.section].path == Self.nodeSection else { continue }
      keysOfNodes[line.section, default: []].insert(new.document.text(line.name))
    }
  }

  /// Returns nil for a key that another program may read, or that has a finding of its own.
  func correction(of key: KeyInSection) -> Correction? {
    if let evident = evidentCorrection(of: key) { return evident }
    return isAccepted(key) ? nil : correction(byNameOf: key) ?? .removal
  }

  private func evidentCorrection(of key: KeyInSection) -> Correction? {
    guard key.home.isKnown else {
      return correction(inNodeByName: key) ?? correction(ofSectionAround: key)
    }
    guard key.isUnknown else { return nil }
    if key.isAddressPlaceholder { return Correction(names: firstMissingAddress(besides: key)) }
    if let homes = MisplacedKeyRule.homes(of: key) {
      return Correction(keys: homes.map { ($0, key.name) })
    }
    return key.path.isEmpty ? correction(atTopLevel: key) : Correction(names: names(meantBy: key))
  }

  private func isAccepted(_ key: KeyInSection) -> Bool {
    if key.isReserved { return false }
    if key.isReadByTools || key.isDottedPath { return true }
    if let section = key.home.known { return key.home.isFree || section.isLegacy }
    return oldSections.contains(key.path) || !areSetByPath
  }

  /// Finds the key by its name alone, as in `runtime.config.totem.token` or `totem_token`.
  private func correction(byNameOf key: KeyInSection) -> Correction? {
    let name = key.name.lowercased()
    if let homes = MisplacedKeyRule.outermost[name] {
      return Correction(keys: homes.map { ($0, name) })
    }
    let parts = name.split(separator: "_", maxSplits: 1).map(String.init)
    guard parts.count == 2, Catalogue.key(parts[1], inSection: parts[0])?.isWildcard == false
    else { return nil }
    return Correction(keys: [(parts[0], parts[1])])
  }

  private func names(meantBy key: KeyInSection) -> [String] {
    let suggestions = key.nearestNames
    let close = suggestions.filter { Catalogue.areClose($0, key.name) }
    if !close.isEmpty { return close }
    return suggestions.isEmpty ? [key.nameWithoutSuffix].compactMap(\.self) : suggestions
  }

  /// Returns the key of the lowest link on which the node has no address; empty if it has all.
  private func firstMissingAddress(besides key: KeyInSection) -> [String] {
    let present = keysOfNodes[key.section] ?? []
    return Array(Catalogue.spellings(of: key.name).filter { !present.contains($0) }.prefix(1))
  }

  /// A key at the top level may be both misspelt and outside of its section.
  private func correction(atTopLevel key: KeyInSection) -> Correction? {
    var keys: [(section: String, name: String)] = []
    for (name, homes) in MisplacedKeyRule.outermost where Catalogue.areClose(name, key.name) {
      keys += homes.map { ($0, name) }
    }
    return Correction(keys: keys.sorted(by: <))
  }

  /// Corrects a key such as `tres.ring0_addr`, which has a node's name in place of its section.
  private func correction(inNodeByName key: KeyInSection) -> Correction? {
    guard let node = nodeNames[key.path] else { return nil }
    let section = ConfigurationPath("nodelist").appending("node", .value(key: "name", value: node))
    return Correction(
      [section.appending(key.name).description],
      advice: "put \"\(secrets.redacted(key.name))\" in the \"node\" section of \(escaped(node))")
  }

  /// Looks for the key in known sections with the same or nearly the same name as its own section.
  private func correction(ofSectionAround key: KeyInSection) -> Correction? {
    if key.isReserved { return nil }
    func last(_ path: String) -> String { String(path.split(separator: ".").last ?? "") }
    let name = key.name.lowercased()
    let isNew = !oldSections.contains(key.path)
    let sections = UnknownSectionRule.proposals(for: key.path).filter { section in
      let isSimilar = isNew || Catalogue.areClose(last(section), last(key.path))
      return isSimilar && Catalogue.key(name, inSection: section)?.isWildcard == false
    }
    guard let best = sections.first else { return nil }
    let parent = best.split(separator: ".").dropLast().joined(separator: ".")
    let place = parent.isEmpty ? "at the top level" : "directly in section \"\(parent)\""
    let isOnlyMisspelt = key.path.split(separator: ".").dropLast().joined(separator: ".") == parent
    var advice = "rename the section to \"\(last(best))\""
    if last(best) == last(key.path) {
      advice = "put this \"\(last(best))\" section \(place)"
    } else if !isOnlyMisspelt {
      advice += ", and put it \(place)"
    }
    return Correction(sections.map { "\($0).\(name)" }, advice: advice)
  }
}

extension KeyInSection {
  /// True for a key of corosync that is written with the names of its sections.
  fileprivate var isDottedPath: Bool { DottedKeyRule.meaning(of: self) != nil }

  /// The longest key of the section with which this name begins, as `token` in `token_timeout`.
  fileprivate var nameWithoutSuffix: String? {
    // Other sections that accept any name are meant for the keys of other programs.
    guard !home.isFree || path == "nodelist.node", let section = home.known else { return nil }
    let current = section.keys.filter { $0.origin == .file && !$0.isLegacy && $0.retirement == nil }
    let stems = current.flatMap { Catalogue.spellings(of: $0.name) }.filter { stem in
      // A short key is also the beginning of unrelated words, as `name` is of `namespace`.
      name.hasPrefix(stem.count > 4 ? stem : "\(stem)_")
    }
    return stems.max { $0.count < $1.count }
  }
}

extension Configuration {
  /// The keys that have no entry in the catalogue, or only match an entry for any name (`*`).
  fileprivate var keysWithoutEntry: [KeyInSection] {
    document.lines.indices.compactMap { index in
      guard document.lines[index].kind == .pair else { return nil }
      let key = KeyInSection(line: index, of: self)
      return key.ownEntry == nil || key.isAddressPlaceholder ? key : nil
    }
  }
}
