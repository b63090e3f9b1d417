import CorosyncConf

/// Incidents that differ only in their times, and are told as one.
struct IncidentSeries {
  /// The highest number of repetitions of a harmless incident whose times are all listed.
  private static let listLimit = 5

  let first: Incident
  private var repetitions: [Incident] = []

  private init(_ first: Incident) { self.first = first }

  var last: Incident { repetitions.last ?? first }
  var incidents: [Incident] { [first] + repetitions }

  /// Groups incidents that are in the order of time.
  static func grouping(_ incidents: [Incident]) -> [IncidentSeries] {
    var all: [IncidentSeries] = []
    var positions: [[String]: Int] = [:]
    for incident in incidents {
      let story = [incident.message] + incident.results.map(\.text).sorted()
      if let position = positions[story] {
        all[position].repetitions.append(incident)
      } else {
        positions[story] = all.count
        all.append(IncidentSeries(incident))
      }
    }
    return all
  }

  var lines: [String] {
    var lines = ["\(LocalDateTime(seconds: first.time)) \(first.message)"]
    for result in first.results {
      let time = LocalDateTime(seconds: result.time)
      let isDaysLater = result.time - first.time >= 86400
      lines.append("  \(isDaysLater ? time.description : time.timeOfDay) \(result.text)")
    }
    if !repetitions.isEmpty {
      lines.append("  this happened \(incidents.count) times, \(laterTimes)")
    }
    return lines
  }

  private var laterTimes: String {
    guard first.isOutage || repetitions.count <= Self.listLimit else {
      return "last at \(LocalDateTime(seconds: last.time))"
    }
    return "again at \(list(repetitions.map { LocalDateTime(seconds: $0.time).description }))"
  }
}
