import CorosyncConf
import CorosyncRuntime
import CorosyncSafeEdit

/// The quorum device in the file, in the running daemon and in corosync-qdevice, as text and as
/// JSON.
struct DeviceReport {
  private let file: String
  private let device: DeviceSettingsToShow?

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

  init(_ target: TargetFile) throws {
    file = target.path
    let configuration = try target.configurationToShow().withoutSecrets
    device = configuration.quorum.device.map { DeviceSettingsToShow($0, in: configuration) }
    running = try target.cluster?.runningQuorum()
    reason = running == nil ? target.reasonForNoCluster ?? "corosync counts no votes" : nil
    guard target.cluster != nil else { return }
    do {
      tool = try QdeviceStatusReader.status()
    } catch {
      toolReason = error.description
    }
  }
}

extension DeviceSettingsToShow {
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
      + adviceOnLeftover
  }

  private var adviceOnLeftover: [String] {
    guard device == nil, let running, LeftoverDevice.isRegistered(in: running) else { return [] }
    return ["to clear the registration: \(here: LeftoverDevice.removal)"]
  }

  private func lines(_ status: QuorumStatus) -> [String] {
    let flags = status.flags
    let votes = status.deviceVotes
    let state =
      if !flags.contains(.deviceRegistered) {
        "corosync-qdevice is NOT registered on this node"
      } else if !flags.contains(.deviceAlive) {
        "registered on this node, but does NOT report"
      } else if flags.contains(.deviceCastsVote) {
        "registered on this node, alive, casts \(counted(votes, "vote"))"
      } else {
        "registered on this node, alive, casts NO vote: qnetd is unreachable, or another "
          + "partition has its votes"
      }
    return [
      "running:    \(state)",
      "quorum:     \(status.summary)",
    ]
  }

  private func lines(_ status: DeviceStatus) -> [String] {
    let address =
      "\(redacted(status.host ?? "an unknown host")):\(status.port.map { "\($0)" } ?? "?")"
    var server: String
    if status.connection == .connected {
      server = "connected to \(address)"
      if let since = status.connectedSince { server += " since \(redacted(since))" }
      if let isEncrypted = status.isEncrypted {
        server += isEncrypted ? ", encrypted" : ", not encrypted"
      }
    } else {
      server = "NOT connected to \(address) (\(status.connection?.rawValue ?? "unknown"))"
    }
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
