/// The state of a machine, from which the steps of a job see if they are done.
struct JobMachineState: Codable, Hashable, Sendable {
  let report: JoinReadinessReport

  /// The record of an unfinished job; nil if there is none.
  let record: JobRecord?

  /// True if a program on the machine runs a job.
  let hasRunner: Bool

  /// True if a job has replaced the machine's files, and can bring them back.
  let hasReplacedFiles: Bool

  /// True if a change of the machine's file is unfinished, or if the journal can't be read.
  let hasOpenChange: Bool

  /// The reason why the journal can't be read; nil if it can.
  var journalFault: String?

  /// The states of the services that were asked for, by their names.
  let services: [String: SystemService.State]

  /// The checksums of those of the key files that exist, by their paths.
  let keys: [String: String]

  subscript(service: SystemService) -> SystemService.State {
    services[service.name] ?? SystemService.State()
  }
}
