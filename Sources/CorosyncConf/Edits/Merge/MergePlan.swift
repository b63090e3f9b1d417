/// The changes that `theirs` needs in order to include the changes from `base` to `mine`.
///
/// A section that one side removed and the other left alone is removed. If the other side changed
/// it, that is a conflict, and so is a key that the two sides changed differently.
struct MergePlan {
  private(set) var conflicts: [MergeConflict] = []

  /// The sections to remove, and those to add with everything in them.
  private(set) var removed: [ConfigurationPath] = []
  private(set) var added: [ConfigurationPath] = []

  /// The new values of keys in sections that stay, in the order of the file; nil removes a key.
  private(set) var changes: [(path: ConfigurationPath, value: [UInt8]?)] = []

  private let base: DocumentIndexForMerge
  private let theirs: DocumentIndexForMerge
  private let mine: DocumentIndexForMerge

  /// The side that the user has chosen for a conflict, by the conflict's path.
  private let choices: [ConfigurationPath: MergeChanges.Side]

  /// The sections that are added, removed or kept as a whole.
  private(set) var settled: Set<ConfigurationPath> = []

  init(
    base: DocumentIndexForMerge, theirs: DocumentIndexForMerge, mine: DocumentIndexForMerge,
    choices: [ConfigurationPath: MergeChanges.Side]
  ) {
    self.base = base
    self.theirs = theirs
    self.mine = mine
    self.choices = choices
    let changed = (theirs: base.changedSections(in: theirs), mine: base.changedSections(in: mine))
    for path in (base.sectionOrder + mine.sectionOrder).uniqued() { decide(section: path, changed) }
    for path in (base.keyOrder + mine.keyOrder).uniqued() { decide(key: path) }
  }

  private mutating func decide(
    section path: ConfigurationPath,
    _ changed: (theirs: Set<ConfigurationPath>, mine: Set<ConfigurationPath>)
  ) {
    if let parent = path.parent, settled.contains(parent) {
      settled.insert(path)
      return
    }
    let isInBase = base.sections[path] != nil
    let isInTheirs = theirs.sections[path] != nil
    let isInMine = mine.sections[path] != nil
    // A section that both sides have is merged key by key.
    if isInTheirs, isInMine { return }
    settled.insert(path)

    if isInMine, !isInBase {
      // Added by `mine`.
      added.append(path)
    } else if isInMine, changed.mine.contains(path) {
      // Changed by `mine`, but removed by `theirs`.
      let conflict = MergeConflict(path: path, theirs: .removed, mine: .changed)
      if choosesMine(in: conflict) { added.append(path) }
    } else if isInTheirs, changed.theirs.contains(path) {
      // Removed by `mine`, but changed by `theirs`.
      let conflict = MergeConflict(path: path, theirs: .changed, mine: .removed)
      if choosesMine(in: conflict) { removed.append(path) }
    } else if isInTheirs {
      // Removed by `mine`, and left alone by `theirs`.
      removed.append(path)
    }
    // In all other cases `theirs` has removed the section, and it stays removed.
  }

  private mutating func decide(key path: ConfigurationPath) {
    // `config_version` is not merged: whoever writes the file raises it.
    if path == .configVersion { return }
    guard let key = mine.keys[path] ?? base.keys[path] else { return }
    if let section = key.section, settled.contains(section) { return }

    let baseValue = base.keys[path]?.value
    let theirValue = theirs.keys[path]?.value
    let myValue = mine.keys[path]?.value
    let isChangedByMine = myValue != baseValue
    guard isChangedByMine, myValue != theirValue else { return }
    let isChangedByTheirs = theirValue != baseValue
    if isChangedByTheirs {
      let conflict = MergeConflict(
        path: path, theirs: Self.remains(theirValue), mine: Self.remains(myValue))
      guard choosesMine(in: conflict) else { return }
    }
    changes.append((path, myValue))
  }

  private static func remains(_ value: [UInt8]?) -> MergeConflict.Remains {
    value.map { .value(String(decoding: $0, as: UTF8.self)) } ?? .removed
  }

  /// Returns true if ``MergeChanges/Side/mine`` was chosen for a conflict; records the conflict if
  /// no side was chosen.
  private mutating func choosesMine(in conflict: MergeConflict) -> Bool {
    guard let side = choices[conflict.path] else {
      conflicts.append(conflict)
      return false
    }
    return side == .mine
  }

  /// The values of all keys in the merged file.
  var values: [ConfigurationPath: [UInt8]] {
    let removed = Set(removed)
    let added = Set(added)
    func isWithin(_ section: ConfigurationPath?, anyOf sections: Set<ConfigurationPath>) -> Bool {
      !sections.isEmpty
        && DocumentIndexForMerge.chain(from: section).contains(where: sections.contains)
    }
    let staying = theirs.keys.filter { !isWithin($0.value.section, anyOf: removed) }
    var values = staying.mapValues(\.value)
    for (path, key) in mine.keys where isWithin(key.section, anyOf: added) {
      values[path] = key.value
    }
    for (path, value) in changes { values[path] = value }
    return values
  }
}
