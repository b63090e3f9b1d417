import CorosyncConf
import CorosyncRuntime
import CorosyncSafeEdit

/// The quorum device in the file, in the running daemon and in corosync-qdevice, as text and as
/// JSON.
struct DeviceReport {
  private let file: String

  /// The device in the file; nil if it has none.
  private let device: DeviceSettingsToShow?

  /// The quorum status of the daemon.
  ///
  /// Nil if no running daemon uses the file, or if the daemon counts no votes; `reason` then says
  /// why.
  private let running: QuorumStatus?
  private var reason: String?

  /// The status of corosync-qdevice on this node.
  ///
  /// Nil if it was not asked, or if it does not answer; `reasonForNoQdeviceStatus` then says why.
  private var qdeviceStatus: DeviceStatus?
  private var reasonForNoQdeviceStatus: String?

  static func read(from target: TargetFile) throws -> DeviceReport {
    let configuration = try target.configurationToShow().withoutSecrets
    var report = DeviceReport(
      file: target.path,
      device: configuration.quorum.device.map { DeviceSettingsToShow($0, in: configuration) },
      running: try target.cluster?.runningQuorum())
    if report.running == nil {
      report.reason = target.reasonForNoCluster ?? "corosync counts no votes"
    }
    guard target.cluster != nil else { return report }
    do {
      report.qdeviceStatus = try Invocation.machine.deviceStatus()
    } catch {
      report.reasonForNoQdeviceStatus = error.description
    }
    return report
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
      "qdevice": qdeviceStatus.map(json), "qdeviceReason": reasonForNoQdeviceStatus,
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
    // If neither the file, corosync-qdevice nor corosync knows of a device, the report is short.
    if device == nil, qdeviceStatus == nil, let running, !running.flags.contains(.deviceRegistered)
    {
      return settings + [
        "quorum:     \(running.summary)", "to add a device: corosync-edit qdevice setup HOST",
      ]
    }
    return settings + linesAboutCorosync + linesAboutQdevice + adviceOnLeftover
  }

  private var linesAboutCorosync: [String] {
    guard let running else { return ["running:    unknown: \(reason ?? "no cluster")"] }
    return lines(running)
  }

  private var linesAboutQdevice: [String] {
    if let qdeviceStatus { return lines(qdeviceStatus) }
    if let reasonForNoQdeviceStatus { return ["qnetd:      unknown: \(reasonForNoQdeviceStatus)"] }
    return []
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
    let poll = status.lastPoll.map { time in
      "\(redacted(time)), \(status.castsVote ? "with" : "without") its votes"
    }
    var lines = [
      "qnetd:      \(connection(status)), algorithm \(redacted(status.algorithm ?? "unknown"))",
      "last poll:  \(poll ?? "never")",
    ]
    if let result = status.heuristicsResult { lines.append("checks:     \(redacted(result))") }
    for difference in device?.differences(from: status) ?? [] {
      lines.append(
        "differs:    \(difference.key) \(redacted(difference.running)), "
          + "in the file \(redacted(difference.file))")
    }
    return lines
  }

  private func connection(_ status: DeviceStatus) -> String {
    let port = status.port.map { "\($0)" } ?? "?"
    let address = "\(redacted(status.host ?? "an unknown host")):\(port)"
    guard status.connection == .connected else {
      return "NOT connected to \(address) (\(status.connection?.rawValue ?? "unknown"))"
    }
    var text = "connected to \(address)"
    if let since = status.connectedSince { text += " since \(redacted(since))" }
    if let isEncrypted = status.isEncrypted {
      text += isEncrypted ? ", encrypted" : ", not encrypted"
    }
    return text
  }
}
