enum SubsystemUnreachableRule: Rule {
  static let ids: [RuleID] = ["subsystem-unreachable"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "A subsys that is empty or has a dot.",
    why: "corosync does not find the settings in cmap, so they have no effect and invalid values "
      + "go undetected.",
    example: ExampleBuilder.tail(
      "logging {", "  logger_subsys {", "    subsys: a.b", "    debug: on", "  }", "}"),
    fix: "Use the name of a subsystem, such as TOTEM or QUORUM.",
    source: "logconfig.c corosync_main_config_read_logging")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    subject.logSubsystems.filter { !$0.isReachable }.map { subsystem in
      finding(
        at: subsystem.range,
        "settings of subsystem \"\(redacted(subsystem.name))\" are not read: the name must not be "
          + "empty or have a dot")
    }
  }
}
