enum ConfigVersionSignedRule: Rule {
  static let ids: [RuleID] = ["config-version-signed"]
  static let repair = RuleRepair.keepsMap
  static let explanation = RuleExplanation(
    finds: "A config_version with a sign.",
    why: "corosync wraps a negative number around at 2^64, so -1 is the highest possible "
      + "config_version and no later change can increment it. The Proxmox cluster file system "
      + "(pmxcfs) finds no number after a sign, and does not distribute the file.",
    example: ExampleBuilder.with { $0.setTotem("config_version", "+1") },
    fix: "Use an unsigned number.",
    source: "strtoull(3); coroparse.c safe_atoq; pmxcfs cfs-utils.c")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let version = subject.totem.configVersion, version.value > 0,
      let sign = subject.document[version.range].first,
      sign == UInt8(ascii: "-") || sign == UInt8(ascii: "+")
    else { return [] }
    let written = redacted(subject.document[version.range])
    let severity = subject.options.profile == .proxmox ? Diagnostic.Severity.error : .warning
    if sign == UInt8(ascii: "-") {
      return oneFinding(
        severity, at: version.range,
        "config_version \"\(written)\" is read as \(version.value), which leaves almost no room to "
          + "increment it; use an unsigned number")
    }
    let edit = SourceEdit.remove(version.range.lowerBound..<version.range.lowerBound + 1)
    return oneFinding(
      severity, at: version.range,
      "Proxmox VE finds no config_version in \"\(written)\"; remove the sign",
      fixIts: [Diagnostic.FixIt("remove the sign", isSafe: true, changesMap: false, edits: [edit])])
  }
}
