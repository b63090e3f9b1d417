/// A line of the file with a key, and the section around it.
struct KeyInSection: Sendable {
  /// The index in the document's lines.
  let line: Int

  /// The index in the document's sections.
  let section: Int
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

/// Features of keys that some rules look for, so that a rule can stop at once if no key has its
/// feature.
///
/// A mark means that a rule may find something, not that it does.
struct RulePrefilterFlags: OptionSet, Sendable {
  let rawValue: UInt16

  /// Keys whose name is not in the catalogue.
  static let unknown = RulePrefilterFlags(rawValue: 1)
  /// Keys that may belong to other parts of the map, or that other programs set.
  static let reserved = RulePrefilterFlags(rawValue: 2)
  static let dotted = RulePrefilterFlags(rawValue: 4)
  static let retired = RulePrefilterFlags(rawValue: 8)
  /// Keys with a value that corosync ignores.
  static let ignoring = RulePrefilterFlags(rawValue: 16)

  /// Values with a `#`, values in quotation marks, and values that end with a byte A0.
  static let numberSign = RulePrefilterFlags(rawValue: 32)
  static let quoted = RulePrefilterFlags(rawValue: 64)
  static let cut = RulePrefilterFlags(rawValue: 128)

  /// Keys that were added in a release after ``oldRelease``.
  static let recent = RulePrefilterFlags(rawValue: 2048)
  static let oldRelease = Release(3, 1, 0)

  /// Keys that a transport does not use.
  static func unused(by transport: Transport) -> RulePrefilterFlags {
    switch transport {
    case .knet: RulePrefilterFlags(rawValue: 256)
    case .udpu: RulePrefilterFlags(rawValue: 512)
    case .udp: RulePrefilterFlags(rawValue: 1024)
    }
  }
}

extension RulePrefilterFlags {
  /// Creates the marks that every line with this key has.
  init(_ entry: CatalogueKeyTableRow) {
    self = []
    if entry.name == "*" { insert(.unknown) }
    if entry.origin != .file { insert(.reserved) }
    if entry.retirement != nil { insert(.retired) }
    if entry.constraints.contains(where: \.otherwise.isIgnored) { insert(.ignoring) }
    if let since = entry.since.last, since > Self.oldRelease { insert(.recent) }
    for transport in Transport.allCases
    where !entry.transports.isEmpty && !entry.transports.contains(transport) {
      insert(.unused(by: transport))
    }
  }

  /// Creates the marks of a line with a key.
  init(_ line: Line, _ home: SectionPathWithFacts, in bytes: [UInt8]) {
    let value = line.value
    let name = bytes.span.extracting(line.name)
    let known = home.key(name)
    self = known?.marks ?? .unknown
    // The manual writes `ringX_addr` for all links; it is no key itself.
    if name.count == 10, name.has("ringX_addr") { insert(.unknown) }
    if home.isReserved || home.canReserve { insert(.reserved) }
    if bytes.firstIndex(of: UInt8(ascii: "."), in: line.name) != nil { insert(.dotted) }
    if contains(.ignoring), known?.ignores(String(decoding: bytes[value], as: UTF8.self)) == false {
      remove(.ignoring)
    }
    if value.upperBound < bytes.count, bytes[value.upperBound] == 0xA0 { insert(.cut) }
    guard let last = value.last else { return }
    if bytes[last] == 0xA0 { insert(.cut) }
    let isQuote = bytes[last] == UInt8(ascii: "\"") || bytes[last] == UInt8(ascii: "'")
    if isQuote, bytes[value.lowerBound] == bytes[last] { insert(.quoted) }
    // The quotation marks of word processors are not ASCII.
    if bytes[last] >= 0x80, bytes[value.lowerBound] >= 0x80 { insert(.quoted) }
    if bytes.firstIndex(of: .numberSign, in: value) != nil { insert(.numberSign) }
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
    guard home.canReserve else { return false }
    return ReservedCmapNames.contains(fullPath) && !["uid", "gid"].contains(name)
  }
}

extension Document {
  /// Returns the range of a key that is lost because its line opens a section.
  ///
  /// An example is `token: 1000 {`. Nil if the line looks like the usual start of a section.
  func lostKey(openedBy section: Section) -> Range<Int>? {
    let colon = self[section.name].firstIndex(of: .colon)
    return colon.flatMap { $0 > section.name.lowerBound ? section.name : nil }
  }
}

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
      constraint.otherwise.isRefusal && constraint.values.contains(value) == false
        && (constraint.concerned?.contains(subject.transport ?? .knet) ?? true)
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
