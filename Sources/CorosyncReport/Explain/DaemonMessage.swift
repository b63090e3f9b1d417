public import CorosyncConf

/// A message of corosync or a related program, with its real meaning.
///
/// Source: the function that prints it, in corosync's `exec`, libknet, corosync-qdevice,
/// corosync-qnetd, pmxcfs, pvecm, systemd, the kernel, libqb, a watchdog, Pacemaker, pcs or DLM.
public struct DaemonMessage: Sendable, Hashable {
  /// The severity of a message, the highest one first.
  public enum Severity: String, Sendable, Hashable, CaseIterable {
    /// A node or the cluster stops, or does not start.
    case critical
    /// A component does not work, or a change was refused.
    case error
    /// Everything works, but trouble may follow.
    case warning
    /// The message is part of normal operation.
    case notice
  }

  /// The text of the message; `*` stands for any text.
  public let pattern: String

  /// The severity of the message.
  public let severity: Severity

  /// The meaning of the message: what happened, and what did not.
  public let meaning: String

  /// The places to check, and the things to do.
  public let advice: String

  /// The rules of `lint` that find the cause in the file; may be empty.
  public let rules: [RuleID]

  /// The names of the programs that print it; empty for any.
  public let programs: [String]

  /// Identifies the cause; messages with the same number share one explanation.
  let cause: Int

  /// All known messages, starting with those about reading the file.
  public static var all: [DaemonMessage] { KnownLogMessages.messages }

  /// Returns the known messages in a line of a log, the best match first and one for each cause;
  /// may be empty.
  ///
  /// The line may have a time, a host and tags before the message, and may be cut off within it.
  /// A whole message is a better match than one that is cut off. Among these, the best one matches
  /// the most fixed text, not counting `*`.
  public static func find(_ line: String) -> [DaemonMessage] {
    let lines = LogLine.all(inLine: Array(line.utf8.prefix(LogLine.limit)))
    return lines.reversed().flatMap(LogMessageFinder.standard.messages).uniqued(on: \.cause)
  }

  /// The advice for a message of corosync that reports a fault; nil for all other texts.
  package static func advice(for message: String) -> String? {
    guard let found = find(message).first else { return nil }
    return found.severity == .critical || found.severity == .error ? found.advice : nil
  }
}

extension DaemonMessage: Encodable {
  /// Encodes the message, with its pattern as `message` and the names of its rules.
  public func encode(to encoder: any Encoder) throws {
    let json: JSONObject = [
      "message": pattern, "severity": severity.rawValue, "meaning": meaning, "advice": advice,
      "rules": rules.map(\.rawValue),
    ]
    try json.encode(to: encoder)
  }

  /// The message and its explanation as lines of text.
  public var lines: [String] { ["\(severity.rawValue): \"\(pattern)\""] + explanation }

  /// The meaning and the advice as lines of text, without the message.
  var explanation: [String] {
    var lines = ["  means:  \(meaning)", "  do:     \(advice)"]
    if !rules.isEmpty { lines.append("  rules:  \(rules.map(\.rawValue).joined(separator: ", "))") }
    return lines
  }
}

/// The known messages, as text that people can read and change.
///
/// Lines without indentation have the messages of one cause, separated by ` | `, with `*` for text
/// that varies; a `*` at the end is not needed. The indented lines below have the severity with the
/// meaning (`critical:` to `notice:`), the advice (`do:`), and the rules of `lint` that find the
/// cause (`rules:`). `== PROGRAM ...` names the programs that print the messages below it, or none
/// for any program. A line that is indented twice continues the line above it.
enum KnownLogMessages {
  /// All messages, each with the explanation of its cause.
  static let messages = causes.enumerated().flatMap { number, cause in cause.messages(number) }

  private static var causes: [Cause] {
    let text = [configuration, running, links, device, proxmox, joining, machine, workloads, tools]
    var causes: [Cause] = []
    var programs: [String] = []
    // The name of the field that a further indented line continues.
    var field = ""
    let fieldIndent = "  "
    let continuationIndent = "    "
    for line in text.flatMap({ $0.utf8.split(separator: .lineFeed) }).map(Substring.init) {
      if line.hasPrefix("==") {
        programs = line.dropFirst(2).split(separator: " ").map(String.init)
      } else if line.hasPrefix(continuationIndent) {
        causes[causes.count - 1].fields[field]? += " " + line.dropFirst(continuationIndent.count)
      } else if line.hasPrefix(fieldIndent) {
        let content = line.dropFirst(fieldIndent.count)
        field = String(content.prefix { $0 != ":" })
        causes[causes.count - 1].fields[field] = String(content.dropFirst("\(field): ".count))
      } else {
        // The messages of a cause can take several lines; the first field ends them.
        let continuesCause = causes.last?.fields.isEmpty ?? false
        if !continuesCause { causes.append(Cause(programs: programs)) }
        causes[causes.count - 1].patterns += line.split(separator: " | ").map(String.init)
      }
    }
    return causes
  }

  private struct Cause {
    let programs: [String]
    var patterns: [String] = []

    /// The texts of the indented lines, by the word before their colon.
    var fields: [String: String] = [:]

    func messages(_ number: Int) -> [DaemonMessage] {
      let rules = (fields["rules"] ?? "").split(separator: ", ").map { RuleID(rawValue: "\($0)") }
      // One of the fields is named after the severity, and has the meaning.
      return fields.flatMap { name, meaning -> [DaemonMessage] in
        guard let severity = DaemonMessage.Severity(rawValue: name) else { return [] }
        return patterns.map {
          DaemonMessage(
            pattern: $0, severity: severity, meaning: meaning, advice: fields["do"] ?? "",
            rules: rules, programs: programs, cause: number)
        }
      }
    }
  }
}
