import CorosyncConf

extension CheckName {
  /// The checks that refuse only a change that a user asks for.
  ///
  /// They prevent a mistake, or harm at a later failure. So they never stand in the way of work that
  /// has begun, or of giving a node the file that the members run.
  static let preventive = Set(Hazard.ID.preventive.map { CheckName($0) })
    .union(ofResilience)
    .union([.clusterNameOnDisk, .csync2CopiesKey, .foreignCIB])
    .union([CheckName(SeparationCheck.volumesUnknown)])

  /// The checks that don't apply to a restore, because the cluster has run its file.
  ///
  /// It may still survive less with that file, since the machines have changed.
  static let waivedForRestore = preventive.subtracting(ofResilience)

  /// The checks that don't apply when all nodes get a file that may be running already.
  static let waivedForSync = preventive.subtracting(Hazard.ID.ofMistypedNames.map { CheckName($0) })

  /// The checks that refuse a change after which the cluster survives less.
  private static let ofResilience = Set(Hazard.ID.ofResilience.map { CheckName($0) })
    .union([.addressNotPersistent, .linksShareNIC, .nodeBlocksRecovery, .twoNodeWithoutFencing])
    .union(ofDeviceSetup.map { CheckName($0) })

  private static let ofDeviceSetup: [DevicePreflight.CheckID] = [
    .certificates, .hostUnreachable, .nameTaken, .notStarted, .package, .program, .runningOption,
  ]
}
