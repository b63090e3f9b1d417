/// The results of the pings of an ``ICMPPingProbe``.
struct ICMPPingStatistics: Codable, Sendable, Hashable {
  /// The reason why this machine did not send the pings.
  enum SendFailure: String, Codable, Sendable { case noRoute, firewall }

  /// The number of small pings.
  var sent = 0
  var answered = 0

  /// The number of times that answers stopped and came again.
  var gaps = 0

  /// The median time until an answer, in milliseconds; nil if none came.
  var latency: Double?

  /// The size of the largest packets in bytes, if they all got lost while small ones passed.
  var lostSize: Int?

  /// The size of the largest packet that was answered, in bytes.
  var passedSize = 0
  var refusal: SendFailure?

  var lost: Int { sent - answered }

  /// True if more pings are lost than a short stall of a machine costs.
  var hasLostMany: Bool { lost >= 10 }
}
