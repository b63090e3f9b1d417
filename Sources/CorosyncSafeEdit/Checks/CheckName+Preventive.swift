import CorosyncConf

extension CheckName {
  /// The checks that refuse only a change that a user asks for.
  ///
  /// They prevent a mistake, or harm at a later failure. So they never stand in the way of a
  /// restore, a copy, a repair, the removal of lost nodes, or work that has begun.
  static let preventive = Set(Hazard.ID.preventive.map { CheckName($0) })
    .union([.addressNotPersistent, .csync2CopiesKey, .foreignCIB, .twoNodeWithoutFencing])
    .union([.clusterNameOnDisk])
    .union(ofDeviceSetup.map { CheckName($0) })
    .union([CheckName(SeparationCheck.volumesUnknown)])

  /// The checks that don't apply to a change that gives all nodes the file of one.
  static let waivedForSync = preventive.subtracting(Hazard.ID.ofMistypedNames.map { CheckName($0) })

  private static let ofDeviceSetup: [DevicePreflight.CheckID] = [
    .certificates, .hostUnreachable, .nameTaken, .notStarted, .package, .program, .runningOption,
  ]
}
