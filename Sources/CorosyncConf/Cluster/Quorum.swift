/// The settings in the section `quorum`, as written and without defaults.
///
/// Source: votequorum(5).
public final class Quorum: Sendable {
  /// `provider` as written; if it is missing, every partition acts as quorate.
  public let provider: Sourced<String>?

  /// `expected_votes`; nil if it is missing or 0.
  ///
  /// This overrides the sum of the nodes' votes.
  public let expectedVotes: Sourced<UInt32>?

  /// `two_node`: one of two nodes is enough for quorum.
  public let twoNode: Sourced<Bool>?

  /// `wait_for_all`; nil if it is missing, and the daemon then uses the value of `two_node`.
  public let waitForAll: Sourced<Bool>?

  /// `auto_tie_breaker`: one half of the cluster can stay quorate.
  public let autoTieBreaker: Sourced<Bool>?

  /// `auto_tie_breaker_node` as written: the nodes that decide which half stays quorate.
  public let autoTieBreakerNode: Sourced<String>?

  /// `last_man_standing`: the expected votes follow the nodes that are left.
  public let lastManStanding: Sourced<Bool>?

  /// `last_man_standing_window`: the time before the expected votes are lowered.
  public let lastManStandingWindow: Sourced<Milliseconds>?

  /// `votes`: the votes of the local node, a key from the versions that had no nodelist.
  ///
  /// `nodelist.node.quorum_votes` takes precedence.
  public let votes: Sourced<UInt32>?

  /// `allow_downscale`: the expected votes follow nodes that shut down cleanly.
  public let allowDownscale: Sourced<Bool>?

  /// `expected_votes_tracking`: the daemon remembers the highest expected votes on disk.
  public let expectedVotesTracking: Sourced<Bool>?

  /// The section `quorum.device`; nil if it has no `model`, because the daemon then ignores it.
  public let device: QuorumDevice?

  /// The device if its model is `net`, the only one that corosync-qdevice has.
  package var netDevice: QuorumDevice? { device?.model.value == "net" ? device : nil }

  init(_ projection: Projection) {
    provider = projection["quorum.provider"].text
    expectedVotes = projection["quorum.expected_votes"].uint32.flatMap { $0.value == 0 ? nil : $0 }
    twoNode = projection["quorum.two_node"].flag
    waitForAll = projection["quorum.wait_for_all"].flag
    autoTieBreaker = projection["quorum.auto_tie_breaker"].flag
    autoTieBreakerNode = projection["quorum.auto_tie_breaker_node"].text
    lastManStanding = projection["quorum.last_man_standing"].flag
    lastManStandingWindow = projection["quorum.last_man_standing_window"].milliseconds
    votes = projection["quorum.votes"].uint32
    allowDownscale = projection["quorum.allow_downscale"].flag
    expectedVotesTracking = projection["quorum.expected_votes_tracking"].flag
    device = QuorumDevice(projection)
  }
}

/// The section `quorum.device`: the votes of a program outside of the cluster.
///
/// Source: corosync-qdevice(8).
public final class QuorumDevice: Sendable {
  /// `model`, which is `net` in practice.
  public let model: Sourced<String>

  /// `votes`; nil if it is missing, and the default is the sum of the nodes' votes minus one.
  public let votes: Sourced<UInt32>?

  /// `timeout`: the time in which the device must report to votequorum; the default is 10000.
  public let timeout: Sourced<Milliseconds>?

  /// `sync_timeout`: the limit in place of ``timeout`` while a membership forms; the default is
  /// 30000.
  public let syncTimeout: Sourced<Milliseconds>?

  /// The section `net`: the connection to corosync-qnetd.
  public let net: QuorumDeviceNet

  /// The section `heuristics`: commands that check the health of a node.
  public let heuristics: Heuristics

  /// ``timeout`` in milliseconds, or its default.
  package var effectiveTimeout: UInt32 { timeout?.value.rawValue ?? 10_000 }

  /// ``syncTimeout`` in milliseconds, or its default.
  package var effectiveSyncTimeout: UInt32 { syncTimeout?.value.rawValue ?? 30_000 }

