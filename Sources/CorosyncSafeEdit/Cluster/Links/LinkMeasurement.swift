/// The links and the daemon of one node, as they were during a few seconds.
struct LinkMeasurement: Codable, Sendable, Hashable {
  /// A time in which corosync was not scheduled.
  struct SchedulingPause: Codable, Sendable, Hashable {
    /// The seconds since its end.
    let age: Double
    let seconds: Double
  }

  var paths: [PathSample]

  /// The length of the watch.
  var seconds = 0.0

  /// The number of messages that this node sent again, because another node had missed them.
  var retransmits = 0

  /// The pauses that corosync has noted since its start, and those during the watch.
  var pauses: [SchedulingPause] = []

  /// True if the first look showed a sign of trouble, so that there was a second one.
  var isProlonged = false

  /// True if corosync ran, but was too busy to answer at the end.
  ///
  /// It does not while the members exchange their states or its messages pile up, which may never
  /// end over a bad network.
  var isHeldUp = false

  /// True if corosync has answered at the end of the watch.
  var hasAnswered: Bool { paths.contains(where: \.isToldByDaemon) }
}
