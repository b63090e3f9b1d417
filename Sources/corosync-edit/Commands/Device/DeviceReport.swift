import CorosyncConf
import CorosyncRuntime
import CorosyncSafeEdit
import CorosyncStore

/// The quorum device in the file, in the running daemon and in corosync-qdevice, as text and as
/// JSON.
struct DeviceReport {
  private let file: String
  private let device: Device?

  /// The quorum status of the daemon.
  ///
  /// Nil if no running daemon uses the file, or if the daemon counts no votes; `reason` then says
  /// why.
  private let running: QuorumStatus?
  private let reason: String?

  /// The status of corosync-qdevice on this node.
  ///
  /// Nil if it was not asked, or if it does not answer; `toolReason` then says why.
  private var tool: DeviceStatus?
  private var toolReason: String?

  /// The settings in effect, with their defaults.
  struct Device: Encodable {
    let model: String
    let host: String?
    let port: String
    let algorithm: String
    let tieBreaker: String
    let tls: String

    /// The votes as written, or else as the daemon computes them; nil if the daemon refuses to
    /// compute them.
    let votes: UInt32?
    let timeout: UInt32
    let syncTimeout: UInt32
    let heuristics: String
    let commands: [String: String]
  }

  init(_ workspace: Workspace) throws {
    file = workspace.path
    let configuration = try workspace.configuration().withoutSecrets
    device = configuration.quorum.device.map { Device($0, in: configuration) }
    if case .status(let status) = try workspace.runningQuorum() {
      (running, reason) = (status, nil)
    } else {
      (running, reason) = (nil, workspace.reasonForNoCluster ?? "corosync counts no votes")
    }
    guard workspace.cluster != nil else { return }
    do {
      tool = try DeviceTool.status()
    } catch {
      toolReason = error.description
    }
  }
}

extension DeviceReport.Device {
  init(_ device: QuorumDevice, in configuration: Configuration) {
    let net = device.net
    model = device.model.value
    host = net.host?.value
    port = net.port?.value ?? "5403"
    algorithm = net.algorithm?.value ?? "ffsplit"
    tieBreaker = net.tieBreaker?.value ?? "lowest"
    tls = net.tls?.value ?? "on"
    votes = QuorumSettings(configuration).votesOfDevice
    timeout = device.timeout?.value.rawValue ?? 10_000
    syncTimeout = device.syncTimeout?.value.rawValue ?? 30_000
    heuristics = device.heuristics.mode?.value ?? "off"
    commands = device.heuristics.commands.mapValues(\.value)
  }

  fileprivate var lines: [String] {
    [
      "device:     model \(redacted(model)), host \(host.map { redacted($0) } ?? "missing"), "
        + "port \(redacted(port)), tls \(redacted(tls))",
      "algorithm:  \(redacted(algorithm)), tie breaker \(redacted(tieBreaker))",
      "votes:      \(votes.map { String($0) } ?? "not known: corosync needs them in the file")",
      "timers:     timeout \(timeout) ms, sync_timeout \(syncTimeout) ms",
      "heuristics: \(redacted(heuristics))",
    ] + commands.keys.sorted().map { "  \(redacted($0)): \(redacted(commands[$0] ?? ""))" }
  }

