/// The facts about a key as the tables of the catalogue list them; ``CatalogueKey`` explains each.
struct CatalogueKeyTableRow: Sendable {
  var section = ""
  var name: String
  var cmapKey = ""
  var types: ByRelease<CmapType>
  var readerType: CmapType?
  var constraints: [CatalogueKey.Constraint] = []
  var zeroMeansDefault = false
  var defaults = ByRelease(CatalogueKey.DefaultValue.none)
  var unit: CatalogueKey.Unit?
  /// The transports that use the key; nil for the default of the table, or else for all.
  var only: [Transport]?
  var since: [Release] = []
  var sinceNote: String?
  var retirement: CatalogueKey.Retirement?
  /// The effect of a change; nil for the default of the table, or else for no effect.
  var effect: ReloadAndMapEffect?
  var effectNote: String?
  var origin = CatalogueKey.Origin.file
  /// The manual pages that describe the key; nil for the default of the table, or else for none.
  var manPages: [CatalogueKey.ManPage]?
  var summary: String
  var note: String?
  var source = ""

  var transports: [Transport] { only ?? Transport.allCases }

  var effects: ByRelease<CatalogueKey.ReloadEffect> { effect?.reload ?? Self.noEffect.reload }

  var access: ByRelease<CatalogueKey.MapAccess> { effect?.map ?? Self.noEffect.map }

  private static let noEffect = ReloadAndMapEffect()

  /// The effect of changing the key in the file and in the map.
  struct ReloadAndMapEffect {
    var reload = ByRelease(CatalogueKey.ReloadEffect.none)
    var map = ByRelease(CatalogueKey.MapAccess.inert)

    static let live = ReloadAndMapEffect(.live, map: .live)
    static let fixedAtStart = ReloadAndMapEffect(.restartWithNotice, map: .readOnly)
  }
}

extension CatalogueKeyTableRow.ReloadAndMapEffect {
  init(_ reload: CatalogueKey.ReloadEffect, map: CatalogueKey.MapAccess) {
    self.init(reload: ByRelease(reload), map: ByRelease(map))
  }
}

// The vocabulary of the catalogue's tables. Each call adds one fact.

extension CatalogueKeyTableRow {
  private consuming func with(_ change: (inout Self) -> Void) -> Self {
    change(&self)
    return self
  }

  // MARK: Values

  /// Sets the types that later releases store in place of the entry's first type.
  consuming func type(_ changes: ValueSinceRelease<CmapType>...) -> Self {
    with { $0.types = ByRelease($0.types.original, changes) }
  }

  /// Sets the type that the daemon looks for, if the parser stores another one.
  consuming func readAs(_ type: CmapType) -> Self { with { $0.readerType = type } }

  /// Adds a limit on the values, and the outcome for all other values.
  consuming func accepts(
    _ values: ValueSet, of list: KnetLibrary.List? = nil, on transports: [Transport]? = nil,
    since: Release? = nil, before: Release? = nil, liftedBy: Release.Build? = nil,
    else otherwise: CatalogueKey.Outcome
  ) -> Self {
    with { row in
      row.constraints.append(
        CatalogueKey.Constraint(
          values: values, list: list, transportList: transports, since: since, before: before,
          liftedBy: liftedBy, otherwise: otherwise))
    }
  }

  /// Keeps the limits as a description, but marks them as checked by nobody.
  consuming func unchecked() -> Self {
    with { row in
      row.constraints = row.constraints.map { constraint in
        CatalogueKey.Constraint(
          values: constraint.values, list: constraint.list, transportList: constraint.transportList,
          since: constraint.since, before: constraint.before, liftedBy: constraint.liftedBy,
          otherwise: .unchecked)
      }
    }
  }

  consuming func zeroIsDefault() -> Self { with { $0.zeroMeansDefault = true } }

  consuming func defaults(
    _ value: String, _ changes: ValueSinceRelease<CatalogueKey.DefaultValue>...,
    in unit: CatalogueKey.Unit? = nil
  ) -> Self {
    with { row in
      row.defaults = ByRelease(.literal(value), changes)
      row.unit = unit ?? row.unit
    }
  }

  consuming func defaults(
    to value: CatalogueKey.DefaultValue, _ changes: ValueSinceRelease<CatalogueKey.DefaultValue>...
  ) -> Self {
    with { $0.defaults = ByRelease(value, changes) }
  }

  /// Sets a default that is computed, described in words.
  consuming func computedDefault(_ words: String, in unit: CatalogueKey.Unit? = nil) -> Self {
    with { row in
      row.defaults = ByRelease(.computed(words))
      row.unit = unit ?? row.unit
    }
  }

  consuming func required() -> Self { defaults(to: .required) }

  consuming func unit(_ unit: CatalogueKey.Unit) -> Self { with { $0.unit = unit } }

  /// Sets the transports that use the key.
  consuming func only(_ transports: Transport...) -> Self { with { $0.only = transports } }

  /// Marks a key that has no effect with any transport.
  consuming func unused() -> Self { with { $0.only = [] } }

  // MARK: History

  /// Adds the first release with the key; a backported key has one call for each release series.
  consuming func since(_ major: Int, _ minor: Int, _ patch: Int, _ note: String? = nil) -> Self {
    with { row in
      row.since.append(Release(major, minor, patch))
      if let note { row.sinceNote = note }
    }
  }

