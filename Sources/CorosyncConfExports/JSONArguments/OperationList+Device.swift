import CorosyncConf

extension OperationList {
  static func addDevice(_ fields: JSONFields) throws -> any EditOperation {
    let host = try fields.required("host").string()
    let chosen: DeviceAlgorithm? = try fields["algorithm"]?.word()
    let settings = try deviceSettings(fields)
    return LazyEditOperation { index throws(EditError) in
      let algorithm = chosen ?? .suiting(Configuration(index.document))
      return try AddDevice(host: host, algorithm: algorithm, settings).edits(in: index)
    }
  }

  static func setDevice(_ fields: JSONFields) throws -> any EditOperation {
    var settings = try deviceSettings(fields)
    settings.host = try fields["host"]?.string()
    settings.algorithm = try fields["algorithm"]?.word()
    return SetDevice(settings)
  }

  static func removeDevice(_ fields: JSONFields) throws -> any EditOperation {
    RemoveDevice(restoringTwoNode: try fields.flag("twoNode"))
      .repeatable(if: try fields.flag("ifNeeded"))
  }

  /// Reads all settings but the host and the algorithm.
  private static func deviceSettings(_ fields: JSONFields) throws -> DeviceSettings {
    var settings = DeviceSettings()
    settings.port = try fields["port"]?.integer()
    settings.encryption = try fields["tls"]?.word()
    settings.tieBreaker = try fields["tieBreaker"].map(tieBreaker)
    settings.votes = try fields["votes"]?.integer()
    settings.timeout = try fields["timeout"]?.milliseconds()
    settings.syncTimeout = try fields["syncTimeout"]?.milliseconds()
    settings.connectTimeout = try fields["connectTimeout"]?.milliseconds()
    settings.keepsActivePartition = try fields["keepActive"]?.boolean()
    settings.heuristics.mode = try fields["heuristics"]?.word()
    settings.heuristics.interval = try fields["heuristicsInterval"]?.milliseconds()
    settings.heuristics.timeout = try fields["heuristicsTimeout"]?.milliseconds()
    settings.heuristics.syncTimeout = try fields["heuristicsSyncTimeout"]?.milliseconds()
    let commands = try fields["commands"]?.elements() ?? []
    settings.heuristics.commands = try commands.map { try $0.object(command) }
    return settings
  }

  private static func tieBreaker(_ input: JSONInput) throws -> DeviceTieBreaker {
    guard let tieBreaker = DeviceTieBreaker(try input.stringOrDigits()) else {
      throw input.mismatch("\"lowest\", \"highest\" or a nodeid")
    }
    return tieBreaker
  }

  private static func command(_ fields: JSONFields) throws -> DeviceHeuristics.Command {
    DeviceHeuristics.Command(
      try fields.required("name").string(), try fields.required("command").string())
  }
}
