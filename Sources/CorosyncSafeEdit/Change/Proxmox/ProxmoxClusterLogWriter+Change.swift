extension ProxmoxClusterLogWriter {
  /// Adds a change to the log if it has written the file.
  func add(_ outcome: EditOutcome, of request: EditRequest) {
    guard outcome.entry != nil else { return }
    let version = outcome.version.map { "config_version \($0)" } ?? "no config_version"
    let result =
      switch outcome.result {
      case .verified: "all members run \(version)"
      case .rolledBack: "the change was rolled back; the file has \(version)"
      case .held: "the change has failed, and its rollback is held; the file has \(version)"
      case .uncertain: "the outcome is uncertain; the file has \(version)"
      case .written, .unconfirmed, .unchanged, .dryRun: "the file has \(version)"
      }
    write("\(request.command): \(result)", request.login ?? "root")
  }
}
