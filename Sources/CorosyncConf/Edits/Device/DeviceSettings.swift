/// The settings to write for a quorum device.
///
/// Nil leaves a setting as it is, or at the daemon's default in a new device.
public struct DeviceSettings: Sendable, Hashable {
  /// The name or address of the host that runs corosync-qnetd.
  public var host: String?

  /// The addresses that the host's name resolves to; empty if the name was not looked up.
  public var hostAddresses: [IPAddress] = []
  /// The algorithm that decides which partition gets the votes.
  public var algorithm: DeviceAlgorithm?

  /// The TCP port, 1 to 65535; the daemon's default is 5403.
  public var port: UInt16?
  /// The encryption of the connection.
  public var encryption: DeviceEncryption?
  /// The half of an evenly split cluster that gets the votes.
  public var tieBreaker: DeviceTieBreaker?

  /// The votes of the device; nil for the number that the algorithm needs.
  public var votes: UInt32?

  /// The longest time between two reports of corosync-qdevice to the daemon.
  public var timeout: Milliseconds?

  /// The longest time between two such reports while a membership is synchronised.
  public var syncTimeout: Milliseconds?
  /// The time limit for a connection to the host.
  public var connectTimeout: Milliseconds?

  /// True if a tie is decided for the partition that was quorate before.
  public var keepsActivePartition: Bool?
  /// The commands that check the health of a node.
  public var heuristics = DeviceHeuristics()

  /// Creates settings that change nothing.
  public init() {}

  /// True if no setting is given.
  public var isEmpty: Bool { self == DeviceSettings() }

  /// The keys of section `device`, except `model` and `votes`.
  var devicePairs: [KeyValue] {
    given([("timeout", timeout?.number), ("sync_timeout", syncTimeout?.number)])
  }

  /// The keys of section `net`.
  var netPairs: [KeyValue] {
    given([
      ("host", host), ("port", port.map { "\($0)" }), ("algorithm", algorithm?.rawValue),
      ("tie_breaker", tieBreaker?.description), ("tls", encryption?.rawValue),
      ("connect_timeout", connectTimeout?.number),
      ("keep_active_partition_tie_breaker", keepsActivePartition.map { $0 ? "on" : "off" }),
    ])
  }
}

/// The algorithm by which corosync-qnetd decides who gets the votes of the device.
///
/// There are two more, `2nodelms` and `test`, which corosync-qdevice(8) reserves for developers.
public enum DeviceAlgorithm: String, Sendable, Hashable, CaseIterable {
  /// One vote, for one half of an evenly split cluster; for even numbers of nodes.
  case ffsplit

  /// As many votes as all nodes but one have, so that the last node stays quorate with the device.
  case lms

  /// Returns the algorithm to use if none is chosen; an odd number of nodes gains nothing from ffsplit.
  package static func suiting(_ configuration: Configuration) -> DeviceAlgorithm {
    configuration.nodes.count.isMultiple(of: 2) ? .ffsplit : .lms
  }
}

/// The encryption of the connection to corosync-qnetd: `quorum.device.net.tls`.
public enum DeviceEncryption: String, Sendable, Hashable, CaseIterable {
  /// Encrypted if the host supports it.
  case on
  /// Never encrypted; the only value that needs no certificates.
  case off
  /// Always encrypted; without encryption there is no connection.
  case required
}

/// The settings to write to `quorum.device.heuristics`.
///
/// The results of its commands tell corosync-qnetd which nodes are healthy.
public struct DeviceHeuristics: Sendable, Hashable {
  /// The mode, which says when the commands run.
  public enum Mode: String, Sendable, Hashable, CaseIterable {
    /// The commands run as with ``sync``, and also at regular intervals.
    case on
    /// The commands never run.
    case off
    /// The commands run at the start, when the membership changes, and on each new connection to
    /// corosync-qnetd.
    case sync
  }

  /// A command and its name in the file.
  public struct Command: Sendable, Hashable {
    /// The part of the key `exec_NAME` after the underscore.
    public let name: String

    /// The path of the program and its arguments, in double quotation marks if they have blanks.
    public let line: String

    /// Creates a command with its name.
    public init(_ name: String, _ line: String) {
      self.name = name
      self.line = line
    }
  }

  /// The highest number of commands that corosync-qdevice runs; with more it runs none.
  static let limit = 32

  /// The mode, which says when the commands run; nil leaves the mode as it is, or sets
  /// ``Mode/sync`` if there are commands but no mode.
  public var mode: Mode?
  /// The interval between runs.
  public var interval: Milliseconds?
  /// The time limit for the commands.
  public var timeout: Milliseconds?
  /// The time limit for the commands while a membership is synchronised.
  public var syncTimeout: Milliseconds?

  /// The commands to write; each replaces an existing command of the same name.
  public var commands: [Command] = []

  /// Creates heuristics that change nothing.
  public init() {}

  var isEmpty: Bool { self == DeviceHeuristics() }

  /// The keys to write, in the order of corosync-qdevice(8).
  var pairs: [KeyValue] {
    given([
      ("mode", mode?.rawValue), ("interval", interval?.number), ("timeout", timeout?.number),
      ("sync_timeout", syncTimeout?.number),
    ]) + commands.map { ("exec_\($0.name)", $0.line) }
  }
}

extension Milliseconds {
  var number: String { String(rawValue) }
}
