enum ConfigVersionShadowedRule: Rule {
  static let ids: [RuleID] = ["config-version-shadowed"]
  static let explanation = RuleExplanation(
    finds: "A config_version in a comment or elsewhere that comes before the real one.",
    why: "To tell which of two files is newer, the Proxmox cluster file system (pmxcfs) uses the "
      + "first occurrence of config_version: NUMBER, even in a comment. corosync reads the real "
      + "key.",
    example: ExampleBuilder.with { $0.head = ["# config_version: 3 was the old one"] },
    fix: "Reword the comment.",
    source: "pmxcfs cfs-utils.c")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let real = subject.totem.configVersion,
      let found = ProxmoxVersion(firstIn: subject.document.bytes), found.value != real.value
    else { return [] }
    return oneFinding(
      at: found.range,
      "Proxmox VE reads config_version \(found.value) here, not \(real.value); "
        + "reword this text",
      notes: [Diagnostic.Note(at: real.range, "corosync reads this one")])
  }
}
