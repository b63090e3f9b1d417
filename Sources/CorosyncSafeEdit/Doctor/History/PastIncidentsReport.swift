import CorosyncConf
import CorosyncStore

/// The incidents of a cluster since some time; encodes as `history` in the JSON of `doctor`.
package struct PastIncidentsReport: Sendable, Encodable {
  /// The number of incidents that the text shows.
  private static let limit = 8

  let since: LocalDateTime

  /// The incidents, the oldest first.
  let incidents: [Incident]

  /// The logs that could not be read in full, one clause each.
  let gaps: [String]

  /// False if corosync's log was read on no machine.
  let hasLog: Bool

  /// Each incident with its results; those with the same origin are told once.
  package var lines: [String] {
    let kinds = Dictionary(grouping: incidents, by: \.kind).values.sorted {
      $0[0].time < $1[0].time
    }
    // What somebody did on purpose comes after what went wrong.
    let ordered = kinds.filter { !$0[0].isIntended } + kinds.filter { $0[0].isIntended }
    var lines: [String] = []
    for same in ordered.prefix(Self.limit) {
      lines.append(same[0].headline)
      for result in same[0].results.prefix(8) {
        lines.append("  \(LocalDateTime(seconds: result.time).timeOfDay) \(result.text)")
      }
      if same.count > 1 {
        let last = LocalDateTime(seconds: same[same.count - 1].time)
        lines.append("  this happened \(same.count) times, last at \(last)")
      }
    }
    if lines.isEmpty, !hasLog {
      lines.append("no log of corosync was read, so incidents since \(since) are unknown")
    } else if lines.isEmpty {
      let logs = gaps.isEmpty ? "the logs" : "the logs that were read"
      lines.append("\(logs) show no incidents since \(since)")
    }
    let rest = ordered.dropFirst(Self.limit).joined().count
    if rest > 0 {
      lines.append("and \(counted(rest, "more incident")); --format json lists all of them")
    }
    return lines + gaps.map { "note: \($0)" }
  }

  /// A note about the links and members that were lost against everybody's will; nil if none were.
  var note: Cause? {
    let losses = incidents.filter { $0.isLoss && !$0.isIntended }
    guard let last = losses.last else { return nil }
    let time = LocalDateTime(seconds: last.time).timeOfDay
    let when = losses.count == 1 ? "at \(time)" : "the latest at \(time)"
    return Cause(
      kind: .pastLoss,
      message: "\(counted(losses.count, "incident")) in the last hour, \(when): \(last.message)",
      advice: "for details: \(here: "corosync-edit doctor --since 1h")", isNote: true)
  }

  package func encode(to encoder: any Encoder) throws {
    func utc(_ seconds: Double) -> String {
      UTCTime(secondsSince1970: Int64(LocalDateTime(seconds: seconds).seconds)).description
    }
    let all = incidents.map { incident -> JSONObject in
      [
        "time": utc(incident.time), "node": incident.node, "cause": incident.origin.rawValue,
        "message": incident.message,
        "results": incident.results.map { ["time": utc($0.time), "message": $0.text] },
      ]
    }
    let json: JSONObject = ["since": utc(since.seconds), "incidents": all, "gaps": gaps]
    try json.encode(to: encoder)
  }
}

extension Incident {
  fileprivate var headline: String { "\(LocalDateTime(seconds: time)) \(message)" }

  /// Equal for incidents with the same origin at the same node.
  fileprivate var kind: String { node.map { "\(origin) \($0)" } ?? message }
}
