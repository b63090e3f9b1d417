enum ConfigVersionSignedRule: Rule {
  static let ids: [RuleID] = ["config-version-signed"]
  static let repair = RuleRepair.keepsMap
  static let explanation = RuleExplanation(
    finds: "A config_version with a sign.",
    why: "The daemon counts a negative number from 2^64 down: -1 is the highest possible "
      + "config_version, so no later change can raise it. Proxmox VE's file system finds no number "
      + "after a sign, and does not distribute the file.",
    example: ExampleBuilder.with { $0.setTotem("config_version", "+1") },
    fix: "Write a number without a sign.",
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
        "config_version \"\(written)\" is read as \(version.value), and there is hardly room to "
          + "raise it; write a number without a sign")
    }
    let edit = SourceEdit.remove(version.range.lowerBound..<version.range.lowerBound + 1)
    return oneFinding(
      severity, at: version.range,
      "Proxmox VE finds no config_version in \"\(written)\"; write the number without the sign",
      fixIts: [Diagnostic.FixIt("remove the sign", isSafe: true, changesMap: false, edits: [edit])])
  }
}
