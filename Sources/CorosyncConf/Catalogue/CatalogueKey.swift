/// A key that a corosync configuration can have, with all that is known about it.
///
/// The catalogue also has keys of the map that no file sets, and keys that only old versions know.
/// Source: the daemon's parser, corosync.conf(5), votequorum(5), corosync-qdevice(8), cmap_keys(7).
public final class CatalogueKey: Sendable {
  private let entry: CatalogueKeyTableRow

  /// The index of this key in ``Catalogue/keys``.
  let number: Int

  /// Features of this key, such as being retired, by which rules skip files without such keys.
  let marks: RulePrefilterFlags

  init(_ entry: CatalogueKeyTableRow, number: Int) {
    self.entry = entry
    self.number = number
    marks = RulePrefilterFlags(entry)
  }

  /// The path of the section that the key belongs to, such as `totem.interface`; empty for the top
  /// level.
  public var section: String { entry.section }

  /// The name of the key in the file.
  ///
  /// `ringX_addr` stands for the keys of all links, `exec_NAME` for those of all commands, and `*`
  /// for any name.
  public var name: String { entry.name }

  /// The name of the key in the daemon's map.
  ///
  /// Capital letters stand for the parts that vary: `N` link, `P` position of the node, `M`
  /// position of the member, `S` subsystem, `D` daemon, `I` user or group, `X` link in
  /// `ringX_addr`, `NAME` in `exec_NAME`, `*` any name.
  package var cmapKey: String { entry.cmapKey }

  /// The type in which the daemon's parser stores the value.
  ///
  /// For a numeric type the parser refuses any text that is not a decimal number in the range of
  /// the type. `linknumber` is checked in this way but not stored.
  package var types: ByRelease<CmapType> { entry.types }

  /// The type that the daemon looks for when it uses the key; nil if that is the stored type.
  ///
  /// If the two differ, the daemon ignores the key.
  package var readerType: CmapType? { entry.readerType }

  /// The limits on a value beyond its type, with the outcome for other values; may be empty.
  ///
  /// The first limit without ``Constraint/transports`` describes the value best. Each one applies
  /// to certain versions only: see ``constraints(in:)``.
  package var constraints: [Constraint] { entry.constraints }

  /// True if the daemon treats the value 0 like a missing key.
  package var zeroMeansDefault: Bool { entry.zeroMeansDefault }

  /// The value that the daemon uses if the key is missing.
  package var defaults: ByRelease<DefaultValue> { entry.defaults }

  /// The unit of a numeric value; nil if it has none.
  package var unit: Unit? { entry.unit }

  /// The transports that use the key; empty if nothing uses it.
  package var transports: Set<Transport> { Set(entry.transports) }

  /// Returns true if a transport uses the key.
  package func isUsed(by transport: Transport) -> Bool { entry.transports.contains(transport) }

  /// True if any transport uses the key.
  package var isUsed: Bool { !entry.transports.isEmpty }

  /// The first version with the key in each release series, lowest first.
  ///
  /// Empty if the key is older than corosync or belongs to another program: see ``sinceNote``.
  package var since: [Release] { entry.since }

  /// A note on the history of the key that ``since`` can't express; nil if there is none.
  package var sinceNote: String? { entry.sinceNote }

  /// The reason why the key should no longer be used; nil if it is current.
  package var retirement: Retirement? { entry.retirement }

  /// The effect of a changed value when the daemon reloads the file.
  package var effects: ByRelease<ReloadEffect> { entry.effects }

  /// A note on the effect of a change that ``effects`` can't express; nil if there is none.
  package var effectNote: String? { entry.effectNote }

  /// The effect of setting the key in the daemon's map.
  package var access: ByRelease<MapAccess> { entry.access }

  /// True if the value is a secret, which must not be shown.
  public var isSecret: Bool { SecretKeyName.all.contains(name) }

  /// The place where the key is set: the file, the map or the daemon.
  package var origin: Origin { entry.origin }

  /// The manual pages that describe the key; may be empty.
  package var manPages: [ManPage] { entry.manPages ?? [] }

  /// The purpose of the key, in one sentence.
  public var summary: String { entry.summary }

  /// A pitfall or detail worth knowing.
  public var note: String? { entry.note }

  /// The daemon's file and function that reads the key, or that was the last to read it.
  package var source: String { entry.source }
}

extension CatalogueKey: Hashable {
  /// True if both are the same entry of the catalogue.
  public static func == (left: CatalogueKey, right: CatalogueKey) -> Bool { left === right }

  public func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}

extension CatalogueKey {
  /// The type in which the parser of a version stores the value.
  package func type(in release: Release) -> CmapType { types[release] }

  /// The value that the daemon of a version uses if the key is missing.
  package func defaultValue(in release: Release) -> DefaultValue { defaults[release] }

  /// The effect of a changed value when the daemon of a version reloads the file.
  public func effect(in release: Release) -> ReloadEffect { effects[release] }

  /// True if a new value in the map takes effect at once in a release.
  package func isLiveInCmap(in release: Release) -> Bool { access[release] == .live }

  /// True if corosync 3 no longer has the key.
  public var isLegacy: Bool { retirement?.kind == .removed }

  /// True for a current key that belongs in a file, except the entry for any name.
  package var isForFiles: Bool { origin == .file && retirement == nil && !isWildcard }

  /// True if the entry stands for any name in its section.
  package var isWildcard: Bool { name == "*" }

  /// The limits on a value that apply in a version, beyond its type.
  package func constraints(in release: Release) -> [Constraint] {
    constraints.filter { $0.holds(in: release) }
  }

  /// The values that the parser accepts; it refuses a file with any other, even on reload.
  package func parsedValues(in release: Release) -> ValueSet {
    let refusal = constraints.first { $0.otherwise == .refusedByParser && $0.holds(in: release) }
    return refusal?.values ?? ValueSet(storedAs: types[release])
  }

  /// The values that make sense for the key with a transport; nil stands for any transport.
  package func meantValues(transport: Transport? = nil, in release: Release) -> ValueSet {
    if let transport {
      let ofTransport = constraints.first { constraint in
        guard let limitedTransports = constraint.transportList else { return false }
        return limitedTransports.contains(transport) && constraint.holds(in: release)
      }
      if let ofTransport { return ofTransport.values }
    }
    let ofAllTransports = constraints.first { $0.transportList == nil && $0.holds(in: release) }
    return ofAllTransports?.values ?? ValueSet(storedAs: types[release])
  }
}

extension ValueSet {
  /// The values that the parser can store as `type`.
  package init(storedAs type: CmapType) {
    self =
      switch type {
      case .int8: .number(min: Int64(Int8.min), max: UInt64(Int8.max))
      case .uint8: .number(min: 0, max: UInt64(UInt8.max))
      case .int16: .number(min: Int64(Int16.min), max: UInt64(Int16.max))
      case .uint16: .number(min: 0, max: UInt64(UInt16.max))
      case .int32: .number(min: Int64(Int32.min), max: UInt64(Int32.max))
      case .uint32: .number(min: 0, max: UInt64(UInt32.max))
      case .int64: .number(min: Int64.min, max: UInt64(Int64.max))
      case .uint64: .number(min: 0, max: UInt64.max)
      case .float, .double: .fraction
      case .string, .binary: .anything
      }
  }
}
