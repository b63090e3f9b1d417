public import CorosyncConf

/// The explanation of a key for one corosync version, as text or JSON.
public struct KeyExplanation: Sendable, Encodable {
  /// The path of the key, such as `totem.token`.
  public let key: String
  /// The purpose of the key: one sentence.
  public let summary: String
  /// A pitfall or detail that is worth knowing; nil if there is none.
  public let note: String?
  /// The type of the stored value.
  public let type: String
  /// The values that the key accepts, in words; nil for any value.
  public let values: String?
  /// The unit of the number; nil if it has none.
  public let unit: String?
  /// The default that applies if the key is missing, in words.
  public let absent: String
  /// The first version that supports the key, for each release series of corosync.
  public let since: [String]
  /// The transports with which the key has an effect.
  public let transports: [String]
  /// The effect of a reload on a changed value, in words.
  public let reload: String
  /// The reason why the key should no longer be used; nil if it may be.
  public let retirement: String?
  /// The manual pages that describe the key.
  public let manPages: [String]
  /// The function of the daemon that reads the key.
  public let source: String

  /// Creates the explanation of a key for a corosync version.
  public init(_ key: CatalogueKey, in release: Release) {
    self.key = key.fullName
    summary = key.summary
    note = key.note
    type = "\(key.type(in: release))"
    values = key.meantValues(in: release).inWords
    unit = key.unit?.rawValue
    absent = key.defaultValue(in: release).words
    since = key.since.map(\.description)
    transports = Transport.allCases.filter(key.isUsed(by:)).map(\.rawValue)
    reload = key.effect(in: release).words + (key.effectNote.map { "; \($0)" } ?? "")
    retirement = key.retirement.map { retirement in
      let when = retirement.since.map { " since \($0)" } ?? ""
      let replacement = retirement.replacement.map { "; use \($0)" } ?? ""
      return "\(retirement.kind.rawValue)\(when): \(retirement.explanation)\(replacement)"
    }
    manPages = key.manPages.map(\.rawValue)
    source = key.source
  }

  /// The explanation as lines of text.
  public var lines: [String] { lines(inEffect: nil) }

  /// Returns the explanation as lines of text, with the value that corosync uses for a file.
  func lines(inEffect value: String?) -> [String] {
    let facts: [(String, String?)] = [
      ("type", type), ("values", values), ("unit", unit), ("default", absent), ("in effect", value),
      ("since", since.joined(separator: ", ")),
      ("transports", transports.joined(separator: ", ")),
      ("reload", reload), ("retired", retirement), ("note", note),
      ("see", manPages.joined(separator: ", ")), ("source", source),
    ]
    let nameWidth = 12
    return ["\(key): \(summary)"]
      + facts.compactMap { name, value in
        guard let value, !value.isEmpty else { return nil }
        return "  \(name):" + String(repeating: " ", count: nameWidth - name.count) + value
      }
  }
}

extension CatalogueKey {
  /// The name of the key behind those of its sections: `totem.token`.
  var fullName: String { section.isEmpty ? name : "\(section).\(name)" }
}

extension ValueSet {
  /// The values in words; nil if any value is accepted.
  fileprivate var inWords: String? {
    switch self {
    case .anything: nil
    case .number(let min, let max): "\(min) to \(max)"
    case .anyBaseNumber(let min, let max):
      "\(min) to \(max), decimal, octal (010) or hexadecimal (0x8)"
    case .fraction: "a decimal number"
    case .words(let words, let ignoringCase):
      words.joined(separator: ", ") + (ignoringCase ? " (case-insensitive)" : "")
    case .nodeIDs: "node IDs separated by spaces"
    case .address: "an address, or a name that resolves to one"
    case .multicastAddress: "a multicast address"
    case .networkAddress: "a network address"
    case .hardwareAddress: "a MAC address such as 02:00:00:00:00:01"
    case .path: "a path"
    case .user: "a user name or UID"
    case .group: "a group name or GID"
    case .command: "a command with its arguments"
    case .text(let min, let max): "a string of \(min) to \(max) bytes"
    case .oneOf(let sets): sets.map(\.plainWords).joined(separator: "; or ")
    }
  }

  /// The values in words, for one of the alternatives of a `oneOf`.
  ///
  /// If that alternative is a `oneOf` itself, only its keywords are listed.
  private var plainWords: String {
    if case .oneOf = self { return words.joined(separator: ", ") }
    return inWords ?? "any string"
  }
}

extension CatalogueKey.DefaultValue {
  fileprivate var words: String {
    switch self {
    case .none: "none"
    case .required: "none; the key is required"
    case .literal(let value): value
    case .computed(let words): words
    }
  }
}

extension CatalogueKey.ReloadEffect {
  fileprivate var words: String {
    switch self {
    case .live: "takes effect immediately"
    case .restartWithNotice: "takes effect after a restart, and corosync logs a notice"
    case .restartSilently: "takes effect after a restart, although cmap already shows the new value"
    case .refusedOnExistingLink:
      "takes effect for new links; for an existing link, the reload is refused"
    case .refused: "the reload is refused"
    case .qdeviceRestart: "takes effect when corosync-qdevice is restarted"
    case .dangerous: "is accepted, but harms the running cluster"
    case .none: "the key is never read"
    }
  }
}
