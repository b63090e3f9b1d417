import CorosyncConf

/// Finds out what the agents of the nodes are waiting for while they verify a content.
///
/// An agent answers only when it has finished, so this program asks its own corosync meanwhile.
struct VerificationWatch {
  /// The time between two looks, and the time limit of each: a corosync that hangs must not delay
  /// a rollback.
  private static let interval = Duration.milliseconds(500)

  private let content: Configuration
  private let version: UInt64
  private let before: ClusterState?
  private let cluster: any ClusterRuntime
  private var announcer: WaitAnnouncer
  private var nextLook: Duration

  /// Begins to watch at the time `start`; nil if the observer does not show waits.
  init?(
    of content: Configuration, version: UInt64, before: ClusterState?,
    on cluster: (any ClusterRuntime)?, from start: Duration, telling observer: any EditObserver
  ) {
    guard let cluster, let announcer = WaitAnnouncer(to: observer) else { return nil }
    self.content = content
    self.version = version
    self.before = before
    self.cluster = cluster
    self.announcer = announcer
    nextLook = start + Self.interval
  }

  /// Looks at the cluster if that is due; `node` is the first one that has not answered.
  mutating func update(at now: Duration, awaiting node: NodeConnection) {
    guard now >= nextLook else { return }
    nextLook = now + Self.interval
    // A failed look only leaves the previous text on the screen.
    guard let state = try? cluster.state(within: Self.interval) else { return }
    let failures = Verification.failures(of: content, version: version, in: state, before: before)
    if let cause = AwaitedState(failures, of: content, version: version) {
      return announcer.announce(cause)
    }
    let other = node.node == state.localNode ? nil : node.label
    announcer.announce(AwaitedState(checksOf: content, before: before, on: other))
  }
}
