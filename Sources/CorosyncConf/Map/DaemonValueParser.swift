/// The rules for those keys of a section whose values the daemon's parser checks or converts.
final class ValueParsersByKey: Sendable {
  private let names: NameToIndexTable
  private let readers: [DaemonValueParser]

  init(_ keys: [CatalogueKey]) {
    let known = keys.compactMap { key in DaemonValueParser(key).map { (name: key.name, reader: $0) }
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

/// The libraries that libknet can use for encryption and compression on the daemon's host.
///
/// The daemon asks libknet for them while it reads the file.
public struct KnetLibrary: Sendable, Hashable {
  /// One of knet's two lists of libraries: the crypto models or the compression models.
  public enum List: Sendable, Hashable {
    /// Libraries for encryption and for compression.
    case cryptoModels, compressionModels
  }

  /// The values that `totem.crypto_model` can have from 3.1.3 on; older versions have a fixed list.
  public let cryptoModels: [String]

  /// The values that `totem.knet_compression_model` can have from 3.1.3 on; older versions accept
  /// any.
  public let compressionModels: [String]

  /// - Parameters:
  ///   - cryptoModels: In the order of `knet_get_crypto_list`.
  ///   - compressionModels: In the order of `knet_get_compress_list`.
  public init(cryptoModels: [String], compressionModels: [String]) {
    self.cryptoModels = cryptoModels
    self.compressionModels = compressionModels
  }

  /// The libraries of libknet 1.25 in Debian 12 with all its plugins.
  public static let debian12 = KnetLibrary(
    cryptoModels: ["nss", "openssl"],
    compressionModels: ["zlib", "lz4", "lz4hc", "lzo2", "lzma", "bzip2", "zstd"])

  subscript(list: List) -> [String] {
    switch list {
    case .cryptoModels: cryptoModels
    case .compressionModels: compressionModels
    }
  }
}

/// A value or section that the daemon's parser refuses, although the line can be parsed.
public struct ValueProblem: Sendable, Hashable {
  /// The reason why the daemon's parser refuses a value or section.
  public enum Kind: Error, Sendable, Hashable {
    /// The value is not an integer within these limits.
    case integerRange(min: Int64, max: Int64)
    /// The value is not an unsigned 64-bit number.
    case unsignedInteger
    /// The value is not an unsigned 64-bit number, and the version is 3.1.9 or older.
    ///
    /// The daemon aborts at a failed assertion, even when it reloads the file.
    case unsignedAborts
    /// The value is neither a number from 0 to 63 nor the name of a traffic class.
    case dscp
    /// The map can't store the key: its full name is too short or has a byte that is not allowed.
    case unstorableName
    /// The value is not one of the words that the key accepts.
    case badWord(allowed: [String])
    /// The host has no user with this name.
    case unknownUser
    /// The host has no group with this name.
    case unknownGroup
    /// The user id is 4294967295, which the daemon also uses as an error code.
    case reservedUserID
    /// The group id is 4294967295, which the daemon also uses as an error code.
    case reservedGroupID
    /// The user or group is unknown, and its name is longer than 440 bytes.
    ///
    /// The daemon aborts, because its message about the name overflows a buffer.
    case longName
    /// A key other than `uid` and `gid` in a `uidgid` section.
    case uidgidItem
    /// A section inside `uidgid`, from 3.1.10 on.
    case uidgidSubsection
    /// A section other than `uidgid` in a file of `uidgid.d`.
    case uidgidForeignSection
    /// A key other than `memberaddr` in a `member` section.
    case memberItem
    /// A section inside `member`, from 3.1.10 on.
    case memberSubsection
    /// A `logger_subsys` section without the key `subsys`.
    case loggerWithoutSubsystem
    /// A `logging_daemon` section without the key `name`.
    case daemonWithoutName
    /// A section inside `logger_subsys` or `logging_daemon`, up to 3.1.9.
    ///
    /// The daemon uses freed memory, and crashes or refuses a name that is not in the file.
    case nestedLogger
    /// A section inside an `interface` section with a transport or member, up to 3.1.9.
    ///
    /// The daemon frees memory twice, and aborts or continues with wrong values.
    case nestedInterface
    /// A `member` section written with a dot before the first `interface` section, up to 3.1.9.
    ///
    /// The daemon crashes.
    case memberOutsideInterface
  }

  /// The reason why the daemon's parser refuses the value or section.
  public let kind: Kind

  /// The name of the key in the daemon's map, such as `nodelist.node.0.nodeid`; for a section its
  /// path.
  public let key: [UInt8]

  /// The value as written in the file; empty for a section.
  public let value: [UInt8]

  /// The index in ``Document/lines``.
  public let line: Int

  /// The bytes at fault: the value, the key, or the section's name or closing brace.
  public let range: Range<Int>

  /// The file that contains the line.
  public let source: Projection.Source

  /// The line number that the daemon prints.
  public var daemonLine: Int { line + 1 }
}

/// The error at which the daemon stops reading and refuses the configuration, or crashes.
public enum Refusal: Sendable, Hashable {
  /// The daemon can't parse the line.
  case syntax(SyntaxProblem, Projection.Source)
  /// The daemon can't store the value or section.
  case value(ValueProblem)

  /// The line number that the daemon prints.
  public var daemonLine: Int {
    switch self {
    case .syntax(let problem, _): problem.daemonLine
    case .value(let problem): problem.daemonLine
    }
  }

  /// The file that contains the error.
  public var source: Projection.Source {
    switch self {
    case .syntax(_, let source): source
    case .value(let problem): problem.source
    }
  }

  /// The error at which the daemon stops, from the problems of one file; nil if there are none.
  ///
  /// The daemon parses a line before it stores the value, and reports a missing closing brace last.
  static func first(
    in document: Document, values: some Collection<ValueProblem>, source: Projection.Source
  ) -> Refusal? {
    guard let syntax = document.problems.first else { return values.first.map { .value($0) } }
    guard let value = values.first else { return .syntax(syntax, source) }
    let readsFirst =
      if syntax.kind == .missingClose {
        syntax.daemonLine < value.daemonLine
      } else {
        syntax.daemonLine <= value.daemonLine
      }
    return readsFirst ? .syntax(syntax, source) : .value(value)
  }
}
