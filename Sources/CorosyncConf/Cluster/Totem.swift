/// The section `totem`: the settings of the cluster's protocol.
///
/// Each value is the one that the daemon reads from the file; nil if the file does not have the
/// key. For some numbers, 0 means the default: ``Timers`` has the values in effect. Source:
/// corosync.conf(5).
public final class Totem: Sendable {
  /// `version`: the version of the file format, which is always 2.
  public let version: Sourced<UInt32>?

  /// `config_version`: the version of the file's content.
  ///
  /// If it is 0 or missing, the daemon does not protect the cluster from nodes with an old file.
  public let configVersion: Sourced<UInt64>?

  /// `cluster_name`: the name of the cluster.
  public let clusterName: Sourced<String>?

  /// `transport` as written; ``transport`` is its meaning.
  public let transportName: Sourced<String>?

  /// `ip_version` as written: the IP versions to which host names are resolved.
  public let ipVersion: Sourced<String>?

  /// `link_mode` as written: `passive`, `active` or `rr`.
  public let linkMode: Sourced<String>?

  /// `netmtu`: the largest packet that the protocol sends, in bytes.
  public let netMTU: Sourced<UInt32>?

  /// The encryption and authentication of the traffic.
  public let crypto: Crypto

  /// `token`: the base of the token timeout.
  public let token: Sourced<Milliseconds>?

  /// `token_coefficient`: the effective token timeout is `token + (nodes - 2) * token_coefficient`.
  public let tokenCoefficient: Sourced<Milliseconds>?

  /// `token_warning`, in percent of the token timeout.
  public let tokenWarning: Sourced<UInt32>?

  /// `token_retransmit`: the timeout after which a node retransmits the token.
  public let tokenRetransmit: Sourced<Milliseconds>?
  /// `hold`: the time for which a node holds the token on an idle ring.
  public let hold: Sourced<Milliseconds>?

  /// `token_retransmits_before_loss_const`, a count.
  public let tokenRetransmitsBeforeLoss: Sourced<UInt32>?

  /// `join`: the time for which nodes wait for join messages.
  public let join: Sourced<Milliseconds>?
  /// `send_join`: the longest time that a node waits before it sends a join message.
  public let sendJoin: Sourced<Milliseconds>?
  /// `consensus`: the timeout for reaching consensus on a membership.
  public let consensus: Sourced<Milliseconds>?
  /// `merge`: the time that a node waits before it looks for other partitions.
  public let merge: Sourced<Milliseconds>?
  /// `downcheck`: the interval between checks of a network interface that is down.
  public let downcheck: Sourced<Milliseconds>?
  /// `max_network_delay`: the expected delay of the token in the network.
  public let maxNetworkDelay: Sourced<Milliseconds>?

  /// `block_unlisted_ips` as written: `yes` drops packets from addresses outside of the nodelist.
  public let blockUnlistedIPs: Sourced<String>?

  /// `window_size`: the maximum number of messages that all nodes together can send in one rotation
  /// of the token.
  public let windowSize: Sourced<UInt32>?

  /// `max_messages`: the maximum number of messages that one node can send each time it has the
  /// token.
  public let maxMessages: Sourced<UInt32>?

  /// True for a build of corosync without udp and udpu.
  private let hasOnlyKnet: Bool

  /// The transport; knet if the key is missing, nil if the version has no transport of that name.
  public var transport: Transport? {
    guard let transportName else { return .knet }
    let named = Transport(rawValue: transportName.value)
    if hasOnlyKnet, named != .knet { return nil }
    return named
  }

  init(_ projection: Projection) {
    version = projection["totem.version"].uint32
    configVersion = projection["totem.config_version"].uint64
    clusterName = projection["totem.cluster_name"].text
    transportName = projection["totem.transport"].text
    hasOnlyKnet = projection.release.hasOnlyKnet
    ipVersion = projection["totem.ip_version"].text
    linkMode = projection["totem.link_mode"].text
    netMTU = projection["totem.netmtu"].uint32
    crypto = Crypto(projection)
    token = projection["totem.token"].milliseconds
    tokenCoefficient = projection["totem.token_coefficient"].milliseconds
    tokenWarning = projection["totem.token_warning"].uint32
    tokenRetransmit = projection["totem.token_retransmit"].milliseconds
    hold = projection["totem.hold"].milliseconds
    tokenRetransmitsBeforeLoss = projection["totem.token_retransmits_before_loss_const"].uint32
    join = projection["totem.join"].milliseconds
    sendJoin = projection["totem.send_join"].milliseconds
    consensus = projection["totem.consensus"].milliseconds
    merge = projection["totem.merge"].milliseconds
    downcheck = projection["totem.downcheck"].milliseconds
    maxNetworkDelay = projection["totem.max_network_delay"].milliseconds
    blockUnlistedIPs = projection["totem.block_unlisted_ips"].text
    windowSize = projection["totem.window_size"].uint32
    maxMessages = projection["totem.max_messages"].uint32
  }
}

/// The encryption and authentication of the cluster's traffic, from the section `totem`.
///
/// The values of the keys are as written, without defaults.
public final class Crypto: Sendable {
  /// `secauth` as written; only `on` turns on encryption and authentication.
  public let secauth: Sourced<String>?

  /// `crypto_model` as written: the library for encryption.
  public let model: Sourced<String>?

  /// `crypto_cipher` as written.
  public let cipher: Sourced<String>?

  /// `crypto_hash` as written.
  public let hash: Sourced<String>?

  /// `keyfile`: the path of the file with the shared key.
  public let keyFile: Sourced<String>?

  /// `key`: the shared key itself.
  ///
  /// This is a secret, which must not be shown.
  public let key: Sourced<String>?

  /// The cipher in effect, such as `none` or `aes128`.
  ///
  /// `crypto_cipher` takes precedence over `secauth`. Source: the daemon's `totem_get_crypto`.
  public var effectiveCipher: String { cipher?.value ?? impliedCipher }

  /// The hash in effect, such as `none` or `sha256`.
  public var effectiveHash: String { hash?.value ?? impliedHash }

  /// True if the traffic is encrypted or authenticated, so that a shared key is needed.
  public var isOn: Bool { effectiveCipher != "none" || effectiveHash != "none" }

  /// True if the release encrypts by default.
  private let isOnByDefault: Bool

  /// True if a missing cipher or hash means aes256 or sha256, not `none`.
  ///
  /// `secauth` decides this; if it is missing too, the default of the release does.
  private var impliesEncryption: Bool { secauth.map { $0.value == "on" } ?? isOnByDefault }

  private var impliedCipher: String { impliesEncryption ? "aes256" : "none" }
  private var impliedHash: String { impliesEncryption ? "sha256" : "none" }

  init(_ projection: Projection) {
    isOnByDefault = projection.release.isAlwaysEncrypted
    secauth = projection["totem.secauth"].text
    model = projection["totem.crypto_model"].text
    cipher = projection["totem.crypto_cipher"].text
    hash = projection["totem.crypto_hash"].text
    keyFile = projection["totem.keyfile"].text
    key = projection["totem.key"].text
  }
}
