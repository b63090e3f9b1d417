import CorosyncConf
import CorosyncSafeEdit

/// The result of `verify` in the format of plugins for Nagios and Icinga.
///
/// This is one line with performance data. Source: the guidelines of the Monitoring Plugins
/// project.
struct NagiosReport {
  let line: String

  /// 0 for OK, 1 for WARNING, 2 for CRITICAL.
  let status: Int32

  init(_ result: VerifyReport) {
    let (state, messages) = (result.running.state, result.problems.map(\.description))
    let words = ["OK", "WARNING", "CRITICAL"]
    status = messages.isEmpty ? 0 : result.isCritical ? 2 : 1
    let shown = messages.prefix(4).joined(separator: "; ")
    let rest = messages.count > 4 ? "; and \(messages.count - 4) more" : ""
    let links = state.links
    var data = ["members=\(state.joined.count);;;0;\(result.running.configuration.nodes.count)"]
    if let quorum = state.quorum {
      data.append("votes=\(quorum.totalVotes);;\(quorum.quorum):;0;\(quorum.expectedVotes)")
    }
    data.append("links=\(links.count(where: \.isConnected));;;0;\(links.count)")
    data.append("problems=\(messages.count);;;0")
    line =
      Self.line(words[Int(status)], messages.isEmpty ? result.summary : shown + rest)
      + " | " + data.joined(separator: " ")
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
