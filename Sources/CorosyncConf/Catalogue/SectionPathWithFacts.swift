/// The path of a section in a file, with the catalogue's knowledge about it.
///
/// Sections with the same path share one object if the catalogue has the path.
final class SectionPathWithFacts: Sendable {
  let path: String

  /// The start of the names of the section's keys in the map: its path and a dot; empty for the top
  /// level.
  let prefix: [UInt8]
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

  /// The index in ``KnownKeysOfSection/all``; nil if the catalogue does not have the path.
  private let number: Int?

  var isKnown: Bool { number != nil }

  /// True if programs can keep their own keys in the section.
  var isFree: Bool { keys?.any != nil }

  private var keys: KnownKeysOfSection? { number.map { KnownKeysOfSection.all[$0] } }

  private init(_ path: String, prefix: [UInt8], number: Int?, _ handler: ParserSectionKind?) {
    self.path = path
    self.prefix = prefix
    self.number = number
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
  let any: CatalogueKey?

  /// The keys of each section, in the order of ``Catalogue/sections``.
  static let all: [KnownKeysOfSection] = {
    let keys = Dictionary(grouping: Catalogue.keys, by: \.section)
    return Catalogue.sections.map { KnownKeysOfSection(keys[$0.name] ?? []) }
  }()

  private init(_ keys: [CatalogueKey]) {
    self.keys = keys
    names = NameToIndexTable(keys.map(\.name))
    varying = keys.first { $0.name == "ringX_addr" || $0.name == "exec_NAME" }
    any = keys.first(where: \.isWildcard)
  }

  func key(_ name: Span<UInt8>, isOfNode: Bool) -> CatalogueKey? {
    if let number = names.number(of: name) { return keys[number] }
    guard isOfNode else {
      let isCommand = name.has("exec_") && name.count > 5
      return isCommand ? (varying ?? any) : any
    }
    guard let ring = RingNumber(name), ring.magnitude <= UInt32.max else { return any }
    if ring.isNegative, ring.magnitude != 0 { return any }
    return varying ?? any
  }
}

extension SectionPathWithFacts {
  /// The sections of the catalogue, in the order of ``Catalogue/sections``.
  private static let all = Catalogue.sections.enumerated().map { number, section in
    let path = section.name
    return SectionPathWithFacts(
      path, prefix: path.isEmpty ? [] : Array("\(path).".utf8), number: number,
      ParserSectionKind.byPath[path])
  }

  private static let paths = NameToIndexTable(Catalogue.sections.map(\.name))
  static let top = named("") ?? SectionPathWithFacts("", prefix: [], number: nil, nil)

  /// The section with a path; nil if the catalogue does not have it.
  static func named(_ path: String) -> SectionPathWithFacts? { paths[path].map { all[$0] } }

  fileprivate func section(_ name: ArraySlice<UInt8>) -> SectionPathWithFacts {
    let inner = prefix + name
    if !inner.isEmpty, let known = Self.paths[inner[...]] { return Self.all[known] }
    let text = String(decoding: name, as: UTF8.self)
    let path = self.path.isEmpty ? text : "\(self.path).\(text)"
    // For the daemon, a `totem` inside a section without a name is not its section `totem`.
    return SectionPathWithFacts(
      path, prefix: inner + [UInt8(ascii: ".")], number: Self.named(path)?.number, nil)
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
      guard let parent = section.parent, section.pathLength < Section.pathLimit else {
        found.append(section.parent.map { found[$0] } ?? .top)
        continue
      }
      // Most sections of a large file are nodes, one after another, which all have the same path.
      let last = sections[index - 1]
      let isSame = last.parent == parent && self[last.name] == self[section.name]
      found.append(isSame ? found[index - 1] : found[parent].section(self[section.name]))
    }
    return found
  }
}

/// The number in `ringX_addr`, read like sscanf(3) with `ring%u%s`.
struct RingNumber {
  /// The value of the digits, or the highest number if there are too many.
  let magnitude: UInt64
  let isNegative: Bool

  /// Reads the name that starts at `start`; nil if it is not a `ringX_addr`.
  init?(_ text: Span<UInt8>, from start: Int = 0) {
    let end = text.count - 5
    guard end - start > 4, text.has("ring", at: start), text.has("_addr", at: end) else {
      return nil
    }
    isNegative = text[start + 4] == UInt8(ascii: "-")
    let first = isNegative ? start + 5 : start + 4
    var index = first
    magnitude = text.number(at: &index)
    if first == end || index < end { return nil }
  }
}

/// A hash table of names and their numbers, with a lookup by bytes that makes no strings.
final class NameToIndexTable: Sendable {
  /// The numbers of the names, each at the place of its hash or behind it; negative if free.
  private let slots: [Int]
  private let names: [[UInt8]]

  /// Numbers the names by their index; of equal names the first one counts.
  init(_ names: [String]) {
    self.names = names.map { Array($0.utf8) }
    var size = 8
    while size < 8 * names.count { size *= 2 }
    var slots = Array(repeating: -1, count: size)
    for (number, name) in self.names.enumerated() {
      let place = Self.place(of: name.span, in: slots, self.names)
      if slots[place] < 0 { slots[place] = number }
    }
    self.slots = slots
  }

  subscript(name: ArraySlice<UInt8>) -> Int? { number(of: name.span) }

  subscript(name: String) -> Int? {
    let bytes = name.utf8
    return number(of: bytes.span)
  }

  func number(of name: Span<UInt8>) -> Int? {
    let number = slots[Self.place(of: name, in: slots, names)]
    return number < 0 ? nil : number
  }

  /// The slot of a name, or the free one that it would get; the hash is made of its last bytes.
  private static func place(of name: Span<UInt8>, in slots: [Int], _ names: [[UInt8]]) -> Int {
    let end = name.eight(at: max(0, name.count - 8))
    let code = UInt64(truncatingIfNeeded: name.count).mixed(with: end)
    var place = Int(truncatingIfNeeded: code) & (slots.count - 1)
    while slots[place] >= 0 {
      let known = names[slots[place]]
      if known.span.order(to: name) == 0 { break }
      place = (place + 1) & (slots.count - 1)
    }
    return place
  }
}
