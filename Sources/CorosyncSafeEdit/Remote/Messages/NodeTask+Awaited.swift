/// The words after "waiting for" in the notice about a request that takes long.
extension NodeTask {
  /// The words for the time in which the program on this machine collects its facts.
  static let awaitedLocalState = "the local state to be read"

  /// Returns what is awaited from the machine with this name, or from this one if `name` is nil.
  ///
  /// Nil if there is nothing to tell: the name of this machine would say nothing about the cause.
  func awaited(from name: String?) -> String? {
    // The observer of the change is told what a verification waits for.
    if case .prove = self { return nil }
    guard let name else { return readsState ? Self.awaitedLocalState : awaitedWork }
    return awaitedWork.map { "\($0) on \(name)" } ?? name
  }

  private var readsState: Bool {
    switch self {
    case .read, .settle, .judgeRollback, .verify, .machine(.look, _),
      .machine(.repair(.readFacts), _):
      true
    default: false
    }
  }

  private var awaitedWork: String? {
    switch self {
    case .check, .machine(.checkFile, _): "the check of the new file"
    case .probe, .probeMTU, .rehearsal: "the network probes"
    case .stage, .place, .goBack, .replaceEdit: "the file to be written"
    case .reload: "corosync to reload"
    case .machine(.examine, _): "the test of the links"
    case .machine(.changeMembers, _): "the members to make the change"
    case .machine(.awaitPmxcfs, _): "pmxcfs to join"
    case .machine(.repair(.replaceSharedFile), _): "the lock of /etc/pve/corosync.conf"
    case .machine(.pacemaker, _): "Pacemaker"
    case .machine(.service(let service, let action), _):
      switch action {
      case .start, .stop, .restart: "\(service) to \(action.rawValue)"
      case .enable: "\(service) to be enabled"
      case .disable: "\(service) to be disabled"
      }
    default: nil
    }
  }
}
