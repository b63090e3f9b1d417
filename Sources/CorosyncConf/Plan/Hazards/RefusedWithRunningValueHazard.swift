/// A valid file that running daemons refuse because of values that they keep.
///
/// They read it with the transport and the IP version that they were started with. Source: the
/// daemon's `remove_ro_entries`, which comes before `totemconfig_configure_new_params`.
enum RefusedWithRunningValueHazard: HazardRule {
  static let ids: [Hazard.ID] = [.refusedWithRunningValue]
  static let kind = Hazard.Kind.refusedByReload

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    FaultsAtReloadAndStart(of: subject.new, over: subject.old, options: subject.options).additions
      .map { fault in
        hazard(
          "running daemons validate the file against their current transport and ip_version, and "
            + "refuse it: " + fault.message,
          advice: "stop corosync on all nodes for the change")
      }
  }
}
