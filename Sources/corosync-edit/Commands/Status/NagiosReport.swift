import CorosyncConf
import CorosyncSafeEdit

/// The result of `verify` in the format of plugins for Nagios and Icinga.
///
/// This is one line with performance data. Source: the guidelines of the Monitoring Plugins
/// project.
struct NagiosReport {
  /// The state of a service; the raw value is the exit code of the plugin.
  private enum Level: Int32 {
    case ok = 0
    case warning = 1
    case critical = 2

    var word: String {
      switch self {
      case .ok: "OK"
      case .warning: "WARNING"
      case .critical: "CRITICAL"
      }
    }
  }

  let line: String

  /// 0 for OK, 1 for WARNING, 2 for CRITICAL.
  let status: Int32

  init(_ result: VerifyReport) {
    let state = result.running.state
    let messages = result.problems.map(\.description)
    let level: Level =
      if messages.isEmpty {
        .ok
      } else if result.isCritical {
        .critical
      } else {
        .warning
      }
    status = level.rawValue
    let shown = messages.prefix(4).joined(separator: "; ")
    let rest = messages.count > 4 ? "; and \(messages.count - 4) more" : ""
    let links = state.links
    var data = ["members=\(state.joined.count);;;0;\(result.running.configuration.nodes.count)"]
    if let quorum = state.quorum {
      data.append("votes=\(quorum.totalVotes);;\(quorum.quorum):;0;\(quorum.expectedVotes)")
    }
    data.append("links=\(links.count(where: \.isConnected));;;0;\(links.count)")
    data.append("problems=\(messages.count);;;0")
    let text = messages.isEmpty ? result.summary : shown + rest
    line = Self.line(level.word, text) + " | " + data.joined(separator: " ")
  }

  /// A line without performance data.
  static func line(_ word: String, _ text: String) -> String {
    "COROSYNC \(word) - " + text.replacing("|", with: "/").replacing("\n", with: " ")
  }

  /// The exit code for UNKNOWN.
  static let unknown: Int32 = 3

  /// True if the arguments ask for this report; this works even if other arguments are invalid.
  static func isWanted(by arguments: [String]) -> Bool {
    arguments.contains("--format=nagios")
      || zip(arguments, arguments.dropFirst()).contains { $0 == ("--format", "nagios") }
  }
}
