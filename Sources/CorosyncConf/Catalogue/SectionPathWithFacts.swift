/// The path of a section in a file, with the catalogue's knowledge about it.
///
/// Sections with the same path share one object if the catalogue has the path.
final class SectionPathWithFacts: Sendable {
  let path: String

  /// The start of the names of the section's keys in the map: its path and a dot; empty for the top
  /// level.
  let prefix: [UInt8]

  /// The catalogue's entry for the section; nil if the catalogue does not have the path.
  let known: CatalogueSection?

  /// The parser's rules for this section; nil if the rules of the enclosing section apply.
  let handler: ParserSectionKind?

  /// True if the daemon merges sections with this path.
  let isMerged: Bool

  /// True if a key in this section can override the same key in another section with this path.
  let sharesKeys: Bool

  /// True if the section is in a reserved part of the map, which files should not set.
  let isReserved: Bool

  /// True if a key with dots in its name can reach a reserved part of the map from this section.
  ///
  /// An example is `cfg.shutdown_timeout` at the top level.
  let canReserve: Bool

  /// A hash of the path.
  let code: UInt64

  /// The index in ``Catalogue/sections``; nil if the catalogue does not have the path.
  private let catalogueIndex: Int?

  var isKnown: Bool { catalogueIndex != nil }

  /// True if the section accepts any name, so that programs can keep their own keys in it.
  var isFree: Bool { keys?.wildcard != nil }

  private var keys: KnownKeysOfSection? { catalogueIndex.map { KnownKeysOfSection.all[$0] } }

  private init(_ path: String, prefix: [UInt8], number: Int?, handler: ParserSectionKind?) {
    self.path = path
    self.prefix = prefix
    catalogueIndex = number
    self.handler = handler
    known = number.map { Catalogue.sections[$0] }
    isMerged = known?.repetition == .merged
    sharesKeys = isMerged || path == "logging.logger_subsys"
    isReserved = ReservedCmapNames.contains(path)
    canReserve = path.isEmpty || path == "uidgid"
    code = path.code()
  }

  /// The catalogue's entry for the name of a key, possibly the wildcard `*`; nil if there is none.
  func key(_ name: Span<UInt8>) -> CatalogueKey? {
    keys?.key(name, isOfNode: handler == .node)
  }
}

/// The keys of a section in the catalogue.
///
/// These are not in ``SectionPathWithFacts`` itself, because finding a place in a file needs no
/// table of keys.
private final class KnownKeysOfSection: Sendable {
  let keys: [CatalogueKey]
  let names: NameToIndexTable

  /// The entry for `ringX_addr` or `exec_NAME`, which stands for many names.
  let varying: CatalogueKey?

  /// The entry for any other name; nil if the section has none.
  let wildcard: CatalogueKey?

  /// The keys of each section, in the order of ``Catalogue/sections``.
  static let all: [KnownKeysOfSection] = {
    let keys = Dictionary(grouping: Catalogue.keys, by: \.section)
    return Catalogue.sections.map { KnownKeysOfSection(keys[$0.name] ?? []) }
  }()

  private init(_ keys: [CatalogueKey]) {
    self.keys = keys
    names = NameToIndexTable(keys.map(\.name))
    varying = keys.first { $0.name == "ringX_addr" || $0.name == "exec_NAME" }
    wildcard = keys.first(where: \.isWildcard)
  }

  /// Returns the entry for a name: its own, else the one with a varying part, else the wildcard.
  func key(_ name: Span<UInt8>, isOfNode: Bool) -> CatalogueKey? {
    if let number = names.number(of: name) { return keys[number] }
    let fitsVaryingName = isOfNode ? Self.isAddress(name) : Self.isCommand(name)
    if fitsVaryingName, let varying { return varying }
    return wildcard
  }

  /// True for `ringX_addr` with a number that fits into 32 bits without a sign.
  private static func isAddress(_ name: Span<UInt8>) -> Bool {
    guard let ring = RingNumber(name), ring.magnitude <= UInt32.max else { return false }
    // "-0" is 0 to the daemon.
    return !ring.isNegative || ring.magnitude == 0
  }

  /// True for `exec_NAME`.
  private static func isCommand(_ name: Span<UInt8>) -> Bool {
    let prefix: StaticString = "exec_"
    return name.has(prefix) && name.count > prefix.utf8CodeUnitCount
  }
}

extension SectionPathWithFacts {
  /// The sections of the catalogue, in the order of ``Catalogue/sections``.
  private static let all = Catalogue.sections.enumerated().map { number, section in
    let path = section.name
    return SectionPathWithFacts(
      path, prefix: path.isEmpty ? [] : Array("\(path).".utf8), number: number,
      handler: ParserSectionKind.byPath[path])
  }

  private static let paths = NameToIndexTable(Catalogue.sections.map(\.name))
  static let top = named("") ?? SectionPathWithFacts("", prefix: [], number: nil, handler: nil)

  /// The section with a path; nil if the catalogue does not have it.
  static func named(_ path: String) -> SectionPathWithFacts? { paths[path].map { all[$0] } }

  /// Returns the section with this name inside this one.
  fileprivate func subsection(_ name: ArraySlice<UInt8>) -> SectionPathWithFacts {
    let pathInMap = prefix + name
    if !pathInMap.isEmpty, let index = Self.paths[pathInMap[...]] { return Self.all[index] }
    let text = String(decoding: name, as: UTF8.self)
    let innerPath = path.isEmpty ? text : "\(path).\(text)"
    // The catalogue can still know `innerPath`: a `totem` inside a section without a name has the
    // path "totem", but ".totem" in the map. It gets the keys of `totem`, but not the parser's
    // rules.
    return SectionPathWithFacts(
      innerPath, prefix: pathInMap + [UInt8(ascii: ".")],
      number: Self.named(innerPath)?.catalogueIndex, handler: nil)
  }
}

extension Document {
  /// The path and catalogue entry of each section, by its index in ``sections``.
  ///
  /// If a section's path is too long for the daemon, the section gets the path and entry of the
  /// enclosing section.
  var fileSections: [SectionPathWithFacts] {
    var found: [SectionPathWithFacts] = []
    found.reserveCapacity(sections.count)
    for (index, section) in sections.enumerated() {
      guard let parent = section.parent else {
        found.append(.top)
        continue
      }
      guard section.pathLength < Section.pathLimit else {
        found.append(found[parent])
        continue
      }
      // Most sections of a large file are nodes, one after another, which all have the same path.
      let previous = sections[index - 1]
      if previous.parent == parent, self[previous.name] == self[section.name] {
        found.append(found[index - 1])
      } else {
        found.append(found[parent].subsection(self[section.name]))
      }
    }
    return found
  }
}
