enum SubsystemRefusedRule: Rule {
  static let ids: [RuleID] = ["subsystem-refused"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "A subsys of 64 bytes or more, and more subsystems than the daemon has room for.",
    why: "corosync does not start. It has room for 32 subsystems, 15 of which are built in.",
    example: ExampleBuilder.tail(
      "logging {", "  logger_subsys {", "    subsys: \(String(repeating: "LONG", count: 16))",
      "  }", "}"),
    fix: "Use a shorter name, or fewer sections.",
    source: "logconfig.c corosync_main_config_set; logsys.c _logsys_subsys_create")

  /// The names that the daemon already uses when it reads the file.
  private static let ownNames: Set<String> = [
    "MAIN", "APIDEF", "CFG", "CMAP", "CPG", "MON", "PLOAD", "QB", "QUORUM", "SERV", "STATS", "SYNC",
    "VOTEQ", "WD", "YKD",
  ]
  private static let room = 32

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let names = subject.logSubsystems.filter(\.isReachable)
    let new = names.filter { !ownNames.contains($0.name) }
    let long = names.filter { $0.name.utf8.count >= 64 }.map {
      finding(
        at: $0.range,
        "the subsystem name has \(counted($0.name.utf8.count, "byte")), but the maximum is 63")
    }
    let extra = new.dropFirst(room - ownNames.count).prefix(1).map {
      finding(
        at: $0.range,
        "there are \(new.count) new subsystems, but corosync has room for \(room - ownNames.count)")
    }
    return long + extra
  }
}
