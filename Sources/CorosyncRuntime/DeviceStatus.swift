/// The status that the corosync-qdevice of this node reports.
///
/// Values are spelled as in corosync.conf, such as `ffsplit` for the tool's `Fifty-Fifty split`;
/// unknown values stay as they are. Times are local, in the form `2026-01-31T23:59:59`. Source: the
/// output of `corosync-qdevice-tool -sv`, qdevice-ipc-cmd.c and qdevice-net-ipc-cmd.c of
/// corosync-qdevice.
package struct DeviceStatus: Hashable, Sendable {
  /// The state of the connection to corosync-qnetd.
  package enum Connection: String, Hashable, Sendable, CaseIterable {
    /// The server answers.
    case connected
    /// The server has not answered yet.
    case connecting
    /// The connection failed, and corosync-qdevice tries again.
    case failed
    /// corosync-qdevice is about to close the connection.
    case disconnected
  }

  /// The model of the device, in practice `net`.
  package let model: String

  /// The state of the connection; nil if the tool reports an unknown state.
  package let connection: Connection?

  /// The address or name of the corosync-qnetd server, as in the file.
  package let host: String?
  /// The TCP port of the server; nil if it is not reported.
  package let port: UInt16?
  /// The algorithm by which the server gives its vote; nil if it is not reported.
  package let algorithm: String?

  /// The tie breaker: `lowest`, `highest` or a node id; nil if it is not reported.
  package let tieBreaker: String?
  /// The value of `tls` in the file: `on`, `off` or `required`; nil if it is not reported.
  package let tls: String?

  /// True if the connection is encrypted; nil if there is no connection.
  package let isEncrypted: Bool?
  /// The local time at which the connection was made; nil if there is no connection.
  package let connectedSince: String?

  /// The local time of the last answer from corosync-qnetd; nil if there is no connection.
  package let lastReply: String?

  /// The device's `timeout` in effect, in milliseconds; nil if it is not reported.
  package let timeout: UInt32?

  /// The device's `sync_timeout` in effect, in milliseconds; nil if it is not reported.
  package let syncTimeout: UInt32?

  /// The local time of the last report to votequorum; nil if there was none yet.
  package let lastPoll: String?

  /// True if the device cast its votes in its last report to votequorum.
  package let castsVote: Bool

  /// The mode of the heuristics: `on`, `off` or `sync`; nil if it is not reported.
  package let heuristics: String?

  /// The result of the heuristics: `pass`, `fail` or `undefined`; nil if they are off.
  package let heuristicsResult: String?

  /// `keep_active_partition_tie_breaker`: `on` or `off`; nil unless ffsplit reports it.
  package let keepsActivePartition: String?

  /// The `connect_timeout` in effect, in milliseconds; nil if it is not reported.
  package let connectTimeout: UInt32?

  /// The milliseconds between two heartbeats to corosync-qnetd; nil if they are not reported.
  package let heartbeatInterval: UInt32?

  /// The `force_ip_version` in effect; nil if it is not reported.
  package let forcedIPVersion: String?

  /// Parses the output of the tool; nil if the text has no `Model` line.
  package init?(output: String) {
    let lines = QdeviceToolOutput(output)
    guard let model = lines["Model"] else { return nil }
    self.model = model.lowercased()
    connection = lines["State"].flatMap { Self.connections[$0] }
    (host, port) = Self.server(lines["QNetd host"])
    algorithm = lines["Algorithm"].map { Self.algorithms[$0] ?? $0 }
    tieBreaker = lines["Tie-breaker"].map(Self.tieBreaker)
    tls = lines["TLS"].map { Self.encryptions[$0] ?? $0 }
    isEncrypted = lines["TLS active"].map { $0.hasPrefix("Yes") }
    connectedSince = lines["Connected since"]
    lastReply = lines["Echo reply received"]
    timeout = lines.milliseconds("HB interval")
    syncTimeout = lines.milliseconds("Sync HB interval")
    let poll = lines["Last poll call"]
    lastPoll = poll.flatMap { $0 == "Never" ? nil : Self.firstWord(of: $0) }
    castsVote = poll?.hasSuffix("(cast vote)") ?? false
    heuristics = lines["Heuristics"].map { Self.modes[$0] ?? $0 }
    heuristicsResult = lines["Heuristics result"].map { Self.firstWord(of: $0).lowercased() }
    let preference = algorithm == "ffsplit" ? lines["KAP Tie-breaker"] : nil
    keepsActivePartition = preference.flatMap { Self.preferences[$0] }
    connectTimeout = lines.milliseconds("Connect timeout")
    heartbeatInterval = Self.partAboutConnection(in: output).milliseconds("HB interval")
    // Verbose output always has the timeout, but the version only if one is forced.
    let isVerbose = connectTimeout != nil
    let version = lines["Force IP version"] ?? "0"
    forcedIPVersion = isVerbose ? version : nil
  }

  /// Returns the lines about the connection, which repeat some names of those about the device.
  private static func partAboutConnection(in output: String) -> QdeviceToolOutput {
    let start = output.firstRange(of: "QNetd host:")?.lowerBound ?? output.endIndex
    return QdeviceToolOutput(String(output[start...]))
  }

  private static let preferences = [
    "Enabled": "on", "Unsupported by QNetd": "on", "Disabled": "off",
  ]

  private static let connections: [String: Connection] = [
    "Connected": .connected, "Connecting": .connecting, "Connect failed": .failed,
    "Disconnected": .disconnected,
  ]

  private static let algorithms = [
    "Fifty-Fifty split": "ffsplit", "LMS": "lms", "2 Node LMS": "2nodelms", "Test": "test",
  ]

  private static let encryptions = [
    "Supported": "on", "Unsupported": "off", "Required": "required",
  ]

  private static let modes = ["Enabled": "on", "Disabled": "off", "Enabled only on sync": "sync"]

  private static func tieBreaker(_ text: String) -> String {
    switch text {
    case "Node with lowest node ID": "lowest"
    case "Node with highest node ID": "highest"
    default: text.split(separator: " ").last.map(String.init) ?? text
    }
  }

  /// Splits `HOST:PORT`, where the host can contain colons.
  private static func server(_ text: String?) -> (host: String?, port: UInt16?) {
    guard let text, let colon = text.lastIndex(of: ":") else { return (text, nil) }
    return (String(text[..<colon]), UInt16(text[text.index(after: colon)...]))
  }

  private static func firstWord(of text: String) -> String {
    String(text.prefix { $0 != " " })
  }
}

/// The `Name: value` lines in the output of the tool.
private struct QdeviceToolOutput {
  private var values: [String: String] = [:]

  init(_ output: String) {
    for line in output.split(separator: "\n") {
      guard let colon = line.firstIndex(of: ":") else { continue }
      let name = String(line[..<colon])
      let value = line[line.index(after: colon)...].drop { $0 == "\t" || $0 == " " }
      // Some names occur for the device and again for its connection; the first one counts.
      if values[name] == nil { values[name] = String(value) }
    }
  }

  subscript(_ name: String) -> String? { values[name].flatMap { $0.isEmpty ? nil : $0 } }

  func milliseconds(_ name: String) -> UInt32? {
    self[name].flatMap { $0.hasSuffix("ms") ? UInt32($0.dropLast(2)) : nil }
  }
}
