import CorosyncConf
import CorosyncStore

/// The incidents of a cluster since some time; encodes as `history` in the JSON of `doctor`.
package struct PastIncidentsReport: Sendable, Encodable {
  /// The number of different incidents that the text shows; the worst and newest stay.
  private static let limit = 20

  let since: LocalDateTime

  /// The incidents, the oldest first.
  let incidents: [Incident]

  /// The logs that could not be read in full, one clause each.
  let gaps: [String]

  /// False if corosync's log was read on no machine.
  let hasLog: Bool

  /// Each incident with its results, in the order of time; equal incidents are told once.
  package var lines: [String] {
    let ranked = IncidentSeries.grouping(incidents).sorted { left, right in
      (left.last.severity, left.last.time) > (right.last.severity, right.last.time)
    }
    var lines = ranked.prefix(Self.limit).sorted { $0.first.time < $1.first.time }.flatMap(\.lines)
    if lines.isEmpty, !hasLog {
      lines.append("no log of corosync was read, so incidents since \(since) are unknown")
    } else if lines.isEmpty {
      let logs = gaps.isEmpty ? "the logs" : "the logs that were read"
      lines.append("\(logs) show no incidents since \(since)")
    }
    let rest = ranked.dropFirst(Self.limit).flatMap(\.incidents)
    if !rest.isEmpty {
      lines.append(
        "and \(counted(rest.count, "more incident")), \(rest.count(where: \.isOutage)) with the "
          + "loss of a member or of quorum; --format json lists them")
    }
    return lines + allGaps.map { "note: \($0)" }
  }

  private var allGaps: [String] {
    if incidents.count < IncidentTimeline.limit { return gaps }
    return gaps + ["only the \(IncidentTimeline.limit) worst and newest incidents were examined"]
  }

  /// A note about the links and members that were lost against everybody's will; nil if none were.
  var note: Cause? {
    let faults = incidents.filter { !$0.losses.isEmpty && !$0.isIntended }
    guard let worst = faults.max(by: { ($0.severity, $0.time) < ($1.severity, $1.time) }) else {
      return nil
    }
    var when = "at \(LocalDateTime(seconds: worst.time).timeOfDay)"
    if faults.count > 1 {
      when = worst.time == faults.last?.time ? "the latest \(when)" : "the worst \(when)"
    }
    return Cause(
      kind: .pastLoss,
      message: "\(counted(faults.count, "incident")) in the last hour, \(when): "
        + worst.losses.joined(separator: "; "),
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
    let json: JSONObject = ["since": utc(since.seconds), "incidents": all, "gaps": allGaps]
    try json.encode(to: encoder)
  }
}