  init?(_ projection: Projection) {
    guard let model = projection["quorum.device.model"].text, !model.value.isEmpty else {
      return nil
    }
    self.model = model
    votes = projection["quorum.device.votes"].uint32
    timeout = projection["quorum.device.timeout"].milliseconds
    syncTimeout = projection["quorum.device.sync_timeout"].milliseconds
    net = QuorumDeviceNet(projection)
    heuristics = Heuristics(projection)
  }
}

/// The section `quorum.device.net`: the connection to corosync-qnetd.
///
/// All values are text, as in the daemon; corosync-qdevice reads the numbers in them when it
/// starts. Source: corosync-qdevice(8).
public final class QuorumDeviceNet: Sendable {
  /// `host`: the address or name of the server, which is required.
  public let host: Sourced<String>?

  /// `port`: the TCP port of the server, 1 to 65535; the default is 5403.
  public let port: Sourced<String>?

  /// `tls`: `on`, `off` or `required`; the default is `on`.
  public let tls: Sourced<String>?

  /// `algorithm`: `ffsplit`, `lms`, `2nodelms` or `test`; the default is `ffsplit`.
  public let algorithm: Sourced<String>?

  /// `tie_breaker`: `lowest`, `highest` or a node id; the default is `lowest`.
  public let tieBreaker: Sourced<String>?

  /// `keep_active_partition_tie_breaker`: `on` or `off`.
  public let keepsActivePartition: Sourced<String>?

  /// `connect_timeout`: in milliseconds; the default is the heartbeat interval of the connection.
  package let connectTimeout: Sourced<String>?

  /// `force_ip_version`: 4, 6, or the default 0 for either.
  package let forcedIPVersion: Sourced<String>?

  /// The port of corosync-qnetd if the file names none.
  package static let defaultPort: UInt16 = 5403

  /// ``port`` as written, or its default.
  package var effectivePort: String { port?.value ?? "\(Self.defaultPort)" }

  /// ``algorithm`` as written, or its default.
  package var effectiveAlgorithm: String { algorithm?.value ?? "ffsplit" }

  init(_ projection: Projection) {
    host = projection["quorum.device.net.host"].text
    port = projection["quorum.device.net.port"].text
    tls = projection["quorum.device.net.tls"].text
    algorithm = projection["quorum.device.net.algorithm"].text
    tieBreaker = projection["quorum.device.net.tie_breaker"].text
    connectTimeout = projection["quorum.device.net.connect_timeout"].text
    forcedIPVersion = projection["quorum.device.net.force_ip_version"].text
    keepsActivePartition = projection["quorum.device.net.keep_active_partition_tie_breaker"].text
  }
}

/// The section `quorum.device.heuristics`: commands that check the health of a node.
///
/// The values are as written, without defaults.
/// All values are text, as in the daemon; corosync-qdevice reads them when it starts. Source:
/// corosync-qdevice(8).
public final class Heuristics: Sendable {
  /// `mode`: `on`, `off` or `sync`; the default is `off`.
  public let mode: Sourced<String>?

  /// `timeout`: the limit for the commands in milliseconds, 1000 to 120000.
  public let timeout: Sourced<String>?

  /// `sync_timeout`: the limit in place of ``timeout`` while a membership forms.
  public let syncTimeout: Sourced<String>?

  /// `interval`: the interval between runs in milliseconds, 1000 to 3600000.
  public let interval: Sourced<String>?

  /// `exec_NAME`: the command lines, by NAME; a node is healthy if all of them succeed.
  public let commands: [String: Sourced<String>]

  init(_ projection: Projection) {
    mode = projection["quorum.device.heuristics.mode"].text
    timeout = projection["quorum.device.heuristics.timeout"].text
    syncTimeout = projection["quorum.device.heuristics.sync_timeout"].text
    interval = projection["quorum.device.heuristics.interval"].text
    commands = projection.texts(prefix: "quorum.device.heuristics.exec_")
  }
}
