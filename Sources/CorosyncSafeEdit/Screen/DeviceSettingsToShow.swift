package import CorosyncConf
package import CorosyncRuntime

/// The settings of a quorum device in effect, with their defaults.
package struct DeviceSettingsToShow: Encodable {
  package let model: String
  package let host: String?
  package let port: String
  package let algorithm: String
  package let tieBreaker: String
  package let tls: String

  /// The votes as written, or else as the daemon computes them; nil if the daemon refuses to
  /// compute them.
  package let votes: UInt32?
  package let timeout: UInt32
  package let syncTimeout: UInt32
  package let heuristics: String
  package let commands: [String: String]
  private let net: QuorumDeviceNet

  private enum CodingKeys: CodingKey {
    case model, host, port, algorithm, tieBreaker, tls, votes, timeout, syncTimeout, heuristics
    case commands
  }

  package init(_ device: QuorumDevice, in configuration: Configuration) {
    net = device.net
    model = device.model.value
    host = net.host?.value
    port = net.effectivePort
    algorithm = net.effectiveAlgorithm
    tieBreaker = net.tieBreaker?.value ?? "lowest"
    tls = net.tls?.value ?? "on"
    votes = QuorumSettings(configuration).votesOfDevice
    timeout = device.effectiveTimeout
    syncTimeout = device.effectiveSyncTimeout
    heuristics = device.heuristics.mode?.value ?? "off"
    commands = device.heuristics.commands.mapValues(\.value)
  }

  /// The settings of the running corosync-qdevice that differ from the file.
  package func differences(
    from status: DeviceStatus
  ) -> [(key: String, running: String, file: String)] {
    let connectTimeout = net.connectTimeout.map { UInt32($0.value) } ?? status.heartbeatInterval
    let keepsActivePartition = Self.plain(net.keepsActivePartition?.value ?? "on")
    let pairs: [(String, String?, String?)] = [
      ("host", status.host, host), ("port", status.port.map { "\($0)" }, port),
      ("algorithm", status.algorithm, algorithm), ("tie_breaker", status.tieBreaker, tieBreaker),
      ("tls", status.tls, Self.plain(tls)),
      ("timeout", status.timeout.map { "\($0)" }, "\(timeout)"),
      ("sync_timeout", status.syncTimeout.map { "\($0)" }, "\(syncTimeout)"),
      ("connect_timeout", status.connectTimeout?.description, connectTimeout?.description),
      ("force_ip_version", status.forcedIPVersion, net.forcedIPVersion?.value ?? "0"),
      ("keep_active_partition_tie_breaker", status.keepsActivePartition, keepsActivePartition),
      // Without a command corosync-qdevice switches heuristics off.
      ("heuristics", status.heuristics, commands.isEmpty ? "off" : Self.plain(heuristics)),
    ]
    return pairs.compactMap { key, running, file in
      guard let running, let file, running != file else { return nil }
      return (key, running, file)
    }
  }

  /// Returns the paths of the keys that the running corosync-qdevice will use only after a restart.
  func pathsNeedingRestart(of status: DeviceStatus) -> [String] {
    differences(from: status).compactMap { difference in
      switch difference.key {
      case "timeout", "sync_timeout": "quorum.device.\(difference.key)"
      // It reads the heuristics again at each reload.
      case "heuristics": nil
      default: "quorum.device.net.\(difference.key)"
      }
    }.sorted()
  }

  /// Converts a value such as `yes` or `0` to its spelling in corosync-qdevice(8): `on` or `off`.
  private static func plain(_ word: String) -> String {
    switch word.lowercased() {
    case "yes", "1": "on"
    case "no", "0": "off"
    case let other: other
    }
  }
}
