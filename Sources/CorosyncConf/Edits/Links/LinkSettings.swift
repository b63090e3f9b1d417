/// The settings to write to a link's section `totem.interface`; nil leaves a setting as it is.
public struct LinkSettings: Sendable, Hashable {
  /// `mcastport`: the UDP port.
  public var port: UInt16?

  /// `knet_transport`: `udp` or `sctp`.
  public var transport: String?

  /// `knet_link_priority`: in passive mode, the working link with the highest priority carries the
  /// traffic.
  public var priority: UInt8?

  /// `knet_ping_interval`: the interval between pings.
  public var pingInterval: Milliseconds?
  /// `knet_ping_timeout`: the time without a pong after which the link is declared down.
  public var pingTimeout: Milliseconds?

  /// `knet_ping_precision`: the number of samples from which the latency is computed.
  public var pingPrecision: UInt32?

  /// `knet_pong_count`: the number of pongs after which the link is declared up.
  public var pongCount: UInt32?

  /// Creates settings; nil leaves a setting as it is.
  public init(
    port: UInt16? = nil, priority: UInt8? = nil, transport: String? = nil,
    pingInterval: Milliseconds? = nil, pingTimeout: Milliseconds? = nil,
    pingPrecision: UInt32? = nil, pongCount: UInt32? = nil
  ) {
    self.port = port
    self.priority = priority
    self.transport = transport
    self.pingInterval = pingInterval
    self.pingTimeout = pingTimeout
    self.pingPrecision = pingPrecision
    self.pongCount = pongCount
  }

  /// Reads the settings of a link from a file; a port of 0 counts as none.
  public init(_ interface: Interface) {
    self.init(
      port: interface.port.flatMap { $0.value == 0 ? nil : $0.value },
      priority: interface.priority?.value,
      transport: interface.transport?.value, pingInterval: interface.pingInterval?.value,
      pingTimeout: interface.pingTimeout?.value, pingPrecision: interface.pingPrecision?.value,
      pongCount: interface.pongCount?.value)
  }

  /// True if no setting is given.
  public var isEmpty: Bool { pairs.isEmpty }

  /// The keys and values in the order of a new section.
  var pairs: [KeyValue] {
    given([
      ("mcastport", port.map { "\($0)" }), ("knet_transport", transport),
      ("knet_link_priority", priority.map { "\($0)" }),
      ("knet_ping_interval", pingInterval?.number), ("knet_ping_timeout", pingTimeout?.number),
      ("knet_ping_precision", pingPrecision.map { "\($0)" }),
      ("knet_pong_count", pongCount.map { "\($0)" }),
    ])
  }
}

extension LinkSettings {
  /// Throws for values that corosync does not accept, and for settings without effect with the
  /// cluster's transport.
  func check(with clusterTransport: Transport?) throws(EditError) {
    if port == 0 {
      throw .refused("0 is not a valid port", instead: "use a port from 1 to 65535")
    }
    if let transport, transport != "udp", transport != "sctp" {
      throw .refused(
        "\"\(transport)\" is not a valid knet_transport",
        instead: "use udp, or sctp if knet supports it")
    }
    if clusterTransport != .knet, let knetSetting = pairs.first(where: { $0.key != "mcastport" }) {
      throw .refused(
        "\(knetSetting.key) requires the knet transport",
        instead: "convert the cluster to knet first")
    }
    // The daemon keeps the numbers in signed 32-bit variables, and drops those that don't fit.
    for (key, value) in pairs {
      guard let number = UInt32(value), number > UInt32(Int32.max) else { continue }
      throw .refused(
        "corosync ignores a \(key) of \(value)", instead: "use at most \(Int32.max)")
    }
  }

  /// The interval at which libknet checks its links; shorter timers have no effect.
  static let lowestPing = Milliseconds(rawValue: 200)

  /// Throws if a ping timer is too short for libknet; newer versions of libknet don't accept such a
  /// timeout.
  public func checkPings() throws(EditError) {
    let timers = [("knet_ping_interval", pingInterval), ("knet_ping_timeout", pingTimeout)]
    for (key, timer) in timers {
      guard let timer, timer < Self.lowestPing else { continue }
      throw .refused(
        "libknet checks its links every \(Self.lowestPing), so a \(key) of \(timer) is too short",
        instead: "use at least \(Self.lowestPing.rawValue)")
    }
  }

  /// Throws if one of the two ping timers is given and the other one is neither given nor in the
  /// file.
  func checkTimers(over inFile: Interface?) throws(EditError) {
    guard pingInterval != nil || pingTimeout != nil else { return }
    let hasInterval = pingInterval != nil || inFile?.pingInterval != nil
    let hasTimeout = pingTimeout != nil || inFile?.pingTimeout != nil
    if hasInterval != hasTimeout {
      throw .refused(
        "knet_ping_interval and knet_ping_timeout must be set together, or the missing one is "
          + "derived from the token timeout",
        instead: "set both")
    }
  }
}
