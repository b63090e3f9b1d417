/// A file in `uidgid.d` that the daemon can't read.
///
/// The daemon reads these files at every reload, and refuses the reload. Source: the daemon's
/// `read_uidgid_files_into_icmap`.
enum UidgidFileInvalidHazard: HazardRule {
  static let ids: [Hazard.ID] = [.uidgidFileInvalid]
  static let kind = Hazard.Kind.refusedByReload

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    (subject.host?.uidgidFaults ?? []).map {
      hazard(
        "\($0), so the reload would fail",
        advice: "fix the file, or move it out of the directory")
    }
  }
}
