enum ResourceStopsHostRule: Rule {
  static let ids: [RuleID] = ["resource-stops-host"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "A resource in the resources section with recovery reboot or shutdown.",
    why: "corosync reboots or shuts down the host immediately, without confirmation.",
    example: ExampleBuilder.tail(
      "resources {", "  system {", "    memory_used {", "      max: 90", "      recovery: reboot",
      "    }", "  }", "}"),
    fix: "Use recovery: watchdog or none if you don't want the host to reboot or shut down.",
    source: "wd.c wd_resource_failed")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let keys: [CmapKey] = [
      "resources.system.memory_used.recovery", "resources.system.load_15min.recovery",
    ]
    let recoveries = keys.compactMap(subject.text)
    return recoveries.filter { $0.value == "reboot" || $0.value == "shutdown" }.map {
      finding(at: $0.range, "recovery \"\($0.value)\" acts on the host immediately")
    }
  }
}
