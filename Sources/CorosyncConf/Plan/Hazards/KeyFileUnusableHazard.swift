/// A key file that is missing, unreadable or too short.
///
/// The daemon reads it at every reload, and refuses the reload. Source: the daemon's
/// `totem_config_keyread`.
enum KeyFileUnusableHazard: HazardRule {
  static let ids: [Hazard.ID] = [.keyFileUnusable]
  static let kind = Hazard.Kind.refusedByReload

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard subject.new.totem.crypto.isOn, let file = subject.host?.keyFile, let fault = file.fault
    else { return [] }
    return [
      hazard(
        "the key file \"\(redacted(file.path))\" \(fault), so the reload would fail",
        advice: "install the same key file on every node first (corosync-keygen generates one)",
        at: subject.new.totem.crypto.keyFile?.range)
    ]
  }
}