  /// The settings of the running corosync-qdevice that differ from the file.
  fileprivate func differences(
    from status: DeviceStatus
  ) -> [(key: String, running: String, file: String)] {
    let pairs: [(String, String?, String?)] = [
      ("host", status.host, host), ("port", status.port.map { "\($0)" }, port),
      ("algorithm", status.algorithm, algorithm), ("tie_breaker", status.tieBreaker, tieBreaker),
      ("tls", status.tls, Self.plain(tls)),
      ("timeout", status.timeout.map { "\($0)" }, "\(timeout)"),
      ("sync_timeout", status.syncTimeout.map { "\($0)" }, "\(syncTimeout)"),
      // Without a command corosync-qdevice switches heuristics off.
      ("heuristics", status.heuristics, commands.isEmpty ? "off" : Self.plain(heuristics)),
    ]
    return pairs.compactMap { key, running, file in
      guard let running, let file, running != file else { return nil }
      return (key, running, file)
    }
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

// MARK: JSON

extension DeviceReport {
  var json: JSONObject {
    [
      "file": file, "device": device, "running": running.map(json), "reason": reason,
      "qdevice": tool.map(json), "qdeviceReason": toolReason,
    ]
  }

  private func json(_ status: QuorumStatus) -> JSONObject {
    [
      // True if corosync-qdevice runs on this node; `alive` is true if it also reports in time.
      "registered": status.flags.contains(.deviceRegistered),
      "alive": status.flags.contains(.deviceAlive),
      "castsVote": status.flags.contains(.deviceCastsVote),
      "name": status.deviceName, "votes": status.deviceVotes, "quorate": status.isQuorate,
      "totalVotes": status.totalVotes, "expectedVotes": status.highestExpectedVotes,
      "needed": status.quorum,
    ]
  }

  private func json(_ status: DeviceStatus) -> JSONObject {
    let differences = (device?.differences(from: status) ?? []).map { difference -> JSONObject in
      ["key": difference.key, "running": difference.running, "file": difference.file]
    }
    return [
      "connection": status.connection?.rawValue, "host": status.host, "port": status.port,
      "algorithm": status.algorithm, "tieBreaker": status.tieBreaker, "tls": status.tls,
      "encrypted": status.isEncrypted, "connectedSince": status.connectedSince,
      "lastReply": status.lastReply, "timeout": status.timeout,
      "syncTimeout": status.syncTimeout, "lastPoll": status.lastPoll,
      "castsVote": status.castsVote, "heuristics": status.heuristics,
      "heuristicsResult": status.heuristicsResult, "differences": differences,
    ]
  }
}

// MARK: Text

extension DeviceReport {
  var lines: [String] {
    let settings = ["file:       \(file)"] + (device?.lines ?? ["device:     none"])
    if device == nil, tool == nil, let running, !running.flags.contains(.deviceRegistered) {
      return settings + [
        "quorum:     \(running.summary)", "to add a device: corosync-edit qdevice setup HOST",
      ]
    }
    return settings + (running.map(lines) ?? ["running:    unknown: \(reason ?? "no cluster")"])
      + (tool.map(lines) ?? toolReason.map { ["qnetd:      unknown: \($0)"] } ?? [])
  }

  private func lines(_ status: QuorumStatus) -> [String] {
    let (flags, votes) = (status.flags, status.deviceVotes)
    let state =
      if !flags.contains(.deviceRegistered) {
        "corosync-qdevice is NOT registered on this node"
      } else if !flags.contains(.deviceAlive) {
        "registered on this node, but does NOT report"
      } else if flags.contains(.deviceCastsVote) {
        "registered on this node, alive, casts \(counted(votes, "vote"))"
      } else {
        "registered on this node, alive, casts NO vote: it does not reach its host, or another "
          + "part has the votes"
      }
    return [
      "running:    \(state)",
      "quorum:     \(status.summary)",
    ]
  }

  private func lines(_ status: DeviceStatus) -> [String] {
    let address =
      "\(redacted(status.host ?? "an unknown host")):\(status.port.map { "\($0)" } ?? "?")"
    let server =
      status.connection == .connected
      ? "connected to \(address)"
        + (status.connectedSince.map { " since \(redacted($0))" } ?? "")
        + (status.isEncrypted.map { $0 ? ", encrypted" : ", not encrypted" } ?? "")
      : "NOT connected to \(address) (\(status.connection?.rawValue ?? "unknown"))"
    let poll = status.lastPoll.map {
      "\(redacted($0)), \(status.castsVote ? "with" : "without") its votes"
    }
    return [
      "qnetd:      \(server), algorithm \(redacted(status.algorithm ?? "unknown"))",
      "last poll:  \(poll ?? "never")",
    ] + (status.heuristicsResult.map { ["checks:     \(redacted($0))"] } ?? [])
      + (device?.differences(from: status) ?? []).map {
        "differs:    \($0.key) \(redacted($0.running)), in the file \(redacted($0.file))"
      }
  }
}
