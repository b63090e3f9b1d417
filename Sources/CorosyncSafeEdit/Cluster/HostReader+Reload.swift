package import CorosyncConf
import CorosyncRuntime

extension HostReader {
  /// Returns the facts that matter for a configuration which a running daemon will reload.
  package func facts(
    for configuration: Configuration, reloadedBy daemon: (any ClusterRuntime)?
  ) -> HostFacts {
    facts(for: configuration) { daemon?.stateDirectory }
  }
}

extension ClusterRuntime {
  /// The daemon's working directory, which no reload changes; nil if the daemon does not answer.
  fileprivate var stateDirectory: String? {
    do {
      let written = try value(of: "system.state_dir", within: Daemon.askLimit)
      return written?.text ?? Configuration.usualStateDirectory
    } catch {
      return nil
    }
  }
}
