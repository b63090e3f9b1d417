/// A new crypto or compression model whose plugin the host lacks.
///
/// The daemon accepts it, and before 3.1.9 only logs the failure. Source: libknet's `load_module`.
enum KnetPluginMissingHazard: HazardRule {
  static let ids: [Hazard.ID] = [.knetPluginMissing]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    subject.new.knetPlugins(addedTo: subject.old).hazards(installed: subject.host?.knetPlugins)
  }
}
