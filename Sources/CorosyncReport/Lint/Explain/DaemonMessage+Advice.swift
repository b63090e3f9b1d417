extension DaemonMessage {
  /// The advice for a message of corosync that reports a fault; nil for all other texts.
  package static func advice(for message: String) -> String? {
    guard let found = find(message).first else { return nil }
    return found.severity == .critical || found.severity == .error ? found.advice : nil
  }
}
