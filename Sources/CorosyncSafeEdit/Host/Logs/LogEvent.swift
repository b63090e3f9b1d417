import CorosyncReport
import Glibc

/// An event in the logs of a machine that can be the cause or a result of trouble in the cluster.
struct LogEvent: Codable, Sendable, Hashable {
  enum Kind: String, Codable, Sendable {
    // The machine.
    case boot, shutdown, cardDown, cardHang, outOfMemory, kernelStall, watchdog

    // The process of corosync.
    case start, stop, crash, pause

    /// corosync starts, and the log has no end of its previous run.
    case uncleanRestart

    /// A job of this program is about to stop corosync.
    case plannedStop

    /// Another node has said that it stops.
    case peerStop

    // The network, as corosync sees it.
    case linkDown, linkUp, retransmits, tokenLate, tokenLost, bigFramesLost

    // The cluster.
    case membersLeft, membersJoined, quorumLost, quorumGained, fenced

    /// Pacemaker has decided to fence a node, or was told to.
    case fenceRequest

    /// The members have changed, and corosync waits for the vote of the quorum device.
    case devicePoll

    /// This program has changed the file, or corosync has loaded it.
    case change, reload
  }

  /// The time in seconds since 1970; for a pause, its beginning.
  var time: Double
  let kind: Kind

  /// The ids of the other nodes that the event is about.
  var nodes: [UInt32] = []
  var link: UInt8?

  /// The seconds of a pause, or the number of lines that the event stands for.
  var amount = 1.0

  /// The name of the NIC, process, signal, node or command that the event is about, not escaped.
  var name: String?

  /// Pacemaker's reason for a ``Kind/fenceRequest``, or corosync's own for a ``Kind/stop``; not
  /// escaped.
  var reason: String?

  /// The bond that has lost the NIC as a member, not escaped; nil for the lines of drivers.
  var bond: String?
}

extension LogEvent {
  /// Two texts that the lines of an event have: one of the message, and one that shows its origin.
  private typealias Sign = (text: String, program: String, kind: Kind)

  static let retransmitText = "Retransmit List: "
  private static let killText = "Killed by node "
  private static let olderFileText = "Received config version ("

  /// From libknet 1.27 on, this is the only line of a link that data from the peer has brought up.
  private static let mtuResetText = "Resetting MTU for link "
  private static let fenceDecisionText = " will be fenced: "

  /// The node that has told corosync to exit, as `pvecm delnode` does; nil for other events.
  var killer: UInt32? { kind == .crash ? nodes.first : nil }

  /// The time at which the event is over, and is logged.
  var end: Double { kind == .pause ? time + amount : time }

  /// The first sign that fits a line counts.
  private static let signs: [Sign] =
    otherSigns + NICLogLine.carrierLossTexts.map { ($0, "kernel", .cardDown) }

  private static let otherSigns: [Sign] = [
    (retransmitText, "TOTEM", .retransmits),
    (" is down", "link: host: ", .linkDown),
    (" is up", "rx: host: ", .linkUp),
    (mtuResetText, " joined", .linkUp),
    ("Token has not been received", "TOTEM", .tokenLate),
    ("A processor failed", "TOTEM", .tokenLost),
    ("Sync left[", "QUORUM", .membersLeft),
    ("Failed to receive the leave message", "TOTEM", .tokenLost),
    ("Sync joined[", "QUORUM", .membersJoined),
    ("non-primary component", "QUORUM", .quorumLost),
    (QuorumSinceBoot.text, "QUORUM", .quorumGained),
    ("was not scheduled", "MAIN", .pause),
    (" starting up", "Corosync Cluster Engine", .start),
    ("Node was shut down by a signal", "MAIN", .stop),
    (olderFileText, "CMAP", .stop),
    // Not "exiting normally", which "corosync -t" logs too.
    ("Unloading all Corosync service engines", "SERV", .stop),
    ("Engine exiting with status", "MAIN", .crash),
    ("shut down by sysadmin", "CFG", .peerStop),
    ("Config reload requested", "CFG", .reload),
    (killText, "CFG", .crash),
    ("possible MTU misconfiguration", "KNET", .bigFramesLost),
    ("corosync.service: Main process exited", "systemd", .crash),
    ("Startup finished in", "systemd[1]", .boot),
    ("Linux version ", "kernel", .boot),
    ("System is rebooting", "systemd", .shutdown),
    ("System is powering down", "systemd", .shutdown),
    ("Detected Hardware Unit Hang", "kernel", .cardHang),
    ("Tx Unit Hang", "kernel", .cardHang),
    ("NETDEV WATCHDOG", "kernel", .cardHang),
    ("Killed process ", "kernel", .outOfMemory),
    ("soft lockup", "kernel", .kernelStall),
    ("detected stall", "kernel", .kernelStall),
    ("watchdog expired", "watchdog-mux", .watchdog),
    ("Rebooting system", "sbd", .watchdog),
    ("node lost quorum", "pmxcfs", .quorumLost),
    (" was terminated (", "Peer ", .fenced),
    (fenceDecisionText, "Cluster node ", .fenceRequest),
    (" wants to fence (", "Client ", .fenceRequest),
    ("waiting for quorum device", "VOTEQ", .devicePoll),
  ]

