import CorosyncConf
import CorosyncStore
import SystemPackage

/// The part of an ``Agent`` that changes a machine for jobs and repairs, whatever cluster it is in.
///
/// It keeps nothing in memory: all that a later program needs is in the ``JobFolder``.
package struct MachineWorker {
  let machine: any MachineEnvironment
  let state: StateDirectory

  var files: any FileSystem { state.fileSystem }
  var folder: JobFolder { JobFolder(in: state, clock: machine.clock) }
  var repairer: MachineRepairer { MachineRepairer(machine: machine, state: state) }
  var separator: MachineSeparator { MachineSeparator(machine: machine, state: state) }

  /// Works under the lock of the job folder; throws if a later program has taken the job over.
  func exclusively<Value>(
    for job: JobRecord.Run?, makingFolder: Bool = false, _ work: () throws -> Value
  ) throws -> Value {
    try folder.exclusively(makingFolder: makingFolder) {
      if let job { try folder.require(job) }
      return try work()
    }
  }

  /// Writes the record of a job; `replaced` is the id of another job whose record may be dropped.
  func write(_ record: JobRecord, replacing replaced: String?) throws {
    let recordedID = try folder.record()?.id
    let dropsOtherJob = recordedID == replaced && recordedID != record.id
    if recordedID == nil || dropsOtherJob {
      try folder.clear()
    } else {
      try folder.require(record.run)
    }
    try folder.write(record)
  }

  func closeRecord() throws {
    // If a rollback was killed and the job was then finished, its temporary file is still there.
    let hasReplacedFiles = (try? folder.replacedFiles()) != nil
    if hasReplacedFiles {
      try files.removeWhole(files.temporary(for: configurationPath))
    }
    // A repair may have given the file the last content of a series of changes, which ends that.
    let isRepair = try folder.record()?.repair != nil
    if isRepair { try? live().closeEndedSeries() }
    try folder.clear()
  }

  func live(_ path: String? = nil) throws(StoreError) -> StoreAndDaemon {
    try machine.live(path: path, state: state.path, command: Agent.command)
  }

  /// The path of `corosync.conf`, without symbolic links if the file exists.
  var configurationPath: FilePath {
    get throws {
      let path = FilePath(LocalDaemonProcess.defaultFile)
      return try resolveIfPresent(path) ?? path
    }
  }

  /// Returns a path without symbolic links; nil only if the file does not exist.
  func resolveIfPresent(_ path: FilePath) throws -> FilePath? {
    try tolerating(.noSuchFileOrDirectory, try files.resolve(path))
  }

  /// Returns the basic facts of the machine; throws if its file exists but can't be read.
  func stateWithFile() throws -> MachineState {
    let state = machine.report()
    if let fault = state.fileFault { throw NodeRefusal(fault) }
    return state
  }

  /// Carries out an action; if corosync does not start, throws the reason that it gives.
  func perform(_ action: SystemService.Action, _ service: SystemService) throws {
    // The stop is noted, so that `doctor` can later name the command that has caused it.
    if service == .corosync, action == .stop, let job = try folder.record() {
      PlannedStopLog(in: state).add(job.command, at: machine.clock.now())
    }
    // A rehearsal of links may still hold the ports that corosync needs.
    if service == .corosync, action == .start { machine.network.awaitEndOfRehearsal() }
    do {
      try machine.perform(action, service)
    } catch  where service == .corosync && action == .start {
      // If the file is the cause, this throws a better reason than that of the failed start.
      try check(stateWithFile().bytes)
      throw error
    }
  }

  /// Throws the reason why the machine's corosync would not start with a content.
  func check(_ bytes: [UInt8]) throws {
    if let objection = machine.objection(to: bytes, in: state, advice: { _ in nil }) {
      throw NodeRefusal(objection.message)
    }
  }

  /// Removes the temporary key files that were to replace the key file at `place`.
  func dropNewKeys(of place: String) throws {
    let directory = FilePath(place).removingLastComponent()
    var paths: [String] = []
    for name in try files.names(in: directory) {
      // A key that was only partly written has the extension "part".
      let keyName = name.extension == "part" ? name.stem : name.string
      let path = directory.appending(keyName).string
      if TemporaryKeyFilePath(path: path)?.place == place { paths.append(path) }
    }
    if paths.isEmpty { return }
    let hasOpenChange = try MachineReader(machine: machine, state: state).hasOpenChange()
    let mayBeNeeded = try hasOpenChange || stateWithFile().configuration?.namesNewKeyFile == true
    if mayBeNeeded { throw NodeRefusal("it may still need the new key file") }
    for path in paths { try files.removeWhole(FilePath(path)) }
  }
}

extension JobFolder {
  /// Throws if the machine is not in this job, or if a later program has taken the job over.
  func require(_ run: JobRecord.Run) throws {
    guard let recorded = try record()?.run, recorded.job == run.job else {
      throw NodeRefusal("it has no record of this job")
    }
    let isLaterRun = run.number > recorded.number
    guard isLaterRun || run == recorded else {
      throw NodeRefusal(
        "process \(recorded.process) on \(escaped(recorded.node)) has taken the job over")
    }
  }
}
