/// The totem timers in effect, from the file and the daemon's defaults.
///
/// The daemon shows them as `runtime.config.totem.*`. All are in milliseconds, except for the
/// counts and the percentage `tokenWarning`. Source: the daemon's `totem_volatile_config_read` and
/// `calc_knet_ping_timers`.
public struct Timers: Sendable, Hashable {
  /// The effective token timeout: `token + (nodes - 2) * token_coefficient`.
  public let token: Milliseconds

  /// The part of ``token`` that comes from `token_coefficient`.
  public let tokenSurcharge: Milliseconds

  /// The timeout after which a node retransmits the token.
  public let tokenRetransmit: Milliseconds

  /// `token_retransmits_before_loss_const`, a count.
  public let tokenRetransmitsBeforeLoss: UInt32
  /// The time for which a node holds the token on an idle ring.
  public let hold: Milliseconds
  /// The time for which nodes wait for join messages.
  public let join: Milliseconds
  /// The longest time that a node waits before it sends a join message.
  public let sendJoin: Milliseconds
  /// The timeout for reaching consensus on a membership.
  public let consensus: Milliseconds
  /// The time that a node waits before it looks for other partitions.
  public let merge: Milliseconds
  /// The interval between checks of a network interface that is down.
  public let downcheck: Milliseconds
  /// The expected delay of the token in the network; used for `heartbeat_failures_allowed`.
  public let maxNetworkDelay: Milliseconds

  /// `token_warning`, in percent of the token timeout.
  public let tokenWarning: UInt32

  /// The ping timers of knet, for each link that the daemon sets up.
  ///
  /// These are the links with addresses or settings.
  ///
  /// Other transports have these timers too, without effect.
  public let pings: [LinkNumber: Ping]

  /// The ping timers of one link.
  public struct Ping: Sendable, Hashable {
    /// The interval between pings.
    public let interval: Milliseconds
    /// The time without a pong after which a link is declared down.
    public let timeout: Milliseconds
    /// The number of pongs after which a link is declared up.
    public let pongCount: UInt32
  }

  /// Computes the timers for `links`, which the daemon sets up.
  ///
  /// `membersOfLink0` is the number of nodes with an address on link 0; `token_coefficient` is
  /// added for each of them above two.
  init(
    totem: Totem, interfaces: [LinkNumber: Interface], links: [LinkNumber], membersOfLink0: Int
  ) {
    let base = totem.token.millisecondsOrDefault(3000)
    let coefficient = totem.tokenCoefficient?.value.rawValue ?? 650
    let nodesAboveTwo = UInt32(truncatingIfNeeded: max(0, membersOfLink0 - 2))
    // The daemon computes in 32 bits, which wrap around.
    let surcharge = nodesAboveTwo &* coefficient
    let token = base &+ surcharge
    let retransmitCount = totem.tokenRetransmitsBeforeLoss.map(\.value).nonZero ?? 4
    let retransmitTimeout = totem.tokenRetransmit.millisecondsOrDefault(
      truncated(Double(token) / (Double(retransmitCount) + 0.2)))
    self.token = Milliseconds(rawValue: token)
    tokenSurcharge = Milliseconds(rawValue: surcharge)
    tokenRetransmitsBeforeLoss = retransmitCount
    tokenRetransmit = Milliseconds(rawValue: retransmitTimeout)
    hold = totem.hold.timer(default: truncated(Double(retransmitTimeout) * 0.8 - 10))
    join = totem.join.timer(default: 50)
    sendJoin = totem.sendJoin?.value ?? Milliseconds(rawValue: 0)
    // The daemon rounds to a C `float` on the way.
    consensus = totem.consensus.timer(default: truncated(Double(Float(1.2 * Double(token)))))
    merge = totem.merge.timer(default: 200)
    downcheck = totem.downcheck.timer(default: 1000)
    maxNetworkDelay = totem.maxNetworkDelay.timer(default: 50)
    tokenWarning = totem.tokenWarning?.value ?? 75
    pings = Dictionary(
      uniqueKeysWithValues: links.map { ($0, Ping(interfaces[$0], token: token)) })
  }
}

extension Timers.Ping {
  init(_ interface: Interface?, token: UInt32) {
    let pongs = (interface?.pongCount).map(\.value).nonZero ?? 2
    pongCount = pongs
    timeout = (interface?.pingTimeout).timer(default: token / pongs)
    interval = (interface?.pingInterval).timer(default: token / pongs / 2)
  }
}

extension Sourced<Milliseconds>? {
  /// The value, or the default if it is missing or 0, as in the daemon.
  fileprivate func millisecondsOrDefault(_ value: @autoclosure () -> UInt32) -> UInt32 {
    map(\.value.rawValue).nonZero ?? value()
  }

  fileprivate func timer(default value: @autoclosure () -> UInt32) -> Milliseconds {
    Milliseconds(rawValue: millisecondsOrDefault(value()))
  }
}

extension UInt32? {
  fileprivate var nonZero: UInt32? { self == 0 ? nil : self }
}

/// Converts a number to a C `int`, and then to the unsigned number that the daemon stores.
///
/// A number that does not fit becomes the lowest `int`, as on x86-64.
private func truncated(_ value: Double) -> UInt32 {
  guard value > -2_147_483_649, value < 2_147_483_648 else { return 0x8000_0000 }
  return UInt32(bitPattern: Int32(value))
}
