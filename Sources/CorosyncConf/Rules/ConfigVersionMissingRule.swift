enum ConfigVersionMissingRule: Rule {
  static let ids: [RuleID] = ["config-version-missing"]
  static let severity = Diagnostic.Severity.error
  static let explanation = RuleExplanation(
    finds: "A config_version that is missing or 0, with --for proxmox.",
    why: "Nodes with different configurations can then join each other unnoticed, and Proxmox VE "
      + "does not distribute such a file at all. You can't tell whether a member has loaded a "
      + "change.",
    example: ExampleBuilder.with { $0.setTotem("config_version", nil) },
    fix: "Add a config_version, and increment it with every change.",
    source: "corosync.conf(5); cmap.c cmap_sync_activate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    // Tools other than Proxmox VE write no `config_version`. If the old file had one and the new
    // file lost it, another rule reports that.
    guard subject.options.profile == .proxmox, (subject.base?.totem.configVersion?.value ?? 0) == 0
    else { return [] }
    guard let version = subject.totem.configVersion else {
      if subject.hasValue(at: .configVersion) { return [] }
      return oneFinding(
        at: subject.place(ofSection: "totem"),
        "\"config_version\" is missing in section \"totem\"; add one that is higher than before")
    }
    if version.value > 0 { return [] }
    return oneFinding(
      at: version.range,
      "config_version 0 is treated as unset; use a higher number than before")
  }
}
