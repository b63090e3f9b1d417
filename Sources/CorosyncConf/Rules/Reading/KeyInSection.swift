/// A line of the file with a key, and the section around it.
struct KeyInSection: Sendable {
  /// The index in the document's lines.
  let line: Int

  /// The index in the document's sections.
  let section: Int

  /// The path of the section, with the catalogue's facts about it.
  let home: SectionPathWithFacts

  let name: String

  /// The catalogue's entry for the key, which may be the entry for any name (`*`); nil for an
  /// unknown key.
  let known: CatalogueKey?

  /// The ranges of the name and of the value in the file.
  let nameRange: Range<Int>
  let valueRange: Range<Int>

  /// The path of the section, such as `totem.interface`; empty at the top level.
  var path: String { home.path }

  /// The entry for exactly this key; nil if the key is unknown or only has the entry for any name.
  var ownEntry: CatalogueKey? { known?.isWildcard == false ? known : nil }
}

extension KeyInSection {
  /// Reads the line with this index, which must have a key.
  init(line index: Int, of configuration: Configuration) {
    let line = configuration.document.lines[index]
    let bytes = configuration.document.bytes
    let home = configuration.projection.sections[line.section]
    self.init(
      line: index, section: line.section, home: home, name: configuration.document.text(line.name),
      known: home.key(bytes.span.extracting(line.name)), nameRange: line.name,
      valueRange: line.value)
  }
}

/// Parts of the daemon's map that don't belong in files.
enum ReservedCmapNames {
  private static let roots = [
    "runtime.", "config.", "internal_configuration.", "stats.", "cfg.", "uidgid.uid.",
    "uidgid.gid.", "uidgid.config.",
  ]

  static func contains(_ path: String) -> Bool {
    let path = "\(path)."
    return roots.contains { path.hasPrefix($0) }
  }
}

extension KeyInSection {
  var fullPath: String { path.isEmpty ? name : "\(path).\(name)" }

  /// True if the key's path is reserved for the daemon, such as `runtime.*`.
  ///
  /// `uidgid.uid` and `uidgid.gid` are allowed in files, although the daemon uses these paths too.
  var isReserved: Bool {
    if home.isReserved { return true }
    // From a few sections, a name with dots can lead into a reserved part, as `cfg.x` at the top
    // level.
    guard home.canReserve else { return false }
    return ReservedCmapNames.contains(fullPath) && !["uid", "gid"].contains(name)
  }
}

extension Document {
  /// Returns the range of a key that is lost because its line opens a section.
  ///
  /// An example is `token: 1000 {`. Nil if the line looks like the usual start of a section.
  func lostKey(openedBy section: Section) -> Range<Int>? {
    guard let colon = self[section.name].firstIndex(of: .colon) else { return nil }
    let hasNameBeforeColon = colon > section.name.lowerBound
    return hasNameBeforeColon ? section.name : nil
  }
}

extension CatalogueKey {
  /// Returns the first limit with this outcome that a value breaks; nil if there is none.
  func constraint(_ outcome: Outcome, brokenBy value: String, in release: Release) -> Constraint? {
    constraints.first {
      $0.otherwise == outcome && $0.holds(in: release) && $0.values.contains(value) == false
    }
  }

  /// Returns true if the daemon refuses any file in which the key has this value.
  func isRefused(_ value: String, by subject: RuleSubject) -> Bool {
    let release = subject.release
    if parsedValues(in: release).contains(value) == false { return true }
    if zeroMeansDefault, UInt64(value) == 0 { return false }
    return constraints(in: release).contains { constraint in
      guard constraint.otherwise.isRefusal else { return false }
      // A limit without a list of transports applies to all.
      let concernsTransport = constraint.transportList?.contains(subject.transport ?? .knet) ?? true
      return concernsTransport && constraint.values.contains(value) == false
    }
  }
}

extension CatalogueKey.Outcome {
  /// True if the daemon does not start with such a value.
  fileprivate var isRefusal: Bool {
    switch self {
    case .refusedByParser, .refusedAtStart, .refusedAtStartNotByTest, .refusedAtStartAndReload: true
    default: false
    }
  }
}
