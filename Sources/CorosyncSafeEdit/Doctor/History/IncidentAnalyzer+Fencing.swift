import CorosyncConf

/// Fencing as the origin of an incident. If the node was lost first, fencing is a result.
extension IncidentAnalyzer {
  /// The origin if Pacemaker decided to fence a node before there was any sign of trouble.
  var fencingOfMember: Beginning? {
    for fencing in signs where fencing.kind == .fenced {
      guard let node = names.first(where: { $0.value == fencing.event.name })?.key,
        let request = firstRequest(toFence: node), wasMember(node, at: request.time)
      else { continue }
      let state = lostNodes.contains(node) ? ", which was still a member" : ""
      return Beginning(
        .fence, on: node, at: request.time,
        "Pacemaker fenced \(name(node))\(state): \(escaped(request.event.reason ?? ""))")
    }
    return nil
  }

  /// Returns the first request before the incident that no earlier fencing has fulfilled.
  private func firstRequest(toFence node: UInt32) -> Entry? {
    // corosync's log may have whole seconds.
    let earlier = events.filter { $0.time < start + 1 && $0.event.name == names[node] }
    let lastFencing = earlier.last { $0.kind == .fenced && $0.time < start }?.time ?? 0
    return earlier.first { $0.kind == .fenceRequest && $0.time > lastFencing }
  }

  private func wasMember(_ node: UInt32, at time: Double) -> Bool {
    let earlier = events.prefix { $0.time <= time }
    guard let left = earlier.last(where: { $0.reports(.membersLeft, of: node) }) else {
      return true
    }
    let isOfEarlierIncident = left.time < start
    guard isOfEarlierIncident, let join = rejoin(of: node, since: left.time) else { return false }
    return join.time <= time
  }
}
