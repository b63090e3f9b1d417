import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// A request that changes a machine for a job or a repair.
protocol JobOrder: ServedRequest {
  /// True if the request is refused once its sender has hung up, or gone on to another one.
  ///
  /// A request that a dead network has held back arrives when that works again. By then, the other
  /// nodes may need the vote of a daemon that it would stop.
  var stopsService: Bool { get }

  func perform(by worker: MachineWorker) throws -> Reply
}

extension JobOrder {
  var stopsService: Bool { false }

  /// The lock of the job folder keeps other programs from taking the job over meanwhile.
  func serve(by agent: Agent, for job: JobRecord.Run?) throws -> Reply {
    if stopsService, try agent.channel.hasInput() {
      throw NodeRefusal("the request has arrived too late")
    }
    return try agent.worker.exclusively(for: job) { try perform(by: agent.worker) }
  }
}

extension MachineWorker {
  static let orders: [any ServedRequest.Type] = [
    RecordJob.self, CloseJobRecord.self, PutPacemakerSnapshot.self, ControlService.self,
    DeviceTask.self, PacemakerTask.self, UnregisterDevice.self, MemberChange.self, CheckFile.self,
    PutFiles.self, ReplaceFiles.self, RestoreFiles.self, PutFilesAside.self, PutKey.self,
    DropNewKeys.self, PutPacemakerKey.self, CopyNodeFiles.self, MakeStandalone.self,
    RepairFile.self,
    RepairKey.self, RepairSharedFile.self, SaveDatabase.self, SaveEdit.self, PutPacemakerAside.self,
    AbandonChanges.self, KillDaemon.self, ReloadPartition.self,
  ]
}

// MARK: The record

extension RecordJob: ServedRequest {
  func serve(by agent: Agent, for job: JobRecord.Run?) throws -> Done {
    try agent.worker.exclusively(for: job, makingFolder: true) {
      try agent.worker.write(record, replacing: replaced)
    }
    return Done()
  }
}

extension CloseJobRecord: ServedRequest {
  func serve(by agent: Agent, for job: JobRecord.Run?) throws -> Done {
    let folder = agent.worker.folder
    try agent.worker.exclusively(for: nil) {
      // If the record of that job is gone already, there is nothing to close.
      guard try folder.record()?.id == id else { return }
      if let job { try folder.require(job) }
      try agent.worker.closeRecord()
    }
    return Done()
  }
}

extension PutPacemakerSnapshot: JobOrder {
  func perform(by worker: MachineWorker) throws -> Done {
    try worker.folder.write(snapshot)
    return Done()
  }
}

// MARK: Services

extension ControlService: JobOrder {
  var stopsService: Bool { action == .stop }

  func perform(by worker: MachineWorker) throws -> Done {
    try worker.perform(action, service)
    return Done()
  }
}

extension DeviceTask: JobOrder {
  func perform(by worker: MachineWorker) throws -> Data { Data(try worker.machine.perform(self)) }
}

extension PacemakerTask: JobOrder {
  func perform(by worker: MachineWorker) throws -> Data { Data(try worker.machine.perform(self)) }
}

extension UnregisterDevice: JobOrder {
  func perform(by worker: MachineWorker) throws -> Bool {
    try LeftoverDevice.unregister(from: worker.machine.daemon)
  }
}

/// This takes minutes, for which no job must have to wait, so it runs without the lock.
extension MemberChange: ServedRequest {
  func serve(by agent: Agent, for job: JobRecord.Run?) throws -> Progress {
    let worker = agent.worker
    // The step goes on if its command is killed, and the next command has to wait for it.
    let turn = try? TurnLock(in: worker.state)
    defer { withExtendedLifetime(turn) {} }
    return try worker.live().editor(options(reachingFrom: worker.machine)).perform(self)
  }
}

// MARK: Files and keys

extension CheckFile: JobOrder {
  func perform(by worker: MachineWorker) throws -> Done {
    try worker.check(Array(file))
    return Done()
  }
}

extension PutFiles: JobOrder {
  func perform(by worker: MachineWorker) throws -> Done { Done(warnings: try worker.take(files)) }
}

