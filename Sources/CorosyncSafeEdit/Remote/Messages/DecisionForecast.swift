import CorosyncConf

/// The `--force` options that `confirm` and `rollback` would need on a node now.
///
/// The names of the properties are part of the protocol between the nodes.
struct DecisionForecast: Codable, Hashable, Sendable {
  /// Nil if `confirm` would be refused in any case.
  var overridesToConfirm: [Objection]? = []
  var overridesToRollBack: [Objection] = []
}
