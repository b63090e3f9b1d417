enum ConfigVersionNotRaisedRule: Rule {
  static let ids: [RuleID] = ["config-version-not-raised"]
  static let severity = Diagnostic.Severity.error
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A changed file whose config_version was not incremented, or was removed. A missing one "
      + "counts as 0.",
    why: "With a lower config_version, Proxmox VE silently keeps the old file. With the same one, "
      + "no node announces that it loaded the change, and nodes with the old configuration can "
      + "join unnoticed.",
    example: ExampleBuilder().text,
    fix: "Set config_version higher than in the old file.",
    source: "corosync.conf(5); pmxcfs")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let base = subject.base, let old = base.totem.configVersion?.value,
      base.document.bytes != subject.document.bytes
    else { return [] }
    guard let new = subject.totem.configVersion else {
      // Another rule reports values that are no numbers.
      if old == 0 || subject.hasValue(at: .configVersion) { return [] }
      return oneFinding(
        at: subject.place(ofSection: "totem"),
        "\"config_version\" is missing; set it higher than \(old), the version of the file it "
          + "replaces",
        fixIts: raising(above: old, subject))
    }
    guard new.value <= old else { return [] }
    return oneFinding(
      at: new.range,
      "config_version \(new.value) is not higher than \(old), the version of the file it replaces; "
        + "increment it",
      fixIts: raising(above: old, subject))
  }

  /// The repair is not safe: a low version can also mean that the file was made from an old one.
  private static func raising(above old: UInt64, _ subject: RuleSubject) -> [Diagnostic.FixIt] {
    guard let next = try? SetConfigVersion.after([old]) else { return [] }
    return subject.applying(next, "set config_version to \(next.version)")
  }
}