extension ReplaceFiles: JobOrder {
  func perform(by worker: MachineWorker) throws -> Done {
    Done(warnings: try worker.replaceFiles(with: files))
  }
}

extension RestoreFiles: JobOrder {
  var stopsService: Bool { true }

  func perform(by worker: MachineWorker) throws -> Done {
    try worker.restoreFiles()
    return Done()
  }
}

extension PutFilesAside: JobOrder {
  func perform(by worker: MachineWorker) throws -> [String] { try worker.putFilesAside() }
}

extension PutKey: JobOrder {
  func perform(by worker: MachineWorker) throws -> Done {
    // A temporary key file gets the access rights of the file that it will replace.
    let replaced = FilePath(TemporaryKeyFilePath(path: path)?.place ?? path)
    let files = worker.files
    try files.putKey(Array(key), at: FilePath(path), access: files.fileAccess(at: replaced))
    return Done()
  }
}

extension DropNewKeys: JobOrder {
  func perform(by worker: MachineWorker) throws -> Done {
    try worker.dropNewKeys(of: place)
    return Done()
  }
}

extension PutPacemakerKey: JobOrder {
  func perform(by worker: MachineWorker) throws -> Done {
    try worker.machine.putPacemakerKey(Array(key))
    return Done()
  }
}

// MARK: Separation

extension CopyNodeFiles: JobOrder {
  func perform(by worker: MachineWorker) throws -> Done {
    try worker.separator.backUp(named: name, keyPath)
    return Done()
  }
}

extension MakeStandalone: JobOrder {
  func perform(by worker: MachineWorker) throws -> Done {
    try worker.separator.standAlone(keyPath, renewingClusterID: renewsClusterID)
    return Done()
  }
}

// MARK: Repairs

extension RepairFile: JobOrder {
  func perform(by worker: MachineWorker) throws -> SavedCopy {
    let copy = try worker.repairer.save(FilePath(path), as: "corosync.conf", in: copies)
    try worker.repairer.write(Array(file), to: FilePath(path), by: command, access: access?.here)
    return SavedCopy(path: copy)
  }
}

extension RepairKey: JobOrder {
  func perform(by worker: MachineWorker) throws -> SavedCopy {
    let file = FilePath(path)
    let copy = try worker.repairer.save(file, as: "authkey", in: copies)
    let place = try worker.resolveIfPresent(file) ?? file
    try worker.files.putKey(Array(key), at: place, access: access?.here)
    return SavedCopy(path: copy)
  }
}

extension RepairSharedFile: JobOrder {
  func perform(by worker: MachineWorker) throws -> SavedCopy {
    SavedCopy(path: try worker.repairer.replaceSharedFile(with: Array(file), copies: copies))
  }
}

extension SaveDatabase: JobOrder {
  func perform(by worker: MachineWorker) throws -> SavedCopy {
    let copy = try worker.repairer.save(Pmxcfs.database, as: "config.db", in: copies)
    _ = try worker.repairer.save(
      FilePath("\(Pmxcfs.database)-wal"), as: "config.db-wal", in: copies)
    return SavedCopy(path: copy)
  }
}

extension SaveEdit: JobOrder {
  func perform(by worker: MachineWorker) throws -> String {
    try worker.repairer.writeCopy(Array(file), as: name, in: copies)
  }
}

extension PutPacemakerAside: JobOrder {
  func perform(by worker: MachineWorker) throws -> SavedCopy {
    SavedCopy(path: try worker.machine.putPacemakerAside())
  }
}

extension AbandonChanges: JobOrder {
  func perform(by worker: MachineWorker) throws -> Done {
    try worker.repairer.closeChanges()
    return Done()
  }
}

extension KillDaemon: JobOrder {
  func perform(by worker: MachineWorker) throws -> Done {
    try worker.repairer.killDaemon(process, of: start)
    return Done()
  }
}

extension ReloadPartition: JobOrder {
  func perform(by worker: MachineWorker) throws -> Done {
    guard try worker.machine.daemon?.reload(within: .seconds(20)) == .accepted else {
      throw NodeRefusal("corosync did not accept the reload")
    }
    return Done()
  }
}
