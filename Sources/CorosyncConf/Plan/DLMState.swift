/// The distributed lock manager of a node that has lockspaces, as GFS2 and lvmlockd create them.
package struct DLMState: Sendable, Hashable {
  /// The protocol between the nodes' lock managers.
  package enum NetworkProtocol: String, Sendable {
    case tcp, sctp
  }

  /// The warning for edits that drop `rrp_mode` without knowing whether the cluster uses DLM.
  static let rrpModeWarning =
    "DLM (GFS2, lvmlockd) selects SCTP by this key, so with DLM first set protocol=sctp in "
    + settingsPath

  package static let settingsPath = "/etc/dlm/dlm.conf"

  /// The names of the lockspaces; not empty.
  let lockspaces: [String]

  /// The protocol that dlm_controld is told to use; nil if it derives it from corosync.conf.
  let configuredProtocol: NetworkProtocol?

  /// True if the kernel is known to accept TCP on a node with several links, as Linux 6.15 does.
  let allowsMultihomedTCP: Bool

  /// `kernel` is the version as `uname -r` prints it.
  package init(lockspaces: [String], configuredProtocol: NetworkProtocol?, kernel: String) {
    self.lockspaces = lockspaces
    self.configuredProtocol = configuredProtocol
    let version = kernel.split { !$0.isNumber }.prefix(2).compactMap { Int($0) }
    allowsMultihomedTCP = !version.lexicographicallyPrecedes([6, 15])
  }

  /// Returns the protocol of a dlm_controld that starts with this configuration.
  func networkProtocol(with configuration: Configuration) -> NetworkProtocol {
    if let configuredProtocol { return configuredProtocol }
    let mode = configuration.projection.value("totem.rrp_mode")?.text ?? "none"
    return mode == "none" ? .tcp : .sctp
  }
}
