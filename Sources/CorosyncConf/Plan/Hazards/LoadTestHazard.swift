/// A section `pload` with the key `start`.
///
/// The daemons start a load test at the reload, and exit when it ends. Source: the daemon's
/// `pload_read_config`.
enum LoadTestHazard: HazardRule {
  static let ids: [Hazard.ID] = [.loadTest]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let start = subject.new.projection["pload.start"],
      start.value != subject.old.projection["pload.start"]?.value
    else { return [] }
    return [
      hazard(
        "\"pload.start\" starts corosync's load test, after which corosync exits on all nodes",
        advice: "remove the section \"pload\"", at: start.origin.range)
    ]
  }
}
