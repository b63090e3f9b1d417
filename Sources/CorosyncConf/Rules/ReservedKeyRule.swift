enum ReservedKeyRule: Rule {
  static let ids: [RuleID] = ["reserved-key"]
  static let refusingIDs = ids
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A key that corosync sets itself, or that only cmap clients can set.",
    why: "corosync overwrites the value, or does not read it because a value from the file has the "
      + "wrong type.",
    example: ExampleBuilder.tail("cfg {", "  shutdown_timeout: 5000", "}"),
    fix: "Remove the key, and set it with corosync-cmapctl if you need it.",
    source: "cmap_keys(7)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.marks.contains(.reserved) else { return [] }
    return subject.keys.compactMap { key in
      let isForOthers = key.ownEntry.map { $0.origin != .file } ?? false
      guard key.isReserved || isForOthers else { return nil }
      return finding(
        at: key.nameRange,
        "\"\(subject.secrets.redacted(key.fullPath))\" is a runtime key that corosync does not "
          + "read from the file; remove it",
        fixIts: subject.removingLines([key.line]))
    }
  }
}
