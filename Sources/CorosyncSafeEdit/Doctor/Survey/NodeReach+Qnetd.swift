import CorosyncConf

extension NodeReach {
  /// If a qnetd host refuses connections, logs in there to see whether corosync-qnetd has failed.
  ///
  /// Returns the causes by the hosts' names. The user is not asked for a password.
  func qnetdFailures(seenBy machines: [SurveyedMachine]) -> [String: Cause] {
    var silent = self
    silent.isInteractive = false
    let refused = machines.filter { $0.kinship == .own && $0.diagnostics?.deviceHost == .refused }
    var causes: [String: Cause] = [:]
    for name in refused.compactMap(\.loaded?.quorum.device?.net.host?.value).uniqued() {
      // A node needs no ssh to this host, and the closed port is reported in any case.
      guard let host = try? machine.deviceHost(name, by: silent),
        let output = try? host.perform(.checkHost), let failure = QnetdFailure(in: output)
      else { continue }
      causes[name] = Cause(
        kind: .deviceHostAway, message: "on \(redacted(name)), \(failure.message)",
        commands: failure.commands, advice: failure.advice(line: host.line), place: name)
    }
    return causes
  }
}
