import CorosyncConf

/// A damaged map, with the deleted keys that ``KeyRecovery`` has found.
struct RecoveredKeys {
  /// The keys, including those that stand in for the ``missing`` settings.
  private(set) var map: [CmapKey: CmapValue]

  /// The ``map``, written as a file.
  private(set) var configuration: Configuration

  /// The recovered keys whose values the daemon uses.
  private(set) var certain: Set<CmapKey> = []

  /// The keys whose values only stand in for unknown ones.
  private var standIns: Set<CmapKey> = []
  private(set) var missing: [MissingSetting] = []

  /// The ``map`` without the stand-ins.
  var known: [CmapKey: CmapValue] { map.filter { !standIns.contains($0.key) } }

  /// See ``KeyRecovery/changingPingTimers``.
  var changingPingTimers: [String] { recovery.changingPingTimers }

  private let observed: ObservedSettings

  private var recovery: KeyRecovery {
    KeyRecovery(file: configuration, observed: observed, map: map)
  }

  /// Recovers the keys of a map, which `keys` has as a file.
  ///
  /// No daemon shows the names of nodes, so these come from `names`. `refused` is the file that the
  /// daemon has read last.
  init(
    _ map: [CmapKey: CmapValue], _ keys: Configuration, _ observed: ObservedSettings,
    names: [NodeID: String], refused: Configuration?
  ) {
    self.map = map
    self.observed = observed
    configuration = keys
    for comparison in KeyRecovery.comparisons { add(recovery.corrections(by: comparison)) }
    add(recovery.corrections { $0.pingTimers(besides: refused) })
    addNames(names)
  }

  private mutating func addNames(_ names: [NodeID: String]) {
    let used = Set(configuration.nodes.compactMap { $0.name?.value })
    // A nodelist may have no names at all.
    if used.isEmpty, configuration.links.count < 2, !configuration.nodes.isEmpty { return }
    var corrections: [KeyRecovery.Correction] = []
    for node in configuration.nodes where node.name == nil {
      guard let id = node.id?.value else { continue }
      if let name = names[id], !used.contains(name) {
        corrections.append(.init("nodelist.node.\(node.position).name", name))
      } else {
        missing.append(.name(id))
      }
    }
    add(corrections)
  }

  private mutating func add(_ corrections: [KeyRecovery.Correction]) {
    if corrections.isEmpty { return }
    for correction in corrections {
      map.merge(correction.values.mapValues(CmapValue.text)) { old, _ in old }
      if let setting = correction.missing {
        missing.append(setting)
        standIns.formUnion(correction.values.keys)
      } else {
        certain.formUnion(correction.values.keys)
      }
    }
    configuration = Configuration(
      cmap: map, release: configuration.document.release, withUsers: true)
    // The parser gives each value the type that it has in a daemon's map.
    for key in corrections.flatMap(\.values.keys) {
      map[key] = configuration.projection.value(key) ?? map[key]
    }
  }
}
