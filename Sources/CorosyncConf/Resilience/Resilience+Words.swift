extension [Resilience.Weakness] {
  /// The most nodes that a message names.
  private static let namedLimit = 3

  /// Returns the events that cause a loss, as a condition: `if uno or dos fails`.
  ///
  /// Nil unless the failure of a node or of the device causes it.
  package func failure(causing loss: Resilience.Loss, in file: Configuration) -> String? {
    let events = filter { $0.loss == loss }.map(\.event)
    let labels = QuorumSettings(file).members.filter { events.contains(.fails($0.id)) }
      .map { escaped($0.label) }
    guard let first = labels.first else {
      return events.contains(.deviceFails) ? "if the quorum device fails" : nil
    }
    guard labels.count > Self.namedLimit else { return "if \(list(labels, "or")) fails" }
    return "if \(first) or one of \(labels.count - 1) other nodes fails"
  }
}
