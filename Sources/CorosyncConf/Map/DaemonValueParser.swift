/// The rules for those keys of a section whose values the daemon's parser checks or converts.
final class ValueParsersByKey: Sendable {
  private let names: NameToIndexTable
  private let readers: [DaemonValueParser]

  init(_ keys: [CatalogueKey]) {
    let known = keys.compactMap { key in
      DaemonValueParser(key).map { reader in (name: key.name, reader: reader) }
    }
    names = NameToIndexTable(known.map(\.name))
    readers = known.map(\.reader)
  }

  /// The rule for a key; nil if the parser stores its value as an unchecked string.
  subscript(name: ArraySlice<UInt8>) -> DaemonValueParser? { names[name].map { readers[$0] } }
}

/// The rule by which the daemon's parser checks and stores the value of a key.
struct DaemonValueParser: Sendable {
  private let types: ByRelease<CmapType>

  /// The checks that the parser itself makes, with their releases.
  private let checks: [CatalogueKey.Constraint]

  /// Makes the rule for a key; nil if all releases store its value as an unchecked string.
  init?(_ key: CatalogueKey) {
    types = key.types
    checks = key.constraints.filter { $0.otherwise == .refusedByParser }
    if checks.isEmpty, types.values.allSatisfy({ $0 == .string }) { return nil }
  }

  /// Converts a value as the daemon does; throws the reason if the daemon refuses it.
  func read(
    _ value: ArraySlice<UInt8>, release: Release, knet: KnetLibrary
  ) throws(ValueProblem.Kind) -> CmapValue {
    switch (types[release], checks.first { $0.holds(in: release) }) {
    case (.string, let check):
      if let check {
        let allowed = check.list.map { knet[$0] } ?? check.values.words
        if !allowed.contains(where: { $0.utf8.elementsEqual(value) }) {
          throw .badWord(allowed: allowed)
        }
      }
      return .string(Array(value))
    case (.uint64, _):
      if let number = ParsedCInteger(value) { return .uint64(number.unsigned) }
      throw release.refusesBadUnsigned ? .unsignedInteger : .unsignedAborts
    case (_, .some):
      // The DSCP is the only number for which the parser checks more than the type.
      guard let codePoint = AllowedDSCPValues.read(value) else { throw .dscp }
      return .uint8(codePoint)
    case (.uint8, nil): return .uint8(try Self.integer(value))
    case (.uint16, nil): return .uint16(try Self.integer(value))
    case (.int32, nil): return .int32(try Self.integer(value))
    case (_, nil): return .uint32(try Self.integer(value))
    }
  }

  private static func integer<Number: FixedWidthInteger>(
    _ value: ArraySlice<UInt8>
  ) throws(ValueProblem.Kind) -> Number {
    if let number = ParsedCInteger(value)?.signed.flatMap({ Number(exactly: $0) }) { return number }
    throw .integerRange(
      min: Int64(truncatingIfNeeded: Number.min), max: Int64(truncatingIfNeeded: Number.max))
  }
}
