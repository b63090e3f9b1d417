import CorosyncConf
import CorosyncReport

/// A warning or an error that corosync has logged again and again in the last minute.
struct RepeatedLogLine: Codable, Sendable, Hashable {
  /// The last of the lines, without time and tag; not escaped.
  let text: String
  let count: Int

  /// The seconds for which lines are counted.
  static let window = 60.0

  /// The most lines that a machine reports.
  private static let limit = 5

  /// Equal for lines that differ only in numbers, such as nodeids or sequence numbers.
  var pattern: String { Self.pattern(of: text) }

  private static func pattern(of text: String) -> String { text.filter { !$0.isNumber } }

  /// The source address of a packet that corosync has rejected for it; nil for other lines.
  var rejectedSender: IPAddress? {
    text.firstMatch(of: /Packet rejected from \[?([\da-fA-F.:]+)/).flatMap { match in
      // Some releases add the port.
      IPAddress(String(match.1)) ?? IPAddress(String(match.1.replacing(/:\d+$/, with: "")))
    }
  }

  /// Returns the lines that the corosync of this machine repeats most.
  static func here(_ settings: LogSettings, hidingSecretsOf file: Configuration?) -> [Self] {
    let since = LocalDateTime(seconds: LocalDateTime.now.seconds - window)
    let texts = DaemonLogReader.warningsAndErrors(since: since, settings).map(\.text)
    return mostRepeated(among: texts).map { line in
      let text = file?.secrets.hidden(in: line.text) ?? line.text
      return Self(text: String(text.prefix(200)), count: line.count)
    }
  }

  /// Returns the lines that occur more than once, the most frequent first.
  static func mostRepeated(among texts: [String]) -> [Self] {
    let repeated = Dictionary(grouping: texts, by: pattern).values.compactMap { alike -> Self? in
      guard alike.count > 1, let last = alike.last else { return nil }
      return Self(text: last, count: alike.count)
    }
    return Array(repeated.sorted { $0.precedes($1) }.prefix(limit))
  }

  /// The more frequent line comes first; the text only breaks a tie.
  func precedes(_ other: Self) -> Bool {
    count == other.count ? text < other.text : count > other.count
  }
}
