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
    // Some versions strip a final byte A0, which then lies just behind the value.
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