  /// The texts of which each line with an event has one.
  static var texts: [String] { signs.map(\.text) }

  /// Reads the event in a line of a log; nil if it has none, or no time.
  init?(_ logged: LogLine, now: LocalDateTime) {
    let line = String(decoding: logged.bytes, as: UTF8.self)
    guard let sign = Self.signs.first(where: { line.has($0.text) && line.has($0.program) }),
      let time = LocalDateTime(of: logged, now: now)
    else { return nil }
    self.init(time: time.seconds, kind: sign.kind)
    switch kind {
    case .linkUp where sign.text == Self.mtuResetText:
      guard let node = UInt32(line.word(after: " because host ")) else { return nil }
      nodes = [node]
      link = UInt8(line.word(after: sign.text))
    case .linkDown, .linkUp:
      guard let node = UInt32(line.word(after: "host: ")) else { return nil }
      nodes = [node]
      link = UInt8(line.word(after: " \(node) link: "))
    case .membersLeft, .membersJoined:
      nodes = line.text(after: sign.text).split(separator: " ").compactMap { UInt32($0) }
    case .peerStop: nodes = [UInt32(line.word(after: "Node "))].compactMap(\.self)
    case .pause: readPause(in: line)
    case .crash where sign.text == Self.killText:
      nodes = [UInt32(line.word(after: sign.text).prefix { $0 != ":" })].compactMap(\.self)
    case .crash: name = Self.ending(in: line)
    case .stop where sign.text == Self.olderFileText:
      reason = VersionMismatch(logged: line).map {
        "its corosync.conf was older: config_version \($0.own), while the others ran \($0.highest)"
      }
    case .cardHang: name = NICLogLine(line.text(after: "kernel: ")).interface
    case .cardDown:
      let message = NICLogLine(line.text(after: "kernel: "))
      guard message.isCarrierLoss else { return nil }
      name = message.interface
      bond = message.bond
    case .outOfMemory: name = String(line.text(after: " (").prefix { $0 != ")" }.prefix(32))
    case .fenced: name = String(line.word(after: "Peer ").prefix(64))
    case .fenceRequest where sign.text == Self.fenceDecisionText:
      name = String(line.word(after: sign.program).prefix(64))
      reason = String(line.text(after: sign.text).prefix(120))
    case .fenceRequest:
      let client = line.word(after: sign.program).prefix { $0 != "." }
      // The controller only carries out a decision, whose own line has the reason.
      if client == "pacemaker-controld" { return nil }
      let target = String(line.text(after: sign.text)).word(after: ") ")
      name = String(target.prefix(64)).replacing("'", with: "")
      reason = "requested by \(client.prefix(32))"
    default: break
    }
  }

  /// Reads the length of a pause, and moves the time from its end to its beginning.
  private mutating func readPause(in line: String) {
    let lengthInMilliseconds = UInt32(line.word(after: " for ").prefix { $0 != "." }) ?? 0
    amount = Double(lengthInMilliseconds) / 1000
    // The message has its time in milliseconds, which replaces the log's whole seconds if both
    // agree.
    let endInMilliseconds = UInt64(line.text(after: "(@").prefix { $0 != ")" }) ?? 0
    let exactEnd = Double(endInMilliseconds) / 1000
    if abs(exactEnd - time) < 1 { time = exactEnd }
    time -= amount
  }

  /// Returns the way in which corosync ended, such as `SIGSEGV` or `status 8`.
  private static func ending(in line: String) -> String {
    // corosync logs "exiting with status 8".
    guard line.has("code=") else { return "status \(line.word(after: "with status ").prefix(3))" }
    // systemd logs "code=exited, status=8/n/a", or "code=killed, status=11/SEGV".
    let parts = line.word(after: "status=").prefix(20).split(separator: "/")
    return line.has("code=exited") ? "status \(parts.first ?? "")" : "SIG\(parts.last ?? "")"
  }
}

extension LogEvent.Kind {
  /// True for the events that only a running corosync logs.
  var showsRunningDaemon: Bool {
    switch self {
    case .start, .stop, .pause, .peerStop, .linkDown, .linkUp, .retransmits, .tokenLate, .tokenLost,
      .bigFramesLost, .membersLeft, .membersJoined, .quorumGained, .devicePoll, .reload:
      true
    // `quorumLost` is among these because pmxcfs logs it too.
    case .boot, .shutdown, .cardDown, .cardHang, .outOfMemory, .kernelStall, .watchdog, .crash,
      .uncleanRestart, .plannedStop, .quorumLost, .fenced, .fenceRequest, .change:
      false
    }
  }
}

extension String {
  /// True if the text is in this one; much faster than `contains`, which compares characters.
  fileprivate func has(_ text: String) -> Bool { withCString { strstr($0, text) != nil } }

  fileprivate func text(after start: String) -> Substring {
    firstRange(of: start).map { self[$0.upperBound...] } ?? ""
  }

  fileprivate func word(after start: String) -> Substring {
    text(after: start).prefix { $0 != " " }
  }
}
