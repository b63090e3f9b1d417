import CorosyncConf
import CorosyncReport
import CorosyncRuntime

/// The report of `quorum show`, as text and as JSON.
struct QuorumShowReport {
  let settings: QuorumSettings
  let warnings: [String]
  private let file: String

  /// The quorum status of the daemon.
  ///
  /// Nil if no running corosync uses the file, or if it runs without a provider; `reason` then says
  /// why.
  private let running: QuorumStatus?
  private let reason: String?

  init(
    _ configuration: Configuration, running: QuorumStatus?, reason: String?, file: String
  ) {
    settings = QuorumSettings(configuration)
    warnings = configuration.quorumWarnings
    self.file = file
    self.running = running
    self.reason = running == nil ? reason : nil
  }

  var json: JSONObject {
    let nodes = settings.members.map { node -> JSONObject in
      ["nodeid": node.id.rawValue, "name": node.label, "votes": node.votes]
    }
    let count = settings.count
    return [
      "file": file, "votequorum": settings.isVoting, "nodes": nodes, "votes": count.votes,
      "expectedVotes": count.expectedVotes, "needed": count.quorum,
      "options": settings.optionsInEffect,
      "device": settings.deviceJSON, "warnings": warnings, "running": running?.json,
      "reason": reason,
    ]
  }

  /// The report as text; `limit` shortens the list of nodes: see ``Console/fitted(_:)``.
  func lines(_ limit: Int?) -> [String] {
    func votes(_ count: UInt32) -> String { counted(count, "vote") }
    let width = settings.members.map(\.label.count).max() ?? 0
    let nodes = ShortenedList(settings.members, limit: limit) { votes($0.votes) }
    let list = nodes.shown.map { node in
      "  \(node.id)  \(LineWrapping.padded(escaped(node.label), to: width))  \(votes(node.votes))"
    }
    let count = settings.count
    let options = settings.optionsInEffect
    var lines = ["file:    \(file)", "nodes:"] + list
    lines += nodes.rest.map { "  \($0)" }
    lines.append("votes:   \(count.votes), \(count.expectedVotes) expected, \(count.quorum) needed")
    lines.append("options: \(options.isEmpty ? "none" : options.joined(separator: ", "))")
    if settings.device != nil { lines.append(QuorumOptionsText(settings).device) }
    lines += warnings.flatMap { "warning: \($0)".wrapped() }
    lines += running?.lines ?? ["running: unknown: \(reason ?? "no cluster")"]
    return lines
  }
}

extension QuorumStatus {
  var json: JSONObject {
    [
      "quorate": isQuorate, "nodeVotes": nodeVotes, "totalVotes": totalVotes,
      "expectedVotes": highestExpectedVotes, "needed": quorum, "options": options,
      "deviceVotes": deviceVotes, "deviceName": deviceName, "device": deviceStates,
    ]
  }

  /// The quorum of this node and its votes, in words.
  var summary: String {
    let state = isQuorate ? "quorate" : "NOT quorate"
    let isBlocked = !isQuorate && totalVotes >= quorum && options.contains("wait_for_all")
    let need = isBlocked ? "blocked by wait_for_all" : "\(quorum) needed"
    return "\(state), \(totalVotes) of \(counted(highestExpectedVotes, "vote")), \(need)"
  }

  fileprivate var lines: [String] {
    let optionNames = options.isEmpty ? "none" : options.joined(separator: ", ")
    var lines = ["running: \(summary)", "  options: \(optionNames)"]
    if let deviceName {
      let states = deviceStates.isEmpty ? "not registered" : deviceStates.joined(separator: ", ")
      lines.append("  device \(escaped(deviceName)), \(counted(deviceVotes, "vote")): \(states)")
    }
    return lines
  }

  private var options: [String] {
    names([
      (.twoNode, "two_node"), (.waitForAll, "wait_for_all"),
      (.autoTieBreaker, "auto_tie_breaker"), (.lastManStanding, "last_man_standing"),
      (.allowDownscale, "allow_downscale"),
    ])
  }

  private var deviceStates: [String] {
    names([
      (.deviceRegistered, "registered"), (.deviceAlive, "alive"), (.deviceCastsVote, "votes"),
      (.deviceMasterWins, "master wins"),
    ])
  }

  private func names(_ names: [(flag: Flags, name: String)]) -> [String] {
    names.filter { flags.contains($0.flag) }.map(\.name)
  }
}
