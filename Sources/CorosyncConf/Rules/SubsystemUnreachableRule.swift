enum SubsystemUnreachableRule: Rule {
  static let ids: [RuleID] = ["subsystem-unreachable"]
  static let explanation = RuleExplanation(
    finds: "A subsys that is empty or has a dot.",
    why: "The daemon does not find the settings in its map: they have no effect, and wrong values "
      + "among them are not noticed.",
    example: ExampleBuilder.tail(
      "logging {", "  logger_subsys {", "    subsys: a.b", "    debug: on", "  }", "}"),
    fix: "Write the name of a subsystem, such as TOTEM or QUORUM.",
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
