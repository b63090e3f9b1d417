import CorosyncConf
import CorosyncStore
import SystemPackage

/// Reads the parts of a ``MachineState``.
struct MachineReader {
  let machine: any MachineEnvironment
  let state: StateDirectory

  private var folder: JobFolder { JobFolder(in: state, clock: machine.clock) }

  func state(for request: Read) -> Fetched<MachineState> {
    if let logAge = request.logAge { return .known(machine.examine(logAge: logAge)) }
    let parts = Set(request.parts)
    if parts.isDisjoint(with: [.machine, .job, .workloads, .dependents]) { return .notAsked }
    return Fetched {
      var result = parts.contains(.job) ? try stateInJob(for: request) : machine.report()
      if parts.contains(.workloads) { result.workloads = .known(machine.workloads()) }
      // A report has only what Pacemaker has stored, on which no repair should be based.
      if request.repairFacts != nil, result.workloads.value?.pacemaker != nil {
        result.pacemaker = machine.pacemakerFacts()
      }
      if parts.contains(.dependents) {
        result.dependents = Fetched { try DependentUnits(state: machine.state(of:)) }
      }
      return result
    }
  }

  /// Returns true if a change of the file is unfinished; throws if the journal can't be read.
  func hasOpenChange() throws -> Bool {
    let store: ConfigurationStore
    do {
      store = try machine.live(path: nil, state: state.path, command: Agent.command).store
    } catch .call(let failure) where failure.errno == .noSuchFileOrDirectory {
      // A new machine has no corosync.conf.
      return false
    }
    return try !store.openEntries().isEmpty
  }

  /// Reads under the lock of the job folder, so that no step of a job is seen halfway.
  private func stateInJob(for request: Read) throws -> MachineState {
    try folder.exclusively(makingFolder: false) {
      var services: [String: SystemService.State] = [:]
      for service in request.services { services[service.name] = try machine.state(of: service) }
      let keys = try request.keys.map(checksums)
      // The journal is read before the report. If a change ends in between, it still counts as open.
      let openChange = openChange()
      var result = machine.report()
      result.jobFolder = .known(
        .init(
          record: try folder.record(), hasRunner: folder.hasRunner,
          hasReplacedFiles: try folder.replacedFiles() != nil))
      result.hasOpenChange = openChange
      if !services.isEmpty { result.services = .known(services) }
      if let keys { result.keyChecksums = .known(keys) }
      return result
    }
  }

  /// This part fails alone, since steps that don't depend on the journal must still be able to look.
  private func openChange() -> Fetched<Bool> {
    do {
      return .known(try hasOpenChange())
    } catch {
      let fault = "cannot tell whether a change is unfinished: \(error)"
      return .failed(Objection(message: printable(fault)))
    }
  }

  private func checksums(of paths: [String]) throws -> [String: String] {
    var checksums: [String: String] = [:]
    for path in paths {
      let key = try state.fileSystem.contentIfPresent(of: FilePath(path))
      checksums[path] = key.map { Checksum($0).text }
    }
    return checksums
  }
}
