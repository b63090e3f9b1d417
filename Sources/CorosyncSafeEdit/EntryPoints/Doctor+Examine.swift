import CorosyncConf
import CorosyncStore

/// The examination, for which the code of jobs and changes says what `recover` would do.
extension Doctor {
  /// Looks for the problems of a node, or of the whole cluster.
  ///
  /// - Parameter name: The node's name, nodeid or ssh target. Nil examines all nodes.
  /// - Returns: The problems, and the machines that could not be asked.
  /// - Throws: ``Failure`` if no machine can be examined.
  public func examine(_ name: String? = nil) throws(Failure) -> DoctorReport {
    try examine(name, since: nil)
  }

  /// Looks for the problems like ``examine(_:)``, and for the incidents since a time.
  package func examine(_ name: String?, since: LocalDateTime?) throws(Failure) -> DoctorReport {
    try examine(name, since: since, forecast: forecastRecovery)
  }

  /// Returns nil if the other nodes are not asked, or if this machine has no record that it can read.
  private func forecastRecovery() -> RecoveryForecast? {
    guard let reach else { return nil }
    let command = "corosync-edit doctor"
    var options = EditOptions()
    options.reach = reach
    if JobRunner.hasWork(path: nil, state: nil, .onward, on: local) {
      return JobResumptionCheck(command: command, options: options)?.forecast()
    }
    let live = try? local.live(path: nil, state: nil, command: command)
    return live?.editor(options).forecastRecovery()
  }
}
