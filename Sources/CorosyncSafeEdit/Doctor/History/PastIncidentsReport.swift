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

  /// Each incident with its results; those with the same origin are told once.
  package var lines: [String] {
    let kinds = Dictionary(grouping: incidents, by: \.kind).values.sorted {
      $0[0].time < $1[0].time
    }
    // What somebody did on purpose comes after what went wrong.
    let ordered = kinds.filter { !$0[0].isIntended } + kinds.filter { $0[0].isIntended }
    let told = ordered.prefix(Self.limit).flatMap { same -> [String] in
      let last = LocalDateTime(seconds: same[same.count - 1].time)
      return [same[0].headline]
        + same[0].results.prefix(8).map {
          "  \(LocalDateTime(seconds: $0.time).timeOfDay) \($0.text)"
        }
        + (same.count > 1 ? ["  this happened \(same.count) times, last at \(last)"] : [])
    }
    let rest = ordered.dropFirst(Self.limit).joined().count
    let nothing = "the logs \(gaps.isEmpty ? "" : "that were read ")show no trouble since \(since)"
    return (told.isEmpty ? [nothing] : told)
      + (rest > 0 ? ["and \(counted(rest, "more incident")); --format json has all"] : [])
      + gaps.map { "note: \($0)" }
  }

  /// A note about the links and members that were lost against everybody's will; nil if none were.
  var note: Cause? {
    let losses = incidents.filter { $0.isLoss && !$0.isIntended }
    guard let last = losses.last else { return nil }
    return Cause(
      kind: .pastLoss,
      message:
        "links or members were lost \(losses.count == 1 ? "once" : "\(losses.count) times") in the last "
        + "hour\(losses.count == 1 ? "," : ", last") at \(LocalDateTime(seconds: last.time).timeOfDay): \(last.message)",
      advice: "to see more: \(here: "corosync-edit doctor --since 1h")", isNote: true)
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
