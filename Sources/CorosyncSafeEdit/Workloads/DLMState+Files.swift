import CorosyncConf

extension DLMState {
  /// Reads the state of a machine; nil if it has no lockspaces.
  ///
  /// Source: dlm.conf(5), dlm_controld(8).
  init?(in files: WorkloadFileReader) {
    let lockspaces = Self.lockspaces(in: files)
    if lockspaces.isEmpty { return nil }
    let variables = files.variables(in: ["/etc/sysconfig/dlm", "/etc/default/dlm"])
    let options = variables["DLM_CONTROLD_OPTS"]
    let match = options?.firstMatch(of: /(?:^|\s)(?:-r|--protocol)[\s=]*(?<name>\w+)/)
    let option = match.map { String($0.name) }
    let configured: NetworkProtocol? =
      switch option ?? files.variables(in: [Self.settingsPath])["protocol"] {
      case "tcp", "0": .tcp
      case "sctp", "1": .sctp
      default: nil
      }
    self.init(
      lockspaces: lockspaces, configuredProtocol: configured,
      kernel: files.lines(of: "/proc/sys/kernel/osrelease").joined())
  }

  /// Returns true if dlm_controld runs, even without a lockspace.
  static func isRunning(in files: WorkloadFileReader) -> Bool {
    files.exists("/run/dlm_controld/dlm_controld.pid")
  }

  static func lockspaces(in files: WorkloadFileReader) -> [String] {
    files.names(in: "/sys/kernel/dlm")
  }
}