  /// Describes the origin of a key that did not begin in a numbered release of corosync.
  consuming func sinceUnnumbered(_ note: String) -> Self { with { $0.sinceNote = note } }

  consuming func deprecated(
    _ since: Release?, use replacement: String? = nil, _ explanation: String
  ) -> Self {
    retired(.deprecated, since, replacement, explanation)
  }

  /// Marks a key that no transport uses any more, and that the manual pages have dropped.
  consuming func removed(_ since: Release?, use replacement: String? = nil, _ explanation: String)
    -> Self
  {
    retired(.removed, since, replacement, explanation).unused().takesEffect(.none, map: .inert)
      .undocumented()
  }

  consuming func defective(
    since: Release? = nil, use replacement: String? = nil, _ explanation: String
  ) -> Self {
    retired(.defective, since, replacement, explanation)
  }

  private consuming func retired(
    _ kind: CatalogueKey.Retirement.Kind, _ since: Release?, _ replacement: String?,
    _ explanation: String
  ) -> Self {
    with {
      $0.retirement = CatalogueKey.Retirement(
        kind: kind, since: since, replacement: replacement, explanation: explanation)
    }
  }

  // MARK: Effect

  consuming func live() -> Self { with { $0.effect = .live } }

  /// Sets the effects of a reload and of a change in the map, the same in all releases.
  consuming func takesEffect(
    _ effect: CatalogueKey.ReloadEffect, map access: CatalogueKey.MapAccess, _ note: String? = nil
  ) -> Self {
    with { row in
      row.effect = ReloadAndMapEffect(effect, map: access)
      if let note { row.effectNote = note }
    }
  }

  /// Sets the effect of a reload by release, and keeps the effect of a change in the map.
  consuming func reloadEffect(
    _ original: CatalogueKey.ReloadEffect,
    _ changes: ValueSinceRelease<CatalogueKey.ReloadEffect>...
  ) -> Self {
    with { $0.effect = ReloadAndMapEffect(reload: ByRelease(original, changes), map: $0.access) }
  }

  /// Sets the effect of a change in the map by release, and keeps the effect of a reload.
  consuming func mapAccess(
    _ original: CatalogueKey.MapAccess, _ changes: ValueSinceRelease<CatalogueKey.MapAccess>...
  ) -> Self {
    with { $0.effect = ReloadAndMapEffect(reload: $0.effects, map: ByRelease(original, changes)) }
  }

  consuming func set(by origin: CatalogueKey.Origin) -> Self { with { $0.origin = origin } }

  // MARK: Words

  consuming func cmap(_ key: String) -> Self { with { $0.cmapKey = key } }

  consuming func undocumented() -> Self { with { $0.manPages = [] } }

  consuming func man(_ pages: CatalogueKey.ManPage...) -> Self { with { $0.manPages = pages } }

  consuming func note(_ note: String) -> Self { with { $0.note = note } }

  consuming func source(_ source: String) -> Self { with { $0.source = source } }
}

/// Makes a list of keys from one entry per line.
///
/// Unlike the elements of an array literal, the entries are type-checked one by one, which is much
/// faster.
@resultBuilder
enum CatalogueKeyListBuilder {
  static func buildBlock(_ entries: CatalogueKeyTableRow...) -> [CatalogueKeyTableRow] {
    entries
  }
}

extension Catalogue {
  /// Makes an entry; the table fills in what it leaves out.
  static func entry(_ name: String, _ type: CmapType, _ summary: String) -> CatalogueKeyTableRow {
    CatalogueKeyTableRow(name: name, types: ByRelease(type), summary: summary)
  }

  /// Returns the keys of a section, with the facts that they share.
  ///
  /// Each shared fact is a default: it applies only to entries that don't set the fact themselves.
  ///
  /// - Parameters:
  ///   - section: the path of the section.
  ///   - prefix: the start of the keys' names in the map; nil for the path of the section.
  ///   - since: the first release that has the keys; nil for none.
  ///   - man: the manual page that describes the keys; nil for none.
  ///   - source: the daemon's function that reads the keys.
  ///   - transport: the only transport that uses the keys; nil for all.
  ///   - effect: the effect of changing the keys; nil for no effect.
  ///   - entries: the keys themselves.
  /// - Returns: the keys in the order of the entries.
  static func table(
    _ section: String, prefix: String? = nil, since: Release? = nil,
    man: CatalogueKey.ManPage? = nil, source: String = "", only transport: Transport? = nil,
    effect: CatalogueKeyTableRow.ReloadAndMapEffect? = nil,
    @CatalogueKeyListBuilder _ entries: () -> [CatalogueKeyTableRow]
  ) -> [CatalogueKeyTableRow] {
    let prefix = prefix ?? section
    return entries().map { entry in
      var key = entry
      key.effect = key.effect ?? effect
      key.only = key.only ?? transport.map { [$0] }
      key.manPages = key.manPages ?? man.map { [$0] }
      key.section = section
      if key.cmapKey.isEmpty { key.cmapKey = prefix.isEmpty ? key.name : "\(prefix).\(key.name)" }
      let hasOwnHistory = !key.since.isEmpty || key.sinceNote != nil
      if !hasOwnHistory, let since { key.since = [since] }
      if key.source.isEmpty { key.source = source }
      return key
    }
  }
}
