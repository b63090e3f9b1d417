import CorosyncRuntime

/// The error with which a query of a running corosync has failed.
struct DaemonQueryFailure: Codable, Sendable, Hashable {
  /// The error's own text, as one clause.
  let message: String

  /// True if corosync's client libraries are missing or too old, so that no query can work.
  let lacksLibrary: Bool

  /// Returns nil if the daemon has only given no answer, which tells nothing about the reason.
  init?(_ error: RuntimeError) {
    let hasNoConnection = error.code == .library
    if error.isOfBusyDaemon || hasNoConnection { return nil }
    message = error.description
    if case .noLibrary = error { lacksLibrary = true } else { lacksLibrary = false }
  }
}
