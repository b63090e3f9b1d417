extension Cause.Kind {
  /// The checks that a fault of this kind contradicts, although another part of `doctor` finds it.
  ///
  /// A check of one machine can pass while the repair plan or the network shows such a fault.
  var contradictedChecks: [any MachineCheck.Type] {
    switch self {
    case .nameServerDown: [AddressCheck.self, HostNameCheck.self]
    case .nameServerSlow: [HostNameCheck.self]
    case .addressTaken, .addressOutdated, .networkRenumbered, .noRoute: [AddressCheck.self]
    case .portFiltered: [PortCheck.self]
    case .changeUnfinished, .repairPending: [UnfinishedChangeCheck.self]
    case .exampleRuns, .fileMissing, .fileOutdated, .fileDiffers, .fileRefused, .fileNotLoaded,
      .versionNotLoaded, .runningFileLost:
      [ConfigurationFileCheck.self]
    case .copyOutdated: [ConfigurationFileCheck.self, ProxmoxCheck.self]
    case .keyMissing, .keyDiffers: [KeyFileCheck.self]
    case .folderReadOnly: [WritableFolderCheck.self]
    case .nodePaused: [HungDaemonCheck.self]
    case .corosyncCrashed, .corosyncFailed, .startFailed:
      [ServiceCheck.self, LastLogErrorCheck.self]
    case .knetMTUTooHigh, .bigFramesLost: [MTUCheck.self]
    case .pmxcfsStopped: [ProxmoxCheck.self]
    default: []
    }
  }
}
