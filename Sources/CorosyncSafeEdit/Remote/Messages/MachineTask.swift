import FoundationEssentials

/// A request that any machine can carry out, even if it is not a node; keys are never printed.
enum MachineTask: Codable, Hashable, Sendable {
  /// Return the ``JobMachineState``, with these services and key files.
  ///
  /// With `onlyTurn`, answer at once: `busy` if a command has the ``TurnLock``, and otherwise `done`.
  case look(services: [SystemService] = [], keys: [String] = [], onlyTurn: Bool? = nil)

  /// Write the record of a job, if the machine has none, an older one of it, or that of `replaced`.
  case record(JobRecord, replaced: String?)
  /// Remove the record of the job with this id.
  case closeRecord(String)

  /// Start or stop a service, or enable it for the start of the machine.
  case service(SystemService, SystemService.Action)
  case device(DeviceTask)
  case pacemaker(PacemakerTask)
  case repair(RepairTask)
  case separation(SeparationTask)

  /// Unregister a ``LeftoverDevice``; return false, as JSON, if there is none.
  case unregisterDevice

  /// Store the state of Pacemaker until the record is closed.
  case putPacemakerSnapshot(PacemakerSnapshot)
  /// Return the stored ``PacemakerSnapshot``, or null, as JSON.
  case readPacemakerSnapshot

  /// Watch the links, read the logs of the last seconds, and return a ``DoctorMachineState`` as JSON.
  case examine(logAge: Double)

  /// Work on a change of the machine's partition, and return its ``MemberChange/Progress`` as JSON.
  case changeMembers(MemberChange)

  /// Wait until pmxcfs has joined a quorate corosync; return false, as JSON, if that times out.
  case awaitPmxcfs

  /// Look up host names, and return the ``NameLookups`` as JSON.
  case lookUp(NameLookups.Request)

  /// Return the ``Workloads`` as JSON.
  case readWorkloads
  /// Return the ``LinkEndpoint`` of each address that the machine has, as JSON.
  case readEndpoints([LinkEndpoint.Request])
  /// Return the ``DependentUnits`` as JSON.
  case readDependents
  /// Return the ``PendingRestart``, or null, as JSON.
  case readPendingRestart
  /// Refuse a content with which the machine's corosync would not start.
  case checkFile(Data)

  case readKey(path: String)
  /// Write a key file, even if one already exists.
  case putKey(Data, path: String)
  /// Remove all temporary key files of this final path, unless corosync may still read one.
  case dropNewKeys(of: String)
  /// Write the key by which Pacemaker reaches its remote nodes.
  case putPacemakerKey(Data)

  /// Write another file of the cluster that the machine is a node of; corosync must be stopped.
  case putFile(FilesForNewcomer)
  /// Write the files of a cluster, and keep the former ones until the record is closed.
  case replaceFiles(FilesForNewcomer)
  /// Stop corosync and bring the former files back, if they were replaced.
  case restoreFiles
}

extension MachineTask {
  /// True if the request takes seconds, for which no job must have to wait.
  var takesLong: Bool {
    switch self {
    case .examine, .changeMembers, .awaitPmxcfs, .lookUp: true
    default: false
    }
  }
}
