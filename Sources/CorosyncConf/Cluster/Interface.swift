/// A section `totem.interface`: the settings of one link.
///
/// The daemon merges several sections for the same link.
/// The values are as written, without defaults.
public final class Interface: Sendable {
  /// The number of the link.
  public let link: LinkNumber

  /// `bindnetaddr` as written: the address or network of the interface to use.
  public let bindAddress: Sourced<String>?

  /// `mcastaddr` as written: the multicast address.
  public let multicastAddress: Sourced<String>?

  /// `broadcast` as written; `yes` turns it on.
  public let broadcast: Sourced<String>?

  /// `mcastport`: the UDP port of the link.
  public let port: Sourced<UInt16>?

  /// `ttl` in hops.
  public let timeToLive: Sourced<UInt8>?

  /// `knet_link_priority`: in passive mode, the working link with the highest priority carries the
  /// traffic.
  public let priority: Sourced<UInt8>?

  /// `knet_ping_interval`: the interval between pings.
  public let pingInterval: Sourced<Milliseconds>?
  /// `knet_ping_timeout`: the time without a pong after which the link is declared down.
  public let pingTimeout: Sourced<Milliseconds>?

  /// `knet_ping_precision` in samples.
  public let pingPrecision: Sourced<UInt32>?

  /// `knet_pong_count`: the number of pongs after which the link is declared up.
  public let pongCount: Sourced<UInt32>?

  /// `knet_transport` as written: the protocol below the link, `udp` or `sctp`.
  public let transport: Sourced<String>?

  /// `member.memberaddr` as written, in the order of the daemon's numbers: the last one in the file
  /// comes first.
  ///
  /// Versions without a nodelist named the nodes in this way. A nodelist takes precedence.
  public let members: [Sourced<String>]

  /// True if the daemon's map has any key of the link.
  let hasKeys: Bool

  init(_ link: LinkNumber, _ projection: Projection) {
    let prefix = "totem.interface.\(link.description)."
    let keys = CmapKeysWithPrefix(projection, prefix: prefix)
    self.link = link
    hasKeys = !keys.entries.isEmpty
    bindAddress = keys["bindnetaddr"].text
    multicastAddress = keys["mcastaddr"].text
    broadcast = keys["broadcast"].text
    port = keys["mcastport"].uint16
    timeToLive = keys["ttl"].uint8
    priority = keys["knet_link_priority"].uint8
    pingInterval = keys["knet_ping_interval"].milliseconds
    pingTimeout = keys["knet_ping_timeout"].milliseconds
    pingPrecision = keys["knet_ping_precision"].uint32
    pongCount = keys["knet_pong_count"].uint32
    transport = keys["knet_transport"].text
    let ofMembers = "\(prefix)member."
    var numbered: [(number: Int, address: Sourced<String>)] = []
    for entry in keys.entries where entry.key.hasPrefix(ofMembers) {
      guard let number = Int(entry.key.description.split(separator: ".").last ?? "") else {
        continue
      }
      numbered.append((number, Sourced(entry.value.text, range: entry.origin.range)))
    }
    members = numbered.sorted { $0.number < $1.number }.map(\.address)
  }
}
